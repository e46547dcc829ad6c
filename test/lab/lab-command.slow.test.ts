// `zablab lab` as students and teachers use it.

import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { gradingReportJson } from '../../src/cli/lab/json.ts';
import { submissionFileName, isBugFindingLab, isProgramLab } from '../../src/lab/lab.ts';
import { LABS } from '../../src/lab/labs.ts';
import { zablab } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';
import { runNode } from '../support/node-process.ts';
import { IS_SOAK, sampleWhere } from '../support/sample.ts';
import { skipPacking } from './skip-packing.ts';
import { solutionOf } from './solutions.ts';

function handIn(folder: string, student: string, lab: string, source: string): void {
  mkdirSync(join(folder, student), { recursive: true });
  writeFileSync(join(folder, student, `${lab}.ts`), source);
}

test('grading a class writes a report per student and a table, and reuses existing grades', async () => {
  const [folder, out] = [newFolder(), newFolder()];
  const half = solutionOf('vote', [['> voters.length / 2', '>= voters.length / 2']]);
  handIn(folder, 'ann', 'vote', solutionOf('vote'));
  handIn(folder, 'ben', 'vote', half);
  handIn(folder, '=cat', 'vote', 'export const voteBeats = ;');
  const [csv, junit] = [join(out, 'grades.csv'), join(out, 'grades.xml')];
  const argv = [
    'lab',
    'grade',
    folder,
    '--runs',
    '1',
    '--jobs',
    '1',
    '--out',
    out,
    '--csv',
    csv,
    '--junit',
    junit,
    '--json',
  ];

  const first = await zablab(argv);
  const json = gradingReportJson.parse(JSON.parse(first.out));
  expect(first.code).toBe(1);
  expect(json.submissions.map(({ student, points }) => [student, points === 100])).toEqual([
    ['=cat', false],
    ['ann', true],
    ['ben', false],
  ]);

  expect(json.alike).toEqual([{ lab: 'vote', students: ['ann', 'ben'], percent: expect.any(Number) }]);
  expect(readFileSync(csv, 'utf8')).toMatch(/\r\nann,vote,100,100,partial grade[^,;]*,\r\nben,vote,/);
  expect(readFileSync(csv, 'utf8')).toMatch(/^'=cat,vote,0,100,partial grade.*; vote\.ts:1:26: syntax error/m);
  expect(readFileSync(csv, 'utf8')).toMatch(/^ben,vote,.*,http:.*#k=/m);
  expect(readFileSync(junit, 'utf8')).toMatch(/<failure type="vote.ben" message="[^"]+"># http:.*#k=.*\n/);
  const runs = readdirSync(out).filter((name) => name.endsWith('.yaml'));
  expect(await zablab(['run', join(out, runs[0] ?? '')])).toMatchObject({
    code: 1,
    out: expect.stringContaining('check: no leader'),
  });

  const record = join(out, 'ann-vote.json');
  writeFileSync(record, readFileSync(record, 'utf8').replace('"points": 100', '"points": 99'));
  const again = gradingReportJson.parse(JSON.parse((await zablab(argv)).out));
  expect(again.submissions.map(({ points }) => points)).toEqual(
    json.submissions.map(({ points }) => Math.min(points, 99)),
  );
});

test('grading finds files that browsers, editors, and course systems have renamed or reformatted', async () => {
  const folder = newFolder();
  const put = (path: string, data: string | Uint8Array): void => {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), data);
  };

  const source = solutionOf('vote');
  put('ann/Vote (1).ts', source.replaceAll('\n', '\r\n'));
  put('ben/vote.ts.txt', Buffer.from(`\ufeff${source}`, 'utf16le'));
  put('cat/vote/vote.ts', Buffer.from(`${source}// Müller`, 'latin1'));
  put('gil/lab 1 (2)/vote.ts', source);
  put('gil/lab 1 (2)/.DS_Store', '');
  put('gil/__MACOSX/lab 1 (2)/._vote.ts', 'Mac OS X');
  put('dan_vote.ts', `\ufeff${source}`);
  put('eve/vote.js', source);
  put('eve/vote.md', source);
  put('fay/vote.ts', '/'.repeat(200_000));
  put('grades/old.json', '');
  const [csv, junit] = [join(folder, 'g.csv'), join(folder, 'g.xml')];
  const argv = [
    'lab',
    'grade',
    folder,
    '--runs',
    '1',
    '--jobs',
    '1',
    '--out',
    join(folder, 'grades'),
    '--csv',
    csv,
    '--junit',
    junit,
  ];

  const { code, out } = await zablab(argv);
  expect(code).toBe(1);
  expect(out.match(/^\w+, vote: \d+ of 100\b/gm)).toEqual([
    'dan, vote: 100 of 100',
    'ann, vote: 100 of 100',
    'ben, vote: 100 of 100',
    'cat, vote: 100 of 100',
    'fay, vote: 0 of 100',
    'gil, vote: 100 of 100',
  ]);

  expect(out).toContain('200000');
  expect(out).toMatch(
    /^6 graded, 5 .*\nNot graded: eve, .* vote\.js, vote\.md\nSimilar code in vote .*: ann, ben, cat, dan, gil\. This doesn't prove copying\.\nResembles a published solution of vote: dan \(100%\).*\n\n/,
  );

  expect(readFileSync(csv, 'utf8')).toContain('\r\neve,,,,"found vote.js, vote.md",\r\n');
  expect(readFileSync(junit, 'utf8')).toContain('<failure type="eve" message="found vote.js, vote.md">');
});

/**
 * CI has three kinds of lab: a script, a server's rule, and sealed bugs. Lab 5's own tests start and grade an
 * application.
 */
const SAMPLED_LABS = ['happen', 'vote', 'find'];
const STARTED_LABS = sampleWhere(LABS, ({ id }) => SAMPLED_LABS.includes(id)).filter((lab) => !isProgramLab(lab));

test.for(STARTED_LABS)(
  'lab $number begins with a program that runs and fails its first scenario',
  { tags: ['release'] },
  async (lab) => {
    const { id } = lab;
    // The tests of the reduced copy pack Zablab too.
    if (id !== 'vote' || !IS_SOAK) skipPacking();
    const folder = join(newFolder(), id);
    expect(await zablab(['lab', 'start', id, folder])).toMatchObject({ code: 0 });
    expect(readFileSync(join(folder, 'README.md'), 'utf8')).toContain(`\`${submissionFileName(lab)}\``);
    const { devDependencies } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as {
      devDependencies: { zablab: string };
    };

    // The folder can be handed out, because it contains the Zablab package.
    expect(devDependencies.zablab).toMatch(/^file:zablab-[\d.]+\.tgz$/);
    expect(existsSync(join(folder, devDependencies.zablab.replace('file:', '')))).toBe(true);
    const { code, out, err } = await zablab([
      'lab',
      'grade',
      folder,
      '--runs',
      '1',
      '--jobs',
      '1',
      '--out',
      join(folder, 'runs'),
    ]);

    expect([code, err]).toEqual([1, '']);
    expect(out).toMatch(/ 0\/\d+ {2}(public-[12]|bug-1)/);
    expect(out.split('\n')[1]).toMatch(/Fix this first \((public-[12]|bug-1)/);
    const [, run = ''] = /zablab (?:run|explain) (\S+)/.exec(out) ?? [];

    // A script that does not demonstrate the bug leads to a run without violations.
    expect(await zablab(['run', run])).toMatchObject({ code: isBugFindingLab(lab) ? 0 : 1 });
    expect(await zablab(['lab', 'start', id, folder])).toMatchObject({
      code: 2,
      err: expect.stringContaining('already'),
    });
  },
);

test(
  "lab 6 draws the teacher's own bugs first and collects written answers for manual grading",
  { tags: ['release'] },
  async () => {
    const [folder, own] = [newFolder(), newFolder()];
    skipPacking();
    writeFileSync(
      join(own, 'mine.ts'),
      '/** Nobody may lead. */\nexport const containsQuorum = (): boolean => false;\n',
    );
    writeFileSync(join(own, 'mine.yaml'), 'script:\n  - until: leader elected\n');
    const secret = ['--secret', 'winter', '--bugs', own];
    for (const name of ['other.js', 'other.yaml']) writeFileSync(join(own, name), '');
    const started = await zablab(['lab', 'start', 'find', join(folder, 'alice'), ...secret]);
    expect(started).toMatchObject({
      code: 0,
      err: expect.stringContaining('skipped other.js and other.yaml, because'),
    });
    const grade = ['lab', 'grade', folder, '--jobs', '1'];
    const other = await zablab([...grade, '--secret', 'summer', '--bugs', own, '--level', 'detail']);
    expect(other.out.match(/the bugs in this file aren't the ones assigned to this student/g)).toHaveLength(1);
    expect(other.out.match(/same error/gi)).toHaveLength(3);
    const words = join(folder, 'words.md');
    expect(await zablab([...grade, ...secret, '--words', words])).toMatchObject({ code: 1 });
    const page = readFileSync(words, 'utf8');
    expect(page).toMatch(/^## find, mine: Nobody may lead\.\n\n### alice, bug-\d: ___ points\n\n> /m);
    expect(page.match(/^## find, /gm)).toHaveLength(4);
  },
);

test('a submission that hangs times out ungraded, and the others are still graded', () => {
  const folder = newFolder();
  handIn(folder, 'ann', 'vote', solutionOf('vote'));
  const hang = "return [].concat(new Array(4294967295)).join('').length === 0;";
  handIn(folder, 'ben', 'vote', solutionOf('vote', [['return candidate.leader > mine.leader;', hang]]));
  const argv = ['src/cli/zablab.mjs', 'lab', 'grade', folder, '--runs', '2', '--jobs', '2', '--json'];
  const { status, stdout } = runNode(argv);
  const { submissions, notJudged } = gradingReportJson.parse(JSON.parse(stdout));
  expect(status).toBe(1);
  expect(submissions.map(({ student, points }) => [student, points])).toEqual([['ann', 100]]);
  expect(notJudged).toMatchObject([{ student: 'ben', why: expect.stringContaining('10 s') }]);
});
