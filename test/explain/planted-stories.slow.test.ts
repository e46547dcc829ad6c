// The story of a minimized run mentions every request on the harmed znode, even for bugs that the catalog doesn't have.

import { expect, test } from 'vitest';
import { readPlantedBugs } from '../../scripts/planted-bugs/planted-bug.ts';
import { importWithPlantedBugs } from '../../scripts/planted-bugs/switchable-build.ts';
import { everyNth, repeats } from '../support/sample.ts';
import type * as Stories from './minimized-story.ts';

const STALE_INDEX = {
  id: 'stale-index',
  edits: [{ file: 'src/zookeeper/server/tree/data-tree.ts', old: '  emptyTable(parts, refs.ephemerals);\n', new: '' }],
};

const { findPreventingDelay, tellMinimized, withPlantedBug } = await importWithPlantedBugs<typeof Stories>(
  new URL('minimized-story.ts', import.meta.url),
  [STALE_INDEX],
);

/** The scenarios are short already, so CI minimizes them only briefly. */
const CANDIDATES = repeats(200, 8);

function tell(id: string): Stories.MinimizedStory | null {
  return withPlantedBug(id, () => tellMinimized(readPlantedBugs([id])[0]!.scenario, CANDIDATES));
}

function textOf({ explanation }: Stories.MinimizedStory): string {
  return explanation.steps.map(({ title, text, sequel }) => `${title}. ${text} ${sequel}`).join('\n');
}

const pathsIn = (text: string): string[] => text.match(/\/[\w/-]+/g) ?? [];

/** Counts the places that quote the request, or tell its transaction. */
function countMentions(story: string, request: string): number {
  const [verb = '', ...words] = request.split(' ');
  const [path] = pathsIn(request);
  const kind = words.includes('-c') ? 'the container ' : words.includes('-e') ? 'the ephemeral znode ' : '';
  const asTransaction: Record<string, string> = {
    create: `creates ${kind}${path} (`,
    set: `sets ${path} to "${words.at(-1)}"`,
    delete: `deletes ${path} (`,
    setAcl: `setACL ${path}.`,
    multi: `multi (${words[1]} ${path}`,
  };

  const phrases = [` ${request} →`, ` ${request}, `, `calls ${request}.`, asTransaction[verb] ?? []].flat();
  const folded = story
    .split(`calls ${request} `)
    .map((rest) => (rest.startsWith('twice') ? 2 : Number(/^\((\d+) times/.exec(rest)?.[1] ?? 0)));
  return [...folded, ...phrases.map((phrase) => story.split(phrase).length - 1)].reduce((sum, count) => sum + count);
}

test('each request on a znode that the last step names is mentioned', { tags: ['release'] }, () => {
  const missing: string[] = [];
  let checked = 0;
  for (const { id, scenario } of everyNth(readPlantedBugs(), 5)) {
    const story = pathsIn(scenario).length === 0 ? null : tell(id);
    if (story === null) continue;

    const { title, text, paths } = story.explanation.steps.at(-1)!;
    // A recursive watch's root isn't the znode whose change it missed.
    const harmed = [...paths, ...pathsIn(`${title} ${text}`.replace(/recursive watch on \S+/, ''))];
    const requests = story.requests.filter((request) => pathsIn(request).some((path) => harmed.includes(path)));
    checked += requests.length;
    for (const request of new Set(requests)) {
      if (countMentions(textOf(story), request) < requests.filter((each) => each === request).length) {
        missing.push(`${id}: ${request}`);
      }
    }
  }

  expect(missing).toEqual([]);
  expect(checked).toBeGreaterThan(repeats(25, 2));
});

test.for([
  ['stale-container', /create -c \/a[^]*delete \/a [^]*creates \/a [^]*delete \/a\/b[^]*cleanup/],
  ['failed-multi', /"first"[^]*delete \/missing \} → rejected by the leader[^]*"second"/],
  ['u03', /calls create2 \/a/],
  ['u08', /stat \/q → exists/],
  ['u22', /"new"[^]*calls sync \/a[^]*calls get \/a/],
  ['u28', /set \/a x → ok[^]*set \/a "y"/],
] as const)('%s has the request that mattered, in its place', { tags: ['release'] }, ([id, expected]) => {
  expect(textOf(tell(id)!)).toMatch(expected);
});

test('a znode that is created twice is cleaned up in between', () => {
  const scenario = `name: twice
mutations: cleanup-deletes-replacement
ensemble: { containerCheckInterval: 1s }
clients: [alice]
script: [until: alice is connected, alice: create -c /a, alice: create /a/b, alice: delete /a/b, wait: 3s,
  alice: create /a, alice: create /a/b, alice: delete /a/b, wait: 3s]`;
  const story = withPlantedBug('stale-container', () => tellMinimized(scenario, 0));
  expect(textOf(story!)).toMatch(/create -c \/a[^]*cleanup of \/a[^]*creates \/a [^]*cleanup of \/a/);
});

test('two replies that disagree are spelled out', () => {
  const [bug] = readPlantedBugs(['failed-multi']);
  const story = withPlantedBug('failed-multi', () =>
    tellMinimized(bug!.scenario.replaceAll('-v 0 ', ''), CANDIDATES, ['I-LIN']),
  );
  expect(story?.explanation.steps.at(-1)?.text).toBe('Both writes returned version 1.');
});

test("a stale index isn't told as a znode that exists, and the create that failed is said to take effect", () => {
  const scenario = `name: stale
mode: coarse
ensemble: { tickTime: 200ms, snapCount: 2, commitLogCount: 1 }
clients: [{ name: c1, timeout: 1200ms }]
script: [until: c1 is connected, { c1: create -e /e0 v27, async: true }, { open: c1, async: true },
  wait: 100ms, kill: s1, wait: 2s, start: s1]`;
  const story = withPlantedBug(STALE_INDEX.id, () => tellMinimized(scenario, 0))!;
  expect(textOf(story)).toMatch(
    /SESSIONEXPIRED, but .*takes effect[^]*s1's index of ephemeral znodes still lists \/e0/,
  );
  expect(story.explanation.marks).toEqual([{ on: 'node', node: 0, label: 'stale index' }]);
});

const TWO_SYNCS = `name: two syncs
mode: coarse
check: [I-WORK]
ensemble: { tickTime: 152ms }
clients: [{ name: c1, timeout: 637ms }]
script: [wait: 3s, { open: c1, async: true }, { c1: create /a, async: true }, { c1: sync /first, async: true }, { c1: sync /second, async: true }]`;

test("a client's calls keep their order and their times, and one that hangs says where it was last seen", () => {
  const story = withPlantedBug('one-pending-sync', () => tellMinimized(TWO_SYNCS, 0, ['I-WORK']))!;
  const calls = story.explanation.steps.filter(({ title }) => title.includes(' calls '));

  expect(calls.map(({ at }) => at)).toEqual([3_000_000, 3_000_000]);
  expect(textOf(story)).toMatch(
    /sync \/first.* wait on s3 until 1\.3 commits\.[^]*sync \/second.* until 1\.3 commits, and isn't seen again/,
  );
});

test("a delay that only makes the invariant excuse the harm isn't offered", () => {
  const message = withPlantedBug('one-pending-sync', () => findPreventingDelay(TWO_SYNCS));

  expect(message?.at).toBeLessThan(3_010_000);
});
