/**
 * Builds the inspector's content for the selection: an event with its reasons and effects, or the details of an object
 * at the cursor.
 */

import type { TraceEvent } from '../../actions/trace-event.ts';
import { unreachable } from '../../base/assert.ts';
import { utf8OfBytes } from '../../base/bytes.ts';
import { peek } from '../../base/parts.ts';
import { compareText } from '../../base/text.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { makeNameLookup, type NameLookup } from '../../ensemble/names.ts';
import { isServer, findServer } from '../../ensemble/views.ts';
import { INSPECTOR_TEXT } from '../../text/inspector.ts';
import { describeNoteAt } from '../../text/narration/event-lines.ts';
import { isNarrated } from '../../text/narration/narrate.ts';
import type { Znode } from '../../zookeeper/server/tree/znode.ts';
import { latestAt } from '../application/history.ts';
import { causalSteps, walkCauses, type ChainOrigin, type RunHistory } from '../causes/causal-chain.ts';
import type { CausalStep } from '../causes/evidence.ts';
import { expiryInEvent, explainExpiry } from '../causes/session-expiry.ts';
import { explainStaleRead } from '../causes/stale-read.ts';
import type { EventLog } from '../record/event-log.ts';
import { namesWithSessionOwners } from '../record/session-owners.ts';
import { effectText } from '../timeline/event-row.ts';
import { clientSections, clientDetails, sessionDetails } from './client-details.ts';
import { rowChanges, type RowChange, type DetailSection, type InspectorDetails } from './details.ts';
import { eventDetails, type EventDetails } from './event-details.ts';
import { linkDetails } from './link-details.ts';
import { messageDetails } from './message-details.ts';
import type { Selection } from './selection.ts';
import { serverSections, serverDetails } from './server-details.ts';
import { diffEnsembleState } from './state-diff.ts';
import { zxidDetails } from './zxid-details.ts';

/** Changes that an event made to one server or client, as rows of its details. */
export interface NodeChange {
  readonly node: number;
  readonly name: string;
  readonly rows: readonly RowChange[];
}

export type Inspection =
  | {
      readonly kind: 'event';
      readonly event: EventDetails;
      readonly headline: string;
      /** Sentences on the event's input, decisions, and effects, except the sentence that's already the headline. */
      readonly details: readonly string[];
      readonly changed: readonly NodeChange[];
      readonly why: readonly CausalStep[];
      /** What started the chain of causes, such as the script or a timer. It explains the event when `why` is empty. */
      readonly origin: ChainOrigin;
    }
  | { readonly kind: 'details'; readonly details: InspectorDetails };

/** Past event with the worlds before and after it. */
export interface PastEvent {
  readonly event: TraceEvent;
  readonly before: Ensemble;
  readonly after: Ensemble;
  /** For a violation: earlier actions that a TCP network cannot cause, such as a lost message. Otherwise empty. */
  readonly anomalies: readonly CausalStep[];
  readonly history: Omit<RunHistory, 'ensemble'> & { readonly evidence: EventLog };
  /** Limits the search for causes, which takes several replays. */
  readonly eventsMax?: number;
}

/** Builds an object's details; null if it does not exist at the cursor. */
export function inspectObject(
  ensemble: Ensemble,
  selection: Exclude<Selection, { readonly kind: 'event' | 'znode' | 'invariants' }>,
  eventLog: EventLog,
): InspectorDetails | null {
  const names = makeNameLookup(ensemble);
  switch (selection.kind) {
    case 'server':
      return serverDetails(ensemble, selection.node, names);
    case 'client':
      return clientDetails(
        ensemble,
        selection.node,
        names,
        eventLog,
        latestAt(eventLog.live.application.processes.get(selection.node), ensemble.world.events)?.role ?? null,
      );
    case 'message':
      return messageDetails(ensemble, selection, names);
    case 'session':
      return sessionDetails(ensemble, selection.id, names, eventLog);
    case 'link':
      return linkDetails(ensemble, selection.a, selection.b, names);
    case 'zxid':
      return zxidDetails(ensemble, selection.zxid, eventLog);
    default:
      return unreachable(selection);
  }
}

export function inspectEvent({ event, before, after, anomalies, history, ...limit }: PastEvent): Inspection {
  // Servers' sentences name a session by its client. Clients' sentences use the session's number.
  const plain = makeNameLookup(after);
  const personal = namesWithSessionOwners(after);
  const namesAt = (node: number): NameLookup => (isServer(after, node) ? personal : plain);
  const names = namesAt(event.node);
  const changes = diffEnsembleState(before, after);
  const nodes = [...new Set(changes.map(({ node }) => node))].filter((node) => node !== -1);
  const changed = nodes.map((node) => ({
    node,
    name: names.node(node),
    rows: nodeChanges(before, after, node, plain),
  }));

  const viewModel = eventDetails(event, after, names, changes);
  const headline = headlineOf(event, viewModel, names);
  const { evidence } = history;
  const expired = expiryInEvent(before, event, evidence);
  const expiry = expired?.event === event.id ? explainExpiry(before, expired, evidence, plain) : null;
  const chain = walkCauses({ ...history, ensemble: before }, event.id, plain, limit);
  return {
    kind: 'event',
    event: viewModel,
    headline,
    details: expiry === null ? detailsOf(event, viewModel, after).filter((text) => text !== headline) : expiry.facts,
    changed: changed.filter(({ rows }) => rows.length > 0),
    why: [...causalSteps(chain, namesAt), ...anomalies, ...explainStaleRead(before, event, evidence, plain)].sort(
      (a, b) => a.event - b.event,
    ),
    origin: chain.origin,
  };
}

/** Returns the text of the first narrated note, or else the event's own text. */
function headlineOf({ node, notes }: TraceEvent, { text }: EventDetails, names: NameLookup): string {
  const main = notes.find((note) => note.type !== 'acted' && isNarrated(note, 'story'));
  return main === undefined ? text : describeNoteAt(main, names.node(node), names);
}

function detailsOf(
  { input, effect }: TraceEvent,
  { isNoteworthy: isRelevant, notes, ...viewModel }: EventDetails,
  after: Ensemble,
): string[] {
  if (!isRelevant) return [];
  const got = input?.type === 'packet' ? [viewModel.input?.title ?? ''] : [];
  const did =
    effect?.type === 'atomic' ? effect.effects.map((each) => effectText(each, after)) : [viewModel.effect?.title ?? ''];
  return [...new Set([...got, ...notes.map(({ sentence }) => sentence), ...did])].filter((text) => text !== '');
}

/** Key of the row that's omitted from an event's changes, because it repeats the phase row. */
const REDUNDANT_ROW_KEY = 'doing';

function nodeChanges(before: Ensemble, after: Ensemble, node: number, names: NameLookup): RowChange[] {
  const isOfServer = isServer(after, node);
  const facts = (ensemble: Ensemble): DetailSection[] =>
    (isOfServer ? serverSections : clientSections)(ensemble, node, names);
  const rows = rowChanges(facts(before), facts(after))
    .filter(({ key }) => key !== REDUNDANT_ROW_KEY)
    // A proposal leaves the list of pending proposals when it is committed.
    .map((change) =>
      change.key.startsWith('proposal ') && change.after === ''
        ? { ...change, after: INSPECTOR_TEXT.fates.committed }
        : change,
    );
  return [...rows, ...(isOfServer ? treeChanges(before, after, node) : [])];
}

const ZNODES_MAX = 12;

/** Lists the znodes that were created, deleted or given other data. */
function treeChanges(before: Ensemble, after: Ensemble, node: number): RowChange[] {
  const changes: RowChange[] = [];
  for (const chunk of findServer(after, node)?.refs.chunks ?? []) {
    const old = peek(before.world.parts, chunk);
    const now = peek(after.world.parts, chunk);
    if (old === now) continue;
    for (const key of new Set([...old.keys(), ...now.keys()])) {
      const was = old.get(key);
      const is = now.get(key);
      if (was?.mzxid === is?.mzxid && was?.czxid === is?.czxid) continue;
      changes.push({ key: `znode ${key}`, name: key || '/', before: dataText(was), after: dataText(is) });
    }
  }
  return changes.sort((a, b) => compareText(a.name, b.name)).slice(0, ZNODES_MAX);
}

function dataText(znode: Znode | undefined): string {
  if (znode === undefined) return '';
  return znode.data === null ? 'null' : `“${utf8OfBytes(znode.data)}”`;
}
