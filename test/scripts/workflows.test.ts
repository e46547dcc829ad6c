import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';

const { scripts } = JSON.parse(readFileSync('package.json', 'utf8')) as { scripts: object };
const callers = [
  ...readdirSync('.github/workflows').map((name) => `.github/workflows/${name}`),
  '.ci/run',
  'CONTRIBUTING.md',
];

test.for(callers)('%s calls only scripts that exist', (path) => {
  const text = readFileSync(path, 'utf8');
  const called = [...text.matchAll(/npm run ([\w:]+)/g)].map(([, name]) => name);
  expect(text).toMatch(/npm run \w|bash \.ci\/run/);
  expect(Object.keys(scripts)).toEqual(expect.arrayContaining(called));
});

test('the bug report form requires the version and a scenario', () => {
  const { body } = parse(readFileSync('.github/ISSUE_TEMPLATE/bug.yml', 'utf8')) as { body: unknown[] };
  for (const id of ['version', 'scenario']) {
    expect(body).toContainEqual(expect.objectContaining({ id, validations: { required: true } }));
  }
});

test("every job's container has a process that reaps orphans", () => {
  const jobs = callers
    .filter((path) => path.endsWith('.yml'))
    .flatMap((path) => Object.values(parse(readFileSync(path, 'utf8')).jobs));
  const containers = (jobs as { container?: { options?: string } }[]).flatMap(({ container }) => container ?? []);
  expect(new Set(containers.map(({ options }) => options))).toEqual(new Set(['--init']));
});

test('the release tests have a nightly job of their own, beside the soak', () => {
  const { jobs } = parse(readFileSync('.github/workflows/nightly.yml', 'utf8'));
  expect(jobs.release.steps).toContainEqual({ run: 'bash .ci/run release' });
  expect(jobs.soak.steps).toContainEqual({ run: 'bash .ci/run soak --minutes=30' });
});
