// The messages that the Zab page draws for a run of the rules.

import { expect, test } from 'vitest';
import { CORRECT_RUN, playRun } from '../../web/pages/zab/conditions.ts';

test('the first epoch of the correct run is a conversation between s1 and s2', () => {
  const arrows = playRun(CORRECT_RUN).messages.map(
    ({ from, to, rule, about }) => `${from}>${to.join()} ${rule} ${about}`,
  );
  expect(arrows.slice(0, 9)).toEqual([
    '1>0 reportEpoch 0',
    '0>1 proposeEpoch 1',
    '1>0 promise 1',
    '0>1 sendHistory 1',
    '1>0 ackNewLeader 1',
    '0>1 admit 1',
    '0>1 propose 1.1',
    '1>0 ack 1.1',
    '0>1 commit 1.1',
  ]);
});
