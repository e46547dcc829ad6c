// For each kind of cause, what must be true of the run if its facts are. A new kind doesn't compile without its check.

import { zxidText } from '../../src/base/zxid.ts';
import type { Facts } from '../../src/explain/line/cause.ts';
import type { ACK_WORDINGS, MissingAck } from '../../src/explain/line/wordings/acks.ts';
import type { CLIENT_WORDINGS } from '../../src/explain/line/wordings/clients.ts';
import type { SERVER_WORDINGS } from '../../src/explain/line/wordings/servers.ts';
import type { ZNODE_WORDINGS } from '../../src/explain/line/wordings/znodes.ts';
import { operationText } from '../../src/text/narration/operations.ts';
import { errorOf } from '../../src/zookeeper/client/sequence.ts';
import { partsOf, type Moment, type Znode } from './trace-oracle.ts';

/** `zxids` are how far the servers in question had come: the one that replied, or else each of them. */
export type View = Moment & { readonly zxids: readonly number[] };
type Checks<Wordings> = { readonly [Kind in keyof Wordings & keyof Facts]: (facts: Facts[Kind], run: View) => boolean };

const isMajority = (run: View, names: readonly string[]): boolean =>
  run.voters.filter((each) => names.includes(each)).length > run.voters.length / 2;
const leaders = (run: View): string[] =>
  run.servers.filter((each) => run.isRunning(each) && run.server(each).state === 'LEADING');
const isInContact = (run: View, name: string): boolean =>
  isMajority(
    run,
    run.servers.filter((each) => run.isRunning(each) && run.reaches(name, each)),
  );
const isWorking = (run: View, { server, voters }: Facts['working']): boolean =>
  voters.every((each) => run.voters.includes(each)) &&
  isMajority(run, voters) &&
  [server, ...voters].every(
    (each) =>
      run.isRunning(each) && leaders(run).some((leader) => voters.includes(leader) && run.reaches(leader, each)),
  );
const firstVote = (run: View, name: string) => run.find('election-started', name).at(-1)!;
const acted = (run: View, type: string): boolean =>
  run.find('acted').some(({ note }) => note.applied && note.action.type === type);
const isConnected = ({ client, server }: { client: string; server: string }, run: View): boolean =>
  run.client(client).state === 'CONNECTED' && run.nameOf(run.client(client).server) === server;
const knownTo = (run: View, client: string): readonly string[] => {
  const { servers } = run.ensemble.spec.clients.find(({ name }) => name === client)!;
  return servers.length === 0 ? run.servers : servers.toSorted();
};
const closeOf = (run: View, session: string) =>
  run.commits.find(({ txn }) => txn.session === session && txn.body.type === 'closeSession');
const isAlive = ({ session, client }: Facts['session-closed'], run: View): boolean =>
  run.ownerOf(session) === client && run.zxids.some((zxid) => (closeOf(run, session)?.txn.zxid ?? Infinity) > zxid);
const replies = (run: View, client: string, request?: string) =>
  run
    .find('client-returned', client)
    .filter(({ note }) => request === undefined || operationText(note.operation) === request);
const lastReply = (run: View) => run.find('client-returned').at(-1)!.note;
const watchesOf = (run: View, { client, path }: { client: string; path: string }) =>
  replies(run, client).filter(
    ({ note: { operation } }) =>
      (operation.op === 'addWatch' || ('watch' in operation && operation.watch)) && operation.path === path,
  );
const changesOf = (run: View, isIt: (path: string) => boolean) =>
  run.commits.flatMap(({ event, txn }) =>
    partsOf(txn).flatMap((part) => {
      const paths = part.type === 'closeSession' ? part.paths2Delete : 'path' in part ? [part.path] : [];
      return paths
        .filter(isIt)
        .map(() => ({ event, txn, type: part.type === 'closeSession' ? 'delete-with-session' : part.type }));
    }),
  );
const changesAt = (run: View, path: string) => changesOf(run, (each) => each === path);
const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/';
/** Whether the znode passes the test in the tree of a server in question. */
const znode = (run: View, path: string, test: (found: Znode | undefined) => boolean | undefined): boolean =>
  run.zxids.some((zxid) => test(run.treeAt(zxid).get(path)) === true);
const childrenAt = (run: View, path: string, zxid: number): string[] =>
  [...run.treeAt(zxid).keys()].filter((each) => parentOf(each) === path).map((each) => each.split('/').at(-1)!);
const isGone = (
  run: View,
  path: string,
  test: (last: ReturnType<typeof changesAt>[number] | undefined) => boolean,
): boolean => run.zxids.some((zxid) => test(changesAt(run, path).findLast(({ txn }) => txn.zxid <= zxid)));
const isLastWriter = ({ path, client, write }: Facts['retried'], run: View): boolean =>
  znode(run, path, (found) => {
    const [data = '', session = ''] = found?.values.at(-1) ?? [];
    return run.ownerOf(session) === client && (data === 'null' || write.includes(data));
  });
const hasNoEffect = ({ path, client, event }: Facts['uncommitted'], run: View): boolean => {
  const reply = replies(run, client).find(
    (each) => each.event === event && JSON.stringify(each.note.operation).includes(`"${path}"`),
  );
  const isOwn = ({ txn, event: committed }: (typeof run.commits)[number]): boolean =>
    reply === undefined
      ? committed > event && run.ownerOf(txn.session) === client
      : txn.session === reply.note.session && txn.cxid === reply.note.xid;
  return !changesAt(run, path).some((each) => isOwn(each));
};
const endedWith = (run: View, { client, event }: { client: string; event: number }, error: string): boolean =>
  replies(run, client).some((each) => each.event === event && errorOf(each.note) === error);

const SERVER_CHECKS: Checks<typeof SERVER_WORDINGS> = {
  stopped: ({ names, how }, run) =>
    names.every((name) => {
      const { power, paused } = run.processOf(name);
      if (how === 'paused' || how === 'starting') return how === 'paused' ? paused : power === 'starting';
      return (
        power !== 'up' &&
        (how !== 'exited' ||
          !run.find('node-down', name).some(({ event }) => event > run.find('node-up', name).at(-1)!.event))
      );
    }),
  'none-running': (_, run) => !run.servers.some(run.isRunning),
  'too-few-voters': ({ running, voters, quorum, stopped, nonVoters }, run) =>
    stopped.length === voters - running &&
    stopped.every(({ name }) => !run.isRunning(name)) &&
    running === run.voters.filter(run.isRunning).length &&
    voters === run.voters.length &&
    running < quorum &&
    quorum === Math.floor(voters / 2) + 1 &&
    nonVoters.length === run.servers.filter(run.isRunning).length - running,
  'too-few-groups': (_, run) => run.servers.some((each) => !run.isRunning(each) || !run.reaches('s1', each)),
  split: ({ isPartition }, run) =>
    acted(run, isPartition ? 'partition' : 'cut') &&
    isMajority(run, run.servers.filter(run.isRunning)) &&
    !run.servers.some((each) => run.isRunning(each) && isInContact(run, each)),
  alone: ({ server }, run) => run.servers.every((each) => each === server || !run.reaches(server, each)),
  'full-disks': ({ servers, stopped }, run) =>
    servers.every(run.isFull) &&
    !stopped.some(run.isRunning) &&
    !isMajority(
      run,
      run.servers.filter((each) => run.isRunning(each) && !run.isFull(each)),
    ),
  'silent-leader': ({ leader, follower, how }, run) =>
    `s${run.find('elected', follower).at(-1)!.note.leader}` === leader &&
    run.server(follower).serving &&
    (how === 'cut-off' || how === 'unheard'
      ? !run.reaches(leader, follower) && run.hears(follower, leader) === (how === 'unheard')
      : how === 'paused'
        ? run.server(leader).paused
        : run.server(leader).power === (how === 'removed' ? 'off' : how)),
  'failed-terms': ({ server, times, hasWonAgain }, run) => {
    const since = run.find('established').at(-1)?.event ?? 0;
    const wins = run.find('elected', server).filter(({ event, note }) => event > since && `s${note.leader}` === server);
    return (
      wins.length >= times + Number(hasWonAgain) &&
      run.find('left-role', server).filter(({ event }) => event > wins[0]!.event).length >= times
    );
  },
  'held-up': ({ standstill, wait, failing, stuck }, run) => {
    if (standstill?.kind === 'leader-cannot-log') {
      return leaders(run).includes(standstill.leader) && acted(run, 'stall');
    }
    if (standstill !== null) return standstill.unheard.every((name) => !run.reaches(name, standstill.winner));
    if (failing !== null) return run.find('left-role', failing.name).length >= 1 && run.find('left-role').length >= 2;
    if (stuck !== null) return run.isRunning(stuck.name) && acted(run, stuck.stalledThread === null ? 'disk' : 'stall');

    // After a cut, a server can belong to a neighbor's majority without reaching one itself.
    const centers = run.servers.filter((each) => run.isRunning(each) && isInContact(run, each));
    const isWinner = (name: string): boolean => leaders(run).includes(name) && !run.server(name).serving;
    return wait!.names.every(
      (name) =>
        run.isRunning(name) &&
        centers.some((center) => run.reaches(center, name)) &&
        (!wait!.timer.startsWith('quorum-') || isWinner(name)),
    );
  },
  forming: ({ server }, run) => leaders(run).includes(server) && !run.server(server).serving,
  electing: ({ isFirst }, run) => leaders(run).length === 0 && isFirst === (run.find('established').length === 0),
  outsider: ({ server, why, failure }, run) => {
    if (failure !== undefined && run.find('left-role', server).length < 2) return false;
    const leader = run.find('established').at(-1)!.who;
    if (why === 'cut-off' || why === 'full-disk') {
      return why === 'cut-off' ? !run.reaches(server, leader) : run.isFull(server);
    }

    if (why === 'own-name' || why === 'leader-name') return acted(run, 'dns');
    return !run.server(server).serving || run.server(server).currentEpoch < run.server(leader).currentEpoch;
  },
  caught: ({ deed }, run) =>
    run
      .find('packet-caught')
      .some(
        ({ note }) =>
          deed.startsWith(`the network had ${note.action === 'hold' ? 'held' : 'delayed'} ${note.packet}`) &&
          deed.includes(`from ${run.nameOf(note.sender)} to ${run.nameOf(note.receiver)}`),
      ),
  deposed: ({ server, epoch }, run) =>
    leaders(run).includes(server) && run.find('established').at(-1)!.note.epoch > epoch,
  'unaware-leader': ({ server }, run) =>
    leaders(run).includes(server) &&
    !isMajority(
      run,
      run.servers.filter((each) => run.isRunning(each) && run.reaches(server, each) && run.server(each).serving),
    ),
  'paused-leader': ({ server }, run) => run.server(server).paused && run.server(server).state === 'LEADING',
  'unaware-learner': ({ server }, run) => run.server(server).serving,
  'lasting-leader': (facts, run) => leaders(run).includes(facts.server) && isWorking(run, facts),
  working: (facts, run) => isWorking(run, facts),
  'wrong-role': ({ server, isObserver }, run) => run.voters.includes(server) !== isObserver,
  'joined-late': ({ server, leader }, run) => firstVote(run, server).event > run.find('elected', leader).at(-1)!.event,
  'newer-zxid': ({ server, leader }, run) =>
    firstVote(run, leader).note.vote.zxid > firstVote(run, server).note.vote.zxid,
  elected: ({ server, leader, isById }, run) =>
    leaders(run).includes(leader) &&
    (!isById || (leader > server && firstVote(run, leader).note.vote.zxid === firstVote(run, server).note.vote.zxid)),
  unapplied: ({ server, zxid, client }, run) => {
    const commit = run.commits.findLast(({ txn }) => zxidText(txn.zxid) === zxid)!;
    if (client?.role !== 'read from') return run.server(server).lastProcessedZxid < commit.txn.zxid;
    const asked = run.find('client-invoked', client.name).findLast(({ note }) => note.call === lastReply(run).call)!;
    return lastReply(run).zxid < commit.txn.zxid && commit.event < asked.event;
  },
  unproposed: ({ zxid, latest }, run) => {
    const all = run.find('broadcast').map(({ note }) => zxidText(note.zxid));
    return !all.includes(zxid) && all.at(-1) === latest;
  },
  'no-tree': (_, run) => run.servers.some((each) => run.server(each).power !== 'up'),
  unloaded: ({ servers }, run) => servers.every((each) => run.isRunning(each) && !run.server(each).serving),
  'setting-off': ({ setting }, run) => !JSON.stringify(run.ensemble.spec).includes(`"${setting}":true`),
  'new-voters-absent': (_, run) => lastReply(run).error === 'NEWCONFIGNOQUORUM',
};

function isMissingAck({ name, why }: MissingAck, { leader, zxid }: Facts['unacked'], run: View): boolean {
  const [hears, isHeard] = [run.hears(name, leader), run.hears(leader, name)];
  const record = run.logOf(name).findLast((each) => zxidText(each.zxid) === zxid);
  switch (why) {
    case 'cut-off':
      return !hears && !isHeard;
    case 'cut-to-leader':
      return hears && !isHeard;
    case 'cut-from-leader':
      return !hears && isHeard;
    case 'outside':
      return !run.server(name).serving || run.server(name).currentEpoch !== run.server(leader).currentEpoch;
    case 'caught':
      return run.find('packet-caught').some(({ note }) => [note.sender, note.receiver].map(run.nameOf).includes(name));
    case 'stalled':
      return record?.synced !== true && acted(run, 'stall');
    case 'unlogged':
      return record === undefined;
    case 'unsynced':
    case 'unheard':
      return record?.synced === (why === 'unheard');
    default:
      return SERVER_CHECKS.stopped({ names: [name], how: why, exit: null }, run);
  }
}

const ACK_CHECKS: Checks<typeof ACK_WORDINGS> = {
  unacked: (facts, run) => {
    const { leader, client, zxid, acks, needed, missing } = facts;
    const isIt = ({ note }: { note: { zxid: number } }): boolean => zxidText(note.zxid) === zxid;
    const counted = run.find('ack-counted', leader).findLast(isIt)?.note.have ?? [];
    const silent = run.voters.filter((name) => !counted.some((sid) => `s${sid}` === name));
    return (
      run.ownerOf(run.find('broadcast', leader).findLast(isIt)!.note.txn.session) === client &&
      !run.find('committed', leader).some(isIt) &&
      acks === counted.length &&
      needed === Math.floor(run.voters.length / 2) + 1 &&
      missing.map(({ name }) => name).join() === silent.join() &&
      missing.every((each) => isMissingAck(each, facts, run))
    );
  },
};

const TRIGGERS: Readonly<Record<string, RegExp>> = {
  NodeCreated: /^create/,
  NodeDeleted: /^delete/,
  NodeDataChanged: /^setData/,
  NodeChildrenChanged: /^(create|delete)/,
};

const CLIENT_CHECKS: Checks<typeof CLIENT_WORDINGS> = {
  connected: isConnected,
  served: (facts, run) => isConnected(facts, run) && isWorking(run, facts),
  'served-alone': (facts, run) => isConnected(facts, run) && run.server(facts.server).serving,
  'read-only': ({ client }, run) => run.find('client-state', client).at(-1)!.note.why === 'established-read-only',
  'never-read-only': ({ client }, run) => !run.ensemble.spec.clients.find(({ name }) => name === client)!.canBeReadOnly,
  'needs-leader': ({ client }, run) =>
    run.client(client).state === 'CONNECTING' &&
    run.commits.some(({ txn }) => txn.session === run.client(client).session),
  'unfit-server': isConnected,
  'unaware-client': (facts, run) => isConnected(facts, run) && !run.reaches(facts.client, facts.server),
  'unaware-of-server': (facts, run) => isConnected(facts, run) && !run.isRunning(facts.server),
  'cut-off': ({ client, servers }, run) =>
    (servers.length === 0 ? run.servers : servers).every((each) => !run.reaches(client, each)),
  'knows-only': ({ client, servers }, run) => knownTo(run, client).join() === servers.join(),
  'reaches-only': ({ client, servers }, run) =>
    knownTo(run, client)
      .filter((each) => run.reaches(client, each))
      .join() === servers.join(),
  'unknown-server': ({ client, servers }, run) => knownTo(run, client).join() === servers.join(),
  connecting: ({ client }, run) => run.client(client).state === 'CONNECTING',
  'session-held': ({ client }, run) => run.find('client-session', client).length === 0,
  'client-ahead': ({ client, server, seen, last }, run) => {
    const { session, lastZxidSeen } = run.find('connect-refused-newer-zxid', server).at(-1)!.note;
    const isBehind = zxidText(run.server(server).lastProcessedZxid) === last && last !== seen;
    return isBehind && run.ownerOf(session) === client && zxidText(lastZxidSeen) === seen;
  },
  'none-serving': ({ client }, run) =>
    knownTo(run, client).every(
      (each) => !run.reaches(client, each) || !run.isRunning(each) || !run.server(each).serving,
    ),
  disconnected: ({ client }, run) => run.client(client).state === 'CONNECTING',
  'connection-lost': ({ client, server, event, why }, run) =>
    run
      .find('client-state', client)
      .some((each) => each.event === event && each.note.why === why && run.nameOf(each.note.server) === server),
  loss: ({ client, server, loss }, run) => {
    const { why } = run.find('client-state', client).at(-1)!.note;
    const since = run.find('client-state', client).findLast(({ note }) => note.state === 'CONNECTED')!.event;
    const faults = run.find('acted').filter(({ event, note }) => event > since && note.applied);
    if (loss.why === 'crashed') {
      return faults.some(
        ({ note: { action } }) => action.type === loss.verb && 'node' in action && run.nameOf(action.node) === server,
      );
    }

    if (loss.why === 'reset') {
      return (
        why === 'reset' && (!loss.verb.startsWith('lose') || run.find('packet-dropped').at(-1)!.note.why === 'reset')
      );
    }

    if (loss.why === 'partitioned' || loss.why === 'cut-off') return !run.reaches(client, server);
    if (loss.why === 'client-paused') {
      return why === 'read-timeout' && run.find('node-paused', client).some(({ event }) => event > since);
    }

    if (loss.why === 'paused' || loss.why === 'down') return !run.isRunning(server);
    if (loss.why === 'left-quorum') {
      return run.find('left-role', server).some(({ event }) => event > since) || !run.server(server).serving;
    }

    return why === 'eof' || why === 'reset';
  },
  'timed-out': ({ client }, run) => run.find('client-state', client).at(-1)!.note.why === 'read-timeout',
  'told-to-disconnect': ({ client }, run) =>
    /^(moved|disconnected)$/.test(run.find('client-state', client).at(-1)!.note.why),
  'reply-lost': ({ zxid }, run) =>
    run.commits.some(
      ({ txn }) =>
        zxidText(txn.zxid) === zxid &&
        run.find('client-returned').some(({ note }) => note.xid === txn.cxid && note.error === 'CONNECTIONLOSS'),
    ),
  unsent: ({ client, event, why }, run) =>
    replies(run, client).some((each) => each.event === event && each.note.xid === 0) &&
    (why === 'disconnected') === run.find('client-session', client).some((each) => each.event < event),
  'auth-failed': ({ client }, run) => run.client(client).state === 'AUTH_FAILED',
  'session-closed': ({ client }, run) =>
    run.find('client-invoked', client).some(({ note }) => note.operation.op === 'closeSession'),
  'session-dropped': ({ session, server }, run) =>
    run.find('local-session', server).findLast(({ note }) => note.session === session)?.note.what === 'opened' &&
    run.find('left-role', server).length + run.find('node-down', server).length > 0,
  'session-killed': ({ session }, run) => acted(run, 'expire') && closeOf(run, session) !== undefined,
  'session-expired': ({ client, session, event, timeout }, run) =>
    closeOf(run, session) !== undefined &&
    run.find('session-expired').some((each) => each.event === event && each.note.session === session) &&
    run
      .find('client-session', client)
      .some(({ note }) => note.session === session && note.timeoutMs === timeout?.grantedMs),
  'session-given-up': ({ client }, run) => run.find('client-expired', client).at(-1)!.note.by === 'client',
  'told-expired': ({ client, session }, run) =>
    run.find('client-expired', client).at(-1)!.note.by === 'server' && closeOf(run, session) === undefined,
  sessionless: ({ client, hadOne }, run) => {
    const latest = run.find('client-session', client).at(-1)?.note.session;
    const isGivenUp = run.find('client-expired', client).some(({ note }) => note.session === latest);
    return latest === undefined ? !hadOne : hadOne && (isGivenUp || closeOf(run, latest) !== undefined);
  },
  stranded: ({ leader, ...ends }, run) =>
    isConnected(ends, run) && leaders(run).includes(leader) && !run.reaches(ends.server, leader),
  unrelayed: (facts, run) => {
    const latest = (type: 'node-paused' | 'node-resumed') => run.find(type, facts.leader).at(-1)!.at;
    if ('pausedUs' in facts) return latest('node-resumed') - latest('node-paused') === facts.pausedUs;

    const { leader, wasPaused, wasCut, ...ends } = facts;
    return (
      isConnected(ends, run) &&
      run.isRunning(ends.client) &&
      run.find('session-expired').at(-1)!.who === leader &&
      (!wasPaused || run.find('node-paused', leader).length > 0) &&
      (!wasCut || acted(run, 'partition') || acted(run, 'cut'))
    );
  },
  'session-abandoned': ({ client, event }, run) =>
    event === null
      ? run.find('client-state', client).some(({ note }) => note.state === 'CLOSED') ||
        run.find('node-down', client).length > 0
      : run.find('client-expired', client).some((each) => each.event === event && each.note.by === 'client'),
  'unaware-of-expiry': ({ name, hasAnswered }, run) =>
    hasAnswered ? run.nameOf(lastReply(run).server) === name : run.client(name).state !== 'CLOSED',
  'session-alive': (facts, run) => isAlive(facts, run) && (facts.reset === null || run.find('established').length > 1),
  'session-stuck': isAlive,
  'session-known': ({ client }, run) => run.find('client-session', client).length > 0,
  'session-survived': (facts, run) =>
    isAlive(facts, run) &&
    facts.isRenewed ===
      run.find('client-session', facts.client).filter(({ note }) => note.how === 'created').length > 1,
  'too-few-triggers': ({ client, watchEvent, path, count, since }, run) => {
    const from = since === null ? 0 : replies(run, client).find(({ event }) => event === since.event)!.note.zxid;
    const changes = changesOf(run, (each) => (watchEvent === 'NodeChildrenChanged' ? parentOf(each) : each) === path);
    return changes.filter(({ txn, type }) => txn.zxid > from && TRIGGERS[watchEvent]!.test(type)).length === count;
  },
  'too-few-changes': ({ client, path, count }, run) =>
    run
      .find('client-event', client)
      .filter(({ note }) => note.event.startsWith('Node') && [note.path, '/*'].includes(path)).length <= count,
  'no-watch': (facts, run) => watchesOf(run, facts).length === 0,
  'undelivered-event': (facts, run) => isConnected(facts, run) && watchesOf(run, facts).length > 0,
  'no-such-watch': (_, run) => lastReply(run).error === 'NOWATCHER',
  'watch-refused': ({ client, request, error }, run) =>
    replies(run, client, request).some(({ note }) => note.error === error),
  'wrong-watch': ({ client, request, watchEvent }, run) =>
    replies(run, client, request).length > 0 && request.startsWith('ls') !== (watchEvent === 'NodeChildrenChanged'),
  'fired-watch': ({ client, request, watchEvent }, run) =>
    run
      .find('client-event', client)
      .some(({ event, note }) => note.event === watchEvent && event > replies(run, client, request)[0]!.event),
  'late-watch': (facts, run) => {
    const last = changesOf(run, (each) => each === facts.path || parentOf(each) === facts.path).findLast(
      ({ txn }) => txn.zxid <= watchesOf(run, facts)[0]!.note.zxid,
    );
    return last !== undefined;
  },
  'spent-watch': (facts, run) =>
    run
      .find('client-event', facts.client)
      .some(
        ({ event, note }) =>
          note.path === facts.path && event > watchesOf(run, facts)[0]!.event && note.consumed.length > 0,
      ),
  'removed-watch': ({ client }, run) =>
    run.find('client-event', client).some(({ note }) => note.event.endsWith('WatchRemoved')),
  'expired-watch': ({ client }, run) =>
    run.find('session-expired').some(({ note }) => run.ownerOf(note.session) === client),
  'earlier-watch': ({ client }, run) =>
    run.find('client-session', client).filter(({ note }) => note.how === 'created').length > 1,
  'interrupted-watch': ({ client, event }, run) =>
    run.find('client-state', client).findLast((each) => each.event < event)!.note.state !== 'CONNECTED',
  'unrestored-watch': ({ client, event }, run) => {
    const session = run.find('client-session', client).at(-1)!.note.session;
    const later = run.find('watch-set').filter((each) => each.event > event && each.note.session === session);
    return (
      run.find('client-state', client).findLast((each) => each.event < event)!.note.state !== 'CONNECTED' &&
      later.length === 0
    );
  },
  'never-written': ({ path, reported, wanted }, run) => {
    const values = (run.treeAt(Infinity).get(path)?.values ?? []).map(([data]) => data);
    return values.includes(reported) && !values.includes(wanted);
  },
  unreported: ({ names, key }, run) =>
    !run
      .find('program-reported')
      .some(({ who, note }) => names.includes(who) && note.values.some(([name]) => name === key)),
};

const ZNODE_CHECKS: Checks<typeof ZNODE_WORDINGS> = {
  'never-created': ({ path }, run) => isGone(run, path, (last) => last === undefined),
  'in-starting-logs': ({ path }, run) => isGone(run, path, (last) => last === undefined),
  deleted: ({ path, client }, run) =>
    isGone(run, path, (last) => last?.type === 'delete' && run.ownerOf(last.txn.session) === client),
  'deleted-with-session': ({ path }, run) => isGone(run, path, (last) => last?.type === 'delete-with-session'),
  reaped: ({ path }, run) => isGone(run, path, (last) => last?.type === 'deleteContainer'),
  'rolled-back': ({ path, leader }, run) =>
    changesAt(run, path).some(({ event, txn }) =>
      run.find('established', leader).some((each) => each.event > event && each.note.history < txn.zxid),
    ),
  'needs-parent': ({ path }, run) => znode(run, parentOf(path), (found) => found === undefined),
  'recipe-needs-parent': ({ path }, run) => znode(run, path, (found) => found === undefined),
  initial: ({ path }, run) => changesAt(run, path).every(({ type }) => !type.startsWith('create')),
  persistent: ({ path, client }, run) =>
    znode(run, path, (found) => found?.isEphemeral === false && run.ownerOf(found.session) === client),
  unreaped: ({ path, isTtl }, run) =>
    znode(run, path, (found) => found?.type === (isTtl ? 'createTTL' : 'createContainer')),
  ephemeral: ({ path }, run) => znode(run, path, (found) => found?.isEphemeral),
  'ephemeral-parent': ({ path }, run) => znode(run, path, (found) => found?.isEphemeral),
  children: ({ path, children }, run) =>
    run.zxids.some((zxid) => childrenAt(run, path, zxid).toSorted().join() === children.toSorted().join()),
  'sequence-number': ({ path }, run) => {
    const creates = changesOf(run, (each) => parentOf(each) === path).filter(({ type }) => type.startsWith('create'));
    return JSON.stringify(lastReply(run).result).includes(`${String(creates.length - 1).padStart(10, '0')}"`);
  },
  created: ({ path, client }, run) => znode(run, path, (found) => found && run.ownerOf(found.session) === client),
  'child-tally': ({ path, created, deleted }, run) => {
    const count = (verb: string) =>
      changesOf(run, (each) => parentOf(each) === path).filter(({ type }) => type.startsWith(verb)).length;
    return count('create') === created && count('delete') === deleted;
  },
  'applied-uncommitted': ({ server, zxid }, run) =>
    !run.commits.some(({ txn }) => zxidText(txn.zxid) === zxid) &&
    run
      .find('broadcast')
      .some(({ note }) => zxidText(note.zxid) === zxid && note.zxid <= run.server(server).lastProcessedZxid),
  'set-count': (facts, run) =>
    isLastWriter(facts, run) && znode(run, facts.path, (found) => found?.version === facts.sets),
  unwritten: ({ path }, run) => isGone(run, path, (last) => last === undefined),
  'last-write': isLastWriter,
  overwritten: (facts, run) =>
    isLastWriter(facts, run) && znode(run, facts.path, (found) => found?.values.at(-2)?.[0] === facts.replaced),
  overtaken: ({ reader, zxid }, run) =>
    run.commits.findLast(({ txn }) => zxidText(txn.zxid) === zxid)!.event >
    run.find('client-invoked', reader).findLast(({ note }) => note.call === lastReply(run).call)!.event,
  version: ({ path, version }, run) => run.treeAt(lastReply(run).zxid).get(path)?.version === version,
  'any-version': (_, run) => JSON.stringify(lastReply(run).operation).includes('"version":-1'),
  'right-version': ({ path, version }, run) => znode(run, path, (found) => found?.version === version),
  'wrong-version': (facts, run) =>
    facts.required !== facts.version &&
    (facts.isAcl || (isLastWriter(facts, run) && znode(run, facts.path, (found) => found?.version === facts.version))),
  'acl-allows': ({ path, acl }, run) => znode(run, path, (found) => (found?.acl ?? acl) === acl),
  'acl-denies': ({ path, acl }, run) =>
    errorOf(lastReply(run)) === 'NOAUTH' && znode(run, path, (found) => found?.acl === acl),
  'no-identity': ({ client }, run) => replies(run, client).every(({ note }) => note.operation.op !== 'auth'),
  'reconfig-denied': (_, run) => lastReply(run).operation.op === 'reconfig',
  quota: (_, run) => lastReply(run).error === 'QUOTAEXCEEDED',
  uncommitted: hasNoEffect,
  dropped: (facts, run) =>
    endedWith(run, facts, 'CONNECTIONLOSS') &&
    hasNoEffect(facts, run) &&
    facts.discardedBy.every((each) => run.find('truncated', each).length > 0),
  refused: (facts, run) => endedWith(run, facts, facts.error) && hasNoEffect(facts, run),
  'refused-unanswered': (facts, run) =>
    !endedWith(run, facts, facts.error) &&
    run
      .find('broadcast')
      .some(
        ({ note }) => run.ownerOf(note.txn.session) === facts.client && JSON.stringify(note.txn).includes(facts.error),
      ),
  'refused-multi': (facts, run) => endedWith(run, facts, facts.error) && hasNoEffect(facts, run),
  retried: ({ path, client }, run) =>
    changesAt(run, path).some(({ txn }) =>
      replies(run, client).some(({ note }) => note.xid === txn.cxid && note.error === 'CONNECTIONLOSS'),
    ),
  'multi-part': ({ request }, run) => {
    const { operation, result } = lastReply(run);
    return (
      operation.op === 'multi' &&
      result?.op === 'multi' &&
      operationText(operation.ops[result.results.findIndex(({ error }) => error !== 'OK')]!) === request
    );
  },
  'own-part': ({ request }, run) => operationText(lastReply(run).operation).includes(request),
  'empty-queue': ({ path }, run) => childrenAt(run, path, Infinity).length === 0,
  barrier: ({ path, size, present }, run) => present < size && childrenAt(run, path, Infinity).length === present,
  queued: ({ path, client }, run) =>
    run.treeAt(Infinity).has(path) && run.find('client-waits', client).at(-1)!.note.before === path,
};

export const CAUSE_CHECKS = { ...SERVER_CHECKS, ...ACK_CHECKS, ...CLIENT_CHECKS, ...ZNODE_CHECKS };
