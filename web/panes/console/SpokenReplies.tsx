/**
 * Passes the reply to a typed command to screen readers. During a challenge, the client's later watch events and
 * disconnections follow.
 */
import { useEffect, type ReactElement } from 'react';
import { truncateText } from '../../../src/base/text.ts';
import type { ConsoleEntry } from '../../../src/view/console/exchanges.ts';
import { announce } from '../../browser/announce.ts';
import { createStore } from '../../browser/create-store.ts';
import { useQuery } from '../../run/use-query.ts';
import { isInChallenge } from '../../store/current-step.ts';
import type { State } from '../../store/state.ts';
import { getState, useStore } from '../../store/store.ts';
import { CONSOLE_TEXT } from '../../text/console.ts';

interface Command extends Pick<State, 'scenario'> {
  readonly node: number;
  readonly client: string;
  readonly beat: number | undefined;
  /** The last event whose output is old news. */
  readonly heardEvent: number;
}

const SPOKEN_LENGTH_MAX = 600;
const commandStore = createStore<{ readonly command: Command | null }>({ command: null });

/** `sentIn` is the state just before the command. */
export function listenForReply(client: string, sentIn: State): void {
  const { scenario, consoleNode, lessonProgress, cursor } = sentIn;
  commandStore.set({
    command: { scenario, node: consoleNode, client, beat: lessonProgress?.beat, heardEvent: cursor.event },
  });
}

/** The reply to an earlier request of the script may come first, so every request must have one. */
export function isAnsweredSince(entries: readonly ConsoleEntry[], sentAt: number): boolean {
  const replies = entries.filter(({ kind }) => kind === 'answered' || kind === 'failed');
  return (
    replies.some(({ event }) => event > sentAt) &&
    replies.length >= entries.filter(({ kind }) => kind === 'asked').length
  );
}

export function SpokenReplies(): ReactElement | null {
  const { command } = commandStore.use();
  const isCurrent = useStore(
    ({ scenario, lessonProgress }) => scenario === command?.scenario && lessonProgress?.beat === command.beat,
  );
  return command !== null && isCurrent ? <Listener key={command.node} node={command.node} /> : null;
}

function Listener({ node }: { readonly node: number }): null {
  const entries = useQuery('console', { node })?.entries;
  useEffect(() => announceNews(entries ?? []), [entries]);
  return null;
}

function announceNews(entries: readonly ConsoleEntry[]): void {
  const { command } = commandStore.get();
  if (command === null) return;

  const news = entries.filter(({ kind, event }) => kind !== 'asked' && event > command.heardEvent);
  if (news.length === 0) return;

  const output = news.map((entry) => describeEntry(command.client, entry)).join('. ');
  // A failure's caption explains the error, so it's still worth hearing.
  const success = news.findLast(({ kind }) => kind === 'answered');
  announce(truncateText(output, SPOKEN_LENGTH_MAX), success?.event);

  const isOver = isAnsweredSince(entries, command.heardEvent) && !isInChallenge(getState());
  commandStore.set({
    command: isOver ? null : { ...command, heardEvent: Math.max(...news.map(({ event }) => event)) },
  });
}

function describeEntry(client: string, { kind, lines }: ConsoleEntry): string {
  const output = lines.join(', ') || CONSOLE_TEXT.silent;
  return kind === 'state' ? `${client} ${output}` : CONSOLE_TEXT.spoken(client, output);
}
