/** The quiz pool that both Moodle and Canvas get: a group of variants for each question. */

import { makeDraws } from '../../../practice/draws.ts';
import { InputError } from '../../../scenario/input-error.ts';
import { wholeFileLocation } from '../../io/scenario-input.ts';
import { explainChoice } from './answers.ts';
import { drawTable } from './figure.ts';
import { join, tag } from './markup.ts';
import { listDistinct, type Question, type Variant } from './questions.ts';

/** Its texts are HTML. */
export interface PoolItem {
  /** Plain text, which names the seed so that a lecturer can find a disputed variant in the key. */
  readonly name: string;
  readonly text: string;
  readonly feedback: string;
  readonly answers: readonly { readonly text: string; readonly isRight: boolean; readonly feedback: string }[];
}

export interface PoolGroup {
  readonly title: string;
  readonly items: readonly PoolItem[];
}

/** Canvas replaces a text of over 16,384 characters with an error message. Its converter may add a few. */
const TEXT_LENGTH_MAX = 16_000;

/** `site` is the web UI's address; null if students can't reach one. Throws InputError. */
export function buildPool(questions: readonly Question[], site: string | null): PoolGroup[] {
  return questions.map((question) => ({
    title: question.title,
    items: listDistinct(question).map((variant) => buildItem(variant, site)),
  }));
}

/** The choices are shuffled, because in their own order, the right ones tend to be at one end. */
function buildItem({ seed, title, problem }: Variant, site: string | null): PoolItem {
  const { heading, setup, question, figure, rule, choices } = problem;
  const name = `${title} (variant ${seed})`;

  const text = join(
    tag('p', `${heading} ${setup}`),
    drawTable(figure),
    tag('p', tag('b', question), ' Tick all that can.'),
  ).source;
  if (text.length > TEXT_LENGTH_MAX) {
    const message = `its table is too long for a question in Canvas. Use fewer lines, or shorter names and values.`;
    throw new InputError(wholeFileLocation(name), message);
  }

  const answers = makeDraws(`${name} ${text}`)
    .shuffle(choices)
    .map((choice) => ({
      text: join(choice.label).source,
      isRight: choice.can,
      feedback: explainChoice(choice, site).source,
    }));
  return { name, text, feedback: tag('p', rule).source, answers };
}
