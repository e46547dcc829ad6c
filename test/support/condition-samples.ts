// An example of every form of condition. Each holds at some point of the scenario in
// test/simulation/waiting.slow.test.ts, unless that says otherwise.

import { FORMS, type Condition } from '../../src/scenario/condition.ts';

export const CONDITION_SAMPLES: Record<Condition['is'], readonly string[]> = {
  'leader-elected': ['leader elected', 'no leader'],
  'new-leader': ['new leader'],
  state: ['s1 is LOOKING'],
  same: ['leader is not s2'],
  'at-least': ['2 of all are LEADING'],
  serving: ['s3 serving'],
  zxid: ['s1 has synced 2.2'],
  epoch: ['s1 has currentEpoch 3'],
  metric: ['s1 has ephemerals_count above 0'],
  'in-log': ['2.2 in log of s3'],
  node: ['/a exists on s1', '/a = hello on s3'],
  fact: [
    '/a has version 0',
    '/ has 2 children on s1',
    '/a has no children',
    '/ has child a',
    '/a is ephemeral on s3',
    'owner of /a is alice',
    'alice holds /a on s1',
    '/a != bye on s3',
  ],
  received: ['alice received no events', 'alice received exactly 1 event', 'alice received NodeCreated /a'],
  not: ['not session of alice expired'],
  expired: ['no sessions expired', 'alice has expired below 1', 'session of alice not expired'],
  'new-owner': ['owner of /a changes'],
  'same-tree': ['same tree on all', 'different trees on s1, s2'],
  client: ['bob is connected'],
  'connected-to': ['bob is connected to s1'],
  reports: ['bob reports role active', 'at most 1 of alice, bob report role active'],
  session: ['session of bob known on s1'],
  'in-flight': ['PROPOSAL from s2 to s1 in flight'],
  noted: ['s2 noted committed'],
  did: ['s1 SyncThread did append txn(2.2)'],
};

/** Returns the patterns of the forms that parse none of these texts. */
export function listFormsWithoutExample(texts: readonly string[]): string[] {
  const used = texts.map((text) =>
    FORMS.find(([pattern, make]) => {
      const groups = pattern.exec(text)?.slice(1);
      return groups !== undefined && make(groups.map((group: string | undefined) => group ?? '')) !== null;
    }),
  );
  return FORMS.filter((form) => !used.includes(form)).map(([pattern]) => pattern.source);
}
