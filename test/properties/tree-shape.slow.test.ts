// I-TREE on hand-written runs, and on simulated runs beside a slow reference that walks every tree after every event.

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { peek } from '../../src/base/parts.ts';
import type { Ensemble } from '../../src/ensemble/ensemble.ts';
import { serverAt } from '../../src/ensemble/views.ts';
import type { TreeInconsistency } from '../../src/properties/fact.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runToEnd } from '../../src/simulation/result.ts';
import { openRun } from '../../src/simulation/run-scenario.ts';
import { OPEN_ACL_UNSAFE, type Operation } from '../../src/zookeeper/server/protocol.ts';
import { childrenOf, dumpTree } from '../../src/zookeeper/server/tree/data-tree.ts';
import {
  createTxnBody,
  delivered,
  digest,
  makeNotedRun,
  makeTxn,
  readerOf,
  recovered,
  replied,
  say,
  startEnsemble,
  verdictOf,
  violatedOperands,
  write,
  z,
  type NotedRun,
} from '../support/scripted-notes.ts';

function running(misplacedPaths: Readonly<Record<string, TreeInconsistency>> = {}): NotedRun {
  const reader = readerOf({
    treeDigest: () => 'whole',
    firstMisplaced: () => Object.keys(misplacedPaths)[0] ?? null,
    misplaced: (_, path) => misplacedPaths[path] ?? null,
  });
  const run = makeNotedRun({ reader });
  startEnsemble(run);
  return run;
}

const create = (counter: number, path: string) => makeTxn(z(1, counter), { body: createTxnBody(path) });
const remove = (counter: number, path: string) => makeTxn(z(1, counter), { body: { type: 'delete', path } });

describe('I-TREE', () => {
  test('is violated by deleting a znode with children, but not if they were deleted first [VAL-02]', () => {
    const run = running();
    write(run, 0, create(1, '/a'), [1, 2]);
    write(run, 0, create(2, '/a/b'), [1, 2]);
    write(run, 0, remove(3, '/a/b'), [1, 2]);
    write(run, 0, remove(4, '/a'), [1, 2]);
    expect(run.checker.violations).toEqual([]);
    write(run, 0, create(5, '/a'), [1, 2]);
    write(run, 0, create(6, '/a/b'), [1, 2]);
    write(run, 0, remove(7, '/a'), [1, 2]);
    expect(violatedOperands(run, 'I-TREE')).toEqual({ path: '/a', zxid: z(1, 7) });
  });

  test('is violated when a sequential create hits an existing znode, unless that number was taken in advance [TREE-28]', () => {
    const operation: Operation = {
      op: 'create',
      path: '/q/n-',
      data: null,
      acl: OPEN_ACL_UNSAFE,
      mode: 'PERSISTENT_SEQUENTIAL',
    };
    const refused = (taken: string): NotedRun => {
      const run = running();
      write(run, 0, create(1, '/q'), [1, 2]);
      write(run, 0, create(2, taken), [1, 2]);
      say(run, 0, replied(z(1, 3), { operation, error: 'NODEEXISTS', txnZxid: z(1, 3) }));
      return run;
    };
    expect(violatedOperands(refused('/q/n-0000000000'), 'I-TREE')).toEqual({ sid: 1, path: '/q/n-', zxid: z(1, 3) });
    expect(verdictOf(refused('/q/n-0000000001'), 'I-TREE')).not.toBe('number-taken');
  });

  test('detects a misplaced znode when it is created and when a tree is loaded', () => {
    const made = running();
    made.checker.state.ghost.reader = readerOf({ misplaced: () => 'unlisted' });
    const txn = create(1, '/a/b');
    say(made, 1, digest(txn.zxid, txn.digest), delivered(txn));
    expect(violatedOperands(made, 'I-TREE')).toEqual({ sid: 2, path: '/a/b' });
    const loaded = running({ '/gone': 'no-node' });
    expect(verdictOf(loaded, 'I-TREE')).toBe('no-node');
  });

  test('does not check a tree from a fuzzy snapshot until it is consistent [DIG-05]', () => {
    const run = running();
    run.checker.state.ghost.reader = readerOf({ firstMisplaced: () => '/a', misplaced: () => 'no-parent' });
    say(run, 1, recovered(-1, 0));
    expect(verdictOf(run, 'I-TREE')).toBe('not-exercised');
    run.checker.state.ghost.reader = readerOf({
      treeDigest: () => 'whole',
      firstMisplaced: () => '/a',
      misplaced: () => 'no-parent',
    });

    say(run, 1, delivered(makeTxn(z(1, 1))));
    expect(verdictOf(run, 'I-TREE')).toBe('no-parent');
  });
});

/** Whether some consistent tree contains a node that its parent does not list, or a listed name without a node. */
function isBroken(ensemble: Ensemble): boolean {
  const { parts } = ensemble.world;
  return ensemble.servers.some(({ node }) => {
    const { refs } = serverAt(ensemble, node);
    const { fuzzyUntilZxid, applyingZxid } = peek(parts, refs.tree);
    const paths = dumpTree(parts, refs).map(({ path }) => path);
    const listed = paths.flatMap((path) =>
      (childrenOf(parts, refs, path) ?? []).map((name) => `${path === '/' ? '' : path}/${name}`),
    );
    const isWhole = fuzzyUntilZxid === 0 && applyingZxid === 0;
    return isWhole && listed.toSorted().join() !== paths.filter((path) => path !== '/').join();
  });
}

test.for([
  ['bugs/child-lost-on-replay', true],
  ['bugs/zookeeper-3125', false],
  ['sync/sync-60-fresh-learner', false],
] as const)(
  'on %s, finds the same violation at the same event as its reference implementation',
  ([name, isViolated]) => {
    const file = `scenarios/${name}.yaml`;
    const run = openRun(parseScenario(readFileSync(file, 'utf8'), file));
    let first: number | null = null;
    const { properties } = runToEnd(run, (ensemble) => {
      if (first === null && isBroken(ensemble)) first = ensemble.world.events;
    });
    expect(first !== null).toBe(isViolated);
    expect(properties.find(({ id }) => id === 'I-TREE')?.violation?.event ?? null).toBe(first);
  },
);
