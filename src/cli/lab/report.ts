/** Formats a class's grades as text, as CSV, and as JUnit test results. */

import { formatCsvRows } from '../../base/csv.ts';
import { pluralize } from '../../base/english.ts';
import { compareText, escapeControlChars } from '../../base/text.ts';
import { formatJUnitXml, type JUnitTestCase } from '../../explain/report/junit.ts';
import { BUG_FINDING_LAB } from '../../lab/find-lab.ts';
import { LAB_TEXT } from '../../text/labs.ts';
import { shellQuote } from '../io/run-options.ts';
import type { AssignedBug } from './assign-bugs.ts';
import type { GradeJson, GradingReportJson } from './json.ts';
import { displayName } from './student-names.ts';

const NO_PROOF = "This doesn't prove copying.";

export const quotePath = (path: string): string => shellQuote(path.startsWith('-') ? `./${path}` : path);

export function linkOf(marks: GradeJson['marks']): string {
  return marks.find(({ link, points, of }) => link !== null && points < of)?.link ?? '';
}

/** Returns the warning that goes beside a partial grade's score, and nothing for a whole one. */
export function describePartial({ partial = null }: GradeJson): string[] {
  return partial === null ? [] : [LAB_TEXT.partial(partial)];
}

export function formatPublishedCopies({ published }: GradingReportJson): string {
  const lines = [...new Set(published.map(({ lab }) => lab))].map((id) => {
    const students = published
      .filter(({ lab }) => lab === id)
      .map(({ student, percent }) => `${student} (${percent}%)`);
    return `Resembles a published solution of ${id}: ${escapeControlChars(students.join(', '))}. ${NO_PROOF}\n`;
  });
  return lines.join('');
}

export function formatRegrades({ regraded }: GradingReportJson): string {
  if (regraded.length === 0) return '';
  const moved = regraded
    .filter(({ before, after }) => before !== after)
    .map(({ student, lab, before, after, isSameInput }) => {
      const caveat = isSameInput ? '' : ' (the lab, the submission, or the options may have changed too)';
      return `  ${escapeControlChars(student)}, ${lab}: ${before} → ${after}${caveat}\n`;
    });
  const outcome = moved.length === 0 ? 'No points moved.' : 'These points moved:';
  return `Regraded ${pluralize(regraded.length, 'saved submission')} because the grader changed. ${outcome}\n${moved.join('')}`;
}

export function formatGradingSummary(report: GradingReportJson): string {
  const { submissions, notJudged: notGraded, missing, alike, complete } = report;
  if (complete && submissions.length + notGraded.length + missing.length < 2) return '';

  const whole = submissions.filter(({ points, of }) => points === of).length;
  const absent = missing.map(
    ({ student, found }) => `Not graded: ${escapeControlChars(student)}, ${describeFoundFiles(found)}\n`,
  );
  const groups = groupSimilarSubmissions(alike).map(
    ({ lab, students, percent }) =>
      `Similar code in ${lab} (${percent < 100 ? 'at least ' : ''}${percent}%): ${escapeControlChars(students.join(', '))}. ${NO_PROOF}\n`,
  );

  const others = notGraded.map(
    ({ student, lab, why }) => `Not graded: ${escapeControlChars(student)}, ${lab}, ${escapeControlChars(why)}\n`,
  );

  const partialCount = submissions.flatMap(describePartial).length;
  const caveat = partialCount === 0 ? '' : ` (${pluralize(partialCount, 'partial grade')})`;
  const counts = `${complete ? '' : 'Interrupted: '}${submissions.length} graded, ${whole} with full points${caveat}\n`;
  return [counts, ...others, ...absent, ...groups, formatPublishedCopies(report)].join('');
}

export function describeUnclearEntry({ student, directory, found }: GradingReportJson['unclear'][number]): string {
  const lines = [
    `${directory} may hold several students (${describeFoundFiles(found)}), but it counted as one, "${student}".`,
    "To say which level holds the students, add --student-depth: 1 if they're right in the directory that you passed, 2 if one level lower, and so on.",
    'Or grade this directory alone, with the same options:',
    `zablab lab grade ${quotePath(directory)}`,
  ];
  return lines.map((line) => escapeControlChars(line)).join('\n  ');
}

const FOUND_MAX = 3;

export function describeFoundFiles(found: readonly string[]): string {
  const more = found.length > FOUND_MAX ? ` and ${found.length - FOUND_MAX} more` : '';
  return `found ${found.length === 0 ? 'no file' : escapeControlChars(found.slice(0, FOUND_MAX).join(', '))}${more}`;
}

interface SimilarityGroup {
  readonly lab: string;
  readonly students: string[];
  percent: number;
}

/** Merges pairs of similar submissions into groups. Twenty copies of one solution form 190 pairs but only one group. */
function groupSimilarSubmissions(alike: GradingReportJson['alike']): SimilarityGroup[] {
  const groups: SimilarityGroup[] = [];
  for (const { lab, students, percent } of alike) {
    const [group, other] = groups.filter(
      (each) => each.lab === lab && students.some((student) => each.students.includes(student)),
    );
    const joined = group ?? { lab, students: [], percent };
    if (group === undefined) groups.push(joined);
    if (other !== undefined) groups.splice(groups.indexOf(other), 1);
    joined.students.push(
      ...new Set([...students, ...(other?.students ?? [])].filter((student) => !joined.students.includes(student))),
    );

    joined.percent = Math.min(joined.percent, other?.percent ?? percent, percent);
  }
  return groups.map((group) => ({ ...group, students: group.students.sort(compareText) }));
}

export function formatGradesCsv(
  { submissions, notJudged: notGraded, missing }: GradingReportJson,
  isForExcel: boolean,
): string {
  const absent = [
    ...notGraded.map(({ student, lab, why }) => [student, lab, '', '', `not graded: ${why}`, '']),
    ...missing.map(({ student, found }) => [student, '', '', '', describeFoundFiles(found), '']),
  ];

  const rows = submissions.map((grade) => {
    const { student, lab, points, of, marks } = grade;
    const firstMistake = marks.flatMap(({ why }) => why).slice(0, 1);
    return [
      student,
      lab,
      String(points),
      String(of),
      [...describePartial(grade), ...firstMistake].join('; '),
      linkOf(marks),
    ];
  });

  const students = [...rows, ...absent].map(([student = '']) => student);
  const named = [...rows, ...absent].map(([student = '', ...rest]) => [displayName(student, students), ...rest]);
  const table = formatGradeRows([['student', 'lab', 'points', 'of', 'first mistake', 'run in the page'], ...named]);

  // Excel needs the byte order mark to recognize UTF-8, but other programs take it for a part of the first column's
  // name.
  return isForExcel ? `\ufeff${table}` : table;
}

/** Each row stays on one line, whatever a student's code printed. */
export function formatGradeRows(rows: readonly (readonly string[])[]): string {
  const visible = rows.map((row) => row.map((cell) => escapeControlChars(cell)));
  return formatCsvRows(visible, '\r\n');
}

export function formatGradesJunit(report: GradingReportJson, guessed: GradingReportJson['unclear']): string {
  const { submissions, notJudged: notGraded, missing } = report;
  const failed = (name: string, property: string, message: string): JUnitTestCase => ({
    name,
    property,
    message,
    seconds: 0,
    repro: '',
  });

  const absent = [
    ...missing.map(({ student, found }) => failed('file submitted', student, describeFoundFiles(found))),
    ...guessed.map((entry) => failed('one student', entry.student, describeUnclearEntry(entry))),
    ...notGraded.map(({ student, lab, why }) => failed('grading finished', `${lab}.${student}`, why)),
  ];

  const partial = submissions.flatMap((grade) =>
    describePartial(grade).map((text) => ({ subject: `${grade.lab}.${grade.student}`, text })),
  );
  const cases = [
    ...absent,
    ...submissions.flatMap((grade) =>
      grade.marks.map(({ title, points, of, why, scenario, link, ms = 0 }) => ({
        name: title,
        property: `${grade.lab}.${grade.student}`,
        message: points === of ? null : `${points} of ${of} points: ${why.join('; ')}`,
        seconds: ms / 1000,
        // The link is a YAML comment, so that the text remains a valid scenario.
        repro: scenario === null ? '' : `# ${link}\n${scenario}`,
        warnings: describePartial(grade),
      })),
    ),
  ];

  return formatJUnitXml(cases, partial);
}

const escapeMarkdown = (text: string): string => escapeControlChars(text).replace(/[\\`*_[\]<>#|&~]/g, String.raw`\$&`);

/**
 * Formats the students' explanations as Markdown, grouped by topic. `bugsOf` returns the bugs assigned to a student, or
 * null if unknown.
 */
export function formatWrittenAnswers(
  { submissions }: GradingReportJson,
  bugsOf: (student: string) => readonly AssignedBug[] | null,
): string {
  const subjects = new Map<string, string[]>();
  for (const { student, lab, marks, words } of submissions) {
    for (const [i, { title, text }] of words.entries()) {
      const bug = lab === BUG_FINDING_LAB.id ? bugsOf(student)?.[i] : undefined;
      const subject = `${lab}, ${bug?.about ?? title}`;
      const link = marks.find((mark) => mark.title.startsWith(title))?.link ?? null;
      const said = escapeMarkdown(text);
      const entry = `### ${escapeMarkdown(student)}, ${title}: ___ points\n\n> ${said === '' ? '(no answer)' : said}\n`;
      subjects.set(subject, [
        ...(subjects.get(subject) ?? []),
        link === null ? entry : `${entry}\n[Open the run](${link})\n`,
      ]);
    }
  }
  const sorted = [...subjects].sort(([a], [b]) => compareText(a, b));
  return `# Written answers to grade\n\n${sorted.map(([subject, entries]) => `## ${subject}\n\n${entries.join('\n')}`).join('\n')}`;
}
