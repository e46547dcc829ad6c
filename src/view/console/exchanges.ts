/** A client's commands, each with the output that zkCli would print. Background traffic is left out. */

import type { EventNote } from '../../actions/note.ts';
import { formatInvocation } from '../../actions/operation.ts';
import type { ActionOfType } from '../../actions/verb.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { makeNameLookup, type NameLookup } from '../../ensemble/names.ts';
import { describeNote } from '../../text/narration/narrate.ts';
import { operationText, withoutPadding } from '../../text/narration/operations.ts';
import { watchedEventLines } from '../../text/zkcli-output.ts';
import { NOT_CONNECTED, replyLines, sequenceLines } from '../../text/zkcli-replies.ts';
import { isRegistrationCall } from '../../zookeeper/client/registration.ts';
import { isWorkloadCall } from '../../zookeeper/client/workload.ts';
import { statRows, type StatRows } from '../../zookeeper/client/zkcli-result.ts';
import { dateText } from '../../zookeeper/server/config/java-text.ts';
import { countEntriesUpTo, type EventLog } from '../record/event-log.ts';

export interface ConsoleEntry {
  readonly event: number;
  readonly at: number;
  /** state: change of the connection or session. Its text is ours, because zkCli prints little about these. */
  readonly kind: 'asked' | 'answered' | 'failed' | 'watch' | 'state';
  /** Lines that zkCli prints; may be empty. */
  readonly lines: readonly string[];
  /** Stat lines that zkCli prints only with `-s`; null if they are already in `lines` or there are none. */
  readonly stat: StatRows | null;
  /** The KeeperState that zkCli's watcher reports for a change of state, if any. */
  readonly keeperState?: string | undefined;
}

/** A command, its reply, and the events that came before the next command. */
export interface Exchange {
  readonly call: number;
  readonly entries: ConsoleEntry[];
  /** For a command that sends several requests, the path of the latest. Its error is about that path. */
  path?: string;
}

export interface Period {
  readonly afterEvent: number;
  readonly untilUs: number;
}

type Invocation = ActionOfType<'invoke'>;
type Output = Pick<ConsoleEntry, 'kind' | 'lines' | 'keeperState'> & { readonly stat?: StatRows | null };
type Note<Type extends EventNote['type']> = Extract<EventNote, { readonly type: Type }>;

const WHOLE_RUN: Period = { afterEvent: 0, untilUs: Infinity };

/** Returns the exchanges up to the cursor. The first has call -1, and holds the output before any command. */
export function listExchanges(ensemble: Ensemble, eventLog: EventLog, node: number, period = WHOLE_RUN): Exchange[] {
  const names = makeNameLookup(ensemble);
  const actions = new Map(
    eventLog.invocations.flatMap(({ action }) => (action.node === node ? [[action.call, action] as const] : [])),
  );
  const exchanges: Exchange[] = [{ call: -1, entries: [] }];
  const sequences = new Set<number>();

  const end = countEntriesUpTo(eventLog, ensemble.world.events);
  for (let i = countEntriesUpTo(eventLog, period.afterEvent); i < end; i++) {
    const entry = eventLog.entries[i];
    if (entry === undefined || entry.at > period.untilUs) break;
    if (entry.node !== node) continue;

    for (const note of entry.notes) {
      const call = 'call' in note ? note.call : -1;
      if (isWorkloadCall(call) || isRegistrationCall(call)) continue;

      const isPart = sequences.has(call) && note.type !== 'client-sequence-done';
      if (note.type === 'client-sequence') sequences.add(call);
      if (note.type === 'client-sequence' || (note.type === 'client-invoked' && !isPart)) {
        exchanges.push({ call, entries: [] });
      }

      const exchange = exchanges.findLast((each) => call === -1 || each.call === call);
      if (exchange === undefined) continue;

      if (isPart && note.type === 'client-invoked' && 'path' in note.operation && note.operation.path !== null) {
        exchange.path = note.operation.path;
      }

      const output = isPart ? null : outputOf(note, names, actions.get(call), exchange, entry.event);
      if (output !== null) exchange.entries.push({ event: entry.event, at: entry.at, stat: null, ...output });
    }
  }

  return exchanges;
}

/** Returns null if the console doesn't show such notes. A program's calls have no action. */
function outputOf(
  note: EventNote,
  names: NameLookup,
  action: Invocation | undefined,
  exchange: Exchange,
  event: number,
): Output | null {
  switch (note.type) {
    case 'client-sequence':
      return { kind: 'asked', lines: [operationText(note.command)] };
    case 'client-invoked':
      return { kind: 'asked', lines: [commandText(note, action, names)] };
    case 'client-sequence-done':
    case 'client-returned': {
      const isRefusedAtOnce =
        exchange.entries[0]?.event === event && (note.error === 'SESSIONEXPIRED' || note.error === 'AUTHFAILED');
      if (isRefusedAtOnce) return { kind: 'failed', lines: NOT_CONNECTED };
      if (note.type === 'client-returned') return replyOutput(note, action);
      return {
        kind: note.error === 'OK' ? 'answered' : 'failed',
        lines: sequenceLines(note, exchange.path ?? note.command.path),
      };
    }
    case 'client-event':
      return { kind: 'watch', lines: watchedEventLines('SyncConnected', note.event, note.path, note.zxid) };
    case 'client-state':
    case 'client-expired':
    case 'client-session':
      return { kind: 'state', lines: [describeNote(note, names)], keeperState: keeperStateOf(note) };
    default:
      return null;
  }
}

/** `operationText` caches a long multi, so it's used unless the action has more to say. */
function commandText({ operation }: Note<'client-invoked'>, action: Invocation | undefined, names: NameLookup): string {
  const saysMore = action !== undefined && (action.showsStat ?? action.variant ?? action.connectsTo) !== undefined;
  return saysMore ? withoutPadding(formatInvocation(action, names.node)) : operationText(operation);
}

function replyOutput(note: Note<'client-returned'>, action: Invocation | undefined): Output {
  const { error, result } = note;
  const showsStat = action?.showsStat === true;
  const isPrinted = showsStat || result?.op === 'exists';
  const stat =
    !isPrinted && result !== null && 'stat' in result && result.stat !== null ? statRows(result.stat, dateText) : null;
  return { kind: error === 'OK' ? 'answered' : 'failed', lines: replyLines(note, showsStat, action?.variant), stat };
}

function keeperStateOf(note: Note<'client-state' | 'client-expired' | 'client-session'>): string | undefined {
  if (note.type === 'client-expired') return 'Expired';
  if (note.type === 'client-session') return undefined;
  if (note.state === 'CONNECTED') return note.why === 'established' ? 'SyncConnected' : 'ConnectedReadOnly';
  if (note.state === 'CONNECTING') return note.why === 'opened' ? undefined : 'Disconnected';
  if (note.state === 'AUTH_FAILED') return 'AuthFailed';
  return note.why === 'closed' ? 'Closed' : undefined;
}
