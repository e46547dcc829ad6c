/** Exports grades to Gradescope, GitHub Classroom, and Moodle. */

import { escapeControlChars } from '../../base/text.ts';
import { escapeXml } from '../../base/xml.ts';
import { maxPoints } from '../../lab/grade.ts';
import { acceptedFileNames, type Lab } from '../../lab/lab.ts';
import { InputError } from '../../scenario/input-error.ts';
import { wholeFileLocation } from '../io/scenario-input.ts';
import type { GradeJson, GradingReportJson } from './json.ts';
import { describeFoundFiles, describePartial, formatGradeRows } from './report.ts';
import { parseMoodleName } from './student-names.ts';

/** Tells a student which file is missing. `labs` are the labs that the assignment accepts. */
export function missingFileText(found: readonly string[], labs: readonly Lab[]): string {
  return `Nothing to grade: ${describeFoundFiles(found)}, but your file must be named ${labs.flatMap(acceptedFileNames).join(' or ')}, and there must be only one.`;
}

const sumOf = (grades: readonly GradeJson[], field: 'points' | 'of'): number =>
  grades.reduce((sum, grade) => sum + grade[field], 0);

/**
 * Returns the `results.json` of a Gradescope autograder, which grades one student. Throws InputError if the submission
 * could not be graded.
 */
export function formatGradescopeResults(
  { submissions, notJudged: notGraded, missing }: GradingReportJson,
  labs: readonly Lab[],
): string {
  const [ungraded] = notGraded;
  if (ungraded !== undefined) {
    throw new InputError(wholeFileLocation('--gradescope'), `this submission wasn't graded: ${ungraded.why}`);
  }

  const tests = submissions.flatMap(({ lab, marks }) =>
    marks.map(({ title, points, of, why, call = '', output = [], steps = [], story = '', link }) => ({
      name: submissions.length === 1 ? title : `${lab}: ${title}`,
      score: points,
      max_score: of,
      output: escapeControlChars(
        [...why, call, ...output, ...steps, story, link ?? ''].filter((line) => line !== '').join('\n'),
        '\n',
      ),
    })),
  );

  const ms = submissions.flatMap(({ marks }) => marks).reduce((sum, mark) => sum + (mark.ms ?? 0), 0);
  const remarks = [
    ...submissions.flatMap(describePartial),
    ...missing.slice(0, 1).map(({ found }) => missingFileText(found, labs)),
  ];

  const results = {
    score: sumOf(submissions, 'points'),
    execution_time: Math.ceil(ms / 1000),
    ...(remarks.length === 0 ? {} : { output: remarks.join('\n') }),
    // Gradescope's other formats would render a student's text as markup.
    output_format: 'text',
    test_output_format: 'text',
    test_name_format: 'text',
    tests,
  };

  return `${JSON.stringify(results, null, 1)}\n`;
}

/** Returns the workflow notices with which GitHub Classroom's own reporter reports points. */
export function githubNotices(
  { submissions, notJudged: notGraded, complete }: GradingReportJson,
  labs: readonly Lab[],
): string {
  if (notGraded.length > 0 || !complete) {
    return '::error title=Not graded::Grading did not finish. See the log above for details.\n';
  }
  const totalPoints = sumOf(submissions, 'points');
  const most =
    submissions.length > 0
      ? sumOf(submissions, 'of')
      : labs.length === 1 && labs[0] !== undefined
        ? maxPoints(labs[0])
        : 100;
  return [
    // GitHub Classroom reads the notices, so their form is fixed.
    ...submissions.flatMap(describePartial).map((text) => `::warning title=Partial grade::${text}\n`),
    `::notice title=Autograding complete::Points ${totalPoints}/${most}\n`,
    `::notice title=Autograding report::${JSON.stringify({ totalPoints, maxPoints: most })}\n`,
  ].join('');
}

/**
 * Returns a Moodle grading worksheet for one lab. Moodle compares `now`, the time of the grades, with its own last
 * modification.
 */
export function formatMoodleWorksheet(
  { submissions, notJudged: notGraded, missing }: GradingReportJson,
  labs: readonly Lab[],
  now: Date,
): string {
  const rowOf = (student: string, grade: string, comment: string): string[] => {
    const { name = student, number: id } = parseMoodleName(student) ?? {};
    // Moodle shows the comment as HTML text, where quotes need no escape.
    return [
      id === undefined ? student : `Participant ${id}`,
      name,
      grade,
      now.toISOString(),
      escapeXml(comment).replaceAll('&quot;', '"'),
    ];
  };
  const rows = [
    ...submissions.map((grade) => {
      const lost = grade.marks.filter(({ points, of }) => points < of);
      const reasons = lost.map(({ title, points, of, why }) => `${title}: ${points}/${of}. ${why[0] ?? ''}`);
      return rowOf(grade.student, String(grade.points), [...describePartial(grade), ...reasons].join(' / '));
    }),
    ...notGraded.map(({ student, why }) => rowOf(student, '', `Not graded: ${why}`)),
    ...missing.map(({ student, found }) => rowOf(student, '', missingFileText(found, labs))),
  ];
  return formatGradeRows([['Identifier', 'Full name', 'Grade', 'Last modified (grade)', 'Feedback comments'], ...rows]);
}
