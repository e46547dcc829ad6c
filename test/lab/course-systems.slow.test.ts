// Exports grades in the formats of course management systems.

import { expect, test } from 'vitest';
import { githubNotices, formatGradescopeResults, formatMoodleWorksheet } from '../../src/cli/lab/grade-exports.ts';
import { gradingReportJson, type GradingReportJson } from '../../src/cli/lab/json.ts';
import { VOTE_LAB } from '../../src/lab/vote-lab.ts';

const LABS = [VOTE_LAB];

function gradesOf(students: readonly string[], lab = 'vote'): GradingReportJson {
  const marks = [
    { title: 'a tie', points: 8, of: 8, why: [], scenario: null, link: null, ms: 1200 },
    {
      title: 'two of four',
      points: 0,
      of: 7,
      why: ['s1, s4 can "decide"', 'more'],
      scenario: 'name: x',
      link: 'http://x/#k=1',
      ms: 900,
    },
  ];
  const submissions = students.map((student) => ({
    lab,
    student,
    file: 'vote.ts',
    points: 8,
    of: 15,
    marks,
    hidden: null,
    words: [],
    key: '',
  }));
  return gradingReportJson.parse({ formatVersion: 1, submissions, missing: [], alike: [], complete: true });
}

test('the Gradescope export has one test per mark', () => {
  expect(JSON.parse(formatGradescopeResults(gradesOf(['submission']), LABS))).toEqual({
    score: 8,
    output_format: 'text',
    test_output_format: 'text',
    test_name_format: 'text',
    execution_time: 3,
    tests: [
      { name: 'a tie', score: 8, max_score: 8, output: '' },
      { name: 'two of four', score: 0, max_score: 7, output: 's1, s4 can "decide"\nmore\nhttp://x/#k=1' },
    ],
  });
});

test("the Gradescope export fails for a submission that wasn't graded", () => {
  const notJudged = [{ lab: 'vote', student: 'submission', file: 'vote.ts', why: 'it took too long' }];
  expect(() => formatGradescopeResults({ ...gradesOf([]), notJudged }, LABS)).toThrow(
    "wasn't graded: it took too long",
  );
});

test("the GitHub export has both of GitHub Classroom's notices, and no points for an ungraded submission", () => {
  expect(githubNotices(gradesOf(['ann']), LABS)).toBe(
    '::notice title=Autograding complete::Points 8/15\n::notice title=Autograding report::{"totalPoints":8,"maxPoints":15}\n',
  );
  const notJudged = [{ lab: 'vote', student: 'ann', file: 'vote.ts', why: 'it took too long' }];
  expect(githubNotices({ ...gradesOf([]), notJudged }, LABS)).toMatch(/^::error title=Not graded::.*\n$/);
});

test('the Moodle export identifies participants by the number in their folder names', () => {
  const text = formatMoodleWorksheet(
    gradesOf(['Ann Lee_4711_assignsubmission_file', 'ben@uni.example']),
    LABS,
    new Date(0),
  );
  expect(text.split('\r\n')).toEqual([
    'Identifier,Full name,Grade,Last modified (grade),Feedback comments',
    'Participant 4711,Ann Lee,8,1970-01-01T00:00:00.000Z,"two of four: 0/7. s1, s4 can ""decide"""',
    'ben@uni.example,ben@uni.example,8,1970-01-01T00:00:00.000Z,"two of four: 0/7. s1, s4 can ""decide"""',
    '',
  ]);
});
