// A hundred configuration files. Each tests one thing that people write and that the real parser treats in an
// unexpected way. Each UTF-16 unit of a text is one byte of the file.

export interface SettingsCase {
  readonly name: string;
  readonly text: string;
  /** Text of the file `members`, to which a dynamicConfigFile line may refer. */
  readonly members?: string;
}

const LIMITS = 'tickTime=2000\ninitLimit=10\nsyncLimit=5\n';
const HEAD = `${LIMITS}dataDir=/data\n`;
const PORT = 'clientPort=2181\n';
const TWO = 'server.1=10.0.0.1:2888:3888\nserver.2=10.0.0.2:2888:3888\n';
const THREE = `${TWO}server.3=10.0.0.3:2888:3888\n`;
const MARK = '\u00ef\u00bb\u00bf';

const all: readonly (readonly [name: string, text: string, members?: string])[] = [
  // Syntax of the file.
  ['usual', HEAD + PORT + THREE],
  ['usual of Windows', (HEAD + PORT + THREE).replaceAll('\n', '\r\n')],
  ['no newline at the end', `${HEAD}${PORT}${THREE}`.trimEnd()],
  ['empty', ''],
  ['comments only', '# nothing\n! here\n'],
  ['comment in Latin-1', `# serveurs \u00e0 c\u00f4t\u00e9\n${HEAD}${PORT}${THREE}`],
  ['byte-order mark before tickTime', MARK + HEAD + PORT + THREE],
  ['byte-order mark before a server', MARK + THREE + HEAD + PORT],
  ['byte-order mark before dataDir', `${MARK}dataDir=/data\n${LIMITS}${PORT}${THREE}`],
  ['byte-order mark before a comment', `${MARK}# hello\n${HEAD}${PORT}${THREE}`],
  [
    'UTF-16',
    `\u00ff\u00fe${(HEAD + PORT + THREE)
      .split('')
      .map((unit) => `${unit}\0`)
      .join('')}`,
  ],
  ['colons for equals signs', (HEAD + PORT).replaceAll('=', ': ') + THREE],
  ['blanks for equals signs', (HEAD + PORT).replaceAll('=', ' ') + THREE],
  ['spaces around equals signs', (HEAD + PORT + THREE).replaceAll('=', ' = ')],
  ['indented', (HEAD + PORT + THREE).replaceAll(/^/gm, '  ')],
  ['a continued line', `${HEAD}client\\\n   Port=2181\n${THREE}`],
  ['a comment behind a value', `${HEAD}clientPort=2181 # for clients\n${THREE}`],
  ['a comment behind a path', `${LIMITS}dataDir=/data # fast disk\n${PORT}${THREE}`],
  ['a path of Windows with \\u', `${LIMITS}dataDir=C:\\users\\zk\n${PORT}${THREE}`],
  ['a path of Windows', `${LIMITS}dataDir=C:\\data\\zk\n${PORT}${THREE}`],
  ['an escaped key', `${HEAD}client\\u0050ort=2181\n${THREE}`],
  ['a section of an ini file', `[zookeeper]\n${HEAD}${PORT}${THREE}`],
  [
    'YAML',
    `tickTime: 2000\ninitLimit: 10\nsyncLimit: 5\ndataDir: /data\nclientPort: 2181\nserver.1: 10.0.0.1:2888:3888\n`,
  ],
  ['quotes', `${LIMITS}dataDir="/data"\n${PORT}${THREE}`],
  ['a no-break space behind a number', `${LIMITS}dataDir=/data\nclientPort=2181\u00a0\n${THREE}`],
  // Numbers and flags.
  ['tickTime twice', `${HEAD}${PORT}${THREE}tickTime=500\n`],
  ['tickTime missing', `initLimit=10\nsyncLimit=5\ndataDir=/data\n${PORT}${THREE}`],
  ['tickTime 0', `${HEAD}${PORT}${THREE}tickTime=0\n`],
  ['tickTime with a unit', `${HEAD}${PORT}${THREE}tickTime=2s\n`],
  ['tickTime with a fraction', `${HEAD}${PORT}${THREE}tickTime=2000.0\n`],
  ['tickTime with a plus', `${HEAD}${PORT}${THREE}tickTime=+500\n`],
  ['tickTime with a blank behind it', `${HEAD}${PORT}${THREE}tickTime=500  \t\n`],
  ['tickTime empty', `${HEAD}${PORT}${THREE}tickTime=\n`],
  ['tickTime too large', `${HEAD}${PORT}${THREE}tickTime=3000000000\n`],
  ['ticktime in small letters', `ticktime=500\ninitLimit=10\nsyncLimit=5\ndataDir=/data\n${PORT}${THREE}`],
  ['initLimit missing', `tickTime=2000\nsyncLimit=5\ndataDir=/data\n${PORT}${THREE}`],
  ['syncLimit missing', `tickTime=2000\ninitLimit=5\ndataDir=/data\n${PORT}${THREE}`],
  ['syncLimit 0', `tickTime=2000\ninitLimit=5\nsyncLimit=0\ndataDir=/data\n${PORT}${THREE}`],
  ['limits missing, standalone', `dataDir=/data\n${PORT}`],
  ['dataDir missing', LIMITS + PORT + THREE],
  ['dataDir missing, standalone', PORT],
  ['datadir in small letters', `${LIMITS}datadir=/data\n${PORT}${THREE}`],
  ['clientPort missing', HEAD + THREE],
  ['clientPort missing, standalone', HEAD],
  ['clientPort 0', `${HEAD}clientPort=0\n${THREE}`],
  ['clientPort 70000', `${HEAD}clientPort=70000\n${THREE}`],
  ['clientPort negative', `${HEAD}clientPort=-1\n${THREE}`],
  ['clientPort as an address', `${HEAD}clientPort=127.0.0.1:2181\n${THREE}`],
  ['clientPortAddress', `${HEAD}${PORT}clientPortAddress=127.0.0.1\n${THREE}`],
  ['clientPortAddress without a port', `${HEAD}clientPortAddress=127.0.0.1\n${THREE}`],
  ['secureClientPortAddress without a port', `${HEAD}${PORT}secureClientPortAddress=127.0.0.1\n${THREE}`],
  ['session timeouts', `${HEAD}${PORT}${THREE}minSessionTimeout=1000\nmaxSessionTimeout=90000\n`],
  ['session timeouts crossed', `${HEAD}${PORT}${THREE}minSessionTimeout=50000\n`],
  ['session timeouts of -1', `${HEAD}${PORT}${THREE}minSessionTimeout=-1\nmaxSessionTimeout=-1\n`],
  ['maxClientCnxns as a word', `${HEAD}${PORT}${THREE}maxClientCnxns=unlimited\n`],
  ['purge interval with a unit', `${HEAD}${PORT}${THREE}autopurge.purgeInterval=24h\n`],
  ['two snapshots', `${HEAD}${PORT}${THREE}autopurge.snapRetainCount=2\n`],
  ['reconfigEnabled yes', `${HEAD}${PORT}${THREE}reconfigEnabled=yes\n`],
  ['reconfigEnabled TRUE', `${HEAD}${PORT}${THREE}reconfigEnabled=TRUE\n`],
  ['standaloneEnabled 0', `${HEAD}${PORT}${THREE}standaloneEnabled=0\n`],
  ['electionAlg 0', `${HEAD}${PORT}${THREE}electionAlg=0\n`],
  ['electionAlg 3', `${HEAD}${PORT}${THREE}electionAlg=3\n`],
  ['peerType of a typist', `${HEAD}${PORT}${THREE}peerType=obsever\n`],
  ['peerType observer', `${HEAD}${PORT}${THREE}peerType=observer\n`],
  ['SASL required and not enabled', `${HEAD}${PORT}${THREE}quorum.auth.serverRequireSasl=true\n`],
  [
    'SASL for learners only',
    `${HEAD}${PORT}${THREE}quorum.auth.enableSasl=true\nquorum.auth.learnerRequireSasl=true\n`,
  ],
  ['pause monitor with a unit', `${HEAD}${PORT}${THREE}jvm.pause.warn-threshold.ms=10s\n`],
  ['an unknown key', `${HEAD}${PORT}${THREE}snapcount=5\n`],
  // Servers.
  ['a space behind a server', `${HEAD}${PORT}server.1=10.0.0.1:2888:3888\nserver.2=10.0.0.2:2888:3888 \n`],
  ['a tab behind a server', `${HEAD}${PORT}server.1=10.0.0.1:2888:3888\nserver.2=10.0.0.2:2888:3888\t\n`],
  ['a space behind a role', `${HEAD}${PORT}${TWO}server.3=10.0.0.3:2888:3888:observer \n`],
  ['an unknown role', `${HEAD}${PORT}${TWO}server.3=10.0.0.3:2888:3888:leader\n`],
  ['a role in capitals', `${HEAD}${PORT}${TWO}server.3=10.0.0.3:2888:3888:OBSERVER\n`],
  ['one port', `${HEAD}${PORT}${TWO}server.3=10.0.0.3:2888\n`],
  ['no port', `${HEAD}${PORT}${TWO}server.3=10.0.0.3\n`],
  ['one port for both', `${HEAD}${PORT}${TWO}server.3=10.0.0.3:2888:2888\n`],
  ['a port above the last', `${HEAD}${PORT}${TWO}server.3=10.0.0.3:2888:388888\n`],
  ['an id that is a name', `${HEAD}${PORT}${TWO}server.zk3=10.0.0.3:2888:3888\n`],
  ['servers without a dot', `${HEAD}${PORT}${THREE.replaceAll('server.', 'server')}`],
  ['several addresses', `${HEAD}${PORT}${TWO}server.3=10.0.0.3:2888:3888|10.0.1.3:2888:3888\n`],
  ['IPv6', `${HEAD}${PORT}${TWO}server.3=[::1]:2888:3888\n`],
  ['IPv6 without brackets', `${HEAD}${PORT}${TWO}server.3=fe80::1:2888:3888\n`],
  ['one server', `${HEAD}${PORT}server.1=10.0.0.1:2888:3888\n`],
  ['one server, not standalone', `${HEAD}${PORT}standaloneEnabled=false\nserver.1=10.0.0.1:2888:3888\n`],
  ['no server, not standalone', `${HEAD}${PORT}standaloneEnabled=false\n`],
  ['one server and an observer', `${HEAD}${PORT}server.1=10.0.0.1:2888:3888\nserver.2=10.0.0.2:2888:3888:observer\n`],
  ['client ports of the servers', `${HEAD}${THREE.replaceAll('3888', '3888;2181')}`],
  ['another client port beside them', `${HEAD}clientPort=2182\n${THREE.replaceAll('3888', '3888;2181')}`],
  ['a semicolon and nothing behind it', `${HEAD}${PORT}${THREE.replaceAll('3888', '3888;')}`],
  ['a space behind the semicolon', `${HEAD}${THREE.replaceAll('3888', '3888; 2181')}`],
  // Groups.
  ['groups', `${HEAD}${PORT}${THREE}group.1=1:2:3\nweight.2=2\n`],
  ['a group without a voter', `${HEAD}${PORT}${THREE}group.1=1:2\n`],
  ['a server in two groups', `${HEAD}${PORT}${THREE}group.1=1:2:3\ngroup.2=3\n`],
  ['weights without groups', `${HEAD}${PORT}${THREE}weight.1=1\nweight.2=1\nweight.3=1\n`],
  // Members in a separate file.
  ['dynamic', `${HEAD}dynamicConfigFile=members\n`, THREE.replaceAll('3888', '3888;2181')],
  [
    'dynamic on one line',
    `${HEAD}dynamicConfigFile=members\n`,
    `${THREE.replaceAll('3888', '3888;2181').trimEnd().replaceAll('\n', ' ')}\n`,
  ],
  ['dynamic and servers', `${HEAD}dynamicConfigFile=members\nserver.1=10.0.0.1:2888:3888\n`, THREE],
  ['dynamic with another key', `${HEAD}dynamicConfigFile=members\n`, `${THREE}clientPort=2181\n`],
  ['dynamic with a version', `${HEAD}dynamicConfigFile=members\n`, `${THREE}version=100000000\n`],
  ['dynamic that is not there', `${HEAD}dynamicConfigFile=gone\n`],
];

export const SETTINGS_CASES: readonly SettingsCase[] = all.map(([name, text, members]) => ({
  name,
  text,
  ...(members === undefined ? {} : { members }),
}));
