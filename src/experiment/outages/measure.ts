/** Plays one run of a map, and keeps what its cell needs. */

import { notesOf } from '../../actions/note.ts';
import { lastFaultEndsAt } from '../../actions/timed-faults.ts';
import { hashText } from '../../base/hash.ts';
import type { Ensemble, ServerHandle } from '../../ensemble/ensemble.ts';
import {
  canLog,
  findCommittingQuorum,
  findWorkingQuorum,
  hasConnectedMajority,
  isCommitPossible,
  isRunning,
} from '../../ensemble/health.ts';
import { currentServers } from '../../ensemble/views.ts';
import { isBlocked } from '../../kernel/link-path.ts';
import type { PropertyId } from '../../properties/catalog.ts';
import { scriptStateOf } from '../../simulation/driver.ts';
import { failsRun } from '../../simulation/outcome.ts';
import { resumeRun } from '../../simulation/resume-run.ts';
import type { Run } from '../../simulation/run-scenario.ts';
import type { ScenarioSimulation } from '../../simulation/scenario-checker.ts';
import { advanceSimulation, openSimulation } from '../../simulation/simulation.ts';
import { findEndState } from '../../view/end-state.ts';
import {
  findStandstill,
  makeElectionHistory,
  recordElectionNote,
  type ElectionHistory,
  type Standstill,
} from '../../view/facts/standstill.ts';
import { findOpening, keepOpening, type PlayedOpenings } from './openings.ts';
import { awaitRecovery, EVENTS_MAX, readLimits, type Recovery } from './recovery.ts';

/** A server at the end of a run. */
export interface ServerVote {
  readonly name: string;
  readonly health: 'running' | 'stopped' | 'cannot-log';
  /** The leader that it works with, or else the one that it chose last. Null if it has neither. */
  readonly choice: string | null;
  /** Whether its packets reach that server. */
  readonly isHeard: boolean;
  readonly isInQuorum: boolean;
}

export interface OutageOutcome extends Omit<Recovery, 'status'> {
  /** `failed` means that a line of the script failed, so the run isn't the one that was asked for. */
  readonly status: Recovery['status'] | 'failed';
  /** Whether healthy voters that all reach each other form a quorum. */
  readonly hasMajority: boolean;
  /** Whether a link between two running servers is cut. */
  readonly hasCut: boolean;
  /** The sites that reach no server of a working quorum. */
  readonly sitesDown: readonly string[];
  readonly cause: Standstill | null;
  readonly votes: readonly ServerVote[];
  readonly leader: string | null;
  /** The running servers that don't work with that leader. */
  readonly outsideQuorum: readonly string[];
  readonly unmet: readonly string[];
  readonly violated: readonly PropertyId[];
  /** The number of events before the last fault. */
  readonly faultEvent: number;
  readonly events: number;
  readonly traceHash: string;
}

interface MeasureOptions {
  readonly onEvent?: (() => void) | undefined;
  /** What earlier runs have played. It saves time, and changes no outcome. */
  readonly openings?: PlayedOpenings;
}

/** The simulation can go on from where the outcome was taken. */
export function measureOutage(
  opened: Run,
  { onEvent, openings = new Map() }: MeasureOptions = {},
): { readonly outcome: OutageOutcome; readonly simulation: ScenarioSimulation } {
  const opening = findOpening(opened);
  const played = opening === null ? undefined : openings.get(opening.key);
  const run = played === undefined ? opened : resumeRun(opened, played.run);
  const history = played === undefined ? makeElectionHistory() : copyElectionHistory(played.history);
  const simulation = openSimulation(run, ({ world: { record } }) => {
    onEvent?.();
    for (const note of notesOf(record)) recordElectionNote(history, record.node, note);
  });

  if (opening !== null && played === undefined && playToLine(run, simulation, opening.line)) {
    keepOpening(openings, opening.key, { run: resumeRun(run, run), history: copyElectionHistory(history) });
  }

  // The script's last line is the wait after the faults.
  const { ensemble, monitor, scenario } = run;
  const hasStruck = playToLine(run, simulation, scenario.lines.length - 1);
  const faultEvent = ensemble.world.events - 1;
  const recovery: Recovery = hasStruck
    ? followFaults(run, simulation)
    : { status: 'cut-short', outageUs: 0, endUs: ensemble.world.now };
  const unmet = monitor.outcome.decided.filter(failsRun).map(({ text, found }) => `${text} (${found})`);
  const running = currentServers(ensemble).filter(({ node }) => isRunning(ensemble.world, node));

  const { leader, outsiders } = findEndState(ensemble, monitor.checker);

  const outcome: OutageOutcome = {
    ...recovery,
    status: unmet.length > 0 ? 'failed' : recovery.status,
    hasMajority: hasConnectedMajority(ensemble),
    hasCut: running.some((from) => running.some((to) => isBlocked(ensemble.world, from.node, to.node))),
    sitesDown: listSitesDown(ensemble),
    cause: recovery.status === 'down' ? findStandstill(ensemble, history) : null,
    votes: listVotes(ensemble, history),
    leader,
    outsideQuorum: outsiders.map(({ name }) => name),
    unmet,
    violated: [...new Set(monitor.checker.violations.map(({ property }) => property))],
    faultEvent,
    events: ensemble.world.events,
    traceHash: hashText(ensemble.world.hash),
  };
  return { outcome, simulation };
}

/** Returns whether the script has reached that line without a failure. */
function playToLine({ ensemble: { world }, monitor }: Run, simulation: ScenarioSimulation, line: number): boolean {
  const hasFailed = (): boolean => monitor.outcome.scriptDone || monitor.outcome.decided.some(failsRun);
  const stops = (): boolean => scriptStateOf(world).line >= line || hasFailed();
  if (hasFailed()) return false;

  const reason = advanceSimulation(simulation, { until: Infinity, events: EVENTS_MAX - world.events, stops });
  return reason === 'asked' && !hasFailed();
}

function copyElectionHistory({ choices, adoptions }: ElectionHistory): ElectionHistory {
  return { choices: [...choices], adoptions: [...adoptions] };
}

function followFaults(run: Run, simulation: ScenarioSimulation): Recovery {
  const { ensemble } = run;
  const isHopeless = !isCommitPossible(ensemble) && lastFaultEndsAt(ensemble.world) === null;
  if (isHopeless) return { status: 'down', outageUs: 0, endUs: ensemble.world.now };
  return awaitRecovery(simulation, readLimits(run));
}

/** A site that has lost power can still have clients, so only cuts count. */
function listSitesDown(ensemble: Ensemble): string[] {
  const { world, spec } = ensemble;
  const members = findCommittingQuorum(ensemble)?.members ?? [];
  const reachesQuorum = (node: number): boolean => members.some((member) => !isBlocked(world, node, member.node));

  return (spec.network.sites ?? []).flatMap(({ name }, site) => {
    const nodes = world.nodes.filter((node) => node.site === site);
    return nodes.length === 0 || nodes.some(({ index }) => reachesQuorum(index)) ? [] : name;
  });
}

function listVotes(ensemble: Ensemble, { choices }: ElectionHistory): ServerVote[] {
  const { world } = ensemble;
  const servers = currentServers(ensemble);
  const quorum = findWorkingQuorum(ensemble);

  const findChoice = (server: ServerHandle): ServerHandle | undefined => {
    if (quorum?.members.includes(server) === true) return quorum.leader;

    const last = choices.findLast(({ node }) => node === server.node);
    return servers.find(({ sid }) => sid === last?.leader);
  };

  return servers.map((server) => {
    const { name, node } = server;
    if (!isRunning(world, node)) return { name, health: 'stopped', choice: null, isHeard: false, isInQuorum: false };

    const choice = findChoice(server);
    return {
      name,
      health: canLog(world, node) ? 'running' : 'cannot-log',
      choice: choice?.name ?? null,
      isHeard: choice !== undefined && !isBlocked(world, node, choice.node),
      isInQuorum: quorum?.members.includes(server) === true,
    };
  });
}
