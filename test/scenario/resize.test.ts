import { expect, test } from 'vitest';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { resizeEnsemble } from '../../src/scenario/resize.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';

const THREE = `name: Three
ensemble: { tickTime: 1s }
clients: [{ name: carol, servers: s3 }]
script:
  - until: all serving # a comment
  - carol: create /a 1
expect:
  - s3 is LEADING
`;

function run(text: string, voters: number, observers = 0) {
  const changed = resizeEnsemble(text, ['s1', 's2', 's3'], voters, observers).text;
  const opened = openRun(parseScenario(changed, 'resized'));
  expect(runToEnd(opened).expectations.filter(({ ok }) => !ok)).toEqual([]);
  return { changed, names: opened.ensemble.world.nodes.map(({ name }) => name).join(' ') };
}

test('a larger ensemble keeps the settings and the script, but not the expectations', () => {
  const { changed, names } = run(THREE, 5, 1);
  expect(names).toBe('s1 s2 s3 s4 s5 s6 carol');
  expect(changed).toMatch(/tickTime: 1s.*# a comment.*carol: create/s);
});

test("a user's own scenario keeps its expectations, so one that's false still fails", () => {
  const own = THREE.replace('s3 is LEADING', '/a = 2 on leader');
  const changed = resizeEnsemble(own, ['s1', 's2', 's3'], 5, 0, { isOwn: true }).text;
  const { expectations } = runToEnd(openRun(parseScenario(changed, 'resized')));
  expect(expectations.filter(({ ok }) => !ok).map(({ text }) => text)).toEqual(['/a = 2 on leader']);
});

test("a user's own scenario keeps its description, even if that names a missing server", () => {
  const own = 'about: Watch s3.\nscript: [until: all serving]\n';
  const resize = (isOwn: boolean) => resizeEnsemble(own, ['s1', 's2', 's3'], 1, 0, { isOwn });
  expect(resize(true)).toEqual({ text: expect.stringContaining('Watch s3.'), isReplaced: false });
  expect(resize(false).text).not.toContain('Watch s3.');
});

test("a user's own scenario keeps the schedule that it needs to pass", () => {
  const own = `${THREE.replace('s3 is LEADING', 's1 is down')}schedule: [kill: s1]\n`;
  const changed = resizeEnsemble(own, ['s1', 's2', 's3'], 5, 0, { isOwn: true }).text;
  const { expectations } = runToEnd(openRun(parseScenario(changed, 'resized')));
  expect(expectations.filter(({ text }) => text === 's1 is down')).toMatchObject([{ ok: true }]);
  expect(run(own, 5).changed, 'a built-in scenario').not.toContain('kill');
});

test('a scenario that names a missing server, or adds one that now exists, gives way to a plain one', () => {
  expect(run(THREE, 1).names).toBe('s1 alice bob');
  expect(run(THREE.replace('- carol: create /a 1', '- add: s4'), 4).names).toBe('s1 s2 s3 s4 alice bob');
});

test('a new size leaves brackets and braces as scenarios write them', () => {
  const script = 'script:\n  - partition: [[s1], [s2, s3]]\n  - say: "[ a ]"\n';
  const text = (servers: number): string => `ensemble: { servers: ${servers} }\nclients: [{ name: alice }]\n${script}`;
  expect(resizeEnsemble(text(3), ['s1', 's2', 's3'], 5, 0).text).toBe(text(5));
});
