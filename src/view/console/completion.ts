/** Completes a console command: command names, options, and paths in the tree of the client's server. */

import { compareText } from '../../base/text.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { clientView, findServer } from '../../ensemble/views.ts';
import { optionsOf } from '../../zookeeper/client/zkcli-options.ts';
import { COMMAND_NAMES } from '../../zookeeper/client/zkcli.ts';
import { childrenOf } from '../../zookeeper/server/tree/data-tree.ts';

export interface CommandCompletion {
  /** Index in the text where the completed word begins. */
  readonly from: number;
  /** Complete replacement words, in display order. */
  readonly words: readonly string[];
}

const WORDS_MAX = 30;

/** Console commands that are not client operations. */
const CONSOLE_COMMANDS: readonly string[] = ['connect', 'move', 'help'];

export function completeCommand(ensemble: Ensemble, client: number, text: string): CommandCompletion {
  const from = text.search(/[^\s{;]*$/);
  const word = text.slice(from);

  // Finds the command being typed, which may be one of several between braces.
  const command = /([\w-]+)\s[^{;]*$/.exec(text)?.[1] ?? '';
  const isFirst = /(^|[{;])\s*$/.test(text.slice(0, from));
  const choices = isFirst
    ? [...COMMAND_NAMES, ...CONSOLE_COMMANDS]
    : command === 'connect' || command === 'move'
      ? ensemble.servers.map(({ name }) => name)
      : word.startsWith('/')
        ? completePath(ensemble, client, word)
        : word.startsWith('-')
          ? optionsOf(command)
          : [];

  return { from, words: choices.filter((choice) => choice.startsWith(word) && choice !== word).slice(0, WORDS_MAX) };
}

/** Returns the children of the path typed so far, as JLineZNodeCompleter does. */
function completePath(ensemble: Ensemble, client: number, word: string): readonly string[] {
  const { server } = clientView(ensemble, client);
  const refs = findServer(ensemble, server)?.refs;
  if (refs === undefined) return [];

  const folder = word.slice(0, word.lastIndexOf('/'));
  const names = childrenOf(ensemble.world.parts, refs, folder || '/') ?? [];
  return names.toSorted(compareText).map((name) => `${folder}/${name}`);
}
