/** What's typed at the prompt, and how it enters the run. As in zkCli, a command starts after the previous one's answer. */
import type { TypedCommand } from '../../../src/view/console/typed-output.ts';
import { isUsersRequest, WRITE_STEPS } from '../../../src/view/live/shown-steps.ts';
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
import { currentPosition, type State } from '../../store/state.ts';
import { getState } from '../../store/store.ts';
import { rewriteErrorForConsole, splitCommands, toScriptLine } from './console-syntax.ts';

export interface SentCommand {
  readonly node: number;
  readonly event: number;
}

export const promptStore = createStore<{
  readonly text: string;
  readonly error: string;
  /** The latest commands, whose output is shown. */
  readonly typed: readonly TypedCommand[];
  /** The ID of the branch that they entered. */
  readonly branch: number;
  /** The scenario that the error or the output is about. */
  readonly scenario: State['scenario'] | null;
  /** Whether nothing was typed since the last command, so that Ctrl+Z is meant for that command. */
  readonly isJustSent: boolean;
  /** How many steps the user has gone back in the history. */
  readonly back: number;
  /** The command for whose reply a paused run plays; null for none. */
  readonly awaited: SentCommand | null;
  /** How many commands have yet to enter the run. */
  readonly unsent: number;
}>({ text: '', error: '', typed: [], branch: 0, scenario: null, isJustSent: false, back: 0, awaited: null, unsent: 0 });

/** The runs in which the user has typed a write, by their turns' signal. */
const writtenRuns = new WeakSet<AbortSignal>();

export function writeCommand(text: string): void {
  promptStore.set({ text, error: '', typed: [], back: 0, isJustSent: false });
}

/**
 * Sends each command of the text. An invalid one returns to the prompt, with those after it. Resolves to whether any
 * entered the run.
 */
export async function sendCommands(client: string, text: string): Promise<boolean> {
  const commands = splitCommands(text);
  let isSent = false;
  let hasFailed = false;

  const send = async (turn: Turn, command: string, index: number): Promise<void> => {
    if (hasFailed) return;
    promptStore.set({ scenario: getState().scenario });

    // In a paused run, a command starts at the cursor, which is how users stage a race.
    if (index === 0 && isRunPlaying(getState())) await finishLatestRequest(turn);

    const answer = await answerLocally(turn, command);
    if (answer !== null) {
      announce(answer);
      return addTyped({ text: command, answer });
    }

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

/** Output goes when a later fault needs Story's room. */
export function hasFaultAfter({ live }: State, repliedAt: number): boolean {
  return live.progress.rows.some(({ steps: [{ facts, event }] }) => facts.kind === 'fault' && event > repliedAt);
}

/**
 * Ends the slow motion of the user's requests, and goes to the latest one's answer if that's near. A lesson keeps its
 * own pace.
 */
async function finishLatestRequest(turn: Turn): Promise<void> {
  if (getState().lessonProgress !== null) return;

  const end = (await ask(turn, 'answer', null)) ?? null;
  if (end !== null) await move(turn, { rest: end });
  hurryRequests();
}

/** Returns the answer to a command that doesn't enter the run, such as `help` or a four-letter word; null for any other. */
async function answerLocally(turn: Turn, text: string): Promise<string | null> {
  // Most commands have a path, and needn't wait for this query.
  if (/\s\//.test(text)) return null;

  const { selection, consoleNode } = getState();
  const selected = selection?.kind === 'server' ? selection.node : null;
  return (await ask(turn, 'promptAnswer', { text, selected, client: consoleNode })) ?? null;
}

function addTyped(command: TypedCommand): void {
  promptStore.set({ typed: [...promptStore.get().typed, command], branch: currentPosition(getState()).branch });
}

/** Whether the run is paused, or only plays up to a reply. */
function isHeld(): boolean {
  const state = getState();
  return promptStore.get().awaited !== null || !(isRunPlaying(state) || state.playback.kind === 'stopped');
}

/**
 * A playing run has slow motion only for its first typed write. A paused run has it for the last command of each Enter,
 * so that the user can step in, and so does a run at a speed of the user's choice.
 */
function chooseSkips(turn: Turn, index: number, count: number): SkippedRequests | undefined {
  const { lessonProgress, speed } = getState();
  if (lessonProgress !== null) return undefined;
  if (index < count - 1) return 'all';
  if (isHeld() || speed !== null) return undefined;
  return count > 1 || writtenRuns.has(turn.signal) ? 'all' : 'reads';
}

/** Resolves to the error message, or null on success. */
async function performCommand(
  turn: Turn,
  client: string,
  command: string,
  skips: SkippedRequests | undefined,
): Promise<string | null> {
  promptStore.set({ isJustSent: true });
  const { event } = getState().cursor;
  const [verb, value] = toScriptLine(client, command);
  const isRequest = verb === client;
  const error = await performAction(turn, verb, value, isRequest ? skips : undefined);
  if (error !== null || !isRequest) return error;

  addTyped({ text: command, node: nodeOf(client), event });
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

  resume(turn);
  promptStore.set({ awaited: { node: nodeOf(client), event: state.cursor.event } });
}

function nodeOf(client: string): number {
  const { run, consoleNode } = getState();
  return run?.nodes.find(({ name }) => name === client)?.node ?? consoleNode;
}
