/** The forms of conditions, word by word. Completion and corrections both match a text's words against them. */

import { ROLE_NAMES } from '../actions/server-ref.ts';
import { parseZxid } from '../base/zxid.ts';
import { THREAD_NAMES } from '../ensemble/thread-names.ts';
import { NOTE_TYPES } from '../text/narration/narrate.ts';
import { METRIC_NAMES } from '../zookeeper/server/admin/four-letter-mntr.ts';
import { CONDITION_FORMS } from './condition.ts';
import { PACKET_NAMES } from './packet-names.ts';

/** What may stand at one position of a form. */
export interface WordSlot {
  /** As the form writes it, such as `SERVER` or `exists|missing`. */
  readonly label: string;
  readonly options: readonly string[];
  /** Also accepts what can't be listed, such as a number. */
  readonly accepts: (word: string) => boolean;
}

export interface WordForm {
  /** The form as the manual writes it. Each choice of its optional words is a WordForm of its own. */
  readonly written: string;
  readonly slots: readonly WordSlot[];
}

export interface ConditionNames {
  readonly servers: readonly string[];
  readonly clients: readonly string[];
  readonly paths: readonly string[];
}

const FREE_WORDS: Readonly<Record<string, (word: string) => boolean>> = {
  PATH: (word) => /^[/$]/.test(word),
  ZXID: (word) => parseZxid(word) !== null,
  N: (word) => /^\d/.test(word),
  DATA: () => true,
  NAME: () => true,
  NAMES: () => true,
  VALUE: () => true,
  EFFECT: () => true,
};

/** The forms that are about one event, or about invariants, and so can't follow `not`. */
const UNDENIABLE = / (?:noted|did) | (?:changes|changed|violated)$/;

/** Stands between the names of a list. */
const LIST_JOINT = /\s*,\s*|\s+except\s+/;

/** `own` adds the forms and the placeholders that only the caller has. */
export function listWordForms(
  { servers, clients, paths }: ConditionNames,
  own: { readonly forms: readonly string[]; readonly words: Readonly<Record<string, readonly string[]>> } = {
    forms: [],
    words: {},
  },
): WordForm[] {
  const words: Readonly<Record<string, readonly string[]>> = {
    SERVER: [...servers, ...ROLE_NAMES],
    CLIENT: clients,
    PATH: paths,
    METRIC: METRIC_NAMES,
    NOTE: NOTE_TYPES,
    THREAD: THREAD_NAMES,
    TYPE: PACKET_NAMES,
    ...own.words,
  };
  const slotOf = (label: string): WordSlot => {
    const options = label.split('|').flatMap((each) => words[each] ?? (each in FREE_WORDS ? [] : each));
    const isListed = (word: string): boolean =>
      (isNameSlot({ label }) ? word.split(LIST_JOINT) : [word]).every((each) => options.includes(each));
    return { label, options, accepts: FREE_WORDS[label] ?? isListed };
  };
  return [...CONDITION_FORMS, ...own.forms].flatMap((written) =>
    expandChoices(written.replace(/,.*$| \[OPERAND.*$/, '')).map((form) => ({
      written,
      slots: splitWords(form).map(slotOf),
    })),
  );
}

export function isNameSlot({ label }: Pick<WordSlot, 'label'>): boolean {
  return /SERVER|CLIENT/.test(label);
}

/** A choice in brackets can be left out, and one in parentheses can't. */
function expandChoices(form: string): string[] {
  const [whole, inner = ''] = /[[(](.*?)[\])]/.exec(form) ?? [];
  if (whole === undefined) return [form];

  const choices = [...(whole.startsWith('[') ? [''] : []), ...inner.split('|')];
  return choices.flatMap((choice) => expandChoices(form.replace(whole, choice)));
}

/** A list of names, such as `all except s1`, counts as one word. */
export function splitWords(text: string): string[] {
  const words: string[] = [];
  for (const word of text.match(/\S+/g) ?? []) {
    const isInList = word === 'except' || /(?:,| except)$/.test(words.at(-1) ?? '');
    words.push(isInList && words.length > 0 ? `${words.pop()} ${word}` : word);
  }
  return words;
}

/** Counts the words at the start that fit the form. */
export function countFittingWords({ slots }: WordForm, words: readonly string[]): number {
  const misfit = words.findIndex((word, i) => slots[i]?.accepts(word) !== true);
  return misfit === -1 ? words.length : misfit;
}

/** Lists the words that can follow the whole words in `typed`, in the order of the forms. */
export function listNextWords(forms: readonly WordForm[], typed: string): string[] {
  const words = splitWords(typed);
  const isInList = /(?:,| except)$/.test(words.at(-1) ?? '');
  if (isInList) words.pop();
  const slotsAfter = (start: readonly string[], among: readonly WordForm[]): WordSlot[] =>
    among.flatMap((form) => (countFittingWords(form, start) === start.length ? (form.slots[start.length] ?? []) : []));
  const lasting = forms.filter(({ written }) => !UNDENIABLE.test(written));
  const slots = [...slotsAfter(words, forms), ...(words[0] === 'not' ? slotsAfter(words.slice(1), lasting) : [])];
  const options = slots.flatMap((slot) => (isInList && !isNameSlot(slot) ? [] : slot.options));
  return [...new Set(words.length === 0 && !isInList ? [...options, 'not'] : options)];
}
