/**
 * I-STUCK: nothing keeps waiting while nothing holds it up. The other liveness checks measure the time since the last
 * fault, so they're silent as long as any server is down or any link is cut. This one looks at the present state of
 * just the processes and connections that the work needs.
 *
 * Exercised by a look at a request that such a quorum has to answer.
 */

import type { EventNote } from '../../actions/note.ts';
import { unreachable } from '../../base/assert.ts';
import { joinWithAnd } from '../../base/english.ts';
import { peek } from '../../base/parts.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { clientRefAt } from '../../ensemble/memory.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { specOfServer } from '../../ensemble/server-program.ts';
import { limitsRequests } from '../causes/client-failures.ts';
import { hangLimitUs } from '../causes/fresh-sessions.ts';
import {
  awaitsHinderedOldVoter,
  findUnhinderedServers,
  findWorkingServers,
  hasWorkingConnection,
  runningServers,
} from '../causes/hindrances.ts';
import { canAskWorkingServers, maxConnectingUs } from '../causes/joining.ts';
import { haveSettingsConflict } from '../causes/mixed-settings.ts';
import { canSettingsCauseTimeouts } from '../causes/recent-faults.ts';
import type { CheckState } from '../check-state.ts';
import type { NoteOrigin } from '../fact.ts';
import type { FaultWindows } from '../ghost/fault-windows.ts';
import { sidOfNode, type ClientGhost, type ServerGhost } from '../ghost/ghost.ts';
import type { PropertyMemory } from '../memory.ts';
import { defineInvariant } from '../property.ts';

type Finding =
  | {
      readonly property: 'I-STUCK';
      readonly kind: 'locked-out';
      readonly operands: { readonly sid: number; readonly leader: number };
    }
  | {
      readonly property: 'I-STUCK';
      readonly kind: 'unanswered';
      readonly operands: { readonly client: string; readonly sid: number };
    }
  | {
      readonly property: 'I-STUCK';
      readonly kind: 'no-leader';
      readonly operands: { readonly sids: readonly number[] };
    };

/** Something that has looked the same at every look since `since`. */
interface Wait {
  readonly what: string;
  readonly since: number;
  /** The longest delay that any of those looks could explain. */
  readonly excusedUs: number;
}

interface Waits {
  lookAt: number;
  /** The faults at the last look. One that came and went between two looks restarts every wait. */
  faults: FaultWindows | null;
  /** By the node of the client or server, or ELECTION. */
  open: ReadonlyMap<number, Wait>;
  /** When each process last started, by node. */
  startedAt: Readonly<Record<number, number>>;
}

const ELECTION = -1;
const NO_WAITS: Waits['open'] = new Map();
const LOOK_INTERVAL_US = 50_000;
/**
 * A server doubles the pause between its votes (ELEC-13), so the pause is at most its age. Finding and replacing dead
 * connections can take four doublings.
 */
const BACKOFF_PER_AGE = 16;

const memory: PropertyMemory<Waits> = {
  make: () => ({ lookAt: 0, faults: null, open: NO_WAITS, startedAt: {} }),
  copy: (waits) => ({ ...waits }),
  key: null,
};

export const stuckInvariant = defineInvariant({
  id: 'I-STUCK',
  isOptional: true,
  isHunted: true,
  statement:
    'while nothing holds up a quorum, it elects a leader and answers every request that reaches it, however recent the last fault',
  exercisedBy: 'a request is open while its connection and a quorum are intact',
  memory,
  types: ['node-up'],
  onNote: recordStart,
  onEvent: lookPeriodically,
  sentence,
});

function recordStart(_check: CheckState, _note: EventNote, { node, at }: NoteOrigin, waits: Waits): Finding | null {
  waits.startedAt = { ...waits.startedAt, [node]: at };
  return null;
}

function lookPeriodically(check: CheckState, ensemble: Ensemble, waits: Waits): Finding | null {
  const { now } = ensemble.world;
  if (now < waits.lookAt) return null;

  waits.lookAt = now + LOOK_INTERVAL_US;
  if (canSettingsCauseTimeouts(ensemble.spec) || haveSettingsConflict(ensemble, check.ghost)) return null;

  const before = waits.faults === check.ghost.faults ? waits.open : NO_WAITS;
  const open = new Map<number, Wait>();
  waits.faults = check.ghost.faults;
  waits.open = open;
  const waitedUs: Stopwatch = (key, what, excusedUs = 0) => {
    const known = before.get(key);
    const wait =
      known?.what === what
        ? { ...known, excusedUs: Math.max(known.excusedUs, excusedUs) }
        : { what, since: now, excusedUs };
    open.set(key, wait);
    return now - wait.since - wait.excusedUs;
  };

  const { servers, maxEstablished } = check.ghost;
  const leader = servers.find((each) => each?.up === true && isServingLeader(each) && each.ledEpoch === maxEstablished);
  if (leader === undefined) return checkElection(check, ensemble, waitedUs);
  return checkRequests(check, ensemble, leader, waitedUs) ?? checkJoining(check, ensemble, leader, waits, waitedUs);
}

/** Returns how long `key` has been waiting for the same thing, beyond the time that's excused. */
type Stopwatch = (key: number, what: string, excusedUs?: number) => number;

function isServingLeader({ state, zabState }: ServerGhost): boolean {
  return state === 'LEADING' && zabState === 'BROADCAST';
}

/** An election may first have to wait out the timeouts of earlier ones, so it gets as long as I-LIVE allows. */
function checkElection({ ghost, live }: CheckState, ensemble: Ensemble, waitedUs: Stopwatch): Finding | null {
  const sids = findUnhinderedServers(ghost, ensemble)?.map(({ sid }) => sid);
  if (sids === undefined || waitedUs(ELECTION, `${ghost.maxEstablished} ${sids.join()}`) <= live.withinUs) return null;
  return { property: 'I-STUCK', kind: 'no-leader', operands: { sids } };
}

/** A server that can reach a working quorum finds its leader. Once all faults have ended, that's I-LIVE's concern. */
function checkJoining(
  { ghost, live }: CheckState,
  ensemble: Ensemble,
  leader: ServerGhost,
  waits: Waits,
  waitedUs: Stopwatch,
): Finding | null {
  const { reader } = ghost;
  if (live.phase !== 'faults' || reader === null) return null;

  const looking = runningServers(ghost).filter(({ state }) => state === 'LOOKING');
  const working = looking.length === 0 ? null : findWorkingServers(ghost, ensemble, leader);
  if (working === null) return null;

  for (const server of looking) {
    const { node, sid } = server;
    const { state, verifier } = reader.election(node);
    if (!verifier.voters.includes(leader.sid) || !canAskWorkingServers(ghost, ensemble, server, working)) continue;

    // The first vote after a delay may come as late again.
    const connectingUs = 2 * maxConnectingUs(ensemble, [server, ...working]);
    const lateUs = waitedUs(node, `${leader.ledEpoch} ${state.logicalclock} ${waits.startedAt[node]}`, connectingUs);
    const ageUs = (waits.open.get(node)?.since ?? Infinity) - (waits.startedAt[node] ?? 0);
    if (lateUs > hangLimitUs(reader.spec) + Math.min(live.withinUs, BACKOFF_PER_AGE * ageUs)) {
      return { property: 'I-STUCK', kind: 'locked-out', operands: { sid, leader: leader.sid } };
    }
  }

  return null;
}

function checkRequests(
  { ghost, counts }: CheckState,
  ensemble: Ensemble,
  leader: ServerGhost,
  waitedUs: Stopwatch,
): Finding | null {
  const { world, spec } = ensemble;
  const waiting = ghost.clients.filter(
    (client): client is ClientGhost => client !== undefined && client.server !== -1 && client.calls.size > 0,
  );
  const working = waiting.length === 0 ? null : findWorkingServers(ghost, ensemble, leader);
  if (working === null || awaitsHinderedOldVoter(ensemble, leader, working)) return null;

  // A leader looks for a failed thread of its own every half tick.
  const limitUs = hangLimitUs(spec) + 500 * specOfServer(world, leader.node).zoo.tickTimeMs;
  // Behind RequestThrottler, a request also waits for those of other clients.
  const others = limitsRequests(spec) ? ghost.clients.map((client) => client?.lastXid).join() : '';
  for (const client of waiting) {
    if (!working.some(({ node }) => node === client.server) || !hasWorkingConnection(ensemble, client)) continue;
    counts['I-STUCK'] += 1;
    const { connection, pending } = peek(world.parts, clientRefAt(world, client.node));
    const [oldest] = client.calls.keys();
    if (
      waitedUs(client.node, `${leader.ledEpoch} ${connection} ${oldest} ${client.lastXid} ${pending.head} ${others}`) >
      limitUs
    ) {
      return {
        property: 'I-STUCK',
        kind: 'unanswered',
        operands: { client: client.name, sid: sidOfNode(ghost, client.server) },
      };
    }
  }

  return null;
}

function sentence(f: Finding, w: NameLookup): string {
  switch (f.kind) {
    case 'unanswered':
      return `${f.operands.client} got no reply from ${w.server(f.operands.sid)}, even though that server and a quorum were connected and nothing held them up`;
    case 'locked-out':
      return `${w.server(f.operands.sid)} is still looking for a leader, even though it can reach ${w.server(f.operands.leader)} and its quorum, and nothing held them up`;
    case 'no-leader':
      return `${joinWithAnd(f.operands.sids.map(w.server))} elected no leader in time, even though they include a quorum and nothing held them up`;
    default:
      return unreachable(f);
  }
}
