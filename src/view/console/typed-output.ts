/** The text above the prompt: one output for each of the latest commands, below the command as it was typed. */

import type { Ensemble } from '../../ensemble/ensemble.ts';
import { watchedEventLines } from '../../text/zkcli-output.ts';
import { entriesUpTo } from '../record/binary-search.ts';
import type { EventLog } from '../record/event-log.ts';
import { listExchanges, type ConsoleEntry } from './exchanges.ts';

export type TypedCommand = { readonly text: string } & (
  | /** `event` is the last one before the command entered the run. */ { readonly node: number; readonly event: number }
  /** A command that sends no request, such as `help`. */
  | { readonly answer: string }
);

export interface TypedOutput {
  /** Empty if zkCli prints nothing for the commands, or hasn't yet. */
  readonly text: string;
  /** The event of the last reply; Infinity for none. */
  readonly repliedAt: number;
}

/** The output stops growing, so that a prompt that's left alone doesn't slow down playback. */
const LISTENS_FOR_US = 60_000_000;
const ENTRIES_MAX = 20;

export function describeTypedCommands(
  ensemble: Ensemble,
  eventLog: EventLog,
  commands: readonly TypedCommand[],
): TypedOutput {
  const outputs = listTypedOutputs(ensemble, eventLog, commands);
  const hasOutput = outputs.some(({ lines }) => lines.length > 0);
  const text = hasOutput ? outputs.flatMap(({ command, lines }) => [`> ${command}`, ...lines]).join('\n') : '';
  return { text, repliedAt: outputs.at(-1)?.repliedAt ?? Infinity };
}

/** Leaves out the commands that the cursor hasn't reached. */
export function listTypedOutputs(
  ensemble: Ensemble,
  eventLog: EventLog,
  commands: readonly TypedCommand[],
): { readonly command: string; readonly lines: readonly string[]; readonly repliedAt: number }[] {
  const requests = commands.filter((command) => 'node' in command);
  const afterEvent = requests[0]?.event ?? Infinity;
  const sent = entriesUpTo(eventLog.invocations, ensemble.world.events).filter(
    ({ isByHand, event }) => isByHand && event > afterEvent,
  );

  const period = { afterEvent, untilUs: (sent.at(-1)?.at ?? 0) + LISTENS_FOR_US };
  const exchanges = [...new Set(requests.map(({ node }) => node))].flatMap((node) =>
    listExchanges(ensemble, eventLog, node, period),
  );

  return commands.flatMap((command) => {
    if ('answer' in command) return { command: command.text, lines: [command.answer], repliedAt: Infinity };

    const invocation = sent.find(({ event, action }) => event > command.event && action.node === command.node);
    if (invocation === undefined) return [];

    const entries = exchanges.find(({ call }) => call === invocation.action.call)?.entries ?? [];
    const reply = entries.find(({ kind }) => kind === 'answered' || kind === 'failed');
    const lines = entries.filter((entry, i) => i < ENTRIES_MAX || entry === reply).flatMap(printedLines);
    return { command: command.text, lines, repliedAt: reply?.event ?? Infinity };
  });
}

function printedLines({ kind, lines, keeperState }: ConsoleEntry): readonly string[] {
  if (kind === 'state') return keeperState === undefined ? [] : watchedEventLines(keeperState);
  return kind === 'asked' ? [] : lines;
}
