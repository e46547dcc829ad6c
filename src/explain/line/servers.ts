/** Explains the state of the servers: why there's no quorum, why one is outside it, or why another one leads. */

import type { EventNote } from '../../actions/note.ts';
import { establishedLeader } from '../../actions/server-ref.ts';
import { peek } from '../../base/parts.ts';
import type { ExitReason } from '../../base/step.ts';
import type { Ensemble, ServerHandle } from '../../ensemble/ensemble.ts';
import { findWorkingQuorum, isQuorum, isQuorumPossible, isRunning, listVoters } from '../../ensemble/health.ts';
import { currentServers, processStatus, serverAt, serverContextOf, serverView } from '../../ensemble/views.ts';
import { canRoundTrip, isBlocked } from '../../kernel/link-path.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import { describeLeaveReason } from '../../text/narration/left-role.ts';
import { timeoutText } from '../../text/time.ts';
import type { CausalStep } from '../../view/causes/evidence.ts';
import { cutsAmong, faultsOn, proveRemoval, type Proof } from '../../view/causes/proofs.ts';
import { findOutsiderReason } from '../../view/end-state.ts';
import { processStateOf } from '../../view/facts/processes.ts';
import { membersOf } from '../../zookeeper/zab/quorum-config.ts';
import { decisive, faultsAmong, isCut, stepOf, stepsWhere, type Account } from './account.ts';
import { causeOf, type Cause, type Prospect } from './cause.ts';
import { explainHoldup } from './holdup.ts';
import { findNotes, type Scene } from './record.ts';
import type { Stop } from './wordings/servers.ts';

const OBSTACLE_NOTES: readonly string[] = [
  'refused-to-start',
  'name-unresolved',
  'bind-failed',
  'bind-abandoned',
  'epoch-refused',
];

/**
 * The faults and leaders of the ensemble since event `since`. Only `subjects` and leaders are shown leaving their
 * roles.
 */
export function quorumHistory(scene: Scene, subjects: readonly number[] = [], since = 0): CausalStep[] {
  const leaders = findNotes(scene, 'established').filter(
    ({ event }, i, all) => event >= since || (all[i + 1]?.event ?? Infinity) >= since,
  );
  const changes = stepsWhere(scene, (note, { node, event }) => {
    if (event < since) return false;
    if (note.type === 'left-role') {
      return note.why !== 'stopped' && (note.role === 'LEADING' || subjects.includes(node));
    }
    if (note.type === 'client-returned') return note.operation.op === 'reconfig';
    return OBSTACLE_NOTES.includes(note.type);
  });

  const servers = scene.ensemble.servers.map(({ node }) => node);
  const elections = leaders.map((each) => stepOf(scene, each));
  return [...faultsAmong(scene, servers, since), ...elections, ...elections.slice(-1).map(decisive), ...changes];
}

/**
 * Why no leader can commit. Null if one can, or if that's unknown. If several servers would do as an example, it names
 * `subject`.
 */
export function explainNoQuorum(scene: Scene, subject?: ServerHandle): Cause | null {
  const { ensemble } = scene;
  if (findWorkingQuorum(ensemble) !== null) return null;

  const servers = currentServers(ensemble);
  const running = servers.filter(({ node }) => isRunning(ensemble.world, node));
  const [first] = running;
  if (isQuorumPossible(ensemble)) return explainVacancy(scene, running, subject);

  const stops = (some: readonly ServerHandle[]): Proof =>
    some.flatMap(({ node }) => explainStopped(scene, [node])?.blames ?? []);
  if (first === undefined) return causeOf('none-running', {}, { blames: stops(servers) });

  const { voters, groups } = membersOf(serverContextOf(ensemble, first.node)).verifier;
  const voting = ensemble.servers.filter(({ sid }) => voters.includes(sid));
  const cuts = cutsAmong(
    scene,
    running.map(({ node }) => node),
  );
  if (groups !== undefined) return causeOf('too-few-groups', {}, { blames: [...stops(voting), ...cuts] });

  const up = voting.filter((each) => running.includes(each)).length;
  const size = { voters: voters.length, quorum: Math.floor(voters.length / 2) + 1 };
  if (up >= size.quorum) {
    // Without a cut, something else is in the way, such as a pending configuration.
    if (cuts.length === 0) return null;

    const faults = findNotes(scene, 'acted').filter(({ event }) => cuts.some((cut) => cut === event));
    const isPartition = faults.every(({ note }) => note.action.type === 'partition');
    return causeOf('split', { ...size, isPartition }, { blames: cuts });
  }

  const stopped = voting.flatMap(({ name, node }) => {
    const how = findStop(scene, node);
    return how === null ? [] : { name, how };
  });
  const nonVoters = running.filter((each) => !voting.includes(each)).map(({ name }) => name);
  return causeOf('too-few-voters', { ...size, running: up, stopped, nonVoters }, { blames: stops(voting) });
}

/** Why there's no leader, although enough servers are in contact: something is in their way, or it's a matter of time. */
function explainVacancy(scene: Scene, running: readonly ServerHandle[], subject?: ServerHandle): Cause | null {
  const { ensemble } = scene;
  const unnoticed = [subject, ...listVoters(ensemble, running)]
    .map((each) => each && explainUnnoticedLoss(scene, each))
    .find(Boolean);
  const obstacle = explainFullDisks(scene, running) ?? unnoticed ?? explainFailedTerms(scene);
  if (obstacle !== null) return obstacle;

  const leader = establishedLeader(ensemble);
  if (ensemble.servers.length === 1 || (leader !== null && running.includes(leader))) return null;

  const prospect: Prospect = { from: ensemble, isOver: (later) => findWorkingQuorum(later) !== null };
  const holdup = explainHoldup(scene, prospect);
  if (holdup !== null) return holdup;

  const winners = running.filter(({ node }) => serverView(ensemble, node).state === 'LEADING');
  const [winner] = winners;
  if (winner === undefined) {
    return causeOf('electing', { isFirst: findNotes(scene, 'established').length === 0 }, { prospect });
  }

  const hasLed = peek(ensemble.world.parts, winner.refs.leader).quorumFormed;
  return hasLed || winners.length > 1 ? null : causeOf('forming', { server: winner.name }, { prospect });
}

function explainFullDisks(scene: Scene, running: readonly ServerHandle[]): Cause | null {
  const { ensemble } = scene;
  const { world } = ensemble;
  const full = listVoters(ensemble, running).filter(
    ({ node }) => peek(world.parts, nodeOf(world, node).disk).faults.full,
  );
  const [first] = full;
  const others = currentServers(ensemble).filter(
    (each) => !full.includes(each) && (running.includes(each) || processStatus(world, each.node) === 'starting'),
  );
  if (first === undefined || isQuorum(ensemble, first, others)) return null;

  const blames = full.flatMap(({ node }) => faultsOn(scene, node, ['disk']));
  const writable = listVoters(ensemble, currentServers(ensemble)).filter((each) => !full.includes(each));

  // The stopped voters matter only if they would have made up for the full disks.
  const stopped = isQuorum(ensemble, first, writable) ? writable.filter((each) => !others.includes(each)) : [];
  return causeOf(
    'full-disks',
    { servers: full.map(({ name }) => name), stopped: stopped.map(({ name }) => name) },
    { blames },
  );
}

/** Why a learner still follows a leader that's gone, or null. A silent leader is missed only after syncLimit. */
function explainUnnoticedLoss(scene: Scene, { name, node, refs }: ServerHandle): Cause | null {
  const { ensemble } = scene;
  const { world } = ensemble;
  const { state, serving } = peek(world.parts, refs.peer);
  const leader = ensemble.servers.findLast(({ sid }) => sid === peek(world.parts, refs.learner).leader);
  if ((state !== 'FOLLOWING' && state !== 'OBSERVING') || !serving || leader === undefined) return null;

  const process = processStateOf(world, leader.node);
  // A killed leader's connections are closed at once, unless the network hides that.
  if ((process === 'running' || process === 'down') && canRoundTrip(world, node, leader.node)) return null;

  // A learner that still gets the leader's pings has no reason to give up. It's the leader that waits.
  const cut = isBlocked(world, leader.node, node) ? 'cut-off' : 'unheard';
  const how = process === 'running' || process === 'unstarted' ? cut : process;
  const blames = [...faultsOn(scene, leader.node, ['down', 'off', 'paused']), ...cutsAmong(scene, [node, leader.node])];
  const facts = { leader: leader.name, follower: name, how, syncLimitUs: syncLimitOf(ensemble, node) } as const;
  return causeOf('silent-leader', facts, { blames, prospect: untilRoleEnds(ensemble, node) });
}

/** Why a server that has won elections since the last fault or repair never got to lead; null if there's none. */
function explainFailedTerms(scene: Scene): Cause | null {
  const wins = findNotes(scene, 'elected');
  const established = findNotes(scene, 'established').at(-1)?.event ?? 0;
  const changed = lastFaultChange(scene);
  const terms = findNotes(scene, 'left-role').filter(({ event, node, note }) => {
    if (note.role !== 'LEADING' || event < changed) return false;
    return (wins.findLast((each) => each.node === node && each.event < event)?.event ?? 0) > established;
  });

  const last = terms.at(-1);
  if (last === undefined) return null;

  const { why } = last.note;
  const times = terms.length - 1 - terms.findLastIndex(({ node, note }) => node !== last.node || note.why !== why);
  const hasWonAgain = serverView(scene.ensemble, last.node).state === 'LEADING';
  const reason = describeLeaving(last.note);
  return causeOf('failed-terms', { server: scene.names.node(last.node), times, reason, hasWonAgain });
}

function lastFaultChange({ evidence }: Scene): number {
  return evidence.faultSnapshots.findLast(({ action }) => action !== null)?.event ?? 0;
}

function describeLeaving(note: Extract<EventNote, { type: 'left-role' }>): string {
  const { limit } = note;
  return describeLeaveReason(note) + (limit === undefined ? '' : ` (${limit.name} is ${timeoutText(limit.ms)})`);
}

function syncLimitOf(ensemble: Ensemble, node: number): number {
  const { syncLimit, tickUs } = serverContextOf(ensemble, node).config;
  return syncLimit * tickUs;
}

function untilRoleEnds(from: Ensemble, node: number): Prospect {
  return { from, isOver: (later) => !serverView(later, node).serving };
}

/**
 * Why the first of these processes that does nothing doesn't, together with those that share its state. Null if all are
 * running.
 */
export function explainStopped(scene: Scene, nodes: readonly number[]): Cause | null {
  const stops = nodes.map((node) => findStop(scene, node));
  // One that's starting will soon be running.
  const how = stops.find((each) => each !== null && each !== 'starting') ?? stops.find((each) => each !== null);
  if (how === undefined) return null;

  const exits = nodes.map((node) => (how === 'exited' ? findFatalExit(scene, node) : null));
  const exit = exits[stops.indexOf(how)] ?? null;
  const alike = nodes.filter((_, i) => stops[i] === how && exits[i] === exit);
  const kinds = how === 'exited' || how === 'refused' ? (['disk'] as const) : (['down', 'off', 'paused'] as const);
  const blames = alike.flatMap((node) =>
    how === 'removed' ? proveRemoval(scene, node) : faultsOn(scene, node, kinds),
  );
  return causeOf('stopped', { names: alike.map(scene.names.node), how, exit }, { blames });
}

export function findStop(scene: Scene, node: number): Stop | null {
  const { ensemble } = scene;
  // A real application has no simulated process.
  if (ensemble.world.nodes[node] === undefined) return null;

  const state = processStateOf(ensemble.world, node);
  if (state === 'running') return processStatus(ensemble.world, node) === 'starting' ? 'starting' : null;
  if (state !== 'down' && state !== 'off') return state;

  const refusal = findNotes(scene, 'refused-to-start', node).at(-1);
  if (refusal !== undefined && refusal.event > (findNotes(scene, 'node-up', node).at(-1)?.event ?? 0)) return 'refused';
  return findFatalExit(scene, node) === null ? 'down' : 'exited';
}

/** Why the process last went down; null unless it exited without being asked to. */
function findFatalExit(scene: Scene, node: number): ExitReason | null {
  const down = findNotes(scene, 'node-down', node).at(-1)?.note;
  return down?.how === 'exit' && down.why !== 'stopped' ? down.why : null;
}

/** Why a server isn't working with a leader; null if it is, or if that's unknown. */
export function explainOutage(scene: Scene, node: number): Cause | null {
  const { ensemble } = scene;
  const stopped = explainStopped(scene, [node]);
  if (stopped !== null) return stopped;

  const quorum = findWorkingQuorum(ensemble);
  const server = serverAt(ensemble, node);
  if (quorum === null) return explainLoneliness(scene, server) ?? explainNoQuorum(scene, server);
  if (quorum.members.includes(server)) return null;

  const { state, serving, currentEpoch } = serverView(ensemble, node);
  const cuts = cutsAmong(scene, [node, quorum.leader.node]);
  if (state === 'LEADING' && serving) {
    return causeOf('deposed', { server: server.name, epoch: currentEpoch }, { blames: cuts });
  }

  const why = findOutsiderReason(ensemble, server, quorum.leader);
  const facts = { server: server.name, why };
  if (why === 'cut-off') return causeOf('outsider', facts, { blames: cuts });
  if (why === 'full-disk') return causeOf('outsider', facts, { blames: faultsOn(scene, node, ['disk']) });

  if (why === 'own-name' || why === 'leader-name') {
    return causeOf('outsider', facts, {
      blames: faultsOn(scene, why === 'own-name' ? node : quorum.leader.node, ['dns']),
    });
  }

  // It's about to notice that its leader is gone.
  if (
    serving &&
    state !== 'LOOKING' &&
    why === 'looking' &&
    currentEpoch === serverView(ensemble, quorum.leader.node).currentEpoch
  ) {
    return null;
  }

  const prospect: Prospect = { from: ensemble, isOver: (later) => serverView(later, node).serving };
  return causeOf('outsider', { ...facts, ...findRepeatedFailure(scene, node) }, { prospect });
}

/**
 * Returns why a learner's last two attempts with this leader ended, if they ended alike and no fault or repair has come
 * since.
 */
function findRepeatedFailure(scene: Scene, node: number): { readonly failure: string } | null {
  const since = Math.max(lastFaultChange(scene), findNotes(scene, 'established').at(-1)?.event ?? 0);
  const attempts = findNotes(scene, 'left-role', node).filter(
    ({ event, note }) => event > since && note.role !== 'LEADING',
  );
  const [before, last] = attempts.slice(-2);
  return last !== undefined && before?.note.why === last.note.why ? { failure: describeLeaving(last.note) } : null;
}

/** Returns a cause if the server can reach no other. It then stays outside, whatever the rest of them do. */
function explainLoneliness(scene: Scene, { name, node }: ServerHandle): Cause | null {
  const { ensemble } = scene;
  const others = currentServers(ensemble).filter((each) => each.node !== node);
  if (others.length === 0 || !others.every((each) => isCut(scene, node, each.node))) return null;
  return causeOf('alone', { server: name }, { blames: others.flatMap((each) => cutsAmong(scene, [node, each.node])) });
}

/**
 * Explains a line that needs a leader, or needs these servers to work with one. Their own trouble comes first, since a
 * leader wouldn't end it.
 */
export function accountForOutage(scene: Scene, unmet: readonly number[] = []): Account {
  const reasons = unmet.flatMap((node) => explainOutage(scene, node) ?? []);
  const lasting = reasons.find(({ kind }) => kind === 'alone') ?? reasons.find(({ prospect }) => prospect === null);
  return {
    cause: explainStopped(scene, unmet) ?? lasting ?? reasons[0] ?? explainNoQuorum(scene),
    steps: quorumHistory(scene, unmet),
  };
}

/** The voters that work with the leader, if `node` does too. */
export function listFellowVoters({ ensemble }: Scene, node: number): string[] | null {
  const members = findWorkingQuorum(ensemble)?.members ?? [];
  return members.some((each) => each.node === node) ? listVoters(ensemble, members).map(({ name }) => name) : null;
}

/** Explains a line that needs another leader, or only needs this one to step down. */
export function accountForLastingLeader(scene: Scene, needsSuccessor = true): Account {
  const { ensemble } = scene;
  const leader = establishedLeader(ensemble);
  const steps = quorumHistory(scene);
  if (leader === null) return accountForOutage(scene);

  const { name: server, node } = leader;
  const voters = findWorkingQuorum(ensemble)?.leader.node === node ? listFellowVoters(scene, node) : null;
  if (voters !== null) return { cause: explainHoldup(scene) ?? causeOf('lasting-leader', { server, voters }), steps };
  if (needsSuccessor) return { cause: explainNoQuorum(scene), steps };

  const links = { prospect: untilRoleEnds(ensemble, node) };
  const unaware = causeOf('unaware-leader', { server, syncLimitUs: syncLimitOf(ensemble, node) }, links);
  return { cause: isRunning(ensemble.world, node) ? unaware : causeOf('paused-leader', { server }), steps };
}

/** Explains a line that needs `wanted` to lead. */
export function accountForElection(scene: Scene, wanted: number): Account {
  const { ensemble, names } = scene;
  const leader = findWorkingQuorum(ensemble)?.leader;
  const won = leader && findNotes(scene, 'elected', leader.node).at(-1);
  const steps = quorumHistory(scene, [wanted]);
  const server = names.node(wanted);
  if (serverView(ensemble, wanted).state === 'OBSERVING') {
    return { cause: causeOf('wrong-role', { server, isObserver: true }), steps };
  }

  const outage = explainOutage(scene, wanted);
  // Trouble that began after the election didn't decide it.
  if (won !== undefined && outage?.kind === 'outsider' && (outage.blames[0] ?? 0) > won.event) {
    return accountForLastingLeader(scene);
  }

  if (leader === undefined || won === undefined || outage !== null) return accountForOutage(scene, [wanted]);
  const [own, winning] = [wanted, leader.node].map((node) => findNotes(scene, 'election-started', node).at(-1));
  if (own === undefined || winning === undefined || leader.node === wanted) return { cause: null, steps };

  const rivals = { server, leader: leader.name };
  if (own.event > won.event) return { cause: causeOf('joined-late', rivals), steps };

  const [mine, theirs] = [own.note.vote, winning.note.vote];
  const isComparable = theirs.peerEpoch === mine.peerEpoch;
  if (isComparable && theirs.zxid > mine.zxid) {
    return {
      cause: causeOf('newer-zxid', { ...rivals, own: names.zxid(mine.zxid), winning: names.zxid(theirs.zxid) }),
      steps,
    };
  }

  return {
    cause: causeOf('elected', {
      ...rivals,
      isById: isComparable && theirs.zxid === mine.zxid && theirs.leader > mine.leader,
    }),
    steps,
  };
}
