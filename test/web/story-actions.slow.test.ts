// Story says of an action only what the record shows.

import { expect, test } from 'vitest';
import { rowText } from '../../web/text/story.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { playTo } from './live-run.ts';
import { openGroup } from './menu-sequences.ts';
import { storyEntries } from './story-claims.ts';

const DELAY = { link: { from: 's1', to: 's2', latency: '80ms' } };

test.for([
  [
    [
      [3, { isolate: 's3' }],
      [5, DELAY],
    ],
    /^You isolated s3/,
  ],
  [
    [
      [3, { kill: 's3' }],
      [3.1, DELAY],
    ],
    /^You killed s3/,
  ],
  [
    [
      [3, { kill: ['s1', 's3'] }],
      [5, { start: 's1' }],
      [5.01, DELAY],
    ],
    /^You started s1/,
  ],
  [
    [
      [3, DELAY],
      [4, { stop: 's3' }],
    ],
    /^You stopped s3/,
  ],
  [
    [
      [3, { disk: { server: 's3', full: 'true' } }],
      [3.01, DELAY],
    ],
    /^You degraded s3/,
  ],
] as const)('after %j, the takeover follows %s', ([clicks, action]) => {
  const session = openGroup(3);
  for (const [second, line] of clicks) playTo(session, second, line);

  const { lead } = storyEntries(playTo(session, 'isolate' in clicks[0][1] ? 18 : 7)).find(
    (entry) => entry.kind === 'open',
  )!;
  expect(rowText(lead!.action!, null)).toMatch(action);
});

test("a client that's let back after its session has ended isn't called reconnected", () => {
  const script =
    '[{ until: worker is connected }, { cut-off: worker }, { wait: 12s }, { let-back: worker }, { wait: 1s }]';
  const text = `name: Back\nclients: [{ name: worker, timeout: 4s }]\nscript: ${script}`;
  const entries = storyEntries(playTo(openSession({ text, file: 'back.yaml', event: 0 }), 14));
  const told = entries.flatMap((entry) => (entry.kind === 'row' ? rowText(entry.row, null) : [])).join(' ');
  expect(told).toMatch(/worker is no longer cut off\.$/i);
  expect(told).not.toContain('reconnected');
});
