/** What's typed at the prompt, and how it enters the run. As in zkCli, a command starts after the previous one's answer. */
import type { ConsoleEntry } from '../../../src/view/console/view-model.ts';
import { isUsersRequest, WRITE_STEPS } from '../../../src/view/live/shown-steps.ts';
import { EXAMPLE_COMMANDS } from '../../../src/zookeeper/client/zkcli-examples.ts';
import { announce } from '../../browser/announce.ts';
import { createStore } from '../../browser/create-store.ts';
import type { SkippedRequests } from '../../protocol/protocol.ts';
import { ask } from '../../run/connection.ts';
import { move } from '../../run/controller.ts';
import { enqueueActions, performAction } from '../../run/perform-action.ts';
import { hurryRequests, resume } from '../../run/play.ts';
import type { Turn } from '../../run/queue.ts';
import { isInChallenge } from '../../store/current-step.ts';
import { isRunPlaying } from '../../store/playback.ts';
import type { State } from '../../store/state.ts';
import { getState } from '../../store/store.ts';
import { rewriteErrorForConsole, splitCommands } from './console-syntax.ts';

export interface SentCommand {
  readonly node: number;
  readonly event: number;
}

export const promptStore = createStore<{
  readonly text: string;
  readonly error: string;
  readonly answer: string;
  /** What zkCli prints for the latest commands, if that says more than their rows in Story. */
  readonly printed: string;
  /** The event of the last reply in `printed`. */
  readonly printedAt: number;
  /** The scenario that the error or the answer is about. */
  readonly scenario: State['scenario'] | null;
  /** Whether nothing was typed since the last command, so that Ctrl+Z is meant for that command. */
  readonly isJustSent: boolean;
  /** How many steps the user has gone back in the history. */
  readonly back: number;
  /** The command for whose reply a paused run plays; null for none. */
  readonly awaited: SentCommand | null;
  /** How many commands have yet to enter the run. */
  readonly unsent: number;
}>({ text: '', error: '', answer: '', printed: '', printedAt: 0, scenario: null, isJustSent: false, back: 0, awaited: null, unsent: 0 });

/** The runs in which the user has typed a write, by their turns' signal. */
const writtenRuns = new WeakSet<AbortSignal>();

export function writeCommand(text: string): void {
  promptStore.set({ text, error: '', answer: '', printed: '', back: 0, isJustSent: false });
}

/** Sends each command of the text. An invalid one returns to the prompt, with those after it. Resolves to whether any entered the run. */
export async function sendCommands(client: string, text: string): Promise<boolean> {
  const commands = splitCommands(text);
  let isSent = false;
  let hasFailed = false;

  const send = async (turn: Turn, command: string, index: number): Promise<void> => {
    if (hasFailed) return;
    promptStore.set({ scenario: getState().scenario });
    // In a paused run, a command starts at the cursor, which is how users stage a race.
    if (index === 0 && isRunPlaying(getState())) await finishLatestRequest(turn);
    if (await answerWord(turn, command)) return;

    const error = await performCommand(turn, client, command, chooseSkips(turn, index, commands.length));
    if (error !== null) {
      hasFailed = true;
      const rest = [...commands.slice(index), promptStore.get().text].join('\n').trim();
      return promptStore.set({ error: rewriteErrorForConsole(error, command), text: rest });
    }

    isSent = true;
    if (index === commands.length - 1) playToReply(turn, client);
  };

  promptStore.set({ unsent: promptStore.get().unsent + commands.length });
  await Promise.all(commands.map((command, index) => enqueueActions((turn) => send(turn, command, index))));
  promptStore.set({ unsent: promptStore.get().unsent - commands.length });
  return isSent;
}

/** Shows the errors and the Stat blocks among the replies after this event, each below its command. */
export function printReplies(entries: readonly ConsoleEntry[], since: number): void {
  const lines = entries.flatMap(({ kind, event, lines: output }, i) => {
    const saysMore = kind === 'failed' || (kind === 'answered' && output.length > 1);
    if (event <= since || !saysMore) return [];

    const command = entries.slice(0, i).findLast((entry) => entry.kind === 'asked');
    return [...(command === undefined ? [] : [`> ${command.lines.join(' ')}`]), ...output];
  });
  if (lines.length > 0) promptStore.set({ printed: lines.join('\n'), printedAt: Math.max(...entries.map(({ event }) => event)) });
}

/** Output goes when the user rewinds before it, and when a later fault needs Story's room. */
export function isOutputCurrent({ cursor, live }: State, printedAt: number): boolean {
  const isLaterFault = live.progress.rows.some(({ steps: [{ facts, event }] }) => facts.kind === 'fault' && event > printedAt);
  return cursor.event >= printedAt && !isLaterFault;
}

/** Ends the slow motion of the user's requests, and goes to the latest one's answer if that's near. A lesson keeps its own pace. */
async function finishLatestRequest(turn: Turn): Promise<void> {
  if (getState().lessonProgress !== null) return;

  const end = (await ask(turn, 'answer', null)) ?? null;
  if (end !== null) await move(turn, { rest: end });
  hurryRequests();
}

/** Returns whether the command was `help` or one of ZooKeeper's four-letter words. */
async function answerWord(turn: Turn, text: string): Promise<boolean> {
  if (!/^[a-z]{4}(?:\s+\w\S*)?$/.test(text)) return false;

  const { selection, consoleNode } = getState();
  const selected = selection?.kind === 'server' ? selection.node : null;
  const answer = text === 'help' ? EXAMPLE_COMMANDS.join('\n') : await ask(turn, 'fourLetterWord', { text, selected, client: consoleNode });
  if (typeof answer !== 'string') return false;

  announce(answer);
  const earlier = promptStore.get().answer;
  promptStore.set({ answer: earlier === '' ? answer : `${earlier}\n${answer}` });
  return true;
}

/** Whether the run is paused, or only plays up to a reply. */
function isHeld(): boolean {
  const state = getState();
  return promptStore.get().awaited !== null || !(isRunPlaying(state) || state.playback.kind === 'stopped');
}

/**
 * A playing run has slow motion only for its first typed write. A paused run has it for the last command of each Enter, so that the user can
 * step in, and so does a run at a speed of the user's choice.
 */
function chooseSkips(turn: Turn, index: number, count: number): SkippedRequests | undefined {
  const { lessonProgress, speed } = getState();
  if (lessonProgress !== null) return undefined;
  if (index < count - 1) return 'all';
  if (isHeld() || speed !== null) return undefined;
  return count > 1 || writtenRuns.has(turn.signal) ? 'all' : 'reads';
}

/** Resolves to the error message, or null on success. */
async function performCommand(turn: Turn, client: string, command: string, skips: SkippedRequests | undefined): Promise<string | null> {
  promptStore.set({ isJustSent: true });
  // `connect` belongs to zkCli itself, so it isn't an operation of the client.
  const [, server] = /^connect\s+(\S+)$/.exec(command) ?? [];
  if (server !== undefined) return performAction(turn, 'move', { client, to: server });

  const { event } = getState().cursor;
  const error = await performAction(turn, client, command, skips);
  if (error !== null) return error;

  const sequences = getState().live.progress.rows.map(({ steps }) => steps[0].sequence);
  const isWrite = sequences.some((each) => each.first > event && isUsersRequest(each) && each.count === WRITE_STEPS);
  if (isWrite) writtenRuns.add(turn.signal);
  if (skips === 'all' || (skips === 'reads' && !isWrite)) hurryRequests();
  return null;
}

function playToReply(turn: Turn, client: string): void {
  const state = getState();
  // A challenge has its own clock.
  if (isInChallenge(state) || (isRunPlaying(state) && !isHeld())) return;

  const node = state.run?.nodes.find(({ name }) => name === client)?.node ?? state.consoleNode;
  resume(turn);
  promptStore.set({ awaited: { node, event: state.cursor.event } });
}
