/** Starts a sentence with a capital letter, without changing a name. */

import { capitalize } from '../base/english.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';

/** Capitalizes a sentence unless it starts with the name of a server or client. */
export function capitalizeSentence(text: string, { ensemble }: { readonly ensemble: Ensemble }): string {
  const [word = ''] = text.split(/[ ',:]/, 1);
  const isName = ensemble.world.nodes.some(({ name }) => name === word) || !/^[a-z]+$/.test(word) || word === 'zxid';
  return isName ? text : capitalize(text);
}
