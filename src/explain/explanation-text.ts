/** Formats an explanation for the terminal and for Markdown. */

import { joinFirstFew } from '../base/english.ts';
import { escapeControlChars } from '../base/text.ts';
import { wrapWords } from '../base/wrap-words.ts';
import { brokenCondition, describePurge } from '../spec/firing.ts';
import { RULES } from '../spec/step.ts';
import { contrastLines } from '../text/decisive-step.ts';
import { shortTimeText } from '../text/time.ts';
import { escapeMarkdown, markdownCodeBlock } from './report/markdown.ts';
import type { Explanation, ExplanationStep } from './steps/explanation.ts';

function stepParagraphs(step: ExplanationStep): string[] {
  const sides = contrastLines(step).map((side) => escapeControlChars(side));
  return [step.text, ...sides, step.sequel].filter((line) => line !== '');
}

function scriptLinesText({ scriptLines }: ExplanationStep): string {
  return scriptLines.length === 0
    ? ''
    : ` (${scriptLines.length === 1 ? 'line' : 'lines'} ${joinFirstFew(scriptLines.map(String))})`;
}

export function stepLines(
  steps: readonly ExplanationStep[],
  bold: (text: string) => string = String,
  width = 100,
): string[] {
  const numberWidth = String(steps.length).length + 2;
  const timeWidth = shortTimeText(steps.at(-1)?.at ?? 0).length;
  const indent = ' '.repeat(numberWidth + timeWidth + 4);
  return steps.flatMap((step) => [
    `${String(step.number).padStart(numberWidth)}. ${shortTimeText(step.at).padStart(timeWidth)}  ${bold(step.title)}${scriptLinesText(step)}`,
    ...stepParagraphs(step).flatMap((detail) =>
      wrapWords(detail, width - indent.length).map((line) => `${indent}${line}`),
    ),
  ]);
}

/** Returns the text with a line break at its end. `bold` styles the headline and the titles. */
export function explanationText(
  { headline, invariant, blame, steps }: Explanation,
  bold: (text: string) => string,
  width = 100,
): string {
  return [
    bold(headline),
    `Broken rule ${invariant.id}: ${invariant.statement}`,
    ...(blame === '' ? [] : wrapWords(blame, width)),
    '',
    ...stepLines(steps, bold, width),
    '',
  ].join('\n');
}

/** Returns the broken rule followed by an empty line, or nothing if there is none. */
export function brokenRuleText({ brokenRule }: Explanation, bold: (text: string) => string, width = 100): string {
  if (brokenRule === null) return '';
  const { event, at, firing } = brokenRule;
  const title = bold(`${firing.server} breaks a rule of Zab at ${shortTimeText(at)} (event ${event})`);
  const purge = describePurge(firing);
  if (purge !== null) return `${title}\n${wrapWords(`${purge}.`, width).join('\n')}\n\n`;

  const broken = brokenCondition(firing);
  const condition = wrapWords(`✗ ${broken?.text} (${broken?.values})`, width - 4).join('\n    ');
  return `${title}\n${RULES[firing.rule].title} only if:\n  ${condition}\n\n`;
}

/** Returns which faults were needed followed by an empty line, or nothing if the run has none. */
export function replaysText({ replays }: Explanation, isDetailed: boolean, width = 100): string {
  if (replays === null) return '';
  // The steps already show the faults that were needed.
  const shown = replays.rows.filter(({ isNeeded }) => isDetailed || !isNeeded);
  const rows = shown.map(
    ({ label, outcome }) => `  ${wrapWords(escapeControlChars(`${label}: ${outcome}`), width - 4).join('\n    ')}`,
  );
  return [...wrapWords(replays.summary, width), ...rows, '', ''].join('\n');
}

export function explanationMarkdown({ headline, invariant, blame, steps }: Explanation): string[] {
  return [
    `## ${headline}`,
    '',
    `**Broken rule ${invariant.id}**: ${escapeMarkdown(invariant.statement)}`,
    '',
    ...(blame === '' ? [] : [escapeMarkdown(blame), '']),
    ...steps.flatMap(stepMarkdown),
  ];
}

function stepMarkdown(step: ExplanationStep): string[] {
  const { number, title, at, text, code } = step;
  const prose = code === undefined ? text : text.slice(0, -code.length);
  const blocks = [
    ...stepParagraphs({ ...step, text: prose }).map((paragraph) => [escapeMarkdown(paragraph)]),
    ...(code === undefined ? [] : [markdownCodeBlock('js', code)]),
  ];

  // A block belongs to the item only if it's indented as far as the item's text.
  const marker = `${number}. `;
  const indent = ' '.repeat(marker.length);
  return [
    `${marker}**${escapeMarkdown(title)}** (${shortTimeText(at)})`,
    ...blocks.flatMap((lines) => ['', ...lines.map((line) => indent + line)]),
    '',
  ];
}
