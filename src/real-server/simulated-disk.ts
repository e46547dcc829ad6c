/**
 * Reads the simulated disk of a server. For a real server, that disk mirrors its data directory and decides what
 * survives a power loss.
 */

import type { Context } from '../base/step.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import { serverContextOf } from '../ensemble/views.ts';
import { EPOCH_FILES, type SurvivingFile, type SurvivingFiles } from './data-directory.ts';

/** Lists the logs, the epoch files, and the finished snapshots. */
export function filesOnDisk(ensemble: Ensemble, node: number): SurvivingFiles {
  const { disk } = serverContextOf(ensemble, node);
  const isFinished = (name: string): boolean =>
    [undefined, 'snapshot-seal'].includes(disk.record(name, disk.records(name) - 1)?.type);
  const names = [
    ...disk.names('log.'),
    ...disk.names('snapshot.').filter(isFinished),
    ...EPOCH_FILES.filter((name) => disk.exists(name)),
  ];
  return new Map(names.map((name) => [name, { records: disk.records(name), last: lastRecordCondition(disk, name) }]));
}

/** Describes the files in a text that is the same for a simulated and a real server in the same state. */
export function describeDisk(ensemble: Ensemble, node: number): string {
  const texts = [...filesOnDisk(ensemble, node)].flatMap(([name, { records, last }]) =>
    records === 0 ? [] : [`${name} ${name.startsWith('log.') ? records : ''} ${last}`],
  );
  return texts.toSorted().join();
}

function lastRecordCondition(disk: Context['disk'], name: string): SurvivingFile['last'] {
  const records = disk.records(name);
  const last = disk.record(name, records - 1);
  if (last?.type === 'torn-middle') return 'without-middle';
  return records > 0 && last === null ? 'half' : 'whole';
}
