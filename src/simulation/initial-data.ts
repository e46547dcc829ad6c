/** Starts a run from real servers' data directories. */

import { mergedHistory } from '../datadir/compare.ts';
import type { DataDirectory } from '../datadir/directory.ts';
import { fitsWhenUnpacked, readPackedDirectory, UNPACKED_MB_MAX } from '../datadir/embedded-directory.ts';
import { synthesizeSnapshotTxns } from '../datadir/synthetic-txns.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import type { InitialHistory, InitialTxn } from '../properties/ghost/initial-history.ts';
import { InputError, type SourceLocation } from '../scenario/input-error.ts';
import type { Scenario } from '../scenario/parse-scenario.ts';
import { WireError } from '../zookeeper/wire/reader.ts';

/** Data directories, keyed by server name. */
export type InitialData = ReadonlyMap<string, DataDirectory>;

/**
 * Adds the data directories that are embedded in the scenario. Throws InputError if the scenario refers to a directory
 * that the caller didn't open. Links, fault searches, and recordings can't open directories.
 */
export function addEmbeddedDirectories(
  { document, placeOf }: Scenario,
  opened: InitialData = new Map(),
  mbMax = UNPACKED_MB_MAX,
): InitialData {
  const servers = typeof document.ensemble?.servers === 'object' ? document.ensemble.servers : [];
  const data = new Map(opened);
  const packed = servers.flatMap((server) =>
    typeof server.data === 'object' && !data.has(server.name) ? [server.data] : [],
  );
  const all = placeOf(['ensemble', 'servers']);
  if (packed.length > 0 && !withUnpackErrors(all, () => fitsWhenUnpacked(packed, mbMax * 1024 * 1024))) {
    throw new InputError(
      all,
      `the embedded files unpack to more than ${mbMax} MB. To allow more, use \`zablab run --max-size ${mbMax * 4}\`.`,
    );
  }

  for (const [i, { name, data: wanted }] of servers.entries()) {
    if (wanted === undefined || data.has(name)) continue;
    const place = placeOf(['ensemble', 'servers', i, 'data']);
    if (typeof wanted === 'string') {
      throw new InputError(
        place,
        'only `zablab run` and `zablab serve` can read a data directory from disk. To use it here, embed it in the scenario with `zablab inspect --out FILE`.',
      );
    }
    data.set(
      name,
      withUnpackErrors(place, () => readPackedDirectory(wanted)),
    );
  }

  return data;
}

function withUnpackErrors<T>(place: SourceLocation, work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof WireError)) throw error;
    throw new InputError(place, `the embedded files can't be unpacked: ${error.message}`);
  }
}

/** Returns the transactions already on disk, which the invariants start from; null if all disks are empty. */
export function initialHistory({ servers }: Ensemble, data: InitialData): InitialHistory | null {
  const opened = servers.flatMap(({ name, node }) => {
    const directory = data.get(name);
    return directory === undefined ? [] : [{ node, directory }];
  });
  if (opened.length === 0) return null;

  const directories = opened.map(({ directory }) => directory);
  const all = opened.map(({ node }) => node);
  const txns: InitialTxn[] = synthesizeSnapshotTxns(directories).map((txn) => ({ txn, holders: all }));
  for (const versions of mergedHistory(directories)) {
    for (const { txn, holders } of versions) {
      txns.push({ txn, holders: holders.flatMap((place) => opened[place]?.node ?? []) });
    }
  }

  return { nodes: all, txns };
}
