/** Corrects a condition that's nearly right. A correction keeps every word that carries meaning, and never adds one. */

import { closestMatch } from '../base/text.ts';
import { reword } from './condition-rewordings.ts';
import { countFittingWords, isNameSlot, splitWords, type WordForm, type WordSlot } from './condition-words.ts';

interface Correction {
  readonly words: readonly string[];
  readonly edits: number;
}

const EDITS_MAX = 4;
/** A filler counts as one edit, so "is serving" loses its "is" before it becomes "is OBSERVING". */
const RESPELLING_EDITS = 2;
const WORDS_MAX = 12;
const LENGTH_MAX = 500;
/** Words that can be added or left out without changing what a condition says. */
const FILLERS: readonly string[] = [
  'is',
  'are',
  'has',
  'have',
  'on',
  'in',
  'at',
  'of',
  'to',
  'the',
  'a',
  'be',
  'been',
  'still',
  'now',
  'again',
  'server',
  'servers',
];

/** Returns the valid condition that's closest to the text; null if none is close, or if several are equally close. */
export function correctCondition(
  text: string,
  forms: readonly WordForm[],
  isValid: (condition: string) => boolean,
): string | null {
  const typed = splitWords(text);
  if (typed.length > WORDS_MAX || text.length > LENGTH_MAX) return null;

  const plain = typed.join(' ');
  const denied = /^not (.+)$/.exec(plain)?.[1];
  const affirmative = denied === undefined ? null : correctCondition(denied, forms, (each) => isValid(`not ${each}`));
  if (affirmative !== null) {
    const everywhere = typed.includes('all') ? null : denyOnEveryServer(affirmative);
    return everywhere !== null && isValid(everywhere) ? everywhere : `not ${affirmative}`;
  }

  const reworded = splitWords(reword(plain));
  if (isValid(reworded.join(' '))) return reworded.join(' ');

  const found = forms.flatMap(({ slots }) => fitWords(reworded, slots, EDITS_MAX));
  for (let edits = 0; edits <= EDITS_MAX; edits++) {
    const texts = new Set(found.flatMap((each) => (each.edits === edits ? each.words.join(' ') : [])));
    const [only, rival] = [...texts].filter(isValid);
    if (only !== undefined) return rival === undefined ? only : null;
  }

  return null;
}

const OPPOSITES: Readonly<Record<string, string>> = { exists: 'missing', missing: 'exists', '=': '!=', '!=': '=' };

/** Returns the opposite of a condition on all servers, if it has one. With `not`, one lagging follower would be enough. */
function denyOnEveryServer(condition: string): string | null {
  const [, path, word, rest] = /^(\S+) (exists|missing|!?=)((?: .*)? on all)$/.exec(condition) ?? [];
  return word === undefined ? null : `${path} ${OPPOSITES[word]}${rest}`;
}

/** Lists the forms that fit the most words at the start of the text. That's all of them if the first word fits none. */
export function listNearestForms(text: string, forms: readonly WordForm[]): string[] {
  const words = splitWords(text);
  const counts = forms.map((form) =>
    Math.max(countFittingWords(form, words), countFittingWords(form, words[0] === 'not' ? words.slice(1) : [])),
  );
  const most = Math.max(...counts);
  return [...new Set(forms.flatMap(({ written }, i) => (counts[i] === most ? written : [])))];
}

/** Lists the ways to fill the slots with the words in at most `budget` edits. */
function fitWords(words: readonly string[], slots: readonly WordSlot[], budget: number): Correction[] {
  const [word, slot] = [words[0], slots[0]];
  if (word === undefined && slot === undefined) return [{ words: [], edits: 0 }];

  const step = (written: readonly string[], wordsUsed: number, slotsUsed: number, edits: number): Correction[] =>
    edits > budget
      ? []
      : fitWords(words.slice(wordsUsed), slots.slice(slotsUsed), budget - edits).map((rest) => ({
          words: [...written, ...rest.words],
          edits: edits + rest.edits,
        }));

  const dropped =
    word !== undefined && FILLERS.includes(word) && slot?.label !== 'DATA' && slot?.label !== 'NAMES'
      ? step([], 1, 0, 1)
      : [];
  if (slot === undefined) return dropped;

  const added = FILLERS.includes(slot.label) ? step([slot.label], 0, 1, 1) : [];
  if (word === undefined) return slot.label === 'on' ? step(['on', 'all'], 0, 2, 1) : added;

  const same = slot.accepts(word) ? word : slot.options.find((each) => each.toLowerCase() === word.toLowerCase());
  if (same !== undefined) return [...step([same], 1, 1, 0), ...dropped, ...added];

  const respelled = respell(word, slot);
  return [...(respelled === null ? [] : step([respelled], 1, 1, RESPELLING_EDITS)), ...dropped, ...added];
}

function respell(word: string, slot: WordSlot): string | null {
  // One letter makes s4 another server, and a short word another word.
  if (word.length < 4 || FILLERS.includes(word) || (isNameSlot(slot) && /\d/.test(word))) return null;
  const near = closestMatch(word, slot.options);
  // A prefix isn't a slip: "disconnected" and "reconnected" don't mean "connected".
  return near !== 'not' && near?.[0]?.toLowerCase() === word[0]?.toLowerCase() ? near : null;
}
