// Nobody in a class directory is dropped silently, whatever a download or a file system has put there.

import { execFileSync } from 'node:child_process';
import {
  appendFileSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import * as fc from 'fast-check';
import { zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { builtInLabs, requireLab } from '../../src/cli/lab/lab-directory.ts';
import { collectSubmissions } from '../../src/cli/lab/submissions.ts';
import { zablab } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';
import { STARTER } from './repair/fixes.ts';
import { solutionOf } from './solutions.ts';

type Files = Readonly<Record<string, string | Uint8Array>>;

function put(folder: string, files: Files): string {
  for (const [path, data] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), data);
  }
  return folder;
}

const zip = (files: Files): Buffer =>
  Buffer.from(zipSync(Object.fromEntries(Object.entries(files).map(([name, data]) => [name, Buffer.from(data)]))));
const LABS = { vote: [requireLab('vote', 'test')], log: [requireLab('log', 'test')] };
const collect = (path: string, lab: keyof typeof LABS = 'vote') =>
  collectSubmissions(path, { labs: LABS[lab], except: [], isOneStudent: false });

/** Changes a field of the first file's record in the central directory. */
function withHeader(archive: Buffer, offset: number, value: number): Buffer {
  archive.writeUInt16LE(value, archive.indexOf('PK\x01\x02', 0, 'latin1') + offset);
  return archive;
}

/** Each makes one student's entry. The source is the student's name, so that a grade for someone else's file shows. */
type Kind = (folder: string, name: string) => unknown;

const GRADED: Readonly<Record<string, Kind>> = {
  directory: (at, name) => put(at, { [`${name}/vote.ts`]: name }),
  flat: (at, name) => put(at, { [`${name}_vote.ts`]: name }),
  resubmitted: (at, name) => put(at, { [`${name}_vote-1.ts`]: name }),
  renamed: (at, name) => put(at, { [`${name}/Vote (2).ts.txt`]: name }),
  project: (at, name) => put(at, { [`${name}/src/vote.ts`]: name, [`${name}/test/check.ts`]: '' }),
  versions: (at, name) =>
    put(at, { [`${name}/src/vote.ts`]: name, [`${name}/old/v1/vote.ts`]: '', [`${name}/foo/bar/vote.ts`]: '' }),
  zip: (at, name) => put(at, { [`${name}.zip`]: zip({ 'lab 1/vote.ts': name, '__MACOSX/lab 1/._vote.ts': '' }) }),
  untidy: (at, name) =>
    put(at, { [`${name}/vote.ts`]: name, [`${name}/monday/vote.ts`]: '', [`${name}/friday/vote.ts`]: '' }),
  'untidy and nested': (at, name) => put(at, { [`${name}/monday/vote.ts`]: name, [`${name}/friday/src/vote.ts`]: '' }),
  'three zips': (at, name) =>
    put(at, { [`${name}.zip`]: zip({ 'b.zip': zip({ 'c.zip': zip({ 'vote.ts': name }) }) }) }),
  'zip from Windows': (at, name) => put(at, { [`${name}/work.ZIP`]: zip({ 'lab\\vote.ts': name }) }),
  'zip and its contents': (at, name) =>
    put(at, { [`${name}.zip`]: zip({ 'vote.ts': 'old' }), [`${name}/vote.ts`]: name }),
  moodle: (at, name) =>
    put(at, {
      [`${name}_${parseInt(name.slice(1), 10)}_assignsubmission_file/vote.ts`]: name,
      [`${name}_${parseInt(name.slice(1), 10)}_assignsubmission_onlinetext/onlinetext.html`]: '',
    }),
  'linked directory': (at, name) => symlinkSync(put(newFolder(), { 'vote.ts': name }), join(at, name)),
  'Latin-1 name': (at, name) =>
    writeFileSync(Buffer.concat([Buffer.from(at), Buffer.from(`/${name}\xfc_vote.ts`, 'latin1')]), name),
  'hidden directory': (at, name) => put(at, { [`.${name}/vote.ts`]: name }),
};

const REPORTED: Readonly<Record<string, Kind>> = {
  misnamed: (at, name) => put(at, { [`${name}_voting.ts`]: name }),
  document: (at, name) => put(at, { [`${name}_vote.pdf`]: name }),
  tarball: (at, name) => put(at, { [`${name}.tar.gz`]: name }),
  hidden: (at, name) => put(at, { [`.${name}`]: name }),
  empty: (at, name) => mkdirSync(join(at, name)),
  tie: (at, name) => put(at, { [`${name}/v1/vote.ts`]: name, [`${name}/v2/vote.ts`]: name }),
  'directory named like the file': (at, name) => mkdirSync(join(at, name, 'vote.ts'), { recursive: true }),
  'too deep': (at, name) => put(at, { [`${name}/${'a/'.repeat(20)}vote.ts`]: name }),
  'broken link': (at, name) => symlinkSync('nowhere', join(at, `${name}_vote.ts`)),
  'link to itself': (at, name) => symlinkSync(name, join(at, name)),
  'link to the class': (at, name) => (mkdirSync(join(at, name)), symlinkSync('..', join(at, name, 'up'))),
  pipe: (at, name) => execFileSync('mkfifo', [join(at, `${name}_vote.ts`)]),
  'empty zip': (at, name) => put(at, { [`${name}.zip`]: zip({}) }),
  'truncated zip': (at, name) => put(at, { [`${name}.zip`]: zip({ 'vote.ts': name }).subarray(0, 50) }),
  'encrypted zip': (at, name) => put(at, { [`${name}.zip`]: withHeader(zip({ 'vote.ts': name }), 8, 1) }),
  'zip with a wrong checksum': (at, name) => put(at, { [`${name}.zip`]: withHeader(zip({ 'vote.ts': name }), 16, 7) }),
  'zip with a wrong size': (at, name) =>
    put(at, { [`${name}.zip`]: withHeader(zip({ 'vote.ts': name.repeat(99) }), 24, 3) }),
  'zip with a large file': (at, name) => put(at, { [`${name}.zip`]: withHeader(zip({ 'vote.ts': name }), 26, 999) }),
  'zip that leads out': (at, name) => put(at, { [`${name}.zip`]: zip({ '../other/vote.ts': name }) }),
  'zips in zips': (at, name) =>
    put(at, { [`${name}.zip`]: [1, 2, 3, 4].reduce((inner) => zip({ 'b.zip': inner }), zip({ 'vote.ts': name })) }),
};

const KINDS = { ...GRADED, ...REPORTED };

test('every student of a generated class is graded once with their own file, or else reported', async () => {
  const student = fc.tuple(
    fc.constantFrom(...Object.keys(KINDS)),
    fc.constantFrom('', ' Li', 'müller', "-o'b", '\n', '_2'),
  );
  await fc.assert(
    fc.property(fc.array(student, { minLength: 1, maxLength: 6 }), fc.boolean(), (students, hasStray) => {
      const folder = put(newFolder(), { '.DS_Store': '', ...(hasStray ? { 'vote.ts': 'stray' } : {}) });
      const names = students.map(([kind, suffix], i) => (KINDS[kind]!(folder, `s${i}q${suffix}`), `s${i}q${suffix}`));
      const before = readdirSync(folder);
      const { submitted, missing, skipped } = collect(folder);
      const reported = [...missing.map((each) => each.student), ...skipped.map(({ file }) => file)].join();
      for (const [i, name] of names.entries()) {
        const isGraded = students[i]![0] in GRADED;
        expect(submitted.filter((each) => each.student.includes(name)).map(({ source }) => source)).toEqual(
          isGraded ? [name] : [],
        );

        const isMissing = missing.some((each) => each.student.includes(name));
        if (isGraded) expect(isMissing).toBe(false);
        else expect(reported).toContain(name);
        if (!isGraded && students[i]![0] !== 'hidden' && students.some(([kind]) => kind in GRADED)) {
          expect(isMissing).toBe(true);
        }
      }

      expect(readdirSync(folder)).toEqual(before);
    }),
    { numRuns: 120 },
  );
});

test('other versions of the file are named, but what `lab start` made is not', () => {
  const files = [
    'vote.ts',
    'vote (1).ts',
    'vote_final.ts',
    'README.md',
    'package.json',
    'sandbox.d.ts',
    'hints/1.md',
    'runs/a-vote-1.yaml',
  ];
  const folder = put(newFolder(), Object.fromEntries(files.map((file) => [`ann/${file}`, ''])));
  for (const path of [folder, join(folder, 'ann')]) {
    expect(collect(path)).toMatchObject({
      submitted: [{ student: 'ann', file: join(folder, 'ann/vote.ts') }],
      missing: [],
      skipped: [{ file: join(folder, 'ann/vote (1).ts') }, { file: join(folder, 'ann/vote_final.ts') }],
    });
  }
});

test("a program's helper isn't a student, but a program beside a stray starter is", () => {
  const main = 'for line in sys.stdin: pass';
  expect(collect(put(newFolder(), { 'log.py': main, 'raft_log.py': 'X = 1' }), 'log')).toMatchObject({
    submitted: [{ helpers: { 'raft_log.py': 'X = 1' } }],
    skipped: [],
  });
  expect(collect(put(newFolder(), { 'log.py': main, 'ann_log.py': main }), 'log').submitted[1]?.student).toBe('ann');
});

test("Moodle's download is graded as it is, with one row per participant and commands that can be pasted", async () => {
  const download = zip({
    "Zoë O'B_12_assignsubmission_file/lab.zip": zip({
      'vote.ts': 'export const voteBeats = () => false, containsQuorum = () => false;',
    }),
    "Zoë O'B_12_assignsubmission_onlinetext/onlinetext.html": '',
    'Ben_13_assignsubmission_file/voting.ts': '',
  });

  const at = put(newFolder(), { 'all.zip': download });
  const files = ['--csv', join(at, 'g.csv'), '--moodle', join(at, 'm.csv'), '--out', at];
  const { code, out } = await zablab([
    'lab',
    'grade',
    join(at, 'all.zip'),
    '--lab',
    'vote',
    '--runs',
    '1',
    '--jobs',
    '1',
    ...files,
  ]);

  const firstCells = (file: string) => readFileSync(join(at, file), 'utf8').match(/^[^,\n]+/gm);
  expect([code, firstCells('g.csv'), firstCells('m.csv')]).toEqual([
    1,
    ['student', "Zoë O'B", 'Ben'],
    ['Identifier', 'Participant 12', 'Participant 13'],
  ]);

  const [, quoted] = /zablab run (.*)/.exec(out) ?? [];
  expect(execFileSync('sh', ['-c', `cat ${quoted}`], { encoding: 'utf8' })).toContain('voteBeats');
});

test.for(['README.md', 'roster.csv', 'syllabus.pdf', 'grade.sh', 'Makefile'])(
  '%s beside the students is skipped by name',
  (name) => {
    const folder = put(newFolder(), { 'ann/vote.ts': '', [name]: '' });
    expect(collect(folder)).toMatchObject({
      submitted: [{ student: 'ann' }],
      missing: [],
      skipped: [{ file: join(folder, name) }],
    });
  },
);

test('--excel starts the CSV with a byte order mark', async () => {
  const at = put(newFolder(), { 'ann/vote.ts': '' });
  await zablab(['lab', 'grade', at, '--runs', '1', '--jobs', '1', '--csv', join(at, 'g.csv'), '--excel']);
  expect(readFileSync(join(at, 'g.csv'), 'utf8')).toMatch(/^\ufeffstudent,/);
});

const LAYOUTS: readonly ((name: string) => Files)[] = [
  (name) => ({ [`${name}/vote.ts`]: name }),
  (name) => ({ [`${name}/lab1/src/vote.ts`]: name, [`${name}/old/a/b/vote.ts`]: '' }),
  (name) => ({ [`${name}_vote.ts`]: name }),
  (name) => ({ [`${name}.zip`]: zip({ [`${name}/vote.ts`]: name }) }),
];

/** Puts the files into a directory, or into an archive. */
function wrap(files: Files, name: string): Files {
  if (name.endsWith('.zip')) return { [name]: zip(files) };
  return Object.fromEntries(Object.entries(files).map(([path, data]) => [`${name}/${path}`, data]));
}

test(
  'a class has the same students however it is zipped, nested, or divided into sections',
  { tags: ['release'] },
  async () => {
    const wrappers = fc.array(fc.constantFrom('class', 'class.zip', 'lab1', 'Fall 2026', 'download.zip'), {
      maxLength: 3,
    });
    const sections = fc.array(fc.array(fc.constantFrom(...LAYOUTS), { minLength: 2, maxLength: 3 }), {
      minLength: 1,
      maxLength: 3,
    });
    await fc.assert(
      fc.property(
        sections,
        wrappers,
        fc.constantFrom('ann', '', 'submission_', 'vote-x'),
        (layouts, around, prefix) => {
          const entries = layouts.flatMap((each, i) =>
            each.flatMap((layout, j) => Object.entries(wrap(layout(`${prefix}${i}${j}`), `section ${i}`))),
          );
          const files = around.reduce(
            (inner: Files, name) => wrap({ ...inner, 'README.md': '' }, name),
            Object.fromEntries(entries),
          );

          const { submitted, missing } = collect(put(newFolder(), files));
          const names = layouts.flatMap((each, i) => each.map((_, j) => `${prefix}${i}${j}`));
          expect(submitted.map(({ student, source }) => `${student}=${source}`).sort()).toEqual(
            names.map((name) => `${name}=${name}`),
          );

          expect(missing).toEqual([]);
        },
      ),
      { numRuns: 60 },
    );
  },
);

test("an entry with a class's name is never graded as one, and namesakes stay apart", () => {
  const classOf = (...paths: string[]) =>
    collect(put(newFolder(), Object.fromEntries(paths.map((path) => [path, '']))));
  expect(classOf('ann/vote.ts', 'late/ben/vote.ts', 'late/cy/src/vote.ts')).toMatchObject({
    submitted: [{ student: 'ann' }, { student: 'ben' }, { student: 'cy' }],
    missing: [],
  });

  expect(classOf('all/ann/vote.ts', 'all/ben/voting.ts')).toMatchObject({
    submitted: [{ student: 'ann' }],
    missing: [{ student: 'ben' }],
  });

  const handout = classOf('ann/vote.ts', 'ann/package.json', 'ann/monday/vote.ts', 'ann/friday/vote.ts');
  expect(handout).toMatchObject({ submitted: [{ student: 'ann' }], unclear: [] });
  expect(classOf('cs1/ann/vote.ts', 'cs1/ben/voting.ts').unclear).toMatchObject([
    { student: 'cs1', found: ['ann', 'ben'] },
  ]);

  expect(classOf('class/test1/vote.ts', 'class/test2/src/vote.ts').unclear).toHaveLength(1);
  const { submitted } = classOf('am/li/vote.ts', 'am/bo/vote.ts', 'pm/li/vote.ts', 'pm/cy/vote.ts');
  expect(submitted.map(({ student }) => student)).toEqual(['bo', 'li (am)', 'cy', 'li (pm)']);
});

test('whatever a class is named, each student is graded, at once or by following the warnings', async () => {
  const wrappers = fc.array(fc.constantFrom('cs101', 'cs101.zip', 'lab1', 'lab', 'Fall 2026', 'src', 'class'), {
    minLength: 1,
    maxLength: 3,
  });

  const layouts = fc.array(fc.constantFrom(...LAYOUTS), { minLength: 2, maxLength: 5 });
  const stray = fc.constantFrom<Files>({}, { 'vote.ts': '' }, { 'zoe/vote.ts': '' }, { 'roster.csv': '' });
  const follow = (path: string): string[] => {
    const { submitted, unclear } = collect(path);
    return [
      ...submitted.map(({ student, source }) => `${student}=${source}`),
      ...unclear.flatMap(({ directory }) => follow(directory)),
    ];
  };

  await fc.assert(
    fc.property(layouts, wrappers, stray, (students, around, beside) => {
      const inner = Object.fromEntries(students.flatMap((layout, i) => Object.entries(layout(`kim${i}`))));
      const files = around.reduce((each: Files, name) => ({ ...wrap(each, name), ...beside }), inner);
      expect(follow(put(newFolder(), files))).toEqual(
        expect.arrayContaining(students.map((_, i) => `kim${i}=kim${i}`)),
      );
    }),
    { numRuns: 150 },
  );
});

test("one student's least deep file is graded, however many copies there are, and usual names cause no warning", async () => {
  const usual = [
    'old/v1/vote.ts',
    'hw1/src/vote.ts',
    'backup/2026-01-02/vote.ts',
    'first_vote.ts',
    'wip-vote.ts',
    'utils/print.ts',
  ];
  const odd = [
    'monday/x/vote.ts',
    'friday/src/vote.ts',
    'a/b/vote.ts',
    'oops_vote.ts',
    'at_1201_0900_vote.ts',
    'at_1202_0900_vote.ts',
  ];
  await fc.assert(
    fc.property(
      fc.constantFrom('vote.ts', 'src/vote.ts', 'election/vote.ts'),
      fc.subarray(usual),
      fc.subarray(odd),
      (own, some, more) => {
        const files = Object.fromEntries([own, ...some, ...more].map((path) => [`ann/${path}`, path]));
        const archive = join(put(newFolder(), wrap(files, 'ann.zip')), 'ann.zip');
        for (const path of [archive, put(newFolder(), files), put(newFolder(), { ...files, 'ben/vote.ts': '' })]) {
          const { submitted, missing, unclear } = collect(path);
          expect([submitted.filter(({ student }) => student !== 'ben'), missing]).toMatchObject([
            [{ student: 'ann', source: own }],
            [],
          ]);
          if (more.length === 0) expect(unclear).toEqual([]);
        }
      },
    ),
    { numRuns: 50 },
  );
});

test('what may be a class fails if another student would lose points, and the suggested command grades its students', async () => {
  const source = solutionOf('vote');
  const at = put(newFolder(), { 'cs1.zip': zip({ 'cs1/ann/vote.ts': source, 'cs1/ben/src/vote.ts': 'export {}' }) });
  const grade = (path: string) => zablab(['lab', 'grade', path, '--runs', '1', '--jobs', '1', '--quiet']);
  const { code, out, err } = await grade(join(at, 'cs1.zip'));
  expect([code, out]).toEqual([1, expect.stringMatching(/^vote: 100 of 100 \(partial grade.*\n$/)]);
  expect(await grade(/zablab lab grade (.*)/.exec(err)![1]!)).toMatchObject({
    code: 1,
    out: expect.stringContaining('2 graded, 1 with'),
  });
});

test.for(['repair.ts', 'lib/repair.ts', 'Repair-2.ts'])(
  "beside another lab's file, %s is lab 5 only if it has that lab's functions",
  { tags: ['release'] },
  (name) => {
    const labsIn = (files: Files): string[] =>
      collectSubmissions(put(newFolder(), files), { labs: builtInLabs(), except: [], isOneStudent: false })
        .submitted.map(({ lab }) => lab.id)
        .sort();
    expect(labsIn({ 'log.ts': '', [name]: 'export function repairLog() {}' })).toEqual(['log']);
    expect(labsIn({ 'log.ts': '', [name]: STARTER })).toEqual(['log', 'repair']);
    expect(labsIn({ [name]: '' })).toEqual(['repair']);
  },
);

test('no draft or tied file is graded, and a program keeps its helpers', () => {
  const drafts = { 'vote.ts': 'a', 'drafts/first_vote.ts': '', 'drafts/second_vote.ts': '' };
  expect(collect(put(newFolder(), drafts))).toMatchObject({ submitted: [{ source: 'a' }], missing: [] });
  const tie = { 'ann/a/vote.ts': '', 'ann/b/vote.ts': '', 'ben/vote.ts': '' };
  expect(collect(put(newFolder(), tie))).toMatchObject({
    submitted: [{ student: 'ben' }],
    missing: [{ student: 'ann' }],
  });

  const labs = [requireLab('repair', 'test'), ...LABS.log];
  const program = put(newFolder(), { 'log.ts': '', 'session.ts': 'a' });
  expect(collectSubmissions(program, { labs, except: [], isOneStudent: false }).submitted).toMatchObject([
    { helpers: { 'session.ts': 'a' } },
  ]);
});

test('an archive of 5 GB in the ZIP64 format is read without loading it', () => {
  const small = zip({ 'ann/vote.ts': 'a', 'ben/vote.ts': 'b' });
  const start = small.readUInt32LE(small.length - 6);
  const directory = small.subarray(start, -22);
  const records = Buffer.alloc(56 + 20);
  records.write('PK\x06\x06', 0, 'latin1');
  records.write('PK\x06\x07', 56, 'latin1');
  for (const [at, value] of Object.entries({ 32: 2, 40: directory.length, 48: 5e9, 64: 5e9 + directory.length })) {
    records.writeBigUInt64LE(BigInt(value), Number(at));
  }

  const file = join(put(newFolder(), { 'all.zip': small.subarray(0, start) }), 'all.zip');
  truncateSync(file, 5e9); // a sparse file takes no space
  appendFileSync(file, Buffer.concat([directory, records, small.subarray(-22)]));
  expect(collect(file).submitted.map(({ source }) => source)).toEqual(['a', 'b']);
});

test.for(['vote.ts', 'src/vote.ts'])(
  "a student's %s passes beside copies with odd names, with a warning",
  async (own) => {
    const at = put(newFolder(), {
      [`ann/${own}`]: solutionOf('vote'),
      'ann/monday/x/vote.ts': '',
      'ann/friday/x/vote.ts': '',
    });

    const junit = join(newFolder(), 'grades.xml');
    const { code, err } = await zablab(['lab', 'grade', at, '--runs', '1', '--jobs', '1', '--junit', junit]);
    expect([code, err]).toEqual([0, expect.stringContaining('may hold several students')]);
    expect(readFileSync(junit, 'utf8')).not.toContain('<failure');
  },
);

test("a Canvas download has one submission per student, with the latest upload and the helpers' original names", async () => {
  const student = fc.record({
    isLate: fc.boolean(),
    others: fc.shuffledSubarray(['store-1.py', 'raft_log.py', 'report.pdf', 'log (1)-1.py']),
  });
  await fc.assert(
    fc.property(fc.array(student, { minLength: 1, maxLength: 4 }), (students) => {
      const uploads = students.flatMap(({ isLate, others }, i) =>
        ['log.py', ...others].map((name, j) => [
          `lee_${isLate ? 'LATE_' : ''}100${i}_90${i}${j}_${name}`,
          `${i} ${name}`,
        ]),
      );

      const { submitted, missing } = collect(
        put(newFolder(), { ...Object.fromEntries(uploads), 'kim_2000_text.html': '' }),
        'log',
      );

      expect(missing.map((each) => each.student)).toEqual(['kim_2000_text.html']);
      expect(submitted).toHaveLength(students.length);
      for (const [i, { others }] of students.entries()) {
        const { source, helpers = {} } = submitted.find((each) => each.source.startsWith(`${i} `))!;
        expect(source).toBe(`${i} ${others.includes('log (1)-1.py') ? 'log (1)-1.py' : 'log.py'}`);
        expect(helpers['store.py']).toBe(others.includes('store-1.py') ? `${i} store-1.py` : undefined);
        expect('raft_log.py' in helpers).toBe(others.includes('raft_log.py'));
      }
    }),
    { numRuns: 30 },
  );
});

test("a Canvas download gives a program's files their original names in every language, also with anonymous grading", async () => {
  const suffix = fc.oneof(
    fc.constantFrom('', '-3', '-12', ' (1)-2'),
    fc.uuid().map((id) => `-${id}`),
  );
  const student = fc.record({
    suffixes: fc.tuple(suffix, suffix),
    extension: fc.constantFrom('java', 'go', 'py', 'ts', 'js'),
  });
  const prefix = fc.constantFrom('lee_100#', 'lee_LATE_100#', 'anon_Zb4t#', 'LATE_anon_Zb4t#', 'anon_1234#');
  await fc.assert(
    fc.property(prefix, fc.array(student, { minLength: 1, maxLength: 3 }), (prefix, students) => {
      const uploads = students.flatMap(({ suffixes, extension }, i) =>
        ['log', 'Json'].map((name, j) => [
          `${prefix.replace('#', String(i))}_90${i}${j}_${name}${suffixes[j]}.${extension}`,
          `${i} ${name}`,
        ]),
      );
      const { submitted, missing, skipped } = collect(put(newFolder(), Object.fromEntries(uploads)), 'log');
      expect([submitted.length, missing, skipped]).toEqual([students.length, [], []]);
      for (const [i, { extension }] of students.entries()) {
        const { helpers = {} } = submitted.find(({ source }) => source === `${i} log`)!;
        expect(helpers[`Json.${extension}`]).toBe(`${i} Json`);
        if (/java|go/.test(extension)) expect(Object.keys(helpers)).toHaveLength(1);
      }
    }),
    { numRuns: 60 },
  );
});

test("names that only look like Canvas's stay separate students, and a single upload keeps its name", () => {
  const names = ['ann_1000_9000', 'cs_101_1001_ann', 'cs_101_1002_ben', 'lab_2026_1001', 'lab_2026_1002'];
  const { submitted } = collect(put(newFolder(), Object.fromEntries(names.map((name) => [`${name}_vote.ts`, name]))));
  expect(submitted.map(({ student }) => student)).toEqual(names);
});

test.for([1, 2, 3])('the entries at student depth %i are the students, whatever their names', (studentDepth) => {
  const above = 'cs1/'.repeat(studentDepth - 1);
  const paths = ['late/ann/vote.ts', 'late/ben/old/vote.ts', 'test1/vote.ts', 'test2/notes.txt'];
  const folder = put(newFolder(), Object.fromEntries(paths.map((path) => [above + path, path])));
  expect(collectSubmissions(folder, { labs: LABS.vote, except: [], isOneStudent: false, studentDepth })).toMatchObject({
    submitted: [{ student: 'late' }, { student: 'test1' }],
    missing: [{ student: 'test2' }],
    unclear: [],
  });
});

test.for([
  ['the same', solutionOf('vote'), 0],
  ['also correct', `${solutionOf('vote')}// old`, 0],
  ['wrong', 'export {}', 1],
] as const)(
  'an unclear entry whose other candidate is %s gets a warning, and fails only if the choice mattered',
  { tags: ['release'] },
  async ([, other, exitCode]) => {
    const files = {
      'ben/vote.ts': solutionOf('vote'),
      'alice/submission/vote.ts': solutionOf('vote'),
      'alice/scratch/old/vote.ts': other,
    };
    const { code, err } = await zablab([
      'lab',
      'grade',
      put(newFolder(), files),
      '--lab',
      'vote',
      '--runs',
      '1',
      '--jobs',
      '1',
    ]);
    expect(err).toContain('--student-depth');
    expect(code).toBe(exitCode);
  },
);
