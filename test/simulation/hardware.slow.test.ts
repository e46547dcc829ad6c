import { describe, expect, test } from 'vitest';
import { findPackets } from '../../src/kernel/network-faults.ts';
import { WINDOW_BYTES } from '../../src/kernel/network-state.ts';
import { transferViewModels, type TransferViewModel } from '../../src/view/stage/transfers.ts';
import { expectTexts, refusalOf } from '../support/messages.ts';
import { runText } from '../support/run-text.ts';

type Notes = ReturnType<typeof runText>['notes'];

const REPLACE_S1 = [
  '{ until: all serving, within: 1min }',
  'admin: create /k',
  'until: /k exists on all',
  'kill: s1',
  'wipe: s1',
];
const REJOIN = ['start: s1', '{ until: s1 serving, within: 1min }'];

function head(hardware: string, ensemble = ''): string {
  return `ensemble: { ${ensemble} }\nhardware: { ${hardware} }\nclients: [{ name: admin, servers: s2 }]`;
}

function secondsBetween(notes: Notes, first: string, last: string): number {
  const at = (type: string): number => notes.findLast((note) => note.type === type)!.atUs;
  return (at(last) - at(first)) / 1e6;
}

describe('bulk data', () => {
  test.each([
    { mb: 40, disk: 20, network: 100 },
    { mb: 40, disk: 100, network: 10 },
    { mb: 100, disk: 50, network: 25 },
  ])(
    '$mb MB load and are written at $disk MB/s, and travel at the lower of that and $network MB/s',
    ({ mb, disk, network }) => {
      const { notes, result } = runText(head(`data: ${mb}MB, disk: ${disk}MB/s, bandwidth: ${network}MB/s`), [
        ...REPLACE_S1,
        ...REJOIN,
      ]);
      const ratios = [
        notes.find(({ type }) => type === 'election-started')!.atUs / 1e6 / (mb / disk),
        secondsBetween(notes, 'sync-plan', 'snapshot-installed') / (mb / Math.min(disk, network)),
        secondsBetween(notes, 'snapshot-installed', 'learner-acked-newleader') / (mb / disk),
      ];
      expect(ratios.filter((ratio) => ratio < 0.98 || ratio > 1.1)).toEqual([]);
      expect(result.ok).toBe(true);
    },
  );

  test('the narration gives sizes, and names the limit when the leader needs a slow follower for its quorum', () => {
    const slow = head('data: 30MB, disk: 20MB/s', 'tickTime: 200ms');
    const { narration, result } = runText(slow, [...REPLACE_S1, 'kill: leader', 'start: s1', 'wait: 8s']);
    expect(narration).toContain('s1 starts and loads 30 MB from disk');
    expect(narration).toContain('s2 synchronizes s1 with a SNAP (30 MB)');
    expect(narration).toContain(
      "s1 has received the leader's snapshot (30 MB) and must write it to disk before it acks",
    );

    expect(narration).toContain(
      's2 steps down because it timed out waiting for a quorum to synchronize (initLimit is 2 s)',
    );

    expect(result.violation).toBeNull();
  });

  test('a leader with a quorum drops a follower that writes the snapshot for longer than initLimit', () => {
    const { narration } = runText(head('data: 50MB, disk: 20MB/s', 'tickTime: 200ms'), [
      ...REPLACE_S1,
      'start: s1',
      'wait: 6s',
    ]);
    expect(narration).toContain(
      's3 closes its connection to s1 after waiting too long for it to synchronize (initLimit is 2 s)',
    );
  });

  test("a paused follower doesn't buffer the snapshot", () => {
    const script = [...REPLACE_S1, 'start: s1', 'until: SNAPDATA from leader to s1 in flight', 'pause: s1', 'wait: 2s'];
    const { ensemble } = runText(head('data: 50MB'), script);
    const unread = findPackets(ensemble.world, { packet: 'SNAPDATA' }).length * 256 * 1024;
    expect(unread / WINDOW_BYTES).toBeCloseTo(1, 0);
  });

  test('each phase shows its progress from nothing to everything', () => {
    const seen: TransferViewModel[] = [];
    runText(
      head('data: 20MB'),
      [...REPLACE_S1, 'kill: leader', ...REJOIN, 'start: s3', ...Array(9).fill('wait: 20ms')],
      {},
      (ensemble) => {
        if (ensemble.world.now > 500_000) seen.push(...transferViewModels(ensemble));
      },
    );
    for (const phase of ['receive', 'write', 'load']) {
      const shares = seen
        .filter((each) => each.phase === phase)
        .map(({ doneBytes, totalBytes }) => Math.round((1000 * doneBytes) / totalBytes) / 1000);
      expect(shares, phase).toEqual(shares.toSorted((a, b) => a - b));
      expect([shares[0]! < 0.05, shares.at(-1)! > 0.85, shares.at(-1)! <= 1], phase).toEqual([true, true, true]);
    }
    expect(seen.findLast(({ phase }) => phase === 'receive')).toMatchObject({
      node: 0,
      from: 1,
      leaderWaitsUs: expect.closeTo(19_800_000, -5),
    });
  });

  test.for(['data: 20MB', 'data: 20MB, bandwidth: 200Mbit/s', 'data: 10MB, disk: 20MB/s'])(
    'with %s, a SNAP takes at least as long as it says, and not much longer',
    (hardware) => {
      const seen: TransferViewModel[] = [];
      runText(head(hardware), [...REPLACE_S1, ...REJOIN], {}, (ensemble) => {
        seen.push(...transferViewModels(ensemble).filter(({ from }) => from !== null));
      });

      const { at: end, lengthUs } = seen.at(-1)!;
      const errors = seen.map(({ at, leftUs }) => (end - at - leftUs) / lengthUs);
      expect(seen[0]!.leftUs / lengthUs).toBeGreaterThan(0.9);
      expect(Math.min(...errors)).toBeGreaterThan(-0.03);
      expect(Math.max(...errors)).toBeLessThan(0.25);
    },
  );

  test("I-LIVE waits for a load that's longer than the timeouts, and I-CAUSE accepts the delay", () => {
    const slow = head('data: 5MB, disk: 1MB/s', 'tickTime: 100ms, maxNotificationInterval: 200ms');
    const { result } = runText(slow, ['calm: all', 'wait: 8s', 'check: all serving'], { check: ['I-CAUSE'] });
    expect(result.ok).toBe(true);
  });
});

test.each([200, 500])("with %i µs for each reply, a server's CPU limits its reads", (us) => {
  const script = [
    'until: all serving',
    'admin: create /k',
    'workload: { clients: admin, do: get /k, outstanding: 40, for: 100ms }',
    'wait: 100ms',
  ];
  const { result } = runText(head(`request: ${us}us`), script, { traced: false });
  const throughput = result.measurements.find(({ name }) => name === 'admin throughput')!.value!;
  expect((throughput * us) / 1e6).toBeCloseTo(1, 1);
});

test("a link's bandwidth delays a snapshot in proportion to its size, without `hardware`", () => {
  const seconds = (size: string): number => {
    const fill = [
      `workload: { clients: admin, do: create /n$n x, size: ${size}, rate: 100/s, for: 100ms }`,
      'wait: 1s',
      'kill: s1',
      'wipe: s1',
    ];
    const script = [
      'until: admin is connected',
      ...fill,
      'link: { from: leader, to: s1, bandwidth: 1MB/s }',
      ...REJOIN,
    ];
    return secondsBetween(
      runText('ensemble: { forceSnapshotSync: true }\nclients: [admin]', script).notes,
      'sync-plan',
      'snapshot-installed',
    );
  };
  expect([seconds('1B'), seconds('100KB'), seconds('200KB')].map((each) => Math.round(10 * each) / 10)).toEqual([
    0, 1, 2,
  ]);
});

test('unusable hardware is refused with the reason', async () => {
  const texts: Record<string, string> = {};
  for (const each of ['data: 101GB', 'data: 2', 'bandwidth: 0Mbit/s', 'disk: 100MB', 'txn: 2s']) {
    texts[each] = await refusalOf(() => runText(head(each), ['wait: 1s']));
  }

  texts['explore'] = await refusalOf(() => runText(head(''), ['wait: 1s'], { open: true }));
  texts['serve'] = await refusalOf(() =>
    runText(head(''), ['wait: 1s'], { serving: { startUs: 0, zoo: {}, server: {} } }),
  );

  await expectTexts('hardware-errors.txt', texts);
});
