/** Parses zkCli's `connect`. It replaces the client's handle, so it isn't among the commands of workloads and programs. */

import { faultAt } from './zkcli-options.ts';
import { makeScanner, takeWord, takeWords } from './zkcli-words.ts';

/**
 * Returns the server that a `connect` names, without its port, or null if the text is another command. It's empty for
 * the client's usual servers, which also stand in for a tutorial's local one.
 */
export function parseConnect(text: string): string | null {
  const scanner = makeScanner(text);
  if (takeWord(scanner)?.text !== 'connect') return null;

  const words = takeWords(scanner, false);
  const [address, extra] = words[0]?.text === '--' ? words.slice(1) : words;
  if (address === undefined) return '';

  if (extra !== undefined || /[,/]/.test(address.text)) {
    throw faultAt({ ...address, text: text.slice(address.column - 1) }, 'one-server');
  }

  const host = address.text.replace(/:\d+$/, '');
  if (host !== 'localhost' && host !== '127.0.0.1') return host;
  if (address.text === host || address.text.endsWith(':2181')) return '';

  throw faultAt(address, 'server-name');
}
