// Nobody in a class directory is dropped silently, whatever a download or a file system has put there.

import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import fc from 'fast-check';
import { zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { requireLab } from '../../src/cli/lab/lab-directory.ts';
import { collectSubmissions } from '../../src/cli/lab/submissions.ts';
import { zablab } from '../support/command-line.ts';
import { newFolder } from '../support/folder.ts';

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
  zip: (at, name) => put(at, { [`${name}.zip`]: zip({ 'lab 1/vote.ts': name, '__MACOSX/lab 1/._vote.ts': '' }) }),
  'zip from Windows': (at, name) => put(at, { [`${name}/work.ZIP`]: zip({ 'lab\\vote.ts': name }) }),
  'zip and its contents': (at, name) => put(at, { [`${name}.zip`]: zip({ 'vote.ts': 'old' }), [`${name}/vote.ts`]: name }),
  moodle: (at, name) =>
    put(at, {
      [`${name}_${parseInt(name.slice(1), 10)}_assignsubmission_file/vote.ts`]: name,
      [`${name}_${parseInt(name.slice(1), 10)}_assignsubmission_onlinetext/onlinetext.html`]: '',
    }),
  'linked directory': (at, name) => symlinkSync(put(newFolder(), { 'vote.ts': name }), join(at, name)),
  'Latin-1 name': (at, name) => writeFileSync(Buffer.concat([Buffer.from(at), Buffer.from(`/${name}\xfc_vote.ts`, 'latin1')]), name),
  'hidden directory': (at, name) => put(at, { [`.${name}/vote.ts`]: name }),
};

const REPORTED: Readonly<Record<string, Kind>> = {
  misnamed: (at, name) => put(at, { [`${name}_voting.ts`]: name }),
  document: (at, name) => put(at, { [`${name}_vote.pdf`]: name }),
  tarball: (at, name) => put(at, { [`${name}.tar.gz`]: name }),
  hidden: (at, name) => put(at, { [`.${name}`]: name }),
  empty: (at, name) => mkdirSync(join(at, name)),
  tie: (at, name) => put(at, { [`${name}/a/vote.ts`]: name, [`${name}/b/vote.ts`]: name }),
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
  'zip with a wrong size': (at, name) => put(at, { [`${name}.zip`]: withHeader(zip({ 'vote.ts': name.repeat(99) }), 24, 3) }),
  'zip with a large file': (at, name) => put(at, { [`${name}.zip`]: withHeader(zip({ 'vote.ts': name }), 26, 999) }),
  'zip that leads out': (at, name) => put(at, { [`${name}.zip`]: zip({ '../other/vote.ts': name }) }),
  'zips in zips': (at, name) => put(at, { [`${name}.zip`]: zip({ 'b.zip': zip({ 'c.zip': zip({ 'vote.ts': name }) }) }) }),
};

const KINDS = { ...GRADED, ...REPORTED };

test('every student of a generated class is graded once with their own file, or else reported', () => {
  const student = fc.tuple(fc.constantFrom(...Object.keys(KINDS)), fc.constantFrom('', ' Li', 'müller', "-o'b", '\n', '_2'));
  fc.assert(
    fc.property(fc.array(student, { minLength: 1, maxLength: 6 }), fc.boolean(), (students, hasStray) => {
      const folder = put(newFolder(), { '.DS_Store': '', ...(hasStray ? { 'vote.ts': 'stray' } : {}) });
      const names = students.map(([kind, suffix], i) => (KINDS[kind]!(folder, `s${i}q${suffix}`), `s${i}q${suffix}`));
      const before = readdirSync(folder);
      const { submitted, missing, skipped } = collect(folder);
      const reported = [...missing.map((each) => each.student), ...skipped.map(({ file }) => file)].join();
      for (const [i, name] of names.entries()) {
        const isGraded = students[i]![0] in GRADED;
        expect(submitted.filter((each) => each.student.includes(name)).map(({ source }) => source)).toEqual(isGraded ? [name] : []);
        const isMissing = missing.some((each) => each.student.includes(name));
        if (isGraded) expect(isMissing).toBe(false);
        else expect(reported).toContain(name);
        if (!isGraded && students[i]![0] !== 'hidden' && students.some(([kind]) => kind in GRADED)) expect(isMissing).toBe(true);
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
  for (const path of [folder, join(folder, 'ann')])
    expect(collect(path)).toMatchObject({
      submitted: [{ student: 'ann', file: join(folder, 'ann/vote.ts') }],
      missing: [],
      skipped: [{ file: join(folder, 'ann/vote (1).ts') }, { file: join(folder, 'ann/vote_final.ts') }],
    });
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
    "Zoë O'B_12_assignsubmission_file/lab.zip": zip({ 'vote.ts': 'export const voteBeats = () => false, containsQuorum = () => false;' }),
    "Zoë O'B_12_assignsubmission_onlinetext/onlinetext.html": '',
    'Ben_13_assignsubmission_file/voting.ts': '',
  });
  const at = put(newFolder(), { 'all.zip': download });
  const files = ['--csv', join(at, 'g.csv'), '--moodle', join(at, 'm.csv'), '--out', at];
  const { code, out } = await zablab(['lab', 'grade', join(at, 'all.zip'), '--lab', 'vote', '--runs', '1', '--jobs', '1', ...files]);
  const firstCells = (file: string) => readFileSync(join(at, file), 'utf8').match(/^[^,\n]+/gm);
  expect([code, firstCells('g.csv'), firstCells('m.csv')]).toEqual([
    1,
    ['student', "Zoë O'B", 'Ben'],
    ['Identifier', 'Participant 12', 'Participant 13'],
  ]);
  const [, quoted] = /zablab run (.*)/.exec(out) ?? [];
  expect(execFileSync('sh', ['-c', `cat ${quoted}`], { encoding: 'utf8' })).toContain('voteBeats');
});

test.for(['README.md', 'roster.csv', 'syllabus.pdf', 'grade.sh', 'Makefile'])('%s beside the students is skipped by name', (name) => {
  const folder = put(newFolder(), { 'ann/vote.ts': '', [name]: '' });
  expect(collect(folder)).toMatchObject({ submitted: [{ student: 'ann' }], missing: [], skipped: [{ file: join(folder, name) }] });
});

test('--excel starts the CSV with a byte order mark', async () => {
  const at = put(newFolder(), { 'ann/vote.ts': '' });
  await zablab(['lab', 'grade', at, '--runs', '1', '--jobs', '1', '--csv', join(at, 'g.csv'), '--excel']);
  expect(readFileSync(join(at, 'g.csv'), 'utf8')).toMatch(/^\ufeffstudent,/);
});
