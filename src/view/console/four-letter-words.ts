/**
 * Answers a four-letter word in the console. It reads the server's memory, so it needs no connection or whitelist, and
 * doesn't change the run.
 */

import { peek } from '../../base/parts.ts';
import { forkEnsemble, type Ensemble } from '../../ensemble/ensemble.ts';
import { isRunning } from '../../ensemble/health.ts';
import { clientRefAt } from '../../ensemble/memory.ts';
import { currentServers, serverContextOf } from '../../ensemble/views.ts';
import { shortTimeText } from '../../text/time.ts';
import { fourLetterWordText, isWord } from '../../zookeeper/server/admin/four-letter-word.ts';

export interface WordRequest {
  /** Such as `mntr` or `mntr s2`. */
  readonly text: string;
  /** Unless the text names a server, the selected one answers, or else the client's. */
  readonly selected: number | null;
  readonly client: number;
}

const CHANGING_WORDS: readonly string[] = ['crst', 'srst', 'stmk'];

/** Returns null if the text is for zkCli, which has a `stat` too. */
export function answerFourLetterWord(ensemble: Ensemble, { text, selected, client }: WordRequest): string | null {
  const [word = '', ...rest] = text.split(/\s+/);
  if (!isWord(word)) return null;

  const { world } = ensemble;
  const servers = currentServers(ensemble);
  const usual = selected ?? peek(world.parts, clientRefAt(world, client)).server;
  const named = rest.join(' ');
  const server =
    named === ''
      ? (servers.find(({ node }) => node === usual) ?? servers[0])
      : servers.find(({ name }) => name === named);

  if (server === undefined) {
    return word === 'stat' ? null : `No server is named "${named}". For example: ${word} ${servers[0]?.name ?? ''}`;
  }

  if (CHANGING_WORDS.includes(word)) {
    return `${word} changes the server, but the console only answers words that read it, such as mntr.`;
  }

  if (!isRunning(world, server.node)) return `${server.name} isn't running, so it doesn't answer ${word}.`;
  const context = serverContextOf(forkEnsemble(ensemble, null), server.node);
  const answer = fourLetterWordText({ ...context, config: { ...context.config, fourLetterWhitelist: '*' } }, word, -1);
  return answer === null
    ? `${server.name}'s release doesn't have ${word}.`
    : `${word} on ${server.name} at ${shortTimeText(world.now)}\n${answer}`;
}
