/** The report on data directories that the terminal and the browser both show. */

import { pluralize } from '../base/english.ts';
import { zxidText } from '../base/zxid.ts';
import type { ZxidRangeWithHolders } from '../datadir/compare.ts';
import type { DataDirectory } from '../datadir/directory.ts';
import type { ServerDirectory } from '../datadir/server-directories.ts';
import {
  describeDirectory,
  describeMissingFiles,
  describeHeldRange,
  SYNC_MODE_TEXT,
  type DataFileDescription,
} from '../text/data-directories.ts';
import type { ServerWithDirectory, StartPrediction, ServerStartPrediction } from './predict-start.ts';

export interface OpenedDirectory extends ServerDirectory {
  readonly directory: DataDirectory;
}

export interface InspectedDirectory extends ServerWithDirectory, Omit<ServerDirectory, 'sid'> {
  /** Content of the myid file. It differs from `sid` if an earlier directory has the same one. */
  readonly myid: number | null;
}

export interface DirectoryReport {
  readonly servers: readonly {
    readonly name: string;
    readonly path: string;
    readonly files: readonly DataFileDescription[];
    /** Description of the server's next start. */
    readonly start: string;
    readonly refuses: boolean;
  }[];
  /** Description of the transactions that each server has; empty for a single directory. */
  readonly history: readonly string[];
  readonly outcome: string;
  readonly preset: string;
  readonly warnings: readonly string[];
}

/** Assigns each data directory to a server. Its id comes from the file myid, or is the next free one. */
export function assignServerIds(directories: readonly OpenedDirectory[]): InspectedDirectory[] {
  const taken = new Set<number>();
  const claims = directories.map(({ sid }) => {
    if (sid === null || taken.has(sid)) return null;
    taken.add(sid);
    return sid;
  });
  return directories.map((opened, i) => {
    let sid = claims[i] ?? i + 1;
    if (claims[i] === null) while (taken.has(sid)) sid += 1;
    taken.add(sid);
    return { ...opened, name: `s${sid}`, sid, myid: opened.sid, refusal: describeMisplacedFiles(opened) };
  });
}

/** FileTxnSnapLog checks this before it loads anything. Releases without that check overlook the misplaced files. */
function describeMisplacedFiles({ misplaced, path, logPath }: ServerDirectory): string | null {
  if (misplaced === null) return null;
  return misplaced === 'snapshots'
    ? `can't load its data because its directories are swapped ("Log directory has snapshot files"). myid marks ${path} as the dataDir, but the snapshots are in ${logPath}`
    : `can't load its data because its dataDir still has logs ("Snapshot directory has log files"). They belong in ${logPath}`;
}

export function buildDirectoryReport(
  servers: readonly InspectedDirectory[],
  next: StartPrediction,
  history: readonly ZxidRangeWithHolders[],
): DirectoryReport {
  const names = servers.map(({ name }) => name);
  return {
    servers: servers.map(({ name, path, logPath, directory }, i) => {
      const start = next.servers[i];
      return {
        name,
        path: logPath === null ? path : `${path} and ${logPath}`,
        files: describeDirectory(directory),
        start: start === undefined ? '' : startText(start, next),
        refuses: start !== undefined && start.refusal !== null,
      };
    }),
    history: servers.length === 1 ? [] : history.map((each) => describeHeldRange(each, names)),
    outcome: describeOutcome(next),
    preset: next.preset,
    warnings: directoryWarnings(servers, next),
  };
}

function describeOutcome(next: StartPrediction): string {
  if (next.leader === null) return next.isStandalone ? "the server doesn't start" : 'no leader is elected';
  return next.isStandalone
    ? `${next.leader} starts in standalone mode`
    : `${next.leader} becomes the leader of epoch ${next.epoch}`;
}

export function directoryWarnings(servers: readonly InspectedDirectory[], next: StartPrediction): string[] {
  return [
    ...next.servers.flatMap(({ name, joinFailure }) =>
      joinFailure === null ? [] : `${name} doesn't end up serving, because ${joinFailure}.`,
    ),
    ...next.racing.map(
      (name) =>
        `The outcome depends on which follower connects first. If ${next.leader} picks its epoch without ${name}, that epoch can be below ${name}'s acceptedEpoch, and ${name} will reject it.`,
    ),
    ...fileWarnings(servers, next),
  ];
}

function fileWarnings(servers: readonly InspectedDirectory[], { preset }: StartPrediction): string[] {
  const missing = servers.flatMap(({ name, directory, misplaced }) =>
    misplaced === null
      ? (describeMissingFiles(name, directory) ?? [])
      : `Back up ${name}'s directories. Then move its snapshots and epoch files to the dataDir, and its logs to the dataLogDir. A scenario made from these directories starts as if you had.`,
  );

  const bare = servers
    .filter(({ directory }) => directory.snapshots.length === 0 && directory.logs.length > 0)
    .map(({ name }) => name);
  const renamed = servers.flatMap(({ name, sid, myid, path }) =>
    myid === null || myid === sid
      ? []
      : `${path} has the same myid as s${myid}, so it's treated as ${name}. Real servers with one ID can't both join, so give each its own.`,
  );
  if (bare.length === 0 || !preset.startsWith('3.4.')) return [...renamed, ...missing];

  const upgrade = `${bare.join(', ')} ${bare.length === 1 ? 'has' : 'have'} no snapshot. ZooKeeper 3.4 starts without one, but 3.5.3 and later refuse to. To upgrade, start once with snapshot.trust.empty=true (3.5.6 and later).`;
  return [...renamed, ...missing, upgrade];
}

function startText(
  { name, lastZxid, refusal, snapshot, replayed, digests, sync, joinFailure }: ServerStartPrediction,
  next: StartPrediction,
): string {
  if (refusal !== null) return refusal;
  const from = snapshot === null ? 'starts without a snapshot' : `loads snapshot ${zxidText(snapshot)}`;
  const replay =
    replayed === 0
      ? 'has nothing to replay'
      : `replays ${pluralize(replayed, 'transaction')} through ${zxidText(lastZxid ?? 0)}`;

  const hasAll = next.servers.find((server) => server.name === next.leader)?.lastZxid === lastZxid;
  const leads = next.isStandalone ? 'serves on its own' : 'becomes the leader';
  const joins =
    name === next.leader ? leads : sync === null ? null : hasAll ? 'is already up to date' : SYNC_MODE_TEXT[sync];

  const then = joinFailure === null ? joins : "can't join";
  const wrong = `. ${digests.wrong} of ${digests.compared} digests don't match, starting at ${zxidText(digests.firstWrong ?? 0)}`;
  return `${then === null ? `${from} and ${replay}` : `${from}, ${replay}, and ${then}`}${digests.wrong === 0 ? '' : wrong}`;
}
