/**
 * Predicts what servers would do if they started from the given data directories, by simulating servers of the same
 * release.
 */

import { notesOf, type EventNote } from '../actions/note.ts';
import { peek } from '../base/parts.ts';
import { zxidText } from '../base/zxid.ts';
import type { DataDirectory } from '../datadir/directory.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import { makeNameLookup, type NameLookup } from '../ensemble/names.ts';
import { serverAt } from '../ensemble/views.ts';
import { NEWEST_RELEASE } from '../mutations/releases.ts';
import { formatScenarioYaml } from '../scenario/format.ts';
import { parseScenario } from '../scenario/parse-scenario.ts';
import { describeLeaveReason } from '../text/narration/left-role.ts';
import { describeNote, narratedNotes } from '../text/narration/narrate.ts';
import { openRun, type RunOptions } from './run-scenario.ts';
import { advanceSimulation, NO_MONITOR, openSimulation } from './simulation.ts';

export interface ServerWithDirectory {
  readonly name: string;
  readonly sid: number;
  readonly directory: DataDirectory;
  /** Reason why the server can't start, if that's clear before it reads any file. */
  readonly refusal?: string | null;
}

export interface ServerStartPrediction {
  readonly name: string;
  /** Last zxid after loading; null if the server does not start. */
  readonly lastZxid: number | null;
  /** Reason why the server refuses to start; null if it starts. */
  readonly refusal: string | null;
  /** Zxid of the snapshot that the server loads; null for none. */
  readonly snapshot: number | null;
  readonly replayed: number;
  /** Number of tree digests in the log that were compared, number of mismatches, and zxid of the first one. */
  readonly digests: { readonly compared: number; readonly wrong: number; readonly firstWrong: number | null };
  /** Synchronization mode that the leader chooses for this server; null for the leader itself, or without a leader. */
  readonly sync: 'DIFF' | 'TRUNC' | 'SNAP' | null;
  /** Why the server doesn't serve although it starts and there's a leader; null otherwise. */
  readonly joinFailure: string | null;
}

export interface StartPrediction {
  readonly preset: string;
  /** A standalone server holds no election, but counts as the `leader` once it serves. */
  readonly isStandalone: boolean;
  readonly leader: string | null;
  readonly epoch: number | null;
  /** Servers whose acceptedEpoch is too high unless they're among the first to connect to the leader. */
  readonly racing: readonly string[];
  readonly servers: readonly ServerStartPrediction[];
  /** Narration of the start. `atMs` is virtual milliseconds. */
  readonly narration: readonly { readonly atMs: number; readonly server: string; readonly text: string }[];
}

type DraftPrediction = { -readonly [K in keyof ServerStartPrediction]: ServerStartPrediction[K] };

/** Longest wait for a leader, in virtual time. */
const ELECTION_TIMEOUT = '30s';

export function predictStart(
  servers: readonly ServerWithDirectory[],
  preset: string = inferRelease(servers),
  options: Pick<RunOptions, 'wrapDecisions'> = {},
): StartPrediction {
  const run = openRun(parseScenario(startScenarioText(servers), 'data directories'), {
    ...options,
    preset,
    data: new Map(servers.map(({ name, directory }) => [name, directory])),
    isUnjudged: true,
  });

  const drafts = servers.map(({ name, refusal = null }): DraftPrediction => ({
    name,
    lastZxid: null,
    refusal,
    snapshot: null,
    replayed: 0,
    digests: { compared: 0, wrong: 0, firstWrong: null },
    sync: null,
    joinFailure: null,
  }));

  const made: { leader: string | null; epoch: number | null } = { leader: null, epoch: null };
  const narration: { atMs: number; server: string; text: string }[] = [];
  const onEvent = (ensemble: Ensemble): void => {
    const { record } = ensemble.world;
    const names = makeNameLookup(ensemble);
    const draft = drafts[record.node];
    for (const note of notesOf(record)) {
      if (note.type === 'established') [made.leader, made.epoch] = [names.node(record.node), note.epoch];
      if (draft !== undefined) updatePrediction(draft, note, names);
      const learner =
        note.type === 'sync-plan' ? drafts.find(({ name }) => name === names.server(note.sid)) : undefined;
      if (learner !== undefined && note.type === 'sync-plan') learner.sync = note.mode;
    }

    for (const note of narratedNotes(ensemble, 'story')) {
      narration.push({ atMs: record.at / 1000, server: names.node(record.node), text: describeNote(note, names) });
    }
  };

  const { ensemble } = run;
  const simulation = openSimulation({ ensemble, monitor: NO_MONITOR }, onEvent);
  const isSettled = ({ refusal }: DraftPrediction, node: number): boolean =>
    refusal !== null || peek(ensemble.world.parts, serverAt(ensemble, node).refs.peer).serving;
  advanceSimulation(simulation, {
    until: run.untilUs ?? 0,
    stops: () => made.leader !== null && drafts.every(isSettled),
  });

  for (const [node, draft] of drafts.entries()) {
    draft.joinFailure =
      made.leader === null || isSettled(draft, node)
        ? null
        : (draft.joinFailure ?? `it isn't synchronized within ${ELECTION_TIMEOUT}`);
  }

  const racing = findRacingServers(servers, drafts, made.leader);
  return { preset, isStandalone: runsAlone(servers), ...made, racing, servers: drafts, narration };
}

function updatePrediction(draft: DraftPrediction, note: EventNote, names: NameLookup): void {
  if (note.type === 'recovered') {
    draft.snapshot = note.snapshot < 0 ? null : note.snapshot;
    draft.lastZxid = note.lastProcessedZxid;
    draft.replayed = note.replayed;
  } else if (note.type === 'bad' && note.why === 'hole-in-committed-log' && draft.lastZxid === null) {
    draft.refusal = `can't start because its log is missing the transactions between ${zxidText(note.expected - 1)} and ${zxidText(note.zxid)}`;
  } else if (note.type === 'refused-to-start') {
    draft.refusal ??= describeNote(note, names);
    draft.lastZxid = null;
  } else if (note.type === 'left-role') {
    draft.joinFailure = describeLeaveReason(note);
  } else if (note.type === 'digest' && note.expected !== '') {
    const { compared, wrong, firstWrong } = draft.digests;
    const isWrong = note.digest !== note.expected;
    draft.digests = {
      compared: compared + 1,
      wrong: wrong + (isWrong ? 1 : 0),
      firstWrong: firstWrong ?? (isWrong ? note.zxid : null),
    };
  }
}

/**
 * A leader's epoch is one more than the highest acceptedEpoch in the first quorum that connects
 * (Leader.getEpochToPropose).
 */
function findRacingServers(
  servers: readonly ServerWithDirectory[],
  drafts: readonly DraftPrediction[],
  leader: string | null,
): string[] {
  const started = servers
    .filter((_, i) => drafts[i]?.refusal === null)
    .map(({ name, directory }) => ({ name, accepted: directory.epochs.acceptedEpoch ?? 0 }));
  const own = started.find(({ name }) => name === leader);
  if (own === undefined) return [];

  const followers = started.filter((each) => each !== own).sort((a, b) => a.accepted - b.accepted);
  const lowestEpoch = 1 + Math.max(own.accepted, followers[Math.floor(servers.length / 2) - 1]?.accepted ?? 0);
  return followers.filter(({ accepted }) => accepted > lowestEpoch).map(({ name }) => name);
}

function startScenarioText(servers: readonly ServerWithDirectory[]): string {
  const able = servers.filter(({ refusal = null }) => refusal === null);
  return formatScenarioYaml({
    name: 'The next start',
    ensemble: ensembleSection(servers),
    start: 'none',
    script: able.length === servers.length ? [{ start: 'all' }] : able.map(({ name }) => ({ start: name })),
    until: ELECTION_TIMEOUT,
  });
}

/** Epoch files show that the server belongs to an ensemble, even if only its directory was given. */
function runsAlone(servers: readonly ServerWithDirectory[]): boolean {
  return servers.length === 1 && servers.every(({ directory }) => directory.epochs.currentEpoch === null);
}

/** Returns the `ensemble` section of a scenario with these servers. */
export function ensembleSection(servers: readonly ServerWithDirectory[]) {
  return {
    servers: servers.map(({ name, sid }) => ({ name, sid })),
    standaloneEnabled: runsAlone(servers),
    extendedTypesEnabled: true,
  };
}

/**
 * Infers the release from the file formats: 3.9 stores the last zxid in snapshots, 3.6 introduced digests, and 3.5
 * added /zookeeper/config.
 */
export function inferRelease(servers: readonly Pick<ServerWithDirectory, 'directory'>[]): string {
  const snapshots = servers.flatMap(({ directory }) => directory.snapshots);
  if (snapshots.some(({ lastZxid }) => lastZxid !== null)) return NEWEST_RELEASE;

  const hasDigests = servers.some(({ directory }) =>
    directory.logs.some(({ txns }) => txns.some(({ digest }) => digest !== '')),
  );
  if (hasDigests || snapshots.some(({ digest }) => digest !== null)) return '3.8.6';

  const readable = snapshots.filter(({ looksWhole, problem }) => looksWhole && problem === null);
  const hasConfig = readable.some(({ nodes }) => nodes.some(({ path }) => path === '/zookeeper/config'));

  // Only 3.4 runs without writing a first snapshot.
  return hasConfig || (readable.length === 0 && snapshots.length > 0) ? '3.5.10' : '3.4.14';
}
