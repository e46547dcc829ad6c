import { expect, test } from 'vitest';
import { runText } from '../support/run-text.ts';

function connectedClients({ notes }: ReturnType<typeof runText>): string[] {
  return notes.flatMap(({ type, who }) => (type === 'client-session' ? [who.replace(/\d+$/, '')] : [])).toSorted();
}

const TENANTS = 'clients: [{ name: noisy, count: 6, address: 10.1.0.1 }, { name: quiet, count: 3 }]';

test.each([1, 2, 5])('maxClientCnxns %i limits only the clients that share an address', (limit) => {
  const run = runText(`ensemble: { servers: 1, maxClientCnxns: ${limit} }\n${TENANTS}`, ['wait: 4s'], {
    check: ['I-CAUSE'],
  });
  expect(connectedClients(run)).toEqual([...Array(limit).fill('noisy'), 'quiet', 'quiet', 'quiet']);
  expect(run.narration).toContain(
    `s1 refuses a connection from 10.1.0.1 because that address already has ${limit} (maxClientCnxns)`,
  );
  expect(run.result.violation).toBeNull();
});

test('maxCnxns limits all clients together', () => {
  expect(connectedClients(runText(`ensemble: { servers: 1, maxCnxns: 4 }\n${TENANTS}`, ['wait: 4s']))).toHaveLength(4);
});

test('an ip ACL sees the address', () => {
  const script = [
    'wait: 1s',
    'noisy1: create /a x ip:10.1.0.0/16:r',
    '{ noisy2: get /a, expect: ok }',
    '{ quiet1: get /a, expect: NOAUTH }',
  ];
  expect(runText(`ensemble: { servers: 1 }\n${TENANTS}`, script).result.expectations.map(({ ok }) => ok)).toEqual([
    true,
    true,
  ]);
});

test('the request throttler rejects writes that wait too long', () => {
  const isThrottled = (settings: string): boolean => {
    const script = [
      'until: app is connected',
      'workload: { clients: app, do: create -s /n x, outstanding: 30, for: 50ms }',
      'wait: 1s',
    ];
    const { notes } = runText(`ensemble: { fsync: 5ms, ${settings} }\nclients: [app]`, script);
    return notes.some((note) => note.type === 'client-returned' && note.error === 'THROTTLEDOP');
  };
  const limit = 'request_throttle_max_requests: 2';
  const wait = 'throttled_op_wait_time: 20ms';
  expect([limit, wait, `${limit}, ${wait}`].map(isThrottled)).toEqual([false, false, true]);
});

test('a request may be exactly as long as jute.maxbuffer', () => {
  // A header of 8 bytes, two lengths, the path, and the version.
  const set = (bytes: number): string => `set /a ${'x'.repeat(bytes - 22)}`;
  const script = [
    'until: alice is connected',
    'alice: create /a',
    `{ alice: ${set(2000)}, expect: ok }`,
    `{ alice: ${set(2001)}, expect: CONNECTIONLOSS }`,
  ];

  const { result, narration } = runText('ensemble: { jute.maxbuffer: 2000 }\nclients: [alice]', script, {
    check: ['I-CAUSE'],
  });
  expect(result.ok).toBe(true);
  expect(narration.join('\n')).toContain('because a request of 2001 bytes exceeds jute.maxbuffer (2000)');
});

test.each([
  { preset: '3.8.0', bytes: 2048, fails: false },
  { preset: '3.8.0', bytes: 2049, fails: true },
  { preset: 'master', bytes: 2049, fails: true },
  { preset: '3.5.10', bytes: 2049, fails: false },
  { preset: 'fixed', bytes: 2049, fails: false },
])('ZOOKEEPER-4306: on $preset, a closeSession of $bytes bytes is unreadable: $fails', ({ preset, bytes, fails }) => {
  // 48 bytes are the header, the digest, and the number of paths. Each path has 4 for its length.
  const creates = [496, 496, 496, bytes - 48 - 1504].map(
    (length, i) => `alice: create -e /${String(i).repeat(length - 1)}`,
  );
  const head = `preset: ${preset}\nensemble: { jute.maxbuffer: 1024 }\nclients: [alice]`;
  const { narration, result } = runText(head, [
    'until: alice is connected',
    ...creates,
    '{ alice: close, async: true }',
    'wait: 3s',
  ]);

  expect(new Set(narration.filter((line) => line.endsWith(`(Unreasonable length = ${bytes})`))).size).toBe(
    fails ? 2 : 0,
  );

  expect(result.violation?.id ?? null).toBe(fails ? 'I-BOOT' : null);
});
