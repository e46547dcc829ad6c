// A counterexample of a hunt is an ordinary scenario file. The file alone reproduces the violation at the same moment.

import { expect, test } from 'vitest';
import { actionsForLine, actionToScriptLine } from '../../../src/actions/line.ts';
import { BUG_FREE_DECISIONS } from '../../../src/ensemble/spec.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { writeCounterexample } from '../../../src/search/hunt/counterexample.ts';
import { runHuntPlan } from '../../../src/search/hunt/hunt-run.ts';
import { openPlanEnsemble } from '../../../src/search/hunt/hunt-run.ts';
import {
  findMinimalMutations,
  decisionsForBugs,
  type BugSelection,
} from '../../../src/search/hunt/required-mutations.ts';
import { makeHuntPlan, HUNT_STRATEGIES, type PlannedStrategy } from '../../../src/search/strategies/strategy.ts';
import { parseLiveLine } from '../../../src/simulation/parse-line.ts';
import { runToEnd } from '../../../src/simulation/result.ts';
import { openRun } from '../../../src/simulation/run-scenario.ts';
import { repeats } from '../../support/sample.ts';

const selectionOf = (...mutations: string[]): BugSelection => ({ preset: 'fixed', mutations, without: [] });

test.each(['episodes', 'themes', 'random'] as PlannedStrategy[])(
  '%s: the file of a found run violates the same property at the same time, and replays to its hash',
  (strategy) => {
    const selection = selectionOf('ZOOKEEPER-2845');
    const wanted = repeats(2, 1);
    let found = 0;
    for (let seed = 1; seed <= 60 && found < wanted; seed++) {
      const result = runHuntPlan(makeHuntPlan(strategy, String(seed)), decisionsForBugs(selection), { stops: true });
      const [violated] = result.violations;
      if (violated === undefined) continue;

      found += 1;
      const text = writeCounterexample(result, selection, violated);
      expect(text).not.toBeNull();
      const scenario = parseScenario(text ?? '', 'found.yaml');
      const again = runToEnd(openRun(scenario));
      const same = again.properties.find(({ id }) => id === violated.id);
      expect(same?.violation?.at).toBe(violated.violation?.at);
      expect(same?.violation).toMatchObject({ kind: violated.violation?.kind, operands: violated.violation?.operands });
      expect(again.traceHash).toBe(scenario.document.traceHash);
      expect(again.ok).toBe(true);
    }

    expect(found).toBe(wanted);
  },
);

test("a hunt's I-LIVE violation is reproduced even when it falls between the hunt's actions", () => {
  const selection = selectionOf('ZOOKEEPER-1343');
  for (let seed = 641; seed <= 2000; seed++) {
    const result = runHuntPlan(makeHuntPlan('themes', String(seed)), decisionsForBugs(selection), {
      stops: true,
      properties: ['I-LIVE'],
    });

    const [violated] = result.violations;
    if (violated === undefined || result.acts.at(-1)?.at === violated.violation?.at) continue;

    expect(writeCounterexample(result, selection, violated)).toContain('violates: I-LIVE');
    return;
  }
  expect.unreachable('no run of the theme has it');
});

test('a counterexample can include added servers, and they keep their names', { tags: ['release'] }, () => {
  const selection = selectionOf('ZOOKEEPER-2172');
  for (let seed = 1; seed <= 100; seed++) {
    const result = runHuntPlan(makeHuntPlan('members', String(seed)), decisionsForBugs(selection), {
      stops: true,
      properties: ['I-CFG'],
    });

    const [violated] = result.violations;
    const joined = result.acts.flatMap(({ action }) => (action.type === 'add' ? [action.name] : []));
    const killed = result.acts.flatMap(({ action }) =>
      action.type === 'kill' ? (result.names[action.node] ?? []) : [],
    );
    const joiner = joined.find((name) => killed.includes(name));
    if (violated === undefined || joiner === undefined) continue;

    const text = writeCounterexample(result, selection, violated);
    expect(text).toContain(`- add: { server: ${joiner},`);
    expect(text).toContain(`- kill: ${joiner}\n`);
    return;
  }
  expect.unreachable('no run of the strategy has it');
});

test('every hunt action survives a round trip through a script line', () => {
  const verbs = new Set<string>();
  for (const strategy of ['episodes', 'themes', 'random'] as const) {
    for (let seed = 1; seed <= repeats(12, 6); seed++) {
      const plan = makeHuntPlan(strategy, String(seed));
      const { acts } = runHuntPlan(plan, BUG_FREE_DECISIONS);
      const ensemble = openPlanEnsemble(plan, BUG_FREE_DECISIONS).ensemble;
      const names = ensemble.world.nodes.map(({ name }) => name);
      for (const { action } of acts) {
        const line = actionToScriptLine(action, names);
        expect(line, JSON.stringify(action)).not.toBeNull();
        const { async: _, ...verb } = line ?? {};
        for (const key of Object.keys(verb)) verbs.add(key);
        const [read] = actionsForLine(
          ensemble,
          parseLiveLine(ensemble, JSON.stringify(line), 'click'),
          [],
          'call' in action ? action.call : 0,
        );
        // A partition into only empty groups separates nothing. Its line lists all nodes as one group instead, which
        // has the same effect.
        if (action.type === 'partition' && action.groups.every((group) => group.length === 0)) continue;

        // Only the action `delay` uses delayUs.
        const plain = action.type === 'message-rule' && action.action !== 'delay' ? { ...action, delayUs: 0 } : action;
        expect(read).toEqual(plain);
      }
    }
  }
  expect([...verbs]).toEqual(
    expect.arrayContaining([
      'kill',
      'power-loss',
      'pause',
      'partition',
      'break',
      'stall',
      'delay',
      'disk',
      'move',
      'calm',
      'c1',
    ]),
  );
});

test(
  'every strategy makes the same choices with and without mutations until the runs diverge',
  { tags: ['release'] },
  () => {
    const mutated = decisionsForBugs(selectionOf('ZOOKEEPER-3911', 'ack-before-fsync', 'no-lastzxid-check'));
    let diverged = 0;
    for (const strategy of HUNT_STRATEGIES.filter((name) => name !== 'walks')) {
      for (let seed = 1; seed <= repeats(6, 1); seed++) {
        const [plain, other] = [BUG_FREE_DECISIONS, mutated].map((decisions) => {
          const hashes: string[] = [];
          const result = runHuntPlan(makeHuntPlan(strategy, String(seed)), decisions, {
            onEvent: ({ hash, now }) => hashes.push(`${now} ${hash.hi} ${hash.lo}`),
          });
          return { hashes, result };
        });

        expect(plain?.result.plan.head).toEqual(other?.result.plan.head);
        const at = plain?.hashes.findIndex((hash, i) => hash !== other?.hashes[i]) ?? -1;
        if (at === -1) continue;

        diverged += 1;
        const before = (acts: typeof plain): unknown[] => acts?.result.acts.filter(({ event }) => event <= at) ?? [];
        expect(before(plain)).toEqual(before(other));
      }
    }
    expect(diverged).toBeGreaterThan(repeats(10, 2));
  },
);

test('a hunt identifies which of several mutations caused a violation', { tags: ['release'] }, () => {
  const selection = selectionOf('ZOOKEEPER-2845', 'ZOOKEEPER-1412', 'ZOOKEEPER-1156', 'no-stepdown');
  const decisions = decisionsForBugs(selection);

  // Different runs may need different mutations of the four.
  const culprits = new Set<string>();
  for (let seed = 1; seed <= 40 && !(culprits.has('ZOOKEEPER-2845') && culprits.size > 1); seed++) {
    const plan = makeHuntPlan('episodes', String(seed));
    const [violated] = runHuntPlan(plan, decisions, { stops: true }).violations;
    if (violated === undefined) continue;

    const needed = findMinimalMutations((other) => runHuntPlan(plan, other, { stops: true }), selection, violated.id);
    culprits.add(needed.join());
    expect(
      runHuntPlan(plan, decisionsForBugs(selectionOf(...needed)), { stops: true }).violations.map(({ id }) => id),
    ).toContain(violated.id);
  }

  expect([...culprits]).toContain('ZOOKEEPER-2845');
  expect(culprits.size).toBeGreaterThan(1);
});
