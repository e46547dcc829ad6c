/** The state of a lab 7 run in progress, and its final outcome. */

import type { Hash64 } from '../../base/hash.ts';
import type { World } from '../../kernel/world.ts';
import type { HistoryCall } from '../../properties/history/linearizability.ts';
import type { RuleViolation, LogCheckerState } from './invariants.ts';
import type { SeededDraws, PlannedFault, FaultPoint, PlannedOperation, LogRunPlan } from './plan.ts';
import type { ProgramAction, JsonObject, StudentProcess, StudentProcessProvider } from './protocol.ts';
import type { ActionPoint } from './search/cases.ts';
import type { SearchState } from './search/points.ts';

export interface ClientCall extends HistoryCall {
  /** Index of the run's entry that contains the reply; -1 if there is none. */
  readonly entry: number;
}

/** One recorded event of a run: an input to a server with the server's response, or a fault. */
export interface RunEntry {
  readonly at: number;
  /** Index of the server; -1 for the network. */
  readonly server: number;
  /** Line that the server received, or a fault that occurred. */
  readonly line: JsonObject;
  /** Actions that the server has executed so far in response. */
  readonly actions: ProgramAction[];
  /** Every valid action in the response, including those that a crash prevented; absent for a fault. */
  readonly printed?: readonly ProgramAction[];
  /** The response as the program printed it, one JSON text per line. */
  readonly response?: readonly string[];
  /** The reported variables that changed in this response. */
  state?: JsonObject;
  /** Entry that led to this one; -1 if there is none. */
  readonly cause: number;
}

/** One attempt of a client to send a request. It's lost if the server is down when it arrives. */
export interface RequestAttempt extends Pick<PlannedOperation, 'op' | 'key' | 'value'> {
  readonly client: string;
  readonly n: number;
  readonly server: number;
  readonly at: number;
  readonly arrives: number;
  /** Number of entries that came before it. */
  readonly entries: number;
}

export interface RunOutcome {
  readonly plan: LogRunPlan;
  readonly names: readonly string[];
  readonly violation: RuleViolation | null;
  readonly entries: readonly RunEntry[];
  readonly calls: readonly ClientCall[];
  readonly attempts: readonly RequestAttempt[];
  /** Number of lines that the programs received. */
  readonly lines: number;
  /** Hash of all lines and answers. Equal hashes mean identical runs. */
  readonly hash: string;
  /** Whether a program declared that its protocol has no leaders. */
  readonly isLeaderless: boolean;
  /** The actions of the leader change, if this run records them for the search. */
  readonly points: readonly ActionPoint[];
  /** Index of the first entry whose response compacts the log; null if there is none, or if the run has no script. */
  readonly firstCompaction: number | null;
}

/** An external action with its time. `act` is executed as one event. */
export interface ScheduledTask {
  readonly at: number;
  readonly name: string;
  readonly act: () => void;
}

export interface LogRun {
  readonly plan: LogRunPlan;
  readonly programs: StudentProcessProvider;
  readonly names: readonly string[];
  readonly world: World;
  /** Pending tasks, sorted by time. */
  readonly tasks: ScheduledTask[];
  readonly entries: RunEntry[];
  readonly calls: ClientCall[];
  readonly book: LogCheckerState;
  readonly clients: LogClients;
  /** Program of each server; null while the server is down. */
  readonly processes: (StudentProcess | null)[];
  /** Planned crash of each server; null if there is none. */
  readonly plannedCrashes: ({ readonly moment: FaultPoint; readonly lasts: PlannedFault['lasts'] } | null)[];
  readonly hash: Hash64;
  cuts: readonly (readonly number[])[];
  /** Pairs of servers whose link is cut in both directions. */
  cutLinks: readonly (readonly [number, number])[];
  /** Whether a student has taken over, so that the plan no longer decides the faults and requests. */
  isManual: boolean;
  /** Server that began to lead last; -1 if none did. */
  leader: number;
  /** Server that led before `leader`; -1 if none did. */
  formerLeader: number;
  /** Server that restarts when the next one crashes; -1 if there is none. */
  resting: number;
  leads: number;
  isLeaderless: boolean;
  isCalm: boolean;
  /** Time at which the faults ended, in virtual microseconds. */
  calmAt: number;
  /** Servers that stay down even after the faults have ended. */
  readonly retired: number[];
  readonly script: ScriptState;
  readonly search: SearchState;
  /** The variables that each server has reported since its start, in JSON. */
  readonly variables: Map<string, string>[];
  /** Entries whose response compacts the log. Only scripted runs look for them. */
  readonly compactions: Set<RunEntry>;
  /** Number of elections so far (`leads`) when `offerWrite` last sent an extra write. Each leader gets at most one. */
  offeredTo: number;
  lines: number;
  /**
   * Time of the last progress, in virtual microseconds: the last answer to a client, or the end of the faults if that
   * is later.
   */
  lastProgressAt: number;
  violation: RuleViolation | null;
}

interface ScriptState {
  /** Index of the script's next command. */
  next: number;
  /** The server that plays each role. */
  roles: readonly number[];
  /** Servers whose timers fire early in their ranges. While there are any, the other servers' timers fire late. */
  favored: readonly number[];
  /** Accepts the event that the script is waiting for; null if it isn't waiting. */
  waiting: ((node: number, moments: readonly FaultPoint[]) => boolean) | null;
  /** Whether the last wait ended by its time limit. */
  hasGivenUp: boolean;
  repetitions: number;
}

export interface LogClient {
  readonly name: string;
  /** All requests so far, followed by those that are still to come. */
  readonly ops: PlannedOperation[];
  /** Number of the client's current request, from 1; 0 before the first. */
  n: number;
  /** Number of attempts so far. A timeout compares it, and does nothing if a later attempt exists. */
  attempt: number;
  call: { readonly op: PlannedOperation; readonly from: number } | null;
  /** Server to ask next; -1 for a random one. */
  server: number;
}

export interface LogClients {
  readonly list: readonly LogClient[];
  readonly attempts: RequestAttempt[];
  readonly draws: SeededDraws;
  readonly delay: LogRunPlan['delay'];
}

export function scheduleTask({ tasks }: LogRun, at: number, name: string, act: () => void): void {
  const after = tasks.findIndex((task) => task.at > at);
  tasks.splice(after === -1 ? tasks.length : after, 0, { at, name, act });
}
