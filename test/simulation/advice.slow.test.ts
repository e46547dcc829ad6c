// The course's advice to application authors, under faults and the latest release. Its challenges test receipts,
// fences, claims, and ready znodes.

import { expect, test } from 'vitest';
import { simulate } from '../../src/index.ts';
import { NEWEST_RELEASE } from '../../src/mutations/releases.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { checkLesson } from '../../src/simulation/lesson/check-lesson.ts';
import { RECAP_SECTIONS } from '../../web/text/recap.ts';
import { sampleOf } from '../support/sample.ts';
import { RECIPE_TREE, RECIPES, type RecipeSimulation } from './recap-recipes.ts';

const SERVERS = ['s1', 's2', 's3'];

/** Plays the lines with Alice on the given server, and says whether the claim then holds. */
function holdsAfter(server: string, lines: string, claim: string): string | null {
  const text = `name: Advice
preset: ${NEWEST_RELEASE}
ensemble: { servers: 3, tickTime: 500ms }
clients: [{ name: alice, timeout: 9s, connectDelay: 20ms }, bob]
script: [until: all serving, move: { client: alice, to: ${server} }, until: alice is connected to ${server}, bob: create /a 0]
begin: /a exists on all
beats: [{ say: x, do: [${lines}], ask: x, answers: { 'yes': ${claim}, 'no': otherwise } }]`;
  const [step] = checkLesson(parseScenario(text, 'advice.yaml'), {});
  return step!.problem ?? step!.answer;
}

test.for(SERVERS.flatMap((from) => SERVERS.filter((to) => to !== from).map((to) => [from, to] as const)))(
  'after CONNECTIONLOSS on %s, a list on %s finds a slow create if it follows a sync',
  ([from, to]) => {
    const lose = `disk: { server: all, slow: 500 }, alice: create -e /a/mine, wait: 20ms, move: { client: alice, to: ${to} }, until: alice is connected to ${to}`;
    const finds = (first: string): string | null =>
      holdsAfter(
        from,
        `${lose}, ${first}, alice: ls /a, until: alice got ok from ls && /a/mine exists on all`,
        'alice got mine from ls',
      );
    // The leader queues a session's read behind that session's write.
    expect([finds('alice: sync /a'), finds('wait: 1ms')]).toEqual(['yes', to === 's3' ? 'yes' : 'no']);
  },
);

test.for(SERVERS)(
  'a holder on %s that is cut off from every server sees Disconnected while its znode still exists',
  (server) => {
    const lines = 'alice: create -e /a/mine, wait: 1s, partition: [[alice]], until: alice is connecting';
    expect(holdsAfter(server, lines, '/a/mine exists on all')).toBe('yes');
  },
);

test.for(SERVERS)(
  'reading again after an event gives the latest value, even if %s crashed during the changes',
  (server) => {
    const miss = `alice: get -w /a, wait: 10ms, cut-off: alice, disconnect: alice, bob: set /a 1, bob: set /a 2, wait: 50ms, kill: ${server}, let-back: alice`;
    expect(
      holdsAfter(
        server,
        `${miss}, until: alice got NodeDataChanged, alice: get -w /a, wait: 1s`,
        'alice got 2 from get',
      ),
    ).toBe('yes');
  },
);

test.for(SERVERS)('only the reply says that a watched znode was already gone, even after %s crashes', (server) => {
  const lines = `bob: delete /a, wait: 50ms, alice: stat -w /a, wait: 10ms, kill: ${server}, wait: 5s`;
  expect(holdsAfter(server, lines, 'alice got NONODE && alice is connected && alice never got NodeDeleted')).toBe(
    'yes',
  );
});

test.for(SERVERS)(
  'a client on %s that starts over after Expired has neither its ephemeral znode nor its watch',
  (server) => {
    const expire =
      'alice: create -e /a/mine, alice: get -w /a, wait: 50ms, pause: alice, wait: 11s, resume: alice, until: alice is closed';
    const lines = `${expire}, open: alice, until: alice is connected, bob: set /a 1, wait: 1s`;
    expect(
      holdsAfter(server, lines, '/a = 1 on all && /a/mine missing on all && alice never got NodeDataChanged'),
    ).toBe('yes');
  },
);

test('every recipe of the recap is written out as a program', () => {
  const { terms } = RECAP_SECTIONS.find(({ title }) => title === 'Recipes')!;
  expect(Object.keys(RECIPES)).toEqual(terms.map(([term]) => term));
});

const SETUPS = sampleOf([{ preset: NEWEST_RELEASE }, { preset: 'fixed', ensemble: { servers: 5 } }], 1);

test.for(SETUPS.flatMap((setup) => Object.keys(RECIPES).map((name) => [name, setup.preset, setup] as const)))(
  'the recipe "%s" survives a lost request and a lost reply at each line, on %s',
  { tags: ['release'] },
  async ([name, , setup]) => {
    const start: RecipeSimulation = simulate({ ...setup, clients: ['alice', 'bob'] });
    await start.run(() =>
      start.clients.alice.multi(Object.entries(RECIPE_TREE).map(([create, data]) => ({ create, data }))),
    );
    await start.until('/ready exists on all');

    for (const verb of ['lose-request', 'lose-reply']) {
      for (const client of ['alice', 'bob'] as const) {
        let skip = 0;
        while (await runWithLoss(start.fork(), name, { verb, client, skip })) skip++;
        expect(skip).toBeGreaterThan(1);
      }
    }
  },
);

/** Runs a recipe with a fault at one of the client's requests, and returns whether it sent that many. */
async function runWithLoss(
  sim: RecipeSimulation,
  name: string,
  loss: { verb: string; client: 'alice' | 'bob'; skip: number },
): Promise<boolean> {
  const states: string[] = [];
  sim.clients[loss.client].onState((state) => states.push(state));
  const fault = `${loss.verb}: { client: ${loss.client}, skip: ${loss.skip} }`;
  sim.fault(fault);

  await expect(
    sim.run(() => RECIPES[name]!(sim), 60_000),
    fault,
  ).resolves.toBeUndefined();

  return states.includes('suspended');
}
