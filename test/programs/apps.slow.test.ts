import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { journal, master, user } from '../../scenarios/apps/master-failover.ts';
import { hashText } from '../../src/base/hash.ts';
import { reportAt } from '../../src/ensemble/with-program.ts';
import { loadScenario, simulate } from '../../src/index.ts';
import { installedInterpreter, installInterpreter } from '../../src/programs/interpreter.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { withOption } from '../../src/scenario/programs/options.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import type { ScenarioSimulation } from '../../src/simulation/scenario-checker.ts';
import {
  advanceSimulation,
  applyInput,
  branchSimulation,
  openWithCheckpoints,
} from '../../src/simulation/simulation.ts';
import { sampleOf } from '../support/sample.ts';
import { runText } from './run-program.ts';

const APPS = ['master-failover', 'service-registry', 'configuration', 'shard-assignment', 'lock'];

test.for(sampleOf(APPS, 1))(
  'a branch of %s equals a fresh run with the same fault, and rewinding runs no program',
  async (app) => {
    const scenario = parseScenario(await loadScenario(`scenarios/apps/${app}.yaml`), app);
    const open = () => openWithCheckpoints(openRun(scenario, { guard: true }), 200);
    const finish = (sim: ScenarioSimulation) => {
      advanceSimulation(sim, { until: 20_000_000 });
      const { world, clients } = sim.ensemble;
      return [hashText(world.hash), clients.map(({ node }) => reportAt(world, node))];
    };

    const trunk = open();
    const end = finish(trunk);
    for (const [i, share] of [0.9, 0.4, 0.7].entries()) {
      const events = Math.floor(trunk.ensemble.world.events * share);
      const [branch, fresh] = [branchSimulation(trunk, events), open()];
      advanceSimulation(fresh, { events, until: Infinity });
      for (const sim of [branch, fresh]) applyInput(sim, { type: 'kill', node: 2 + i });
      expect(finish(branch)).toEqual(finish(fresh));
    }

    const interpreter = installedInterpreter()!;
    onTestFinished(() => installInterpreter(interpreter));
    installInterpreter({ ...interpreter, start: () => expect.unreachable() });
    expect(finish(branchSimulation(trunk, 1))).toEqual(end);
  },
);

async function openFailover(where: string, fencing: boolean) {
  if (where === 'the sandbox') {
    return simulate({
      scenario: withOption(await loadScenario('scenarios/apps/master-failover.yaml'), 'fencing', String(fencing)),
    });
  }

  const sim = simulate({ clients: ['master1', 'master2', 'journal', 'user'] });
  sim.clients['journal']!.program(journal, { fencing });
  sim.clients['master1']!.program(master);
  await sim.until('master1 reports role active');
  sim.clients['master2']!.program(master);
  sim.clients['user']!.program(user);
  return sim;
}

test.for(['the sandbox', 'a test'])(
  'in %s, only fencing keeps a resumed master from overwriting edits',
  async (where) => {
    const failOver = async (fencing: boolean) => {
      const sim = await openFailover(where, fencing);
      await sim.until('journal reports edits 3');
      sim.pause('master1');
      await sim.until('journal reports edits 6');
      sim.resume('master1');
      await sim.until('master1 reports role standby');
      await sim.advance(100);
      return sim;
    };
    const fenced = await failOver(true);
    expect(runText(fenced.toScenario()).result.violation).toBeNull();
    await expect(failOver(false)).rejects.toThrow(/journal failed an assertion.*edit \d was overwritten/);
  },
);

test("programs are read in any encoding, and only from scripts under the scenario's directory", async () => {
  const root = mkdtempSync(join(tmpdir(), 'zablab-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  mkdirSync(join(root, 'app/lib'), { recursive: true });
  const load = (program: string) => {
    writeFileSync(join(root, 'app/a.yaml'), `name: a\nprogram: ${program}\nclients: [{ name: a, run: a }]`);
    return loadScenario(join(root, 'app/a.yaml'));
  };

  writeFileSync(join(root, 'outside.js'), '');
  writeFileSync(join(root, 'app/name.ts'), 'export const name: string = "Zoë";');
  writeFileSync(
    join(root, 'app/lib/a.js'),
    '\ufeffimport { name } from "../name.js";\r\nexport const a = () => console.log(name);',
    'utf16le',
  );

  symlinkSync(join(root, 'outside.js'), join(root, 'app/link.js'));
  expect(runText(await load('lib/a.js')).printed).toEqual(['Zoë']);
  for (const path of ['../outside.js', join(root, 'outside.js'), 'link.js']) {
    await expect(load(path)).rejects.toThrow("under the scenario's directory");
  }

  await expect(load('a.yaml')).rejects.toThrow('must be a .ts');
});
