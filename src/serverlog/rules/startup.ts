/** Rules for a server that doesn't start because of its configuration or its ports. */

import type { LogRule } from './rule.ts';

const IN_USE = /Address (?:already )?in use|Only one usage of each socket address/;
const PORT =
  /(?:bind to (?:port )?|listening to address |ListenerHandler-)(?:\S*:)?(?<port>\d{2,5})\b(?![.\d])|\/[\d.]+:(?<listener>\d+):QuorumCnxManager/;
const LISTENING =
  /while listening|Couldn't bind|Leader failed to init|exiting abnormally|Listener|CnxnFactory|zookeeper/i;
const OWN_ADDRESS =
  "Fix this server's own server.N line. It must name an address of this host or container, not a NAT, service, or public address. Alternatively, set quorumListenOnAllIPs=true.";

export const STARTUP_RULES: readonly LogRule[] = [
  {
    id: 'myid-missing',
    weight: 'fatal',
    when: /myid file is missing/,
    details: /(?<path>\S{0,300}myid) file is missing/,
    title: "{who} can't start because its myid file is missing",
    why: 'A member of an ensemble reads its ID from the file myid in dataDir.[[ It looked for {path}.]]',
    derive: ({ path }) => ({ path: path === 'myid' ? undefined : path }),
    steps: [
      "Create myid in dataDir. It must contain only the N of this server's server.N line, and its name must have no extension.",
    ],
  },
  {
    id: 'myid-not-a-number',
    weight: 'fatal',
    when: /serverid (?<text>.{0,60}?) ?is not a number/,
    title: '{who} can\'t start because its myid file doesn\'t contain a number[[ ("{text}")]]',
    steps: ['Rewrite myid. It must contain only digits, without quotes, spaces, or a byte order mark.'],
  },
  {
    id: 'myid-not-listed',
    weight: 'fatal',
    when: /My id (?<id>-?\d+) not in the peer list/,
    title: '{who} has myid {id}, but its configuration has no server.{id} line',
    steps: [
      'Make the two agree. Correct myid (ZOO_MY_ID in Docker), or add server.{id} to the configuration of every server.',
    ],
  },
  {
    id: 'config-missing',
    weight: 'fatal',
    when: /\S file is missing/,
    details: /(?<path>\S{1,300}) file is missing/,
    and: /Config|Invalid/,
    title: "{who} can't find its configuration file {path}",
    steps: [
      'Create the file or correct the path. A new installation has only conf/zoo_sample.cfg, which you can copy to conf/zoo.cfg.',
    ],
  },
  {
    id: 'setting-missing',
    weight: 'fatal',
    when: /(?<name>dataDir|clientPort|secureClientPort|tickTime|initLimit|syncLimit) is not set/,
    title: "{who} can't start because {name} isn't set",
    steps: [
      'Add {name} to the configuration. Check that the server reads the file you expect. `zablab serve --check zoo.cfg` tests it.',
    ],
  },
  {
    id: 'bad-server-line',
    weight: 'fatal',
    when: / does not have the form (?:host:port|server_config)|Missing election port for server|Unrecogni[sz]ed peertype|Client and election port must be different|Address unresolved: /,
    details: /(?<line>.{0,120}) does not have the form /,
    derive: ({ line }) => ({ line: line?.replace(/^.*(?:Exception|Error): /, '') }),
    title: '{who} has an invalid server.N line[[ ("{line}")]]',
    steps: [
      'Correct the line. The form is server.1=host:2888:3888, with three different ports and nothing after them, not even a space. The ";2181" suffix needs ZooKeeper 3.5 or later.',
    ],
  },
  {
    id: 'config-path-as-port',
    weight: 'fatal',
    when: /NumberFormatException: For input string: "(?<path>[^"]*\.(?:cfg|properties))"/,
    title: '{who} was started with too many arguments',
    why: 'With more than one argument, the server reads the first as a port number. Here, the first argument was {path}.',
    steps: ['Pass only the configuration file. On Windows, run zkServer.cmd without "start".'],
  },
  {
    id: 'bad-number',
    weight: 'fatal',
    when: /NumberFormatException: For input string: (?<text>".{0,100}")/,
    and: /Invalid config|Invalid arguments|QuorumPeerConfig/,
    title: "{who}'s configuration has {text} where a number is required",
    steps: [
      'Correct the value. A comment on the same line counts as part of the value. `zablab serve --check zoo.cfg` tests the file.',
    ],
  },
  {
    id: 'admin-server-skipped',
    isHarm: () => false,
    weight: 'weak',
    reach: 'request',
    // QuorumPeer logs this and goes on. A standalone server logs "Unable to start AdminServer" and exits.
    when: /^Problem starting AdminServer(?! on address)/,
    details: /port (?<port>\d+)[^]*Address (?:already )?in use/,
    title: '{who} runs without its AdminServer[[ because port {port} is already in use]]',
    why: 'A member of an ensemble works without it, but health checks that use it will fail.',
    steps: [
      'Move or disable the AdminServer. Check admin.serverAddress and admin.serverPort, or set admin.enableServer=false.',
    ],
  },
  {
    id: 'admin-port-in-use',
    weight: 'fatal',
    when: IN_USE,
    and: /AdminServer|jetty/i,
    details: /port (?<port>\d+)/,
    title: "{who} can't start its AdminServer because its port[[ ({port})]] is already in use",
    steps: [
      'Move or disable the AdminServer. Set admin.serverPort to a free port (the default is 8080), or set admin.enableServer=false.',
    ],
  },
  {
    id: 'port-in-use',
    weight: 'fatal',
    when: IN_USE,
    and: LISTENING,
    details: PORT,
    derive: ({ port, listener }) => ({ port: port ?? listener }),
    title: "{who} can't listen on one of its ports[[ ({port})]] because it's already in use",
    steps: [
      'Find the process that is using the port. `ss -ltnp` shows it, and it is often another ZooKeeper server.',
      'Check the configuration for duplicates. The client, quorum, and election ports must all differ, and servers on the same host must not share any.',
    ],
  },
  {
    id: 'address-not-local',
    weight: 'fatal',
    when: /BindException: (?:Cannot|Can't) assign requested address|Address not available/,
    and: LISTENING,
    title: "{who} can't listen on its configured address because this host doesn't have it",
    steps: [OWN_ADDRESS],
  },
  {
    id: 'port-forbidden',
    weight: 'fatal',
    when: /(?:BindException|SocketException): Permission denied/,
    and: /bind/i,
    title: "{who} isn't allowed to listen on one of its ports",
    steps: ["Use a port above 1023. If you already do, check SELinux or the container's security policy."],
  },
  {
    id: 'own-name-unresolved',
    weight: 'fatal',
    when: /Unresolved address|UnresolvedAddressException/,
    and: /while listening|Couldn't bind|Listener|\.bind\(/,
    details: /(?:to address|bind to) (?<address>\S+)/,
    title: "{who} can't open its port because its own host name doesn't resolve[[ ({address})]]",
    steps: [
      'Make sure the name in its server.N line resolves. On Kubernetes, the headless service needs publishNotReadyAddresses: true.',
      'Allow for slow DNS. electionPortBindRetry=0 makes the server keep trying (3.5.6 and later).',
    ],
  },
  {
    id: 'quorum-port-unavailable',
    weight: 'cause',
    when: /Leader failed to initialize any of the following sockets: \[?(?<address>[^\]\n]*)|Couldn't bind to (?:port )?(?<other>\S+)/,
    derive: ({ address, other }) => ({ address: address ?? other }),
    title: "{who} wins the election but can't open its quorum port, {address}",
    steps: ['Check that the port is free and that the name resolves.', OWN_ADDRESS],
  },
  {
    id: 'election-port-closed',
    weight: 'likely',
    when: /As I'm leaving the listener thread|Leaving listener thread for address|Exception while listening/,
    title: "{who} can't listen on its election port",
    why: "It can't take part in elections until it restarts.",
    steps: ['Check the address and port in its own server.N line, then restart it.'],
  },
  {
    id: 'data-directory-unusable',
    weight: 'fatal',
    when: /(?:Unable to create|Cannot write to|Missing) (?:data|snap) directory (?<path>[^\s,]+)|dataLogDir (?<logs>\S+) is missing/,
    derive: ({ path, logs }) => ({ path: path ?? logs }),
    title: "{who} can't create or write to its data directory {path}",
    steps: [
      "Check the path and its permissions. The user that runs ZooKeeper must be able to write there. In a container, check the volume's owner and fsGroup.",
    ],
  },
  {
    id: 'directories-mixed-up',
    weight: 'fatal',
    when: /(?<what>Log directory has snapshot files|Snapshot directory has log files)/,
    title: "{who}'s dataDir and dataLogDir don't match the files in them",
    why: 'The settings were swapped, or dataLogDir was added or changed without moving the files.',
    steps: [
      'Move the files. With the server stopped, put log.* in dataLogDir/version-2 and snapshot.* in dataDir/version-2.',
    ],
  },
  {
    id: 'metrics-provider',
    weight: 'fatal',
    when: /Cannot boot MetricsProvider|metrics provider class was not found/,
    title: "{who} can't start its metrics provider",
    steps: ['Check metricsProvider.className and metricsProvider.httpPort.'],
  },
  {
    id: 'invalid-config',
    weight: 'fatal',
    when: /Invalid (?:config|arguments), exiting abnormally[^]*(?:Exception|Error): (?!Error processing)(?<reason>.{1,160})$/,
    title: '{who} rejects its configuration: {reason}',
    steps: ['Correct the setting. `zablab serve --check zoo.cfg` tests the file without starting a server.'],
  },
  {
    id: 'invalid-config-no-reason',
    weight: 'likely',
    when: /Invalid (?:config|arguments), exiting abnormally/,
    title: '{who} rejects its configuration',
    steps: [
      'Find the reason. It\'s in the last "Caused by" line of the full log.',
      'Check that dataDir has a myid file. Then test the configuration with `zablab serve --check zoo.cfg`.',
    ],
  },
  {
    id: 'admin-server-failed',
    weight: 'likely',
    when: /(?:Unable to start|Problem starting) AdminServer/,
    title: "{who} can't start its AdminServer",
    steps: ['Check admin.serverAddress and admin.serverPort, or set admin.enableServer=false.'],
  },
  {
    id: 'script-error',
    weight: 'likely',
    when: /(?:java\.env|zookeeper-env\.sh|zk\w+\.sh): (?:line )?\d+: (?<error>.{0,100}(?:[Ss]yntax error|unexpected EOF|not found|No such file|Permission denied).{0,60})/,
    details: /(?<path>\S{0,300}\.(?:env|sh)): (?:line )?\d+: /,
    title: 'The start script fails in {path}: {error}',
    steps: ['Fix that line. Settings after it, such as the heap size, may not have been applied.'],
  },
  {
    id: 'peer-type',
    weight: 'harmless',
    when: /Peer type from servers list \((?<type>\w+)\) doesn't match peerType/,
    title: '{who} takes its role ({type}) from its server.N line instead of peerType',
  },
  {
    id: 'logging-unconfigured',
    weight: 'harmless',
    when: /No appenders could be found for logger|Failed to load class "org\.slf4j\.impl/,
    title: '{who} has no logging configuration',
    why: 'Most of its messages are therefore missing from this log.',
  },
  {
    id: 'single-server-line',
    weight: 'harmless',
    when: /only one server specified \(ignoring\)/,
    title: '{who} ignores its only server.N line',
    why: "It runs in standalone mode. That's a problem only if it should be part of an ensemble, in which case the other lines are missing.",
  },
  {
    id: 'standalone',
    weight: 'harmless',
    explains: ['single-server-line'],
    when: /Either no config or no quorum defined in config/,
    title: '{who} starts in standalone mode',
    why: "That's a problem only if it should be part of an ensemble, in which case its server.N lines are missing.",
  },
  {
    id: 'too-few-servers',
    weight: 'harmless',
    when: /No server failure will be tolerated|Non-optimi?al configuration/,
    title: '{who} is configured with fewer than three voters, or an even number',
    why: 'It takes three voters to survive one failure, and five to survive two.',
  },
];
