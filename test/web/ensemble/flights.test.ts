import { expect, test } from 'vitest';
import { downsampleMessages } from '../../../web/panes/ensemble/scene/messages-in-flight.ts';

const LINKS = [0, 1, 2, 3, 4, 5, 6, 7];
const traffic = (first: number): Parameters<typeof downsampleMessages>[0] =>
  LINKS.flatMap((link) =>
    Array.from({ length: 24 }, (_, i) => ({ link, direction: 0, n: first + i, held: null, retriesAt: [] })),
  );

test('under load, every busy link shows messages, and they stay in view until they arrive', () => {
  const drawn = downsampleMessages(traffic(0));
  expect(drawn.length).toBeLessThanOrEqual(60);
  expect([...new Set(drawn.map(({ link }) => link))]).toEqual(LINKS);
  expect(downsampleMessages(traffic(1))).toEqual(expect.arrayContaining(drawn.filter(({ n }) => n > 0)));
});

test('a held message is never thinned out', () => {
  const held = { link: 0, direction: 0, n: 1, held: 'rule', retriesAt: [] } as const;
  expect(downsampleMessages([held, ...traffic(2)])).toContain(held);
});
