import { expect, test } from 'vitest';
import { zablab } from '../../support/command-line.ts';

/** The bug needs a write that only the leader has. That's Bob's session, so the stop doesn't wait for it. */
const OUTAGE = `name: A quorum is lost for a while
timing: simple
clients: [{ name: alice, timeout: 10s }, bob]
script:
  - until: all serving
  - alice: create /config v1
  - alice: create -e /alive
  - alice: get -w /config
  - { stop: 's1, s2', at: 0s }
  - wait: 5min
  - start: s1, s2
  - until: all serving
expect:
  - /alive exists on all
`;

async function run(stdin: string, ...flags: string[]) {
  return zablab(['run', '-', ...flags], { stdin });
}

test("a run that meets its expectations but hits a release's bug says both, and still fails", async () => {
  const { code, out } = await run(OUTAGE, '--preset', '3.8.0', '--quiet');
  expect(code).toBe(1);
  expect(out).toMatch(/^FAILED: every expectation was met, but the run also hit a known bug of 3.8.0.\n/);
  const { knownBugs, ok, violation } = JSON.parse((await run(OUTAGE, '--preset', '3.8.0', '--json')).out);
  expect([ok, knownBugs]).toEqual([false, ['ZOOKEEPER-3023']]);
  expect(out).toContain('ZOOKEEPER-3023: ');
  expect((await run(OUTAGE, '--bug', knownBugs[0], '--quiet')).out).toContain(
    `but an invariant was violated.\n  ${violation.property} (no impossible states) violated`,
  );
});

test("a violation that needs none of the release's bugs isn't blamed on them", async () => {
  const script = '[until: all serving, alice: create /a, kill: all, wipe: all, start: all, until: all serving]';
  const { ok, knownBugs } = JSON.parse(
    (await run(`name: a\nclients: [alice]\nscript: ${script}`, '--preset', '3.9.4', '--json')).out,
  );
  expect([ok, knownBugs]).toEqual([false, []]);
});
