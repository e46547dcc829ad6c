/** Console of a client: its commands, the output that zkCli would print, and its connection events. Background traffic is left out. */
import { formatCommand, isClientOperation } from '../../zookeeper/client/zkcli-print.ts';
import { statRows, formatResult, type StatRows } from '../../zookeeper/client/zkcli-result.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { EventNote } from '../../actions/note.ts';
import { isRegistrationCall } from '../../zookeeper/client/registration.ts';
import { isWorkloadCall } from '../../zookeeper/client/workload.ts';
import { clientView } from '../../ensemble/views.ts';
import type { Operation } from '../../zookeeper/server/protocol.ts';
import { POWER_LABELS } from '../../text/narration/events.ts';
import { operationText, outputText } from '../../text/narration/operations.ts';
import { describeNote } from '../../text/narration/narrate.ts';
import { makeNameLookup, type NameLookup } from '../../ensemble/names.ts';
import { zkCliOutputLines, zkCliErrorText, zkCliPrompt, watchedEventText } from '../../text/zkcli-output.ts';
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
}

export interface ConsoleViewModel {
  readonly node: number;
  readonly prompt: string;
  /** Node of the server that the client is connected or connecting to; -1 for none. */
  readonly server: number;
  /** Whether the session has ended. Commands then need a new session. */
  readonly isOver: boolean;
  /** Latest entries, oldest first. */
  readonly entries: readonly ConsoleEntry[];
}

const ENTRIES_MAX = 100;

export function consoleViewModel(ensemble: Ensemble, eventLog: EventLog, node: number): ConsoleViewModel | null {
  if (ensemble.clients.every((client) => client.node !== node)) return null;
  const names = makeNameLookup(ensemble);
  const { power, ...client } = clientView(ensemble, node);
  const [state, server] = power === 'up' ? [client.state, client.server] : [POWER_LABELS[power], -1];
  const said = countEntriesUpTo(eventLog, ensemble.world.events);
  const withStat = new Set(eventLog.withStat.map(({ call }) => call));
  // Groups the output by command. Output before the first command has a group of its own with call -1.
  const commands: { readonly call: number; readonly entries: ConsoleEntry[] }[] = [{ call: -1, entries: [] }];
  for (let i = 0; i < said; i++) {
    const entry = eventLog.entries[i];
    if (entry?.node !== node) continue;
    for (const note of entry.notes) {
      if ('call' in note && (isWorkloadCall(note.call) || isRegistrationCall(note.call))) continue;
      const made = entryOf(note, names, 'call' in note && withStat.has(note.call));
      if (made === null) continue;
      const call = 'call' in note ? note.call : -1;
      if (made.kind === 'asked') commands.push({ call, entries: [] });
      const command = commands.findLast((each) => call === -1 || each.call === call) ?? commands.at(-1);
      command?.entries.push({ event: entry.event, at: entry.at, stat: null, ...made });
    }
  }
  return {
    node,
    prompt: zkCliPrompt(names.node(server), state, commands.length - 1),
    server,
    isOver: state === 'CLOSED' || state === 'AUTH_FAILED',
    entries: commands.flatMap(({ entries }) => entries).slice(-ENTRIES_MAX),
  };
}

type ConsoleOutput = Pick<ConsoleEntry, 'kind' | 'lines'> & { readonly stat?: StatRows | null };

/** Returns the console entry for a note; null if the console does not show such notes. */
function entryOf(note: EventNote, names: NameLookup, showsStat: boolean): ConsoleOutput | null {
  switch (note.type) {
    case 'client-sequence':
      return { kind: 'asked', lines: [operationText(note.command)] };
    case 'client-sequence-done':
      if (note.error === 'OK') return { kind: 'answered', lines: note.output.map(outputText) };
      return {
        kind: 'failed',
        lines: [zkCliErrorText(note.error, 'path' in note.command ? note.command.path : null), ...note.output.map(outputText)],
      };
    case 'client-invoked':
      return { kind: 'asked', lines: [requestedText(note.operation, showsStat)] };
    case 'client-returned':
      return resultOutput(note, showsStat);
    case 'client-event':
      return { kind: 'watch', lines: ['WATCHER::', watchedEventText(note.event, note.path)] };
    case 'client-state':
    case 'client-expired':
    case 'client-session':
      return { kind: 'state', lines: [describeNote(note, names)] };
    default:
      return null;
  }
}

function requestedText(operation: Operation, showsStat: boolean): string {
  return showsStat && isClientOperation(operation) ? formatCommand({ operation, showsStat }) : operationText(operation);
}

function resultOutput(
  { operation, error, result }: Extract<EventNote, { readonly type: 'client-returned' }>,
  showsStat: boolean,
): ConsoleOutput {
  const lines = zkCliOutputLines(formatResult({ operation, showsStat }, error, result));
  const isPrinted = showsStat || result?.op === 'exists';
  const stat = !isPrinted && result !== null && 'stat' in result && result.stat !== null ? statRows(result.stat) : null;
  return { kind: error === 'OK' ? 'answered' : 'failed', lines, stat };
}
