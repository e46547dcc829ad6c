/** Candidates for the steps of an explanation, and the wording that all kinds of step share. */

import { utf8OfBytes, type Bytes } from '../../base/bytes.ts';
import { joinWithAnd } from '../../base/english.ts';
import { truncateText } from '../../base/text.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import type { ExplanationStep } from './explanation.ts';
import type { RecordedNote } from './history.ts';

/** How important each kind of candidate is to an explanation. The candidates with the highest weights become steps. */
export const STEP_WEIGHTS = {
  /** The decision that causes the violation. */
  bug: 100,
  /** The write, watch, or session that the violation is about. */
  subject: 90,
  /** Something that happened to the write, watch, or session in the violation, such as a truncation. */
  direct: 80,
  /** How the server or client at fault got into its state. */
  cause: 70,
  /** A fault on the server or client at fault, or a second write. */
  related: 55,
  /** Shown only if the explanation would otherwise have fewer than three steps. */
  background: 20,
} as const;

type OptionalField =
  | 'servers'
  | 'clients'
  | 'zxids'
  | 'paths'
  | 'callouts'
  | 'contrast'
  | 'mistake'
  | 'studentCode'
  | 'place'
  | 'code'
  | 'until';

export interface StepCandidate
  extends
    Pick<ExplanationStep, 'kind' | 'event' | 'at' | 'node' | 'title'>,
    Partial<Pick<ExplanationStep, OptionalField>> {
  readonly weight: number;
  readonly sentences: readonly string[];
  /**
   * The event at which the leader proposed the request. Set only if the step's first sentence describes a client's
   * request.
   */
  readonly requestEvent?: number;
  /** The number of the client's call that the step quotes. */
  readonly call?: number;
  /** The events that injected its faults, or submitted its request. */
  readonly actionEvents?: readonly number[];
}

export function stepPosition({
  event,
  at,
  node,
}: Omit<RecordedNote, 'note'>): Pick<ExplanationStep, 'event' | 'at' | 'node'> {
  return { event, at, node };
}

/** Lists the nodes with the matching form of a verb: "s1 acks" or "s1 and s2 ack". */
export function subjectAndVerb(nodes: readonly number[], names: NameLookup, singular: string, plural: string): string {
  return `${joinWithAnd(nodes.toSorted((a, b) => a - b).map(names.node))} ${nodes.length === 1 ? singular : plural}`;
}

export function zxidRangeText(zxids: readonly Zxid[], names: NameLookup): string {
  return zxids.length < 3
    ? joinWithAnd(zxids.map(names.zxid))
    : `${names.zxid(zxids[0] ?? 0)} to ${names.zxid(zxids.at(-1) ?? 0)}`;
}

export function quoteZnodeData(data: Bytes | null): string {
  return data === null ? 'null' : `"${truncateText(utf8OfBytes(data), 20)}"`;
}
