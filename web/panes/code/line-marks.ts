/** Places a run's marks on the lines of a file that may have been edited since. */
import { CODE_TEXT } from '../../text/code.ts';
import type { CodeMark } from '../../worker/code-marks.ts';
import type { LineMark } from './code-editor.ts';

export function placeMarks(marks: readonly CodeMark[], original: string, edited: string): LineMark[] {
  const [before, after] = [original.split('\n'), edited.split('\n')];
  return [...new Set(marks.map(({ line }) => line))].map((line) => {
    const here = marks.filter((mark) => mark.line === line);
    const isBad = here.some(({ isViolation }) => isViolation);
    const label = CODE_TEXT.names(here.filter(({ isViolation }) => isViolation === isBad).map(({ client }) => client));
    const warning = here.find((mark) => mark.warning !== undefined)?.warning;
    if (!isBad && warning !== undefined) {
      return { line: followLine(before, after, line), label: CODE_TEXT.warning, isBad: true, title: warning };
    }

    return {
      line: followLine(before, after, line),
      label,
      isBad,
      title: isBad ? CODE_TEXT.failedHere : CODE_TEXT.waitsHere,
    };
  });
}

/** Adds the current step's line, which is 0 for none. A violation or a warning there matters more. */
export function withStepMark(marks: readonly LineMark[], line: number): readonly LineMark[] {
  if (line === 0 || marks.some((mark) => mark.line === line && mark.isBad)) return marks;
  return [
    ...marks.filter((mark) => mark.line !== line),
    { line, label: CODE_TEXT.step, title: CODE_TEXT.stepHere, isBad: false },
  ];
}

/** Returns a line's new number; 0 if it was changed, or if a line just like it was added or removed. */
export function followLine(before: readonly string[], after: readonly string[], line: number): number {
  const findCopies = (lines: readonly string[]): number[] =>
    lines.flatMap((text, i) => (text === before[line - 1] ? [i + 1] : []));
  const [old, now] = [findCopies(before), findCopies(after)];
  return old.length === now.length ? (now[old.indexOf(line)] ?? 0) : 0;
}
