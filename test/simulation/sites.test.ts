import { expect, test } from 'vitest';
import { isBlocked, qualityOf } from '../../src/kernel/link-path.ts';
import { isUp } from '../../src/kernel/node.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { extractHuntBase } from '../../src/search/strategies/base-scenario.ts';
import { stageViewModel } from '../../src/view/stage/stage.ts';
import { expectTexts, refusalOf } from '../support/messages.ts';
import { runText } from '../support/run-text.ts';

const [S1, S2, S3, ALICE, BOB, ADMIN] = [0, 1, 2, 3, 4, 5];

function head(delay = '30ms'): string {
  return `clients: [{ name: alice, servers: us-east }, { name: bob, servers: west }, admin]
sites: { us-east: [s1, s2, alice], west: [s3, bob] }
network: { latency: 100us, between: { us-east - west: ${delay} } }`;
}

function worldAfter(...lines: string[]) {
  return runText(`${head()}\nuntil: 1ms`, lines).ensemble.world;
}

test.each([10, 20, 45])(
  'with %i ms between sites, a write takes one round trip at a lone leader and two at a follower',
  (ms) => {
    const script = ['until: all serving', 'wait: 3s', 'check: s3 is leader', 'bob: create /b', 'alice: create /a'];
    const { notes, result } = runText(head(`${ms}ms`), script, { check: ['I-CAUSE'] });
    const roundTrips = ['bob', 'alice'].map((name) => {
      const at = (type: string): number => notes.findLast((note) => note.who === name && note.type === type)!.atUs;
      return Math.floor((at('client-returned') - at('client-invoked')) / (2000 * ms));
    });

    expect(roundTrips).toEqual([1, 2]);
    expect(result.violation).toBeNull();
  },
);

test('a site means its servers, and in network faults its clients too', () => {
  const killed = worldAfter('kill: us-east');
  expect([S1, S2, S3, ALICE].map((node) => isUp(killed, node))).toEqual([false, false, true, true]);
  for (const line of ['partition: [west]', 'partition: [us-east, rest]', 'cut: us-east <> west']) {
    const world = worldAfter(line);
    const blocked = [
      isBlocked(world, ALICE, S3),
      isBlocked(world, S2, BOB),
      isBlocked(world, ALICE, S1),
      isBlocked(world, BOB, S3),
    ];
    expect(blocked, line).toEqual([true, true, false, false]);
  }
});

test('faults change the delay between sites only when they ask for it, and `calm` restores it', () => {
  const after = (...lines: string[]) => {
    const { latencies, lossPerMillion } = qualityOf(worldAfter(...lines), S1, S3);
    return { latencies: [...new Set(latencies)], lossPerMillion };
  };

  const slow = 'link: { from: us-east, to: west, latency: 90ms }';
  expect(after('network: { loss: 2% }')).toEqual({ latencies: [30_000], lossPerMillion: 20_000 });
  expect(after('link: { from: s1, to: s3, loss: 2% }')).toEqual({ latencies: [30_000], lossPerMillion: 20_000 });
  expect(after('network: { latency: 5ms }').latencies).toEqual([30_000]);
  expect(after('network: { latency: 50ms }').latencies).toEqual([50_000]);
  expect(after(slow).latencies).toEqual([90_000]);
  expect(after(slow, 'calm: all').latencies).toEqual([30_000]);
  expect(stageViewModel(runText(head(), [slow, 'link: { from: us-east, to: west }']).ensemble).faults).toEqual([]);
  expect(qualityOf(worldAfter('wait: 1us'), ADMIN, S3).latencies[0]).toBe(100);
});

test('a server that joins later is in the site that lists it', () => {
  const { ensemble } = runText(head().replace('s3, bob', 's3, s4, bob'), ['add: s4']);
  expect(qualityOf(ensemble.world, 6, S1).latencies[0]).toBe(30_000);
  expect(stageViewModel(ensemble).sites[1]).toEqual({
    name: 'west',
    servers: [S3, 6],
    clients: [BOB],
    delays: [{ site: 0, lowUs: 30_000, highUs: 30_000 }],
  });
});

test('errors in sites say what to change', async () => {
  const two = 'sites: { a: [s1, s2], b: s3 }';
  const heads = [
    'sites: { a: [s1, s9] }',
    'sites: { a: s1, b: s1 }',
    'sites: { leader: s1 }',
    'sites: { s2: s1 }',
    'sites: { a: alice }\nclients: [{ name: alice, servers: a }]',
    'network: { between: { a - b: 1ms } }',
    `${two}\nnetwork: { between: { a: 1ms } }`,
    `${two}\nnetwork: { between: { a - c: 1ms } }`,
    `${two}\nnetwork: { between: { a - a: 1ms } }`,
    `${two}\nnetwork: { between: { a-b: 1ms, b - a: 2ms } }`,
    'sites: { a: s1, b: s2, c: s3 }\nnetwork: { between: { a - b: 1ms, c - a: 1ms } }',
    'sites: { a: s1, b: s2 }\nnetwork: { between: { a - b: 1ms } }',
  ];

  const texts: Record<string, string> = {};
  for (const each of heads) texts[each.replaceAll('\n', '; ')] = await refusalOf(() => runText(each, ['wait: 1s']));
  texts['a hunt'] = await refusalOf(() => extractHuntBase(parseScenario(`name: x\n${head()}`, 'test.yaml')));
  await expectTexts('site-errors.txt', texts);
});
