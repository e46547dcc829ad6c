/** What a server logs about its clients. */

import { guessProtocolFromLength, JOIN_ADVICE, type LogRule } from './rule.ts';

const LENGTH = /Len error\.? (?:A message from (?<address>\S+) with advertised length of )?(?<length>-?\d+)/;
const REFUSAL =
  /Refusing session(?:\(\w+\))? request for client (?<address>\S+) as it has seen zxid (?<seen>0x\w+) our last zxid is (?<zxid>0x\w+)/;
const NOT_RUNNING = /ZooKeeperServer not running|ZK down|not currently serving requests/;
const IN_EPOCH_ZERO = /^0x[\da-f]{1,8}$/;

export const REQUEST_RULES: readonly LogRule[] = [
  {
    id: 'wrong-protocol',
    weight: 'likely',
    when: LENGTH,
    only: ({ length }) => guessProtocolFromLength(Number(length)) !== undefined,
    derive: ({ length }) => ({ protocol: guessProtocolFromLength(Number(length)) }),
    title: '{who} receives {protocol} on its plaintext client port[[ from {address}]]',
    why: "The length {length} is just the first four bytes that the caller sent. It isn't a large request.",
    steps: [
      'Point the caller at the right port. HTTP belongs on the AdminServer or metrics port, and TLS on secureClientPort.',
    ],
  },
  {
    id: 'request-too-large',
    weight: 'cause',
    when: LENGTH,
    details: /jute\.maxbuffer=(?<limit>\d+)/,
    title:
      '{who} rejects a request of {length} bytes[[ from {address}]] because it exceeds jute.maxbuffer[[ ({limit})]]',
    why: 'It may be a large value, a large multi, or the watches that a client restores when it reconnects.',
    steps: ['Make the request smaller, or raise jute.maxbuffer. Use the same value on every server and client.'],
  },
  {
    id: 'too-many-connections',
    weight: 'cause',
    when: /Too many connections from (?<address>\S+) - max is (?<limit>\d+)/,
    title: '{who} refuses {address}, which already has {limit} connections (maxClientCnxns)',
    steps: [
      "Look for a client that doesn't close its connections. `cons` lists them.",
      'Raise maxClientCnxns if many clients share that address.',
    ],
  },
  {
    id: 'connection-limit',
    weight: 'cause',
    when: /Too many connections (?:\d+ - max is|max allowed is) (?<limit>\d+)/,
    title: '{who} refuses clients because it has {limit} connections (maxCnxns)',
    steps: ['Look for leaked connections with `cons`, or raise maxCnxns.'],
  },
  {
    id: 'not-started',
    weight: 'weak',
    reach: 'server',
    canPass: true,
    when: NOT_RUNNING,
    only: (_, { isStandalone }) => isStandalone,
    title: "{who} turns clients away because it isn't running yet, or no longer",
    pastTitle: "{who} turned clients away because it wasn't running yet, or no longer",
    why: 'A standalone server accepts sessions from when it has loaded its data until it shuts down.',
    steps: ['Look for an earlier error in its log. If there is none, it may still be loading a large snapshot.'],
  },
  {
    id: 'not-serving',
    weight: 'weak',
    reach: 'server',
    canPass: true,
    when: NOT_RUNNING,
    title: "{who} turns clients away because it isn't in a quorum",
    pastTitle: "{who} turned clients away because it wasn't in a quorum",
    why: 'A server accepts sessions only after it has loaded its data and joined a leader.',
    steps: [
      "Find out why there's no quorum. Check that a majority of the servers are running and can reach each other, and read their logs.",
    ],
  },
  {
    id: 'idle-epoch-refusal',
    weight: 'harmless',
    isInfo: true,
    when: REFUSAL,
    only: ({ seen = '', zxid = '' }) => /^0x\w+0{8}$/.test(seen) && zxid.length > 10,
    title: '{who} sends {address} to another server because the client has seen {seen} and this server is at {zxid}',
    why: 'A zxid with counter 0 marks a new epoch that has no writes yet. The refusals end with the next write.',
  },
  {
    id: 'standalone-refusal',
    weight: 'likely',
    reach: 'ensemble',
    losesData: true,
    isInfo: true,
    when: REFUSAL,
    // A server without any data is at 0x0 in either mode, so then only the client's zxid tells.
    only: ({ seen = '', zxid = '' }, { isMember }) => !isMember && IN_EPOCH_ZERO.test(zxid === '0x0' ? seen : zxid),
    title: '{who} lacks data that a client has seen, so its data may have been reset',
    why: "It's at {zxid} and refuses {address}, which has seen {seen}. Only a standalone server writes in epoch 0, and it has no leader to get the data from.",
    steps: [
      'If the data was reset on purpose, restart the client. Otherwise, check that dataDir is on persistent storage.',
      `If the client also connects to other servers, join them in one ensemble. ${JOIN_ADVICE}`,
    ],
  },
  {
    id: 'client-ahead',
    weight: 'likely',
    isInfo: true,
    when: REFUSAL,
    title: '{who} refuses {address} because the client has seen {seen}, but this server is only at {zxid}',
    why: "That's normal on a lagging follower, as long as it's brief. If it continues, the ensemble's data was wiped or restored while the client kept running.",
    steps: [
      'If the data was reset on purpose, restart the client. Otherwise, check that dataDir is on persistent storage, and compare the servers with `zablab inspect`.',
    ],
  },
  {
    id: 'command-not-allowed',
    weight: 'likely',
    isInfo: true,
    when: /(?<word>\w{4}) is not executed because it is not in the whitelist/,
    title: '{who} refuses the four-letter word {word}',
    steps: ['Add {word} to 4lw.commands.whitelist.'],
  },
  {
    id: 'session-timed-out',
    weight: 'weak',
    ends: 'session',
    isInfo: true,
    when: /^Expiring session (?<session>\w+), timeout of (?<ms>\d+) ?ms exceeded/,
    title: '{who} expires session {session} after {ms} ms without a heartbeat',
    why: 'Heartbeats stop if the client exits without closing its session, if the network fails, or if either side is paused. Closing a session deletes its ephemeral znodes.',
    steps: [
      'Check that client. Its own log and its GC log show whether it paused.',
      "If it kept running, check the path to the server, including any proxy, and whether the server's machine paused.",
    ],
    scenario: 'basics/session-expiry',
  },
  {
    id: 'quota-exceeded',
    weight: 'weak',
    reach: 'request',
    when: /Quota exceeded: (?<path>\S+)|KeeperErrorCode = Quota has exceeded/,
    isHarm: ({ path }) => path === undefined,
    title: 'A quota is exceeded[[ on {path}]]',
    why: 'A soft quota only logs this warning, but a hard quota rejects the write.',
    steps: ['Delete znodes or raise the quota. `listquota` shows the limit and the usage.'],
    scenario: 'basics/quotas',
  },
  {
    id: 'large-requests-throttled',
    weight: 'likely',
    when: /Rejecting large request/,
    title: '{who} rejects a request because too many large ones are in progress',
    steps: ['Send fewer large requests at once, or raise largeRequestMaxBytes.'],
  },
  {
    id: 'unknown-operation',
    weight: 'likely',
    when: /Received packet at server of unknown type (?<type>-?\d+)|Invalid OpCode: |KeeperErrorCode = Unimplemented/,
    title: "A client uses an operation that the server doesn't support[[ (type {type})]]",
    why: 'The client library is newer than the server, or the feature is turned off.',
    steps: [
      'Match the versions. Curator 3 and later expect ZooKeeper 3.5 or later, and TTL znodes need extendedTypesEnabled=true.',
    ],
  },
  {
    id: 'wrong-session-password',
    weight: 'symptom',
    when: /Incorrect password from (?<address>\S+) for session/,
    title: '{who} refuses to resume a session for {address} because the password is wrong',
  },
  {
    id: 'client-closed',
    weight: 'harmless',
    when: /Unable to read additional data from client|caught end of stream exception/,
    title: '{who} sees a client close its connection',
    why: "This happens with health checks, and when a client closes its session or exits. If it wasn't intended, the client's log says why.",
  },
  {
    id: 'client-reset',
    weight: 'harmless',
    when: /Connection reset by peer|Connection reset|Broken pipe|forcibly closed|CancelledKeyException|ClosedChannelException/,
    and: /close of session|Close of session|ServerCnxn|command socket/,
    title: '{who} loses a client connection',
    why: "The client, or something between it and the server, closed the connection. If that wasn't intended, the client's log says why.",
  },
  {
    id: 'old-client',
    weight: 'harmless',
    when: /Connection request from old client/,
    title: "{who} accepts a client that doesn't support read-only mode",
  },
  {
    id: 'request-after-session',
    weight: 'harmless',
    isInfo: true,
    when: /^Got user-level KeeperException.*KeeperErrorCode = Session expired/,
    title: '{who} rejects a request whose session has already ended',
    why: 'The request was still on its way when the session was closed. If the session timed out, the leader logs that separately.',
  },
  {
    id: 'request-failed',
    weight: 'harmless',
    isInfo: true,
    when: /^Got user-level KeeperException.*KeeperErrorCode = (?<code>NoNode|NodeExists|BadVersion|Directory not empty)/,
    title: '{who} answers a request with {code}',
    why: "That's an ordinary reply, which applications often expect.",
  },
];
