/** Elections, synchronization, and the connections between servers. */

import { isServerId } from '../facts.ts';
import { guessProtocolFromLength, RESYNC_ADVICE, type CaptureGroups, type LogRule } from './rule.ts';

const CLIENT_CALLER = "a ZooKeeper client's connect request";

const CHANNEL = /Cannot open channel to (?<sid>\d+) at election address (?<address>\S+)/;
const FOLLOWING = /Exception when (?:following|observing) the leader|Follower\.followLeader|Observer\.observeLeader/;
const TO_LEADER = /connecting to (?<address>\S+)|Failed connect to (?<other>\S+)|Learner\.connectToLeader/;
const LEARNER = /Unexpected exception (?:in LearnerHandler|causing shutdown)/;
const address = (groups: CaptureGroups): CaptureGroups => ({ address: groups['address'] ?? groups['other'] });

/**
 * Guesses who connected, from the first four of the eight bytes that the server read as an ID. A client starts with the
 * length of its connect request.
 */
function identifyCaller({ id = '0' }: CaptureGroups): CaptureGroups {
  const length = Math.floor(Number(id) / 0x1_0000_0000);
  return {
    caller: length === 44 || length === 45 ? CLIENT_CALLER : length < 0 ? undefined : guessProtocolFromLength(length),
  };
}

const election: readonly LogRule[] = [
  {
    id: 'mixed-releases',
    weight: 'cause',
    when: /Invalid server id: -6553[56]|unrecognized protocol version -6553[56]/,
    title: "{who} doesn't understand the election protocol of a newer server",
    steps: [
      'Finish the upgrade. Upgrade via the latest 3.4 or 3.5 release, and keep multiAddress.enabled off until all servers run 3.6 or later.',
    ],
  },
  {
    id: 'stranger-at-election-port',
    weight: 'weak',
    reach: 'connection',
    when: /(?:Connection broken for id|Invalid server id:|unrecognized protocol version|Exception when using channel: for id) (?<id>-?\d+)/,
    only: ({ id = '' }) => !isServerId(id),
    derive: identifyCaller,
    isHarm: ({ caller }) => caller === CLIENT_CALLER,
    title: "Something that isn't a ZooKeeper server connects to {who}'s election port",
    why: 'No server has the ID {id}. That number is just the first bytes that the caller sent[[, which look like {caller}]].',
    steps: [
      'Point clients, health checks, and scanners at the client port. Only servers should reach the election port.',
    ],
  },
  {
    id: 'unknown-server',
    weight: 'likely',
    when: /(?:Invalid server id:|Ignoring notification (?:from|for) non-cluster member(?: sid)?|non-quorum member sid|Couldn't find the leader with id =) (?<id>\d+)/,
    title: "{who} hears about server {id}, which isn't in its configuration",
    steps: ['Give all servers the same server.N lines, and check each myid.'],
  },
  {
    id: 'own-id-calls',
    weight: 'cause',
    when: /We got a connection request from a server with our own ID/,
    title: '{who} is contacted by a server that has the same ID',
    steps: [
      "Check every myid and server.N line. Either two servers share an ID, or another server's address leads back to this one.",
    ],
  },
  {
    id: 'bad-election-message',
    weight: 'symptom',
    when: /Initial message parsing error|Unreasonable buffer length|Badly formed address|Got a short response|malformed response message|Invalid configLength|Received packet with invalid packet/,
    title: '{who} receives a malformed message on its election port',
    steps: ['Check what connects to that port. Scanners, proxies, and servers of a much older release can cause this.'],
  },
  {
    id: 'peer-unresolved',
    weight: 'cause',
    canPass: true,
    when: /UnknownHostException|UnresolvedAddressException/,
    and: CHANNEL,
    title: "{who} can't resolve s{sid}'s host name ({address})",
    pastTitle: "{who} couldn't resolve s{sid}'s host name ({address})",
    steps: [
      'Fix DNS or the server.{sid} line. On Kubernetes, the name exists only while the pod does, and the headless service needs publishNotReadyAddresses: true.',
    ],
  },
  {
    id: 'name-unresolved',
    weight: 'likely',
    canPass: true,
    when: /Failed to resolve address: (?<host>\S+)/,
    title: "{who} can't resolve the host name {host}",
    pastTitle: "{who} couldn't resolve the host name {host}",
    steps: ['Fix DNS or the server.N line. On Kubernetes, the headless service needs publishNotReadyAddresses: true.'],
  },
  {
    id: 'peer-unroutable',
    weight: 'likely',
    canPass: true,
    when: /NoRouteToHost|No route to host|(?:Network|Host) is (?:unreachable|down)/,
    and: CHANNEL,
    title: "{who} has no route to s{sid}'s election port ({address})",
    pastTitle: "{who} had no route to s{sid}'s election port ({address})",
    why: 'That host is down, the address is out of date, or a firewall is rejecting the connection.',
    steps: ['Check the host and its firewall. The quorum and election ports must be open between all servers.'],
  },
  {
    id: 'peer-timeout',
    weight: 'likely',
    canPass: true,
    when: /[Cc]onnect(?:ion)? timed out|Operation timed out/,
    and: CHANNEL,
    title: "{who} gets no answer from s{sid}'s election port ({address})",
    pastTitle: "{who} got no answer from s{sid}'s election port ({address})",
    why: 'Either a firewall is dropping the packets, that host is down, or the address is wrong.',
    steps: [
      'Check the host, firewalls, and security groups. The quorum and election ports must be open between all servers.',
    ],
  },
  {
    id: 'peer-refuses',
    weight: 'likely',
    canPass: true,
    when: /Connection refused|ConnectException/,
    and: CHANNEL,
    title: "{who} can't reach s{sid} because nothing is listening at {address}",
    pastTitle: "{who} couldn't reach s{sid} because nothing was listening at {address}",
    why: "Either s{sid} isn't running, it listens on a different address, or a firewall is rejecting the connection. This is normal while s{sid} starts.",
    steps: [
      "Check that s{sid} is running. If it isn't, its own log says why.",
      'Check which address it listens on. If its own host name resolves to 127.0.0.1 there, fix /etc/hosts or set quorumListenOnAllIPs=true.',
    ],
    scenario: 'failures/follower-crash',
  },
  {
    id: 'peer-unreachable',
    weight: 'weak',
    canPass: true,
    when: CHANNEL,
    title: "{who} can't reach s{sid}'s election port ({address})",
    pastTitle: "{who} couldn't reach s{sid}'s election port ({address})",
    steps: ['Check that s{sid} is running, and that its address and port are reachable from this server.'],
  },
  {
    id: 'peer-unresolved-in-trace',
    weight: 'cause',
    canPass: true,
    when: /UnknownHostException(?:: (?<host>[^\s:]+))?|UnresolvedAddressException/,
    and: /QuorumCnxManager|QuorumPeer\$QuorumServer/,
    title: "{who} can't resolve a peer's host name[[ ({host})]]",
    pastTitle: "{who} couldn't resolve a peer's host name[[ ({host})]]",
    steps: [
      "Check the server.N lines and the peer's DNS record. On Kubernetes, the headless service needs publishNotReadyAddresses: true.",
    ],
  },
  {
    id: 'peer-unreachable-in-trace',
    weight: 'weak',
    canPass: true,
    when: /(?<error>Connection refused|[Cc]onnect(?:ion)? timed out|No route to host)/,
    and: /QuorumCnxManager\.(?:connectOne|initiateConnection)/,
    title: "{who} can't reach a peer's election port ({error})",
    pastTitle: "{who} couldn't reach a peer's election port ({error})",
    steps: [
      'The line above this stack trace names the peer. Check that it is running, and that its server.N line is right.',
    ],
  },
  {
    id: 'election-link-lost',
    weight: 'symptom',
    canPass: true,
    when: /Connection broken for id (?<sid>\d+)/,
    title: '{who} loses its election connection to s{sid}',
    why: 'That server stopped or replaced the connection, or the network dropped it.',
  },
  {
    id: 'election-stuck',
    weight: 'weak',
    canPass: true,
    isInfo: true,
    when: /^Notification time out: (?<ms>\d+)/,
    only: ({ ms }) => Number(ms) >= 25_600,
    title: '{who} is stuck in an election',
    pastTitle: '{who} was stuck in an election',
    why: 'Its notification timeout has grown to {ms} ms, so it has gone a long time without a majority that agrees on a leader.',
    steps: [
      'Check that it can reach a majority. Those servers must be running, and the election ports must be open in both directions.',
    ],
  },
  {
    id: 'election-stalled',
    weight: 'symptom',
    canPass: true,
    isInfo: true,
    when: /^Notification time out: (?<ms>\d+)/,
    title: '{who} waits {ms} ms without receiving a vote',
    why: "An election can't finish until a majority of the voters can reach each other.",
    steps: ['Check that the other servers are running and that their election ports are reachable.'],
  },
  {
    id: 'waits-for-callback',
    weight: 'symptom',
    canPass: true,
    isInfo: true,
    when: /^Have smaller server identifier, so dropping the connection/,
    title: '{who} waits for a server with a higher ID to connect back',
    why: "That's how servers normally connect. If this message keeps repeating, the other server can't reach this one.",
    steps: [
      'Check the address that this server advertises. If its own server.N line says 0.0.0.0, use its real name with quorumListenOnAllIPs=true.',
    ],
  },
];

const following: readonly LogRule[] = [
  {
    id: 'leader-epoch-older',
    weight: 'cause',
    when: /Leaders epoch, (?<epoch>\w+) is less than accepted epoch, (?<accepted>\w+)/,
    title: "{who} refuses the leader's epoch {epoch} because it has already accepted epoch {accepted}",
    why: 'The other servers lost or replaced their data, or this data directory comes from another ensemble.',
    steps: [
      'Decide which data is right. Back up all data directories and compare them with `zablab inspect`, because this server may have the only copy of some writes.',
      RESYNC_ADVICE,
    ],
  },
  {
    id: 'leader-zxid-older',
    weight: 'cause',
    when: /is less than our accepted epoch|Epoch of leader is lower/,
    title: '{who} refuses a leader whose epoch is older than its own',
    steps: ['Back up all data directories and compare them with `zablab inspect`.', RESYNC_ADVICE],
  },
  {
    id: 'packet-too-large',
    weight: 'cause',
    when: /Unreasonable length = (?<length>\d+)/,
    and: FOLLOWING,
    title: "{who} can't read a {length}-byte packet from the leader because it exceeds jute.maxbuffer",
    steps: [
      'Raise jute.maxbuffer above {length}. Use the same value on every server.',
      'Find the large transaction. It may be a big value, a multi, or the end of a session with many ephemeral znodes.',
    ],
  },
  {
    id: 'leader-port-unreachable',
    weight: 'weak',
    canPass: true,
    when: /(?<error>Connection refused|[Cc]onnect(?:ion)? timed out|No route to host|UnknownHostException)|Failed connect to|exceeded on retries/,
    and: TO_LEADER,
    derive: address,
    title: "{who} can't connect to the leader's quorum port[[ at {address}]][[ ({error})]]",
    pastTitle: "{who} couldn't connect to the leader's quorum port[[ at {address}]][[ ({error})]]",
    why: 'A few failures are normal while a new leader opens the port. If they continue, the port is blocked or bound to another address.',
    steps: ["Check the leader's log and its quorum port, the first port in its server.N line."],
  },
  {
    id: 'sync-timeout',
    weight: 'likely',
    when: /Read timed out/,
    and: new RegExp(`^(?=[^]*(?:${FOLLOWING.source}))(?:[^]*(?<frame>syncWithLeader|registerWithLeader))?`),
    only: ({ frame }, { isSyncing }) => frame !== undefined || isSyncing,
    title: '{who} times out while synchronizing with the leader',
    why: 'Until a follower is in sync, the limit is initLimit × tickTime.',
    steps: [
      "Raise initLimit if the snapshot is large. Also check the leader's log for pauses, and the bandwidth between the two.",
    ],
    scenario: 'failures/long-absence',
  },
  {
    id: 'leader-silent',
    weight: 'weak',
    ends: 'following',
    when: /Read timed out/,
    and: FOLLOWING,
    title: '{who} loses its leader, which stopped responding',
    why: 'It heard nothing for syncLimit × tickTime. The leader was paused or overloaded, or the network dropped its packets.',
    steps: ['Check the leader and its network. Look at its GC log, swap activity, and firewall rules at that time.'],
    scenario: 'failures/deposed-leader',
  },
  {
    id: 'leader-closed',
    weight: 'symptom',
    ends: 'following',
    when: /EOFException/,
    and: FOLLOWING,
    title: '{who} loses its leader, which closed the connection',
    why: 'The leader stopped, stepped down, or dropped this follower.',
    steps: ['Check whether the leader was restarted, or this server was too slow to answer it.'],
  },
  {
    id: 'leader-reset',
    weight: 'symptom',
    ends: 'following',
    when: /Connection reset|Broken pipe|connection abort/,
    and: FOLLOWING,
    title: '{who} loses its leader because the connection was reset',
    steps: ['Check whether the leader was restarted, or a firewall or proxy closed the connection.'],
  },
  {
    id: 'commit-before-proposal',
    weight: 'likely',
    when: /Committing (?<zxid>\w+), but (?:next proposal is|got no proposal)/,
    title: '{who} is told to commit {zxid} out of order while synchronizing',
    steps: ['Compare the data directories with `zablab inspect`.'],
    bug: 'ZOOKEEPER-4394',
  },
  {
    id: 'commit-out-of-order',
    weight: 'cause',
    when: /Committing (?:zxid )?(?<zxid>\w+) (?:but next pending txn|without seeing txn)/,
    title: "{who} is told to commit {zxid}, which isn't its next pending transaction",
    steps: [
      'Restart the server so that it synchronizes again. Then compare the data directories with `zablab inspect`.',
    ],
  },
  {
    id: 'first-proposal',
    weight: 'harmless',
    when: /Got zxid 0x\w+ expected 0x1\b|Got zxid 0x\w+00000001 expected/,
    title: '',
  },
  {
    id: 'proposal-gap',
    weight: 'symptom',
    when: /Got zxid (?<zxid>\w+) expected (?<expected>\w+)/,
    title: '{who} receives proposal {zxid} but expected {expected}',
    steps: ['Compare the data directories with `zablab inspect` to rule out missing transactions.'],
  },
  {
    id: 'wrong-quorum-port',
    weight: 'likely',
    when: /First packet should have been NEWLEADER|is not FOLLOWERINFO or OBSERVERINFO|Missing signature|Got unexpected packet from leader/,
    title: '{who} receives an unexpected packet on a quorum connection',
    steps: [
      'Check the server.N lines. The quorum port comes first and the election port second, and neither may be the client port.',
    ],
  },
];

const leading: readonly LogRule[] = [
  {
    id: 'no-followers',
    weight: 'likely',
    canPass: true,
    when: /Timeout while waiting for epoch from quorum/,
    title: '{who} wins the election, but no quorum reaches its quorum port within initLimit',
    pastTitle: '{who} won the election, but no quorum reached its quorum port within initLimit',
    why: 'The election port works, because it received the votes.',
    steps: [
      "Check that the followers can reach its quorum port. That's the first port in its server.N line. The followers' logs say what went wrong.",
    ],
  },
  {
    id: 'epoch-not-acked',
    weight: 'likely',
    canPass: true,
    when: /Timeout while waiting for epoch to be acked by quorum/,
    title: "{who} wins the election, but its followers don't ack the new epoch within initLimit",
    pastTitle: "{who} won the election, but its followers didn't ack the new epoch within initLimit",
    why: 'Its quorum port works, because it proposes an epoch only after a quorum has connected. Each follower saves that epoch before it acks.',
    steps: [
      "Look for slow disks, pauses, or large data in the followers' logs. If they only need more time, raise initLimit.",
    ],
  },
  {
    id: 'followers-not-synced',
    weight: 'likely',
    canPass: true,
    isInfo: true,
    when: /Timeout while waiting for NEWLEADER to be acked|Waiting for a quorum of followers, only synced with|Perhaps the initTicks need to be increased/,
    title: "{who} steps down because its followers don't finish synchronizing within initLimit",
    pastTitle: "{who} stepped down because its followers didn't finish synchronizing within initLimit",
    steps: ["Raise initLimit if the snapshot is large, and check the followers' logs."],
  },
  {
    id: 'quorum-lost',
    weight: 'weak',
    ends: 'quorum',
    isInfo: true,
    when: /Not sufficient followers synced|reason: Only \d+ followers, need/,
    title: '{who} steps down because it has lost its quorum',
    why: 'Too many followers disconnected or were silent for syncLimit × tickTime.',
    steps: [
      'Check that the followers were running. If they all left at once, look at this server and its network first.',
    ],
    scenario: 'failures/leader-in-minority',
  },
  {
    id: 'follower-config-ahead',
    weight: 'likely',
    canPass: true,
    when: /Follower is ahead of the leader \(has a later activated configuration\)/,
    title: '{who} turns away a follower whose configuration has a higher version',
    pastTitle: '{who} turned away a follower whose configuration had a higher version',
    why: 'The leader closes only that connection, and keeps leading if the others are a quorum.',
    steps: ["If this repeats, compare the servers' dynamic configuration files. Each file's name ends in its version."],
  },
  {
    id: 'follower-ahead',
    weight: 'likely',
    canPass: true,
    when: /Follower is ahead of the leader(?! \(has a later)/,
    title: "{who} can't lead because a follower has newer data",
    pastTitle: "{who} couldn't lead because a follower had newer data",
    steps: ['If this repeats, back up the data directories and compare them with `zablab inspect`.'],
  },
  {
    id: 'zxid-rollover',
    weight: 'cause',
    isInfo: true,
    when: /zxid lower 32 bits have rolled over/,
    title: '{who} steps down because its epoch has used all 2^32 zxids',
    why: 'ZooKeeper forces an election to start a new epoch.',
    steps: ['Reduce the write rate if this happens too often. The ensemble recovers on its own.'],
  },
  {
    id: 'follower-slow',
    weight: 'likely',
    ends: 'following',
    when: /Closing connection to peer due to transaction timeout|LearnerHandler is too far behind/,
    title: "{who} drops a follower that doesn't acknowledge proposals in time",
    steps: ["Check that follower's disk and GC pauses."],
  },
  {
    id: 'sync-throttled',
    weight: 'symptom',
    when: /too many concurrent (?:sync|snapshots)/,
    title: '{who} turns a follower away because too many are synchronizing at once',
    why: 'The follower will try again.',
  },
  {
    id: 'quorum-port-probe',
    weight: 'harmless',
    when: LEARNER,
    only: (_, { isProbe }) => isProbe,
    details: /LearnerHandler-\S*?\/(?<host>\S+?):\d+(?!:?\d)/,
    title: '{who} gets a port check on its quorum port[[ from {host}]]',
    why: 'The caller closed the connection without identifying itself, so no follower was lost.',
  },
  {
    id: 'quorum-port-probe-closed',
    weight: 'harmless',
    when: /\* GOODBYE /,
    only: (_, { isProbe }) => isProbe,
    title: '',
  },
  {
    id: 'follower-silent',
    weight: 'weak',
    ends: 'following',
    when: /Read timed out/,
    and: LEARNER,
    title: '{who} loses a follower[[, {follower},]] that stopped responding',
    why: 'A leader waits for syncLimit × tickTime, or for initLimit × tickTime while the follower synchronizes.',
    steps: ["Check that follower's disk, its GC pauses, and the network."],
  },
  {
    id: 'follower-lost',
    weight: 'symptom',
    when: /EOFException|Connection reset|Broken pipe|connection abort|Socket closed/,
    and: LEARNER,
    title: '{who} loses a connection on its quorum port',
    steps: ['Check whether a follower stopped or started an election at that time.'],
  },
  {
    id: 'reconfig-disabled',
    weight: 'likely',
    reach: 'request',
    when: /reconfig feature is disabled|KeeperErrorCode = Reconfig is disabled/,
    title: 'A reconfig request fails because reconfiguration is disabled',
    steps: ['Set reconfigEnabled=true on every server.'],
    scenario: 'basics/members-change',
  },
  {
    id: 'reconfig-restarts-election',
    weight: 'harmless',
    when: /changes proposed in reconfig|learned about role change|Restarting Leader Election|is not the designated leader/,
    title: '{who} restarts its election because the configuration changed',
  },
  {
    id: 'forwarding-failed',
    weight: 'symptom',
    when: /from thread : (?:Follower|Observer)RequestProcessor[^]*(?:SocketException|IOException)|Closing connection to leader, exception during packet send/,
    title: "{who} can't send to its leader because the connection is closed",
  },
];

export const QUORUM_RULES: readonly LogRule[] = [...election, ...following, ...leading];
