import { expect, test } from 'vitest';
import { describeLeftRole } from '../../src/text/narration/left-role.ts';

test('a leader and a follower each name the other when their epochs clash', () => {
  const note = { type: 'left-role', why: 'epoch-older', operands: [1, 3] } as const;
  expect(describeLeftRole({ ...note, role: 'LEADING' })).toBe(
    'steps down because a follower has accepted a newer epoch',
  );
  expect(describeLeftRole({ ...note, role: 'FOLLOWING' })).toContain("the leader's epoch is older");
});
