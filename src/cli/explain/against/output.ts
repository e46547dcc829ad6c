/** Text output of `zablab explain --against`. What both builds have in common is printed once. */

import { escapeControlChars } from '../../../base/text.ts';
import { zxidText } from '../../../base/zxid.ts';
import { BUILD_COMPARISON_TEXT as WORDS, DIFFERENCE_TEXT } from '../../../text/explain.ts';
import { shortTimeText } from '../../../text/time.ts';
import { differenceLines } from '../difference-lines.ts';
import type { BuildComparisonJson, DifferingFieldJson } from '../explain-json.ts';

const EDITS_MAX = 5;
const EDIT_LINES_MAX = 8;
const VALUE_MAX = 120;

export function formatBuildComparison(against: BuildComparisonJson): string {
  const { folder, state, violatedHere, violatedThere, crashedHere, crashedThere } = against;
  const { outcome, violated } = DIFFERENCE_TEXT;
  const paragraphs = [
    state === null ? eventLines(against) : stateLines(folder, state),
    editLines(against),
    state === null ? [] : laterLines(against),
    against.client === null ? [] : differenceLines(against.client, [WORDS.here, WORDS.there]),
    [
      `${outcome}:`,
      ...labelByBuild(
        [crashedHere ? WORDS.crashed : violated(violatedHere)],
        [crashedThere ? WORDS.crashed : violated(violatedThere)],
      ),
    ],
  ];
  return paragraphs
    .flatMap((lines) => (lines.length === 0 ? [] : [`${lines.map((line) => escapeControlChars(line)).join('\n')}\n`]))
    .join('\n');
}

function stateLines(
  folder: string,
  { event, atUs, happens, part, field }: NonNullable<BuildComparisonJson['state']>,
): string[] {
  const heading = WORDS.differs(folder, event, shortTimeText(atUs));
  return [
    heading,
    ...eventSides(happens, happens),
    WORDS.field(WORDS.inPart(field.path, part)),
    ...fieldValueLines(field),
    ...writerLines(field),
  ];
}

function eventLines({ folder, event, atUs, here, there, field }: BuildComparisonJson): string[] {
  if (event === null) return [WORDS.same(folder)];
  const details = field === null ? [] : [WORDS.field(field.path), ...fieldValueLines(field), ...writerLines(field)];
  return [WORDS.differs(folder, event, shortTimeText(atUs ?? 0)), ...eventSides(here, there), ...details];
}

/** Describes the later event in which a difference in state first becomes visible. */
function laterLines({ event, atUs, here, there, field }: BuildComparisonJson): string[] {
  if (event === null) return [WORDS.sameEvents];
  const details = field === null || here !== there ? [] : [WORDS.laterField(field.path), ...fieldValueLines(field)];
  return [WORDS.shows(event, shortTimeText(atUs ?? 0)), ...eventSides(here, there), ...details];
}

function eventSides(here: string | null, there: string | null): string[] {
  return labelByBuild([here ?? DIFFERENCE_TEXT.over], [there ?? DIFFERENCE_TEXT.over]);
}

function fieldValueLines({ path, here, there }: DifferingFieldJson): string[] {
  return labelByBuild([valueText(path, here, there)], [valueText(path, there, here)]);
}

function writerLines({ writtenHere, writtenThere }: DifferingFieldJson): string[] {
  if (writtenHere.length + writtenThere.length === 0) return [];
  return [WORDS.writtenBy, ...labelByBuild(stackLines(writtenHere), stackLines(writtenThere))];
}

function stackLines([writer, ...callers]: DifferingFieldJson['writtenHere']): string[] {
  if (writer === undefined) return [WORDS.notWritten];
  const place = ({ file, line, function: name }: typeof writer): string =>
    `${file}:${line}${name === '' ? '' : ` (${name})`}`;
  return [
    place(writer),
    ...(writer.text === null ? [] : [`  ${writer.text}`]),
    ...callers.map((caller) => WORDS.calledFrom(place(caller))),
  ];
}

function editLines({ changedCode }: BuildComparisonJson): string[] {
  if (changedCode.length === 0) return [];
  const marked = (mark: string, lines: (typeof changedCode)[number]['here']): string[] => [
    ...lines.slice(0, EDIT_LINES_MAX).map(({ text }) => `    ${mark} ${text}`),
    ...(lines.length > EDIT_LINES_MAX ? [`    ${mark} …`] : []),
  ];
  return [
    WORDS.changedCode,
    ...changedCode
      .slice(0, EDITS_MAX)
      .flatMap(({ file, here, there }) => [
        `  ${file}:${(here[0] ?? there[0])?.line}`,
        ...marked('-', there),
        ...marked('+', here),
      ]),
    ...(changedCode.length > EDITS_MAX ? [WORDS.moreEdits(changedCode.length - EDITS_MAX)] : []),
  ];
}

function labelByBuild(here: readonly string[], there: readonly string[]): string[] {
  const labeled = (label: string, lines: readonly string[]): string[] =>
    lines.map((line, i) => `  ${(i === 0 ? label : '').padEnd(WORDS.there.length)}  ${line}`);
  return here.join('\n') === there.join('\n')
    ? labeled(WORDS.both, here)
    : [...labeled(WORDS.here, here), ...labeled(WORDS.there, there)];
}

/** Formats a value. A long one is cut down to the place where it starts to differ from `other`. */
function valueText(path: string, json: string | null, other: string | null): string {
  if (json === null) return WORDS.absent;
  if (/(^at|At|Us|deadline|until)$/.test(path) && /^\d+$/.test(json)) return `${json} µs`;
  if (/zxid$/i.test(path) && /^\d+$/.test(json)) return zxidText(Number(json));
  if (json.length <= VALUE_MAX) return json;

  let same = 0;
  while (same < json.length && json[same] === other?.[same]) same++;
  const from = Math.max(0, same - VALUE_MAX / 2);
  return `${from > 0 ? '…' : ''}${json.slice(from, from + VALUE_MAX)}${from + VALUE_MAX < json.length ? '…' : ''}`;
}
