/** The prompt's `help`, and its advice on the shell commands that it lacks. */

type Usage = readonly [usage: string, description: string];

const ZKCLI_COMMANDS: readonly Usage[] = [
  ['ls [-s] [-w] [-R] path', 'List the children, or with -R the subtree'],
  ['get [-s] [-w] [-b] [-x] path', 'Read the data, or its base64 (-b) or hex (-x)'],
  ['stat [-w] path', 'Show the Stat: versions, zxids, and owner'],
  [
    'create [-s] [-e] [-c] [-t ttl] path [data] [acl]',
    'Create a znode: sequential, ephemeral, a container, or with a TTL in ms',
  ],
  ['set [-s] [-v version] [-b] path data', 'Replace the data, given in base64 with -b'],
  ['delete [-v version] path', 'Delete a znode that has no children'],
  ['deleteall [-b batch] path', 'Delete a znode and its subtree'],
  ['sync path', 'Make your server catch up with the leader'],
  ['getAllChildrenNumber path', 'Count the znodes below a path'],
  ['getEphemerals [path]', 'List your session’s ephemeral znodes'],
  ['addWatch [-m PERSISTENT] path', 'Set a lasting watch, recursive unless -m says otherwise'],
  ['removewatches [-c|-d|-p|-r|-a] [-l] path', 'Remove child, data, persistent, recursive, or all watches'],
  ['getAcl [-s] path', 'Show who may do what'],
  ['setAcl [-s] [-v version] [-R] path acl', 'Replace the ACL, as with world:anyone:r'],
  ['addauth scheme auth', 'Log in, as with digest alice:secret'],
  ['whoami', 'List your identities'],
  ['setquota -n|-b|-N|-B value path', 'Limit a subtree’s znodes or bytes. Capitals set hard limits'],
  ['listquota path', 'Show a quota and its usage'],
  ['delquota [-n|-b|-N|-B] path', 'Remove one limit, or the whole quota'],
  ['config [-s] [-w] [-c]', 'Show the servers, or with -c their client addresses'],
  ['reconfig [-s] [-v version] [-add servers] [-remove ids] [-members servers]', 'Change the ensemble’s servers'],
  ['connect [server[:port]]', 'Close the session, and open a new one'],
  ['close', 'End the session, which deletes its ephemeral znodes'],
  ['quit', 'The same as close'],
  ['exit', 'The same as close'],
];

const OWN_REQUESTS: readonly Usage[] = [
  ['move server', 'Take the session to another server'],
  ['multi { command; … }', 'Run create, set, delete, and check as one transaction'],
  ['check [-v version] path', 'Make a multi depend on a znode’s version'],
  ['multiread { command; … }', 'Send get and getChildren in one request'],
  ['create2 [-s] [-e] path [data] [acl]', 'Create a znode, with its Stat in the reply'],
  ['getChildren [-w] path', 'List the children, without a Stat in the reply'],
  ['checkwatches [-c|-d|-p|-r|-a] path', 'Ask whether the server has your watch'],
  ['deletecontainer path', 'Delete an empty container, as the leader does'],
  ['mntr [server]', 'Send a four-letter word. Also try ruok and srvr'],
];

const RECIPES: readonly Usage[] = [
  ['lock path', 'Wait for a lock, below an existing znode'],
  ['unlock path', 'Release the lock'],
  ['guarded-set lock path data', 'Write only if you still hold the lock'],
  ['elect path', 'Wait until you’re elected'],
  ['resign path', 'Leave the election'],
  ['offer path [data]', 'Add an item to a queue'],
  ['take path', 'Take the oldest item from a queue'],
  ['enter path count', 'Wait at a barrier until enough clients enter'],
  ['leave path', 'Wait until all have left the barrier'],
];

/** Commands of zkCli's own shell, or of the one around it. */
const SHELL_ADVICE: readonly (readonly [RegExp, string])[] = [
  [/^(?:history|redo)\b/, 'Press Up and Down to recall earlier commands.'],
  [/^printwatches\b/, 'This prompt always prints watch events.'],
  [/^version$/, 'Type “srvr” for the server’s version.'],
  [
    /^(?:\$ )?\S*zkCli\b/,
    'You’re already in zkCli. Type “connect” for a new session, or choose another client for a second terminal.',
  ],
  [
    /^(?:\$ )?(?:echo|telnet|nc|\S*zkServer)\b/,
    'Type a four-letter word by itself, such as “srvr”, or with a server, as in “ruok s2”.',
  ],
];

/** Returns null for any other command. */
export function answerShellCommand(command: string): string | null {
  if (/^(?:help|h|\?)$/.test(command)) return helpText();
  return SHELL_ADVICE.find(([pattern]) => pattern.test(command))?.[1] ?? null;
}

function helpText(): string {
  return [
    section(
      'ZKCLI’S COMMANDS\n-s adds the Stat, -w sets a watch that fires once, and -v requires a version.',
      ZKCLI_COMMANDS,
    ),
    section('ZABLAB’S OWN COMMANDS\nzkCli doesn’t have these.', OWN_REQUESTS),
    section('ZABLAB’S RECIPES\nZooKeeper has no such requests. Each one is made of ordinary ones.', RECIPES),
  ].join('\n\n');
}

function section(heading: string, commands: readonly Usage[]): string {
  return [heading, '', ...commands.map(([usage, description]) => `${usage}\n  ${description}`)].join('\n');
}
