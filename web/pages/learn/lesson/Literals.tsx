/** A lesson's sentences, in which a translator leaves commands, paths, and values as the reader has to type them. */
import type { ReactElement } from 'react';
import { VERB } from '../../../browser/translation/names.ts';

const PATH = String.raw`/(?:[\w/.-]*[\w-])?`;
const FORMS = [
  `(?<=“)${VERB}[^”]*(?=”)`,
  '(?<= (?:is|to) “)[^”]+(?=”)',
  `(?<=with )${VERB}(?! [-/{])`,
  `(?<=with ${VERB} and )${VERB}`,
  String.raw`multi \{[^}]*\}`,
  // Most verbs are English too, so only "type" or a flag shows that one starts a command.
  String.raw`(?<=[Tt]ype )${VERB}(?: -\w)* ${PATH}(?: “[^”]*”| \w+(?=[.,]|$))?`,
  String.raw`\b${VERB}(?: -\w\b)+(?: ${PATH})?`,
  String.raw`(?<![\w/])(?:ls )?${PATH}`,
];
const LITERAL = new RegExp(`(${FORMS.join('|')})`);

export const isCommandName = (word: string): boolean => new RegExp(`^${VERB}$`).test(word);

export function WithLiterals({ text }: { readonly text: string }): ReactElement {
  const mark = (literal: string, key: number): ReactElement => (
    <span key={key} data-text="" translate="no">
      {literal}
    </span>
  );
  return <>{text.split(LITERAL).map((part, i) => (i % 2 === 0 ? part : mark(part, i)))}</>;
}
