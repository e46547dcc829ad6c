/** Sequences of commands that the scripted runs share. */

import {
  A,
  sendAppend,
  assignRoles,
  crash,
  favorAsCandidates,
  awaitReplies,
  sendGet,
  replayMessages,
  restart,
  partition,
  waitUntil,
  wait,
  type ScriptCommand,
  type ScriptRole,
} from './script-commands.ts';
import type { SearchCase } from './search/cases.ts';

export interface ScriptedRun {
  /** Completes the sentence "This run tests what happens when …" in a failure report. */
  readonly about: string;
  readonly servers: number;
  readonly cues: readonly ScriptCommand[];
  /** A case of the search, which decides its commands as the run goes on. */
  readonly search?: SearchCase;
}

export type Commands = readonly ScriptCommand[];

export const scriptedRun = (about: string, servers: number, ...cues: (ScriptCommand | Commands)[]): ScriptedRun => ({
  about,
  servers,
  cues: cues.flat(),
});

export const C1 = 0;
export const C2 = 1;
export const C3 = 2;
/** Long enough for a heartbeat to reach every follower and reset its timer. */
export const heartbeat = wait(70);
/** Long enough for a server to handle a message, and for the response to arrive. */
export const roundTrip = wait(12);
export const elected = waitUntil('lead');
export const heal = partition();

export const write = (client: number, at: ScriptRole | 'leader', key = 'x'): Commands => [
  sendAppend(client, at, key),
  awaitReplies(client),
];
export const read = (client: number, at: ScriptRole | 'leader', key = 'x'): Commands => [
  sendGet(client, at, key),
  awaitReplies(client),
];
export const reboot = (...who: ScriptRole[]): Commands => [crash(...who), restart(...who), roundTrip];
/** Waits for the first leader, and makes these servers the likely next candidates. */
export const awaitFirstLeader = (...next: ScriptRole[]): Commands => [
  elected,
  wait(20),
  assignRoles,
  favorAsCandidates(...next),
  heartbeat,
];
/**
 * Commits a write, and ends just after a heartbeat, so that the next heartbeat doesn't disturb the commands that
 * follow.
 */
export const commitFirstWrite = (...next: ScriptRole[]): Commands =>
  [awaitFirstLeader(...next), write(C1, A), heartbeat, waitUntil('timeout', A), roundTrip].flat();
/** Delivers one message and its response, across any partition. */
export const exchange = (from: ScriptRole, to: ScriptRole): Commands => [
  replayMessages(from, to, 1),
  roundTrip,
  replayMessages(to, from, 1),
  roundTrip,
];
