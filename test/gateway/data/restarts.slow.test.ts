// Seeded mixes of writes, reconfigurations, wipes, and kills, across restarts of the process that owns a data
// directory.

import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import seedrandom from 'seedrandom';
import { expect, test } from 'vitest';
import { performAction } from '../../../src/actions/action.ts';
import { actionsForLine } from '../../../src/actions/line.ts';
import { notesOf } from '../../../src/actions/note.ts';
import { DataStore } from '../../../src/gateway/data/store.ts';
import { isUp } from '../../../src/kernel/node.ts';
import { InputError } from '../../../src/scenario/input-error.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { scenarioServers } from '../../../src/simulation/ensemble-spec.ts';
import { parseLiveLine } from '../../../src/simulation/parse-line.ts';
import { openRun } from '../../../src/simulation/run-scenario.ts';
import { advanceSimulation, NO_MONITOR, openSimulation } from '../../../src/simulation/simulation.ts';
import { newFolder } from '../../support/folder.ts';
import { sampleOf } from '../../support/sample.ts';

const SOURCE = `
name: Restarts
ensemble: { reconfigEnabled: true, skipACL: true, snapCount: 8, purgeInterval: 2s }
clients: [alice]
`;

/** The results that clients received, across all processes. */
interface Reported {
  readonly paths: string[];
  /** Servers that an acknowledged reconfiguration has made voters, or taken out. */
  readonly voters: Map<number, boolean>;
}

/** Starts one process on the directory. Like the gateway, it saves before it passes replies on. */
function startProcess(dir: string, seed: string, below: (count: number) => number, reported: Reported) {
  const scenario = parseScenario(SOURCE, 'restarts.yaml');
  const store = new DataStore(dir, scenarioServers(scenario.document));
  const { ensemble } = openRun(scenario, { seed, data: store.initial, open: true, isUnjudged: true });
  store.restore(ensemble, []);
  const pending: { path: string | null; error: string; result: unknown }[] = [];
  const replies: typeof pending = [];
  const simulation = openSimulation({ ensemble, monitor: NO_MONITOR }, ({ world }) => {
    for (const note of notesOf(world.record)) {
      if (note.type === 'client-returned') {
        pending.push({
          path: note.operation.op === 'create' ? note.operation.path : null,
          error: note.error,
          result: note.result,
        });
      }
    }
  });

  let now = ensemble.world.now;
  const run = (seconds: number): void => {
    for (const end = now + seconds * 1e6; now < end;) {
      now += 1000 * (1 + below(300));
      advanceSimulation(simulation, { until: now, stops: () => false });
      store.save(ensemble, []);
      for (const { path, error } of pending) if (path !== null && error === 'OK') reported.paths.push(path);
      replies.push(...pending.splice(0));
    }
  };

  const act = (line: string): void => {
    for (const action of actionsForLine(
      ensemble,
      parseLiveLine(ensemble, line, 'test'),
      [],
      ensemble.world.events + 1,
    )) {
      performAction(ensemble, action);
    }
  };

  const call = (command: string) => {
    replies.length = 0;
    act(`alice: ${command}`);
    run(1);
    return replies.at(-1);
  };

  return { store, ensemble, run, act, call };
}

type Process = ReturnType<typeof startProcess>;

/**
 * Makes the file system fail after some more changes, as if the process had been killed there. Returns the function
 * that undoes it.
 */
function killAfter(changes: number): () => void {
  const { renameSync, appendFileSync, rmSync } = fs;
  let left = changes;
  const counted =
    <Arguments extends unknown[]>(work: (...values: Arguments) => void) =>
    (...values: Arguments): void => {
      if (left-- <= 0) throw Object.assign(new Error('killed'), { syscall: 'kill' });
      work(...values);
    };

  const install = (functions: object): void => {
    Object.assign(fs, functions);
    syncBuiltinESMExports();
  };

  install({ renameSync: counted(renameSync), appendFileSync: counted(appendFileSync), rmSync: counted(rmSync) });
  return () => install({ renameSync, appendFileSync, rmSync });
}

function reconfigure(
  { ensemble, act, run, call }: Process,
  reported: Reported,
  below: (count: number) => number,
): void {
  const joiner = ensemble.servers.length + 1;
  const voters = [...reported.voters].flatMap(([sid, votes]) => (votes ? [sid] : []));
  const leaver = voters.length > 2 ? voters[below(voters.length)] : undefined;
  act(`add: s${joiner}`);
  run(3);

  // Until the reply arrives, either membership may survive a kill.
  if (leaver !== undefined) reported.voters.delete(leaver);
  const reply = call(
    `reconfig -add server.${joiner}=s${joiner}:2888:3888;2181${leaver === undefined ? '' : ` -remove ${leaver}`}`,
  );
  if (reply?.error === 'OK') reported.voters.set(joiner, true);
  if (reply?.error === 'OK' && leaver !== undefined) reported.voters.set(leaver, false);
  run(3);
}

function disturb(process: Process, reported: Reported, below: (count: number) => number, name: string): void {
  const { ensemble, act, run, call } = process;
  const server = `s${1 + below(ensemble.servers.length)}`;
  const kind = below(4);
  if (kind === 0 && ensemble.servers.length < 7) return reconfigure(process, reported, below);

  act(`kill: ${server}`);
  if (kind === 1) act(`wipe: ${server}`);
  run(2);
  for (let i = 0; i < 3; i++) call(`create /${name}-${i}`);
  act(`start: ${server}`);
  run(4);
}

function expectEverything({ run, call }: Process, reported: Reported): void {
  run(6);
  call('sync /');
  const children = JSON.stringify(call('ls /')?.result);
  expect(reported.paths.filter((path) => !children.includes(`"${path.slice(1)}"`))).toEqual([]);
  const config = JSON.stringify(call('get /zookeeper/config')?.result);
  expect([...reported.voters.keys()].map((sid) => [sid, config.includes(`server.${sid}=`)])).toEqual([
    ...reported.voters,
  ]);
}

/** Reopening takes no more memory than writing did only if the servers share their transactions and znodes again. */
function expectSharedRecords({ initial }: DataStore): void {
  const txns = [...initial.values()].flatMap(({ logs }) => logs.flatMap((log) => log.txns));
  expect(new Set(txns).size).toBe(new Set(txns.map((txn) => JSON.stringify(txn))).size);
  const nodes = [...initial.values()].flatMap(({ snapshots }) => snapshots.flatMap((snapshot) => snapshot.nodes));
  const written = nodes.filter(({ path }) => path.startsWith('/w'));
  expect(new Set(written).size).toBe(new Set(written.map((node) => JSON.stringify(node))).size);
}

/** Flips a random bit in a copy of the directory. A server that doesn't start then must be named, along with the file. */
function expectDamageExplained(original: string, below: (count: number) => number): void {
  const dir = newFolder();
  fs.cpSync(original, dir, { recursive: true, filter: (path) => !path.includes('.lock.') });
  const files = fs
    .readdirSync(dir, { recursive: true, encoding: 'utf8' })
    .filter((path) => /log\.[0-9a-f]+$/.test(path));
  const file = files.toSorted()[below(files.length)] ?? '';
  const bytes = fs.readFileSync(join(dir, file));
  bytes[below(bytes.length)]! ^= 1 << below(8);
  fs.writeFileSync(join(dir, file), bytes);
  const { store, ensemble, run } = startProcess(dir, 'damaged', below, { paths: [], voters: new Map() });
  run(1);
  const explained = store.explainFailedStarts(ensemble, 'fixed');
  store.close();
  const { name, node } = ensemble.servers.find((server) => file.startsWith(`${server.name}/`))!;
  if (isUp(ensemble.world, node)) expect(explained).toEqual([]);
  for (const text of explained) expect(text).toMatch(new RegExp(`^${name} .*${file}`));
  const { logs } = store.initial.get(name)!;
  if (logs.at(-1)?.isFatal === true) expect(explained).toHaveLength(1);
}

const SEEDS = sampleOf([1, 2, 3, 4, 5, 6, 7, 8, 9, 10], 3);

test.for(SEEDS)('seed %i: every acknowledged write and reconfiguration survives each restart', (seed) => {
  const random = seedrandom(`restarts ${seed}`);
  const below = (count: number): number => Math.floor(random() * count);
  const dir = newFolder();
  const reported: Reported = { paths: [], voters: new Map([1, 2, 3].map((sid) => [sid, true])) };
  for (let round = 0; round < 6; round++) {
    const process = startProcess(dir, `${seed}-${round}`, below, reported);
    expectSharedRecords(process.store);
    expect(() => startProcess(dir, 'second', below, reported)).toThrow('already being served');
    expectEverything(process, reported);
    expectDamageExplained(dir, below);
    const revive = killAfter(below(90));
    try {
      for (let step = 0; step < 3; step++) disturb(process, reported, below, `w${round}-${step}`);
    } catch (error) {
      if (!(error instanceof InputError) || !error.message.includes('killed')) throw error;
    } finally {
      revive();
      process.store.close();
    }
  }

  expect(reported.paths.length).toBeGreaterThan(3);
});
