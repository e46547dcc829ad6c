/** Turns the current step into the picture's heavy arrow. */

import { parentPath } from '../../../zookeeper/server/tree/path.ts';
import type { Step } from '../../live/steps.ts';
import type { EventLog } from '../../record/event-log.ts';
import type { Act, ReadAct, RequestName } from '../story/acts.ts';
import { latestExchanges, WATCH_EVENTS, type Exchange, type RequestVerb } from './exchanges.ts';

export interface PictureStep {
  readonly node: number;
  /** Null if the step involves no znode. */
  readonly exchange: Exchange | null;
  /** The read before this one, if the two disagree. */
  readonly outdated: ReadAct['outdated'];
}

type Moment = Pick<Exchange, 'event' | 'at'>;

const VERBS: Readonly<Record<string, RequestVerb>> = {
  create: 'create',
  set: 'set',
  delete: 'delete',
  get: 'read',
  list: 'list',
  exists: 'check',
};

/** Returns null for a step that isn't about one node. */
export function pictureStep(eventLog: EventLog, step: Step | null): PictureStep | null {
  if (step?.focus === undefined || step.facts.kind === 'fault') return null;
  const { event, at, facts } = step;
  const { node } = step.focus;
  if (facts.kind !== 'process') return stepOfEvent(eventLog, event, node);

  // Reports and prints only accompany a row's requests.
  const act = facts.acts.findLast(({ kind }) => kind !== 'report' && kind !== 'print');
  const exchange = act === undefined ? null : describeAct(act, { event, at });
  return { node, exchange, outdated: act?.kind === 'read' ? act.outdated : null };
}

/** Returns the step of a picture that shows one event. */
export function stepOfEvent({ exchanges }: EventLog, event: number, node: number): PictureStep {
  const [last] = latestExchanges(exchanges, node, event, 1);
  return { node, exchange: last?.event === event ? last : null, outdated: null };
}

function describeAct(act: Act, moment: Moment): Exchange | null {
  switch (act.kind) {
    case 'write': {
      const [{ kind }] = act.changes;
      const verb = act.changes.every((change) => change.kind === kind) ? (VERBS[kind] ?? 'write') : 'write';
      return { ...moment, verb, paths: [...new Set(act.changes.map(({ path }) => path))], error: 'OK', answer: null };
    }
    case 'read': {
      const request = locateRequest(act);
      const answer = { get: act.value, list: act.childCount, exists: null, addWatch: null }[act.op];
      return request && { ...moment, ...request, error: act.isMissing ? 'NONODE' : 'OK', answer };
    }
    case 'rejected': {
      const request = locateRequest(act);
      return request && { ...moment, ...request, error: act.error, answer: null };
    }
    case 'watch': {
      const change = WATCH_EVENTS.find((each) => each === act.change);
      return change === undefined ? null : { ...moment, verb: 'notify', paths: [act.path], change };
    }
    case 'strike':
      return act.path === ''
        ? null
        : { ...moment, verb: 'strike', paths: [rowPath(act.path)], leg: act.leg, fate: act.fate };
    default:
      return null;
  }
}

function locateRequest({
  op,
  path,
}: RequestName): { readonly verb: RequestVerb; readonly paths: readonly string[] } | null {
  const verb = VERBS[op];
  return verb === undefined || path === '' ? null : { verb, paths: [rowPath(path)] };
}

/** Until a sequential znode has its name, its parent stands for it. */
function rowPath(path: string): string {
  return path.endsWith('/…') ? parentPath(path) : path;
}
