// Checks each fact of a cause against the run, at the moment that the fact is about.

import { chainOf, type Cause } from '../../src/explain/line/cause.ts';
import { isWrite } from '../../src/zookeeper/server/protocol.ts';
import { CAUSE_CHECKS, type View } from './cause-checks.ts';
import { momentOf } from './trace-oracle.ts';

/** The causes of missed measurements have their own test. */
const CHECKS: Readonly<Record<string, ((facts: never, run: View) => boolean) | undefined>> = CAUSE_CHECKS;
/** The cause of one of these is about the moment of its `event`. */
export const REWINDING = [
  'connection-lost',
  'unsent',
  'session-expired',
  'session-given-up',
  'session-abandoned',
  'refused',
  'dropped',
];
/** A cause about the network can't blame a fault on a process. */
const CUTS = ['cut-off', 'alone', 'split', 'unaware-client'];
const STOPS = ['kill', 'stop', 'pause', 'power-loss'];

/** A follower that has lost its leader isn't explained through another follower. */
function isAboutItsServer({ facts, because }: Cause, view: View): boolean {
  if (!('server' in facts) || because === null || !('follower' in because.facts)) return true;
  const { state, serving } = view.server(facts.server);
  return (
    facts.server === because.facts.follower ||
    state !== 'FOLLOWING' ||
    !serving ||
    view.reaches(facts.server, because.facts.leader)
  );
}

function viewOf(text: string, event: number): View {
  const moment = momentOf(text, event);
  const replies = moment.find('client-returned').filter((each) => each.event === event && each.note.zxid >= 0);

  // A write doesn't meet its own effect.
  const met = replies.map(({ note }) => (isWrite(note.operation) && note.error === 'OK' ? note.zxid - 1 : note.zxid));
  const applied = moment.servers.map((name) => moment.server(name).lastProcessedZxid);
  return { ...moment, zxids: met.length > 0 ? met : [...applied, moment.commits.at(-1)?.txn.zxid ?? 0] };
}

export function listFalseFacts(text: string, event: number, cause: Cause | null): string[] {
  let view = viewOf(text, event);
  return chainOf(cause).flatMap((each) => {
    const { kind, facts, blames } = each;
    const faults = view
      .find('acted')
      .flatMap(({ event: at, note }) => (CUTS.includes(kind) && STOPS.includes(note.action.type) ? [] : at));
    const isTrue =
      (CHECKS[kind]?.(facts as never, view) ?? true) &&
      blames.every((at) => faults.includes(at)) &&
      isAboutItsServer(each, view);

    if (REWINDING.includes(kind) && 'event' in facts && facts.event !== null && facts.event !== event) {
      view = viewOf(text, facts.event);
    }

    return isTrue ? [] : `${kind} ${JSON.stringify(facts)}`;
  });
}
