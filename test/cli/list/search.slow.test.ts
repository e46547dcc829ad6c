// The search finds scenarios and bugs by the words that people use.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { listJson } from '../../../src/cli/list/list-json.ts';
import { isInReleases } from '../../../src/mutations/releases.ts';
import { bugDocument, scenarioDocument, settingDocument } from '../../../src/text/search/documents.ts';
import { searchDocuments, makeSearchIndex } from '../../../src/text/search/search-index.ts';
import { zablab } from '../../support/command-line.ts';
import { SHIPPED } from '../../support/shipped-scenarios.ts';

/** Searches the list that the command prints. Reading all scenarios for each search would take most of the time. */
const {
  scenarios = [],
  mutations = [],
  settings = [],
} = listJson.parse(JSON.parse((await zablab(['list', '--json'])).out));
const finder = makeSearchIndex([
  ...scenarios
    .filter(({ id }) => !/^(?:bugs|earlier)\//.test(id))
    .map(({ id, name, about }) => scenarioDocument(id, name, about)),
  ...mutations.map(bugDocument),
  ...settings.map(({ name, does }) => settingDocument(name, does)),
]);
const search = (wanted: string): string[] => searchDocuments(finder, wanted).map(({ entry }) => entry.key);

test.for<[wanted: string, found: string]>([
  ['disk full', 'database-kept-after-log-failure'],
  ['split brain', 'failures/leader-in-minority'],
  ['two leaders', 'no-discovery'],
  ['onlooker epoch', 'ZOOKEEPER-2959'],
  ['old news', 'no-lastzxid-check'],
  ['gc pause', 'lock-without-fencing'],
  ['GC pause session', 'basics/session-expiry'],
  ['unable to load database on disk', 'ZOOKEEPER-1653'],
  [
    '2021-02-04 08:38:35,563 ERROR Unable to load database on disk (org.apache.zookeeper.server.quorum.QuorumPeer) [main]',
    'ZOOKEEPER-2307',
  ],
  [
    'java.io.IOException: No snapshot found, but there are log entries. Something is broken!',
    'first-snapshot-not-fsynced',
  ],
  ['java.io.IOException: Leaders epoch, 1 is less than accepted epoch, 2', 'newer-epoch-ignored'],
  ['java.io.IOException: The current epoch, b8, is older than the last zxid, 794568949761', 'ZOOKEEPER-1653'],
  ['WARN Unable to reconnect to ZooKeeper service, session 0x15d2ffce9630011 has expired', 'basics/session-expiry'],
  [
    'INFO Notification: my state:LOOKING; n.sid:1, n.state:LOOKING, n.leader:1, n.round:0x1, n.peerEpoch:0x1',
    'releases/zookeeper-3534',
  ],
  ['missed watch', 'pitfalls/no-watch-after-nonode'],
  ['KeeperErrorCode = NodeExists for /master', 'pitfalls/expired-means-gone'],
  ['lost write', 'ZOOKEEPER-4643'],
  ['3.8.0 I-LOG', 'log-read-across-holes'],
  ['ZOOKEEPER-4882', 'database-kept-after-log-failure'],
  ['fsync-ing the write ahead log in SyncThread:2 took 3721ms', 'ack-before-fsync'],
  ['Too many connections from /10.0.0.5 - max is 60', 'maxClientCnxns'],
  ['java.io.IOException: Unreasonable length = 1970496882', 'jute.maxbuffer'],
  ['Got zxid 0x500000001 expected 0x1', 'failures/leader-crash'],
  ['Too busy to snap, skipping', 'zookeeper.snapCount'],
  ['java.io.IOException: ZooKeeperServer not running', 'failures/leader-in-minority'],
  ['KeeperErrorCode = NewConfigNoQuorum', 'basics/members-change'],
  ['Have smaller server identifier, so dropping the connection: (3, 1)', 'basics/election-of-three'],
])('search finds the expected entry for %s', ([wanted, found]) => {
  expect(search(wanted)).toContain(found);
});

test.for<[wanted: string, best: string, said: string]>([
  ['clients saw an old value after a failover', 'no-lastzxid-check', 'failover'],
  ['two holders', 'lock-without-fencing', 'two holders'],
  ['two workers held the same lock for a moment', 'lock-without-fencing', 'held the same lock'],
  ['held', 'lock-without-fencing', 'held'],
  ['holding a lock', 'services/lock', 'holding'],
  ['4643', 'ZOOKEEPER-4643', '4643'],
  ['two clients hold the same lock after the leader was restarted 3.6.3', 'lock-without-fencing', 'lock'],
  ['accepted epoch less than current epoch', 'ZOOKEEPER-2307', 'accepted epoch'],
  [
    'unable to load database on disk accepted epoch less than current epoch',
    'ZOOKEEPER-2307',
    'Unable to load database on disk',
  ],
])('searching for %s ranks the best hit first and says why it matched', ([wanted, best, said]) => {
  const [hit] = searchDocuments(finder, wanted);
  expect(hit?.entry.key).toBe(best);
  expect(hit?.why.map((why) => why.said)).toContain(said);
});

test("the command's JSON has the best hit first, with why it matched", async () => {
  const wanted = 'unable to load database on disk accepted epoch less than current epoch';
  const { hits = [] } = listJson.parse(JSON.parse((await zablab(['list', '--search', wanted, '--json'])).out));
  expect(hits[0]?.id).toBe('ZOOKEEPER-2307');
  expect(hits[0]?.why.map((why) => why.said)).toContain('Unable to load database on disk');
});

test('searching with a release number omits bugs that the release does not have', async () => {
  const { mutations = [] } = listJson.parse(
    JSON.parse((await zablab(['list', '--search', 'epoch leader 3.6.3', '--json'])).out),
  );
  expect(mutations.map(({ id }) => id)).toContain('ZOOKEEPER-4643');
  expect(mutations.filter(({ versions }) => versions !== '' && !isInReleases(versions, '3.6.3'))).toEqual([]);
});

test('searching for unknown words finds nothing', () => {
  expect(search('flux capacitor')).toEqual([]);
});

test('every scenario named by a search topic exists', () => {
  const names = readFileSync('src/text/search/topics.ts', 'utf8').matchAll(
    /'((?:basics|bugs|failures|releases|services)\/[\w-]+)'/g,
  );
  const shipped = SHIPPED.map(([file]) => file);
  const missing = [...names].map(([, name]) => name).filter((name) => !shipped.includes(`scenarios/${name}.yaml`));
  expect(missing).toEqual([]);
});

test.for([
  ['myid file is missing', 'Create myid in dataDir'],
  ['Unable to start AdminServer', 'admin.serverPort'],
])(
  'searching for %s explains the log line instead of listing unrelated entries',
  async ([wanted = '', advice = '']) => {
    const { hits, meaning } = listJson.parse(JSON.parse((await zablab(['list', '--search', wanted, '--json'])).out));
    expect([hits, meaning?.advice]).toEqual([[], expect.stringContaining(advice)]);
  },
);

test.for(['whitelist', 'mntr is not executed because it is not in the whitelist'])(
  'searching for %s finds the setting',
  (wanted) => {
    expect(search(wanted)[0]).toBe('zookeeper.4lw.commands.whitelist');
  },
);

test('a search that matches only in part says so', async () => {
  expect((await zablab(['list', '--search', 'purple leader giraffe'])).out).toMatch(/^Nothing matches all of that/);
});

test.for([
  ['deleting', 'delete'],
  ['snapshotting', 'snapshot'],
  ['restarting', 'restart'],
] as const)('"%s" finds what "%s" does', ([form, word]) => {
  const found = search(form);
  expect(search(word).length).toBeGreaterThan(5);
  expect(search(word).filter((key) => !found.includes(key))).toEqual([]);
});
