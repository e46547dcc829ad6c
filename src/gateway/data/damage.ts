/** Explains why a server couldn't start from its directory, in the words of `zablab inspect`. */

import { join } from 'node:path';
import type { DataDirectory } from '../../datadir/directory.ts';
import { predictStart } from '../../simulation/predict-start.ts';
import { describeDirectory, describeMissingFiles } from '../../text/data-directories.ts';
import { VERSION_2_DIRECTORY } from './contents.ts';
import { guardRecovery } from './loading.ts';

interface StoppedServer {
  readonly name: string;
  readonly sid: number;
  readonly directory: DataDirectory;
}

/** Returns nothing for a server whose files are fine, because a fault may have stopped it. */
export function explainFailedStarts(
  dir: string,
  stopped: readonly StoppedServer[],
  preset: string,
  hasQuorum: boolean,
): string[] {
  const { wrapDecisions } = guardRecovery(dir);
  const predictions = stopped.length === 0 ? [] : predictStart(stopped, preset, { wrapDecisions }).servers;
  return stopped.flatMap(({ name, directory }, i) => {
    const refusal = predictions[i]?.refusal ?? null;
    if (refusal === null) return [];

    const home = join(dir, name, VERSION_2_DIRECTORY);
    const damage = describeDirectory(directory).flatMap((file) =>
      file.notes.length === 0 ? [] : [`${join(home, file.name)}:`, ...file.notes],
    );
    const remedy = hasQuorum
      ? `The other servers have a quorum. Stop, move ${home} away, and start again, so that ${name} copies the leader's data.`
      : `Restore ${home} from a backup. \`zablab inspect ${dir}\` shows what each server still has.`;
    return [[`${name} ${refusal}.`, ...damage, describeMissingFiles(name, directory) ?? [], remedy].flat().join(' ')];
  });
}
