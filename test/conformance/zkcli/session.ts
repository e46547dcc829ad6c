// A session that covers zkCli's commands, their options, and their errors. real.txt has what Debian's zkCli printed for
// it.

import { readFileSync } from 'node:fs';

export const RECORDING = 'test/conformance/zkcli/real.txt';

/** Why the prompt prints something else. Each is a row of the table in docs/reference/workbench.md. */
export type Difference =
  | 'Invalid commands'
  | 'Extra arguments'
  | 'Shell commands'
  | 'Newer options'
  | 'Addresses'
  | 'After `close`'
  | 'Order';

const differing = (difference: Difference, ...commands: string[]) =>
  commands.map((command) => ({ command, difference }));
const same = (...commands: string[]) => commands.map((command) => ({ command, difference: null }));

/** Nothing connects to these, because the leader refuses a configuration in which they'd be needed for a quorum. */
const ABSENT_SERVERS = [7, 8, 9].map((sid) => `server.${sid}=127.0.0.1:2988${sid}:2989${sid};2990${sid}`);

export const SESSION: readonly { readonly command: string; readonly difference: Difference | null }[] = [
  ...same(
    'ls /',
    'ls -R /',
    'stat /',
    'create /a one',
    'create /a again',
    'create /no/parent',
    'create /a/b',
    'get /a',
    'get /a/b',
  ),
  ...same('create /a/c "two words"', 'get /a/c', `set /a/c '{"k": "é"}'`, 'get -s /a/c', 'set /a/c ""', 'get /a/c'),
  ...same(
    'set /a two',
    'set -s -v 1 /a three',
    'set -v 0 /a four',
    'set /nope x',
    'get /nope',
    'stat /nope',
    'ls /nope',
    'sync /a',
  ),
  ...same('create -s /a/s- x', 'create -e /a/e x', 'create -s -e /a/se- x', 'create -es /a/se-', 'create /a/e/child'),
  ...same(
    'create -c /a/box',
    'create -t 3600000 /a/ttl x',
    'create -s -t 3600000 /a/ttl- x',
    'create /a/b/deep',
    'stat /a/e',
  ),
  ...same('ls /a', 'ls -s /a', 'ls -R /a', 'ls -R /nope', 'getEphemerals /a/e', 'getAllChildrenNumber /a'),
  ...differing('Order', 'getEphemerals'),
  ...same(
    'getAllChildrenNumber /nope',
    'delete /a',
    'delete /nope',
    'delete -v 7 /a/c',
    'delete -v 2 /a/c',
    'delete /zookeeper',
  ),
  ...same('deleteall /nope', 'deleteall /a/b -b 1', 'deleteall /a', 'ls /'),

  ...same(
    'create /w',
    'get -w /w',
    'set /w 1',
    'set /w 2',
    'stat -w /w/x',
    'ls -w /w',
    'create /w/x',
    'ls -R -w /w',
    'delete /w/x',
  ),
  ...same(
    'removewatches /w -d',
    'ls -w /w',
    'removewatches /w -c',
    'get -w /w',
    'removewatches /w -a -l',
    'removewatches /w',
  ),
  ...same(
    'addWatch /w',
    'create /w/x',
    'set /w/x 1',
    'removewatches /w -a',
    'addWatch -m PERSISTENT /w',
    'delete /w/x',
  ),
  ...same(
    'removewatches /w',
    'get /w 1',
    'set /w 3',
    'stat /w watch',
    'set /w 4',
    'ls /w true',
    'create /w/y',
    'get /nope true',
  ),

  ...same(
    'create /s x digest:a:b:cdrwa',
    'get /s',
    'set /s y',
    'ls /s',
    'getAcl /s',
    'create /s/c',
    'ls -R /',
    'deleteall /s',
  ),
  ...same(
    'delete /s',
    'create /acl',
    'create /acl/r x world:anyone:r',
    'getAcl -s /acl/r',
    'setAcl /acl/r world:anyone:cdrwa',
  ),
  ...same(
    'setAcl -s -v 0 /acl world:anyone:cdrwa',
    'setAcl -v 0 /acl world:anyone:r',
    'setAcl /acl nonsense:x:r',
    'getAcl /nope',
  ),
  ...same(
    'create /acl/x x auth::cdrwa',
    'setAcl -R /acl world:anyone:crwa',
    'deleteall /acl',
    'setAcl -R /nope world:anyone:r',
  ),
  ...same('addauth digest alice:secret', 'create /hers x auth::cdrwa,world:anyone:r', 'getAcl /hers'),
  ...differing('Addresses', 'whoami'),

  ...same(
    'create /q 12345',
    'listquota /q',
    'delquota /q',
    'setquota -n 5 /nope',
    'setquota -n 5 /q',
    'create /q/a',
    'listquota /q',
  ),
  ...same(
    'setquota -n 1 /q',
    'setquota -b 2 /q',
    'setquota -n 5 /q/a',
    'delquota -n /q',
    'delquota -b /q',
    'setquota -N 2 /q',
  ),
  ...same(
    'create /q/b',
    'delquota -N /q',
    'setquota -B 6 /q',
    'set /q 1234567',
    'listquota /q',
    'delquota -B /q',
    'delquota /q',
  ),
  ...same('setquota -n 5 /q/a', 'setquota -n 5 /q'),

  ...same('config', 'config -w -s', 'reconfig -remove 3', 'addauth digest super:admin', 'reconfig -v 7 -remove 3'),
  ...same(`reconfig -add ${ABSENT_SERVERS.join()}`, 'reconfig -remove 1'),
  ...differing('Addresses', 'config -c'),

  ...same('create -e /mine', 'connect', 'stat /mine', 'set /hers y', 'create -e /mine', 'close'),
  ...differing('After `close`', 'ls /'),
  ...same('connect s1:2181', 'stat /mine', 'addauth nonsense x'),
  ...differing('After `close`', 'get /w'),
  ...same('connect'),

  ...differing(
    'Extra arguments',
    'set /w y 0',
    'delete /w/y 0',
    'setAcl /w world:anyone:cdrwa 0',
    'set /w two words',
    'get /w false',
  ),
  ...differing(
    'Invalid commands',
    'ls2 /',
    'rmr /w',
    'get',
    'get w',
    'get /w/',
    'get -z /w',
    'create -c -e /c',
    'setquota /w',
  ),
  ...differing('Newer options', 'set -b /w AAFhYmNkZWZnaGlqa2xtbm/D/w==', 'get -b /w', 'get -x /w'),
  ...differing('Shell commands', 'printwatches on', 'version', 'redo 999', 'history'),
  ...same('quit'),
];

/** Returns each command's output, in the order of the session. */
export function readRecording(): string[] {
  const [, ...exchanges] = readFileSync(RECORDING, 'utf8').split(/^> .*\n/m);
  return exchanges.map((output) => output.trim());
}

/**
 * Masks what differs between two runs. Watch events come from another thread, so they're moved to the end, and blank
 * lines are dropped.
 */
export function normalize(output: string): string {
  const masked = output
    .replace(/^([cmp]Zxid|ephemeralOwner) = 0x(?!0$)[\da-f]+$/gm, '$1 = ID')
    .replace(/^([cm]time) = \w{3} \w{3} \d\d \d\d:\d\d:\d\d UTC \d{4}$/gm, '$1 = DATE')
    .replace(/^(server\.\d)=.*:(participant|observer).*$/gm, '$1=ADDRESS:$2')
    .replace(/^version=[\da-f]+\ncZxid[^]*?dataLength = \d+/m, (stat) => stat.replace(/\d+$/, 'LENGTH'))
    .replace(/^version=[\da-f]+$/gm, 'version=ID')
    .replace(/^(WatchedEvent .*) zxid: -?\d+$/gm, '$1');

  const lines = masked
    .split('\n')
    .map((line) => line.trimEnd())
    .filter((line) => line !== '');
  const isEvent = (line: string): boolean => /^(WATCHER::|WatchedEvent )/.test(line);
  return [...lines.filter((line) => !isEvent(line)), ...lines.filter(isEvent)].join('\n');
}
