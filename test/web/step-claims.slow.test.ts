// Generates runs with requests and faults, and checks what each step claims against the notes of the trace.

import { expect, test } from 'vitest';
import { notesOf, type EventNote } from '../../src/actions/note.ts';
import { drawBelow, makeKey, streamOf } from '../../src/base/random.ts';
import { zxidText } from '../../src/base/zxid.ts';
import { logView } from '../../src/ensemble/views.ts';
import { isRequestStep, type RequestStep } from '../../src/view/live/request-steps.ts';
import { bodyOf } from '../../src/zookeeper/server/tree/txn-body.ts';
import type { Txn } from '../../src/zookeeper/zab/txn.ts';
import { allCauses } from '../../web/worker/causes.ts';
import { openSession, performClick } from '../../web/worker/perform-action.ts';
import { activeBranch, extendBranch } from '../../web/worker/session.ts';

type Note<Type> = Extract<EventNote, { type: Type }>;
interface Entry<Type = EventNote['type']> {
  readonly event: number;
  readonly who: string;
  readonly note: Note<Type>;
}

const CLIENTS = ['alice', 'bob', 'carol'];
const VARIANTS = ['', '', '', 'forceSync: false', 'mutations: [ack-before-fsync]'];

function play(seed: number) {
  let draws = 0;
  const pick = <T>(items: readonly T[]): T =>
    items[drawBelow(makeKey(String(seed)), streamOf('steps'), draws++, items.length)]!;
  const variant = VARIANTS[seed % VARIANTS.length]!;
  const text = `name: Requests
ensemble: { servers: 3, tickTime: 200ms, ${variant.startsWith('force') ? variant : ''} }
${variant.startsWith('mutations') ? variant : ''}
clients: [{ name: alice, servers: [s1, s2] }, { name: bob, servers: [s2, s3] }, { name: carol }]
script: [{ until: all serving }, { alice: create /a 0 }, { alice: create /d }]`;

  const session = openSession({ text, file: 'requests.yaml', seed: String(seed) });
  const { simulation, eventLog } = activeBranch(session);
  const trace: Entry[] = [];
  /** Each committed transaction, with the event that committed it. */
  const commits = new Map<number, { event: number; txn: Txn }>();
  const record = simulation.onEvent!;
  simulation.onEvent = (ensemble) => {
    record(ensemble);
    const { id: event, node } = ensemble.world.record;
    for (const note of notesOf(ensemble.world.record)) {
      trace.push({ event, who: ensemble.world.nodes[node]?.name ?? '', note });
      const txns =
        note.type === 'committed'
          ? [find('broadcast').findLast((each) => each.note.zxid === note.zxid)!.note.txn]
          : note.type === 'established'
            ? logView(ensemble, node).flatMap((entry) => (entry.zxid <= note.history ? [entry.record as Txn] : []))
            : [];
      for (const txn of txns) if (!commits.has(txn.zxid)) commits.set(txn.zxid, { event, txn });
    }
  };

  const find = <Type extends EventNote['type']>(type: Type) =>
    trace.filter(({ note }) => note.type === type) as unknown as Entry<Type>[];
  let at = 2_500_000;
  for (let n = 1; n <= 70; n++) {
    const server = pick(['s1', 's2', 's3']);
    const child = `/d/${pick(['x', 'x', 'x', 'y'])}`;
    const fault = pick([
      { link: { from: 'leader', to: pick(['s1', 's2']), latency: pick(['30ms', '200ms']) } },
      { link: { from: 'leader', to: 's1', latency: '100ms' } },
      { partition: [[server]] },
      { kill: server },
      { disk: { server, slow: 20 } },
      { calm: 'all' },
    ]);

    const writes = [
      `set /a ${n}`,
      `create ${child} ${n}`,
      `delete ${child}`,
      `set ${child} ${n}`,
      `multi { set /a ${n}; set /d ${n} }`,
    ];

    const command = pick([...writes, 'get -w /a', 'get /a', 'ls /d', `get ${child}`, `stat -w ${child}`, 'sync /a']);
    at += pick([300, 8000, 10_000, 15_000, 20_000, 100_000]);
    extendBranch(session, at, Infinity);
    try {
      performClick(session, JSON.stringify(n % 12 === 1 ? fault : { [pick(CLIENTS)]: command }), at);
    } catch {
      // There may be no leader to name, or the link's ends may be the same.
    }
  }

  extendBranch(session, at + 1_000_000, Infinity);
  return { seed, session, find, commits, steps: eventLog.live.steps, bug: session.bug };
}

type Run = ReturnType<typeof play>;
let played: Run[] | undefined;
const runs = (): Run[] => (played ??= Array.from({ length: 15 }, (_, seed) => play(seed)));

/** What a read of `path` returns after these transactions: the zxid of the znode's data, or its children. */
function answerAfter(txns: readonly Txn[], path: string, listsChildren: boolean): string {
  const tree = new Map<string, number>();
  for (const txn of txns.toSorted((a, b) => a.zxid - b.zxid)) {
    const body = bodyOf(txn);
    const parts = body.type === 'multi' ? body.txns : [body];
    for (const part of parts.some(({ type }) => type === 'error') ? [] : parts) {
      if (part.type === 'delete') tree.delete(part.path);
      else if ('data' in part) tree.set(part.path, txn.zxid);
    }
  }
  const children = [...tree.keys()].filter((each) => each.startsWith(`${path}/`));
  return listsChildren && tree.has(path) ? children.toSorted().join() : String(tree.get(path));
}

function replyOf({ find }: Run, { event, sequence }: RequestStep): Note<'client-returned'> {
  return find('client-returned').find((each) => each.event === event && each.note.call === sequence.call)!.note;
}

test(
  'a commit names the servers that acked, and says that they fsynced only if they had',
  { tags: ['release'] },
  () => {
    const claims = runs().flatMap(({ seed, steps, find }) => {
      const [syncs, acks] = [find('log-synced'), find('ack-counted')];
      return steps.flatMap(({ event, facts, focus }) => {
        if (facts.kind !== 'commit') return [];
        const zxid = focus!.zxid!;
        const acked = acks
          .filter((each) => each.event <= event && each.note.zxid === zxid)
          .map(({ note }) => `s${note.sid}`);
        const hasSynced = (name: string): boolean =>
          syncs.some(
            ({ who, note, event: at }) => who === name && at <= event && note.zxid >= zxid && note.isSkipped !== true,
          );

        const truth = { acks: [...new Set(acked)].toSorted(), isFsynced: acked.every(hasSynced), zxid: zxidText(zxid) };
        return {
          claim: { seed, event, acks: facts.acks.toSorted(), isFsynced: facts.isFsynced, zxid: facts.zxid },
          truth: { seed, event, ...truth },
        };
      });
    });
    expect(claims.map(({ claim }) => claim)).toEqual(claims.map(({ truth }) => truth));
    for (const isFsynced of [true, false]) {
      expect(claims.filter(({ claim }) => claim.isFsynced === isFsynced).length).toBeGreaterThan(20);
    }
  },
);

test('a read is stale exactly if it lacks a write that was committed before it was sent, and the step names that write', () => {
  const wrong: object[] = [];
  const staleOps: string[] = [];
  let fresh = 0;
  for (const run of runs()) {
    for (const step of run.steps.filter(isRequestStep)) {
      const { facts, sequence, event } = step;
      if (facts.kind !== 'reply' || facts.answer?.to !== 'read') continue;

      const { operation, zxid: seen } = replyOf(run, step);
      const answerAt = (txns: Txn[]): string =>
        answerAfter(txns, (operation as { path: string }).path, operation.op.startsWith('getChildren'));
      const all = [...run.commits.values()];
      const upTo = (zxid: number): Txn[] => all.flatMap(({ txn }) => (txn.zxid <= zxid ? txn : []));
      const newest = Math.max(...all.flatMap((each) => (each.event < sequence.first ? each.txn.zxid : [])));
      const isStale = seen < newest && answerAt(upTo(seen)) !== answerAt(upTo(newest));
      const { missed } = facts.answer;
      const named = all.find(({ txn }) => zxidText(txn.zxid) === missed?.zxid)?.txn;
      const writer = run.find('client-session').find(({ note }) => note.session === named?.session)?.who;
      const isNamedRightly =
        named !== undefined &&
        named.zxid > seen &&
        named.zxid <= newest &&
        answerAt(upTo(named.zxid - 1)) !== answerAt(upTo(named.zxid)) &&
        writer === missed?.writer;

      if (isStale ? !isNamedRightly : missed !== null) wrong.push({ seed: run.seed, event, isStale, facts });
      if (isStale) staleOps.push(operation.op);
      else fresh++;
    }
  }

  expect(wrong).toEqual([]);
  expect(fresh).toBeGreaterThan(100);
  expect([...new Set(staleOps)].toSorted()).toEqual(['exists', 'getChildren2', 'getData']);
});

test('the inspector gives a cause for exactly the reads that the steps call stale', () => {
  const reads = runs().flatMap(({ seed, session, steps }) =>
    steps.flatMap(({ event, facts }) =>
      facts.kind === 'reply' && facts.answer?.to === 'read'
        ? { seed, session, event, isStale: facts.answer.missed !== null }
        : [],
    ),
  );
  const sample = [...reads.filter(({ isStale }) => isStale), ...reads.filter(({ isStale }) => !isStale).slice(0, 10)];
  for (const { seed, session, event, isStale } of sample) {
    expect([seed, event, allCauses(session, event).some(({ isDecisive }) => isDecisive)]).toEqual([
      seed,
      event,
      isStale,
    ]);
  }
});

test('a server that confirms a write or a sync has applied what the step says', () => {
  const claims = runs().flatMap((run) => {
    const applied = run.find('delivered');
    return run.steps.filter(isRequestStep).flatMap((step) => {
      const answer = step.facts.kind === 'reply' ? step.facts.answer : null;
      if (answer?.to !== 'write' && answer?.to !== 'sync') return [];
      // A new epoch starts at a zxid that has no transaction.
      const isApplied =
        answer.zxid.endsWith('.0') ||
        applied.some(
          ({ who, event, note }) => who === answer.server && event < step.event && zxidText(note.zxid) === answer.zxid,
        );
      return { seed: run.seed, event: step.event, isApplied };
    });
  });
  expect(claims.filter(({ isApplied }) => !isApplied)).toEqual([]);
  expect(claims.length).toBeGreaterThan(100);
});

test('every reply and every notification has its step', () => {
  for (const { steps, find, bug } of runs()) {
    const eventsOf = (kind: string): number[] =>
      steps.flatMap(({ event, facts }) => (facts.kind === kind ? event : []));
    expect(bug).toBeNull();
    expect(eventsOf('reply')).toEqual(find('client-returned').map(({ event }) => event));
    expect(eventsOf('watch')).toEqual(find('client-event').map(({ event }) => event));
  }
  expect(runs().flatMap(({ find }) => find('client-event')).length).toBeGreaterThan(20);
});
