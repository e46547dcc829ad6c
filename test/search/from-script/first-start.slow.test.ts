import { expect, test } from 'vitest';
import { runSeedRange } from '../../../src/search/hunt/campaign.ts';
import { scenarioWith } from '../../programs/run-program.ts';
import { repeats } from '../../support/sample.ts';

function hunt(setUp: string, script: readonly object[], skipsExtraRuns = false) {
  const program = `export async function app(zk) {
    for (;;) {
      try {
        ${setUp}
        zk.assert(await zk.exists('/app/config'), '/app has no config');
        return zk.report({ role: 'ready' });
      } catch {
        if (zk.state === 'CLOSED') zk.open();
        await zk.sleep(200);
      }
    }
  }`;
  const text = scenarioWith(program, {
    clients: [{ name: 'app', run: 'app', timeout: '6s' }, 'admin'],
    script,
    eventually: ['/app/config = 1 on all'],
  });
  const settings = {
    preset: 'fixed',
    mutations: [],
    without: [],
    strategy: 'full',
    properties: [],
    ensemble: null,
  } as const;
  return [...runSeedRange({ ...settings, script: text, skipsExtraRuns }, 1, repeats(60, 20))];
}

const READY = { until: 'app reports role ready' };

test("extra runs find a first start that isn't atomic, and each seed keeps its own run", { tags: ['release'] }, () => {
  const setUp = `if (!(await zk.exists('/app'))) { await zk.create('/app'); await zk.create('/app/config', '1'); }`;
  const [now, before] = [hunt(setUp, [READY]), hunt(setUp, [READY], true)];
  expect(now.find(({ find }) => find !== null)?.find?.repro).toContain('violates: I-APP');
  expect(before.flatMap(({ find }) => find ?? [])).toEqual([]);
  // The events of walks count, too.
  const eventsOf = (runs: typeof now) => runs.filter(({ seed }) => seed % 8 > 0).map(({ result }) => result.events);
  expect(eventsOf(now)).toEqual(eventsOf(before));
});

test.for([{ ...READY, within: '3s' }, { wait: '3s' }])(
  "a setup that a fault delays past %j isn't a finding",
  { tags: ['release'] },
  (wait) => {
    const setUp = `for (const path of ['/app', '/app/config']) if (!(await zk.exists(path))) await zk.create(path);`;
    expect(hunt(setUp, [wait, { admin: 'set /app/config 1' }]).flatMap(({ find }) => find ?? [])).toEqual([]);
  },
);
