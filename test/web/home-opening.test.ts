import { expect, test } from 'vitest';
import { openHomeRun } from '../../web/worker/home/run.ts';

test("the home page's ensemble has one leader, and a quorum has saved Alice's note", () => {
  const { servers } = openHomeRun('Meet Bob at 7', false).moment;

  expect(servers.filter(({ role }) => role === 'leads')).toHaveLength(1);
  expect(servers.filter(({ note }) => note === 'saved').length).toBeGreaterThanOrEqual(2);
});
