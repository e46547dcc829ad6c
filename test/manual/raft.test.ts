// Each row of the table for readers who know Raft links to a run. That run's transcript must show what the row says.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const SHOWN = {
  Epoch: /wins the election[^]*leader of epoch 2/,
  Zxid: /commits 1\.3[^]*commits 2\.1/,
  'Fast leader election': /s3 +wins the election/,
  'PROPOSAL, ACK, COMMIT': /commits .* acked by/,
  DIFF: /with a DIFF/,
  TRUNC: /with a TRUNC/,
  SNAP: /SNAP/,
  NEWLEADER: /with a DIFF[^]*leader of epoch 2[^]*CONNECTIONLOSS[^]*get .a → "new"/,
  '`sync`': /commits 2\.[^]* sync .a → ok\n.*get .a → "old"/,
  Observer: /observ/,
};

test("each of Zab's terms links to a run that shows it", () => {
  const [, section = ''] = /## Zab and Raft(.*?)(?:\n#|$)/s.exec(readFileSync('docs/comparison.md', 'utf8')) ?? [];
  const links = [...section.matchAll(/\[([^\]]+)\]\(\.\.\/scenarios\/(.+?)\.yaml\)/g)];
  expect(links.map(([, term]) => term)).toEqual(Object.keys(SHOWN));
  for (const [term, pattern] of Object.entries(SHOWN)) {
    const scenario = links.find((link) => link[1] === term)![2];
    expect(readFileSync(`test/scenario/golden/${scenario}.txt`, 'utf8'), term).toMatch(pattern);
  }
});
