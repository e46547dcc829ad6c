/** Writes sheet.html, with a page for each seed, and key.html. Only the key has answers and links. */

import { VERSION } from '../../../base/version.ts';
import type { Problem } from '../../../practice/problem.ts';
import { explainChoice } from './answers.ts';
import { drawTable } from './figure.ts';
import { element, join, tag, type Markup } from './markup.ts';
import type { Question, Variant } from './questions.ts';

const STYLE = `
@page { margin: 12mm }
body { max-width: 186mm; margin: auto; font: 9.5pt/1.3 Helvetica, Arial, sans-serif; color: #000; background: #fff }
section + section { break-before: page }
@media screen { section { padding: 8mm 2mm; border-bottom: 1px dashed #888 } }
header { display: flex; justify-content: space-between; align-items: baseline; gap: 4mm }
h1 { margin: 0; font-size: 13pt }
h2 { margin: 0; font-size: 10.5pt }
p { margin: 1.5mm 0 }
article { display: flex; flex-wrap: wrap; gap: 0 5mm; align-items: start; margin-top: 2mm; padding-top: 2mm; border-top: 1px solid #888; break-inside: avoid }
article > div { flex: 1 1 55mm; overflow-wrap: anywhere }
article table { font-size: 8.5pt }
ul { margin: 0; padding: 0; list-style: none }
.boxes { display: flex; flex-wrap: wrap; gap: 1.5mm 6mm }
.boxes li::before { content: ""; display: inline-block; width: 3mm; height: 3mm; margin-right: 1.5mm; border: 1px solid #000; vertical-align: -0.5mm }
.summary { width: 100%; margin-top: 3mm; border-collapse: collapse }
.summary :is(td, th) { padding: 1mm 2mm; border: 1px solid #888; text-align: left }
`;

export function writeSheet(questions: readonly Question[], seeds: readonly number[]): string {
  const pages = seeds.map((seed) =>
    tag(
      'section',
      drawHeader(`Variant ${seed}`, `Name: ${'_'.repeat(40)}`),
      listProblems(questions, seed).map(({ title, problem }) =>
        drawProblem(
          title,
          problem,
          element(
            'ul',
            { class: 'boxes' },
            problem.choices.map(({ label }) => tag('li', label)),
          ),
        ),
      ),
    ),
  );
  return writePage('Problem sheet', pages);
}

/** A table of all the answers comes first, for marking, and then each variant with its reasons. */
export function writeKey(
  questions: readonly Question[],
  seeds: readonly number[],
  site: string,
  secret: string,
): string {
  const rows = seeds.map((seed) =>
    tag(
      'tr',
      element('th', { scope: 'row' }, element('a', { href: `#variant-${seed}` }, `${seed}`)),
      ...listProblems(questions, seed).map(({ problem }) => tag('td', listRightTicks(problem))),
    ),
  );
  const head = tag('tr', tag('th', 'Variant'), ...questions.map(({ title }) => tag('th', title)));
  const summary = element('table', { class: 'summary' }, tag('thead', head), tag('tbody', rows));

  const pages = seeds.map((seed) =>
    element(
      'section',
      { id: `variant-${seed}` },
      drawHeader(`Key to variant ${seed}`, ''),
      listProblems(questions, seed).map(({ title, problem }) => {
        const reasons = problem.choices.map((choice) => tag('li', `${choice.label}: `, explainChoice(choice, site)));
        return drawProblem(title, problem, tag('ul', reasons));
      }),
    ),
  );
  return writePage('Key', [
    tag('section', drawHeader('Key', 'The boxes to tick'), describeSecret(secret), summary),
    ...pages,
  ]);
}

function describeSecret(secret: string): Markup {
  if (secret === '') return tag('p', "This sheet is public: Practice shows its built-in problems' answers.");
  return tag('p', 'Secret: ', tag('code', secret), '. Pass it as --secret to make the same sheet again.');
}

function listProblems(questions: readonly Question[], seed: number): Variant[] {
  return questions.flatMap(({ variants }) => variants.filter((variant) => variant.seed === seed));
}

/** A label may have commas of its own. */
function listRightTicks({ choices }: Problem): string {
  const labels = choices.filter(({ can }) => can).map(({ label }) => (label.includes(',') ? `(${label})` : label));
  return labels.join(', ');
}

/** Another version may set other problems for the same seeds. */
function drawHeader(title: string, middle: string): Markup {
  return tag('header', tag('h1', title), tag('span', middle), tag('small', `Zablab ${VERSION}`));
}

function drawProblem(title: string, { heading, setup, question, figure }: Problem, choices: Markup): Markup {
  const text = join(
    tag('h2', title),
    tag('p', `${heading} ${setup}`),
    tag('p', tag('b', question), ' Tick all that can.'),
  );
  return tag('article', tag('div', text, choices), drawTable(figure));
}

function writePage(title: string, sections: readonly Markup[]): string {
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="generator" content="zablab lab sheet">
<meta name="viewport" content="width=device-width">
<title>${title}</title>
<style>${STYLE}</style>${tag('body', sections).source}
</html>
`;
}
