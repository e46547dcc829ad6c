/**
 * Warns about a fault on packets that hit something other than the script's next request. Opening a session is a write
 * too, and a slow follower still exchanges packets about a write after its client has the reply.
 */

import { notesOf, type ActionNote, type EventNote } from '../../actions/note.ts';
import { establishedLeader } from '../../actions/server-ref.ts';
import { peek } from '../../base/parts.ts';
import type { Zxid } from '../../base/zxid.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { findWorkingQuorum, isRunning } from '../../ensemble/health.ts';
import { cargoOf, findCargo, opensSession, type Cargo } from '../../ensemble/packet-cargo.ts';
import { clientView } from '../../ensemble/views.ts';
import { linkOf } from '../../kernel/link-index.ts';
import { isBlocking, makesLate, type CaughtNote } from '../../kernel/network-note.ts';
import type { MessageRule } from '../../kernel/network-state.ts';
import type { World } from '../../kernel/world.ts';
import type { Scenario, ScriptLine } from '../../scenario/parse-scenario.ts';
import { valueAt } from '../../scenario/yaml-text.ts';
import { canConnect } from '../conditions/first-sessions.ts';
import { isOptional } from './armed-faults.ts';
import { waitForClients } from './client-warnings.ts';
import { lineBefore, type RunWarning } from './warning.ts';

/** A script's fault, and how things stood when its line ran. */
interface Fault {
  readonly id: number;
  readonly line: ScriptLine;
  /**
   * The names of the clients that a wait before the line could have waited for, and the nodes of those that lacked a
   * connection.
   */
  readonly awaitable: readonly string[];
  readonly connecting: readonly number[];
  /** Whether the script's next step is a request. Otherwise, the fault may well be meant for an earlier one. */
  readonly precedesRequest: boolean;
  /** The working quorum, and its latest commit. */
  readonly members: readonly number[];
  readonly committed: Zxid;
}

interface ArmedFault extends Fault, Pick<MessageRule, 'skip' | 'times'> {
  /** What to say if the fault is used up, because it has counted a packet that it wasn't meant for. */
  readonly warning: RunWarning | null;
}

/** A packet of a client's new session that a fault has caught, or that waits behind a caught one. */
interface StuckSession {
  readonly client: number;
  readonly since: number;
  readonly blocker: CaughtNote;
  readonly warning: RunWarning;
}

/** Immutable. */
export interface FaultWatch {
  readonly armed: readonly ArmedFault[];
  /** The caught packets that are still on their way; of those on one connection, only a fault's first. */
  readonly blockers: readonly { readonly fault: Fault; readonly note: CaughtNote }[];
  readonly stuck: readonly StuckSession[];
  readonly warnings: readonly RunWarning[];
}

export const NO_FAULTS_WATCHED: FaultWatch = { armed: [], blockers: [], stuck: [], warnings: [] };

const NOTICEABLE_US = 100_000;
const SETTLE = 'wait: 100ms';

/** Returns the watch with the fault that this action arms, if any. Call it for each action of a script's line. */
export function watchFault(
  watch: FaultWatch,
  scenario: Scenario,
  ensemble: Ensemble,
  line: ScriptLine,
  { action }: ActionNote,
): FaultWatch {
  if (action.type !== 'message-rule' || action.action === 'reset' || isOptional(line)) {
    return watch;
  }

  // Nobody wrote a hunt's lines, and a fault on the handshake is meant for a new session.
  if (line.place.line === 0 || action.match.packet?.startsWith('CONNECT') === true) return watch;

  const { world } = ensemble;
  const leader = establishedLeader(ensemble);
  const awaitable = ensemble.clients.filter(({ node }) => isAwaitable(ensemble, node));
  const next = scenario.lines
    .slice(scenario.lines.indexOf(line))
    .find(({ verb }) => verb !== line.verb && verb !== 'say');
  const fault: ArmedFault = {
    id: peek(world.parts, world.network).nextRule - 1,
    line,
    awaitable: nameClients(scenario, awaitable),
    connecting: awaitable.map(({ node }) => node).filter((node) => clientView(ensemble, node).state !== 'CONNECTED'),
    precedesRequest: next?.verb === 'operation' || next?.verb === 'workload',
    members: findWorkingQuorum(ensemble)?.members.map(({ node }) => node) ?? [],
    committed: leader === null ? 0 : peek(world.parts, leader.refs.leader).lastCommitted,
    skip: action.skip,
    times: action.times,
    warning: null,
  };

  return { ...watch, armed: [...watch.armed, fault] };
}

/** Returns the watch after the latest event. Call it for each event. */
export function followFaults(watch: FaultWatch, ensemble: Ensemble): FaultWatch {
  if (watch.armed.length + watch.blockers.length + watch.stuck.length === 0) return watch;

  const { record } = ensemble.world;
  const blockers = watch.blockers.filter(({ note }) => isBlocking(ensemble.world, note));
  const current = blockers.length === watch.blockers.length ? watch : { ...watch, blockers };
  const noted = notesOf(record).reduce((sofar, note) => followNote(sofar, ensemble.world, note), current);
  return record.effect?.type === 'send' || record.notes.length > 0 ? followPacket(noted, ensemble) : noted;
}

/** Returns the warnings so far. A session that's still stuck when the run `isOver` counts too. */
export function misspentFaultWarnings({ warnings, stuck }: FaultWatch, isOver: boolean): RunWarning[] {
  return [...warnings, ...(isOver ? stuck.map(({ warning }) => warning) : [])];
}

function followNote(watch: FaultWatch, world: World, note: EventNote): FaultWatch {
  if (note.type === 'packet-caught' && makesLate(note)) {
    const fault = watch.armed.find(({ id }) => id === note.rule);
    const { blockers } = watch;
    const isFirst = !blockers.some(
      (each) => each.note.rule === note.rule && each.note.link === note.link && each.note.side === note.side,
    );
    return fault === undefined || !isFirst ? watch : { ...watch, blockers: [...blockers, { fault, note }] };
  }

  if (note.type !== 'client-session' && note.type !== 'node-down') return watch;

  // A client that gets its session while the packet still waits didn't need that connection.
  const own = watch.stuck.filter(({ client }) => client === world.record.node);
  const delayed = own.filter(({ since, blocker }) => world.now - since >= NOTICEABLE_US && !isBlocking(world, blocker));
  const stuck = watch.stuck.filter((each) => !own.includes(each));
  return own.length === 0
    ? watch
    : { ...watch, stuck, warnings: [...watch.warnings, ...delayed.map(({ warning }) => warning)] };
}

function followPacket(watch: FaultWatch, ensemble: Ensemble): FaultWatch {
  const { world } = ensemble;
  const { rules } = peek(world.parts, world.network);
  const counting = watch.armed.filter(
    (fault) => !rules.some(({ id, skip, times }) => id === fault.id && skip === fault.skip && times === fault.times),
  );
  const sent = readSentPacket(ensemble, counting.length > 0, watch);

  const warnings = [...watch.warnings];
  const armed = watch.armed.flatMap((fault) => {
    if (!counting.includes(fault)) return fault;

    const rule = rules.find(({ id }) => id === fault.id);
    // Without a packet, it was `calm` or the end of a `for`.
    const warning = sent === null ? null : (fault.warning ?? describeMiscount(ensemble, fault, sent));
    if (warning !== null && (rule === undefined || fault.skip > 0)) warnings.push(warning);
    return rule === undefined ? [] : { ...fault, skip: rule.skip, times: rule.times, warning };
  });
  if (sent === null) return counting.length === 0 ? watch : { ...watch, armed };

  return { ...watch, armed, warnings, stuck: [...watch.stuck, ...findStuckSession(watch, ensemble, sent)] };
}

interface SentPacket extends Cargo {
  readonly link: number;
  readonly ends: readonly number[];
  /** The simulated client whose new session it's about. */
  readonly newcomer: number | undefined;
}

/** Returns null unless the event sent a packet that a fault counted, or that may be behind a caught one. */
function readSentPacket({ world, clients }: Ensemble, isCounted: boolean, { blockers }: FaultWatch): SentPacket | null {
  const { effect } = world.record;
  const link = effect?.type === 'send' ? linkOf(world, effect.link) : null;
  if (effect?.type !== 'send' || link === null || !(isCounted || blockers.some(({ note }) => note.link === link.id))) {
    return null;
  }

  const cargo = findCargo(world, link, effect.packet);
  const newcomer = opensSession(effect.packet, cargo)
    ? clients.find(({ node }) => node === cargo.client)?.node
    : undefined;
  return { ...cargo, link: link.id, ends: link.ends.map(({ node }) => node), newcomer };
}

function describeMiscount(ensemble: Ensemble, fault: Fault, { txn, ends, newcomer }: SentPacket): RunWarning | null {
  const { line, precedesRequest, members, committed } = fault;
  if (valueAt(line, ['value', 'zxid']) !== undefined) return null;

  const isLeftOver = txn !== undefined && txn.zxid <= committed && ends.every((node) => members.includes(node));
  if (!isLeftOver && newcomer !== undefined) {
    return adviseWait(ensemble, fault, newcomer, 'was used up by a new session, which is a write too');
  }

  if (!isLeftOver || (!precedesRequest && txn.body.type !== 'createSession')) return null;

  const earlier = txn.body.type === 'createSession' ? 'a new session' : 'an earlier write';
  const text = `"${line.text}" was used up by ${earlier}, which a follower hadn't finished. Add "${SETTLE}" before it, or longer with slow disks or links`;
  return { kind: 'too-early', text, place: line.place, advisedLines: [lineBefore(line, SETTLE)] };
}

function findStuckSession(
  { blockers, stuck }: FaultWatch,
  ensemble: Ensemble,
  { link, newcomer }: SentPacket,
): StuckSession[] {
  const { world } = ensemble;
  if (newcomer === undefined || clientView(ensemble, newcomer).state === 'CONNECTED') return [];

  const found = blockers.find(
    ({ note }) => note.link === link && note.sender === world.record.node && isBroadcast(note),
  );
  if (found === undefined || stuck.some(({ client, blocker }) => client === newcomer && blocker === found.note)) {
    return [];
  }

  const warning = adviseWait(
    ensemble,
    found.fault,
    newcomer,
    'held up a new session, because later packets wait behind a caught one',
  );

  return [{ client: newcomer, since: world.now, blocker: found.note, warning }];
}

/** Whether the packet is ordinary traffic. Holding up an election or a synchronization is meant to keep clients waiting. */
function isBroadcast(note: CaughtNote): boolean {
  return cargoOf(note).txn !== undefined || note.packet === 'REQUEST' || note.packet === 'PING';
}

function adviseWait(
  ensemble: Ensemble,
  { line, awaitable, connecting }: Fault,
  client: number,
  problem: string,
): RunWarning {
  const warning = (advice: string): RunWarning => ({
    kind: 'too-early',
    text: `"${line.text}" ${problem}. ${advice}`,
    place: line.place,
  });

  if (!connecting.includes(client)) {
    const wait = waitForClients([clientView(ensemble, client).name]);
    return warning(
      `Open that session first, and add "${wait}" before the fault. If that's intended, add "optional: true"`,
    );
  }

  // A client gets its session before the slower followers have acked it.
  const waits = [waitForClients(awaitable), ...(valueAt(line, ['value', 'type']) === 'ACK' ? [SETTLE] : [])];
  const advice = `Add ${waits.map((wait) => `"${wait}"`).join(' and ')} before it`;
  return { ...warning(advice), advisedLines: waits.map((wait) => lineBefore(line, wait)) };
}

function isAwaitable(ensemble: Ensemble, node: number): boolean {
  // The script's first lines run before any process has started.
  if (ensemble.world.now === 0) {
    return ensemble.spec.clients[ensemble.clients.findIndex((each) => each.node === node)]?.comesLater !== true;
  }

  return isRunning(ensemble.world, node) && clientView(ensemble, node).state !== 'CLOSED' && canConnect(ensemble, node);
}

/** Returns the clients' names, and a whole group's name for its members. Which of them are late depends on the seed. */
function nameClients({ document }: Scenario, clients: readonly { readonly name: string }[]): string[] {
  const names = new Set(clients.map(({ name }) => name));
  const declared = document.clients ?? [];
  const incomplete = new Set(declared.filter(({ name }) => !names.has(name)).map(({ group }) => group));

  return [
    ...new Set(
      declared
        .filter(({ name }) => names.has(name))
        .map(({ name, group = name }) => (incomplete.has(group) ? name : group)),
    ),
  ];
}
