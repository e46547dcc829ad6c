/** Converts real servers' data directories to a self-contained scenario that starts from them. */

import { readAllBytes, packDirectory, type PackedDirectory } from '../datadir/embedded-directory.ts';
import { redactValues } from '../datadir/redact.ts';
import { formatScenarioYaml } from '../scenario/format.ts';
import type { InspectedDirectory } from './data-directory-report.ts';
import { ensembleSection } from './predict-start.ts';

/** Returns the text of the scenario. If `hasValues` is false, the data of all znodes is replaced by placeholders. */
export function scenarioFromDirectories(
  servers: readonly InspectedDirectory[],
  preset: string,
  hasValues: boolean,
): string {
  const ensemble = ensembleSection(servers);
  const list = ensemble.servers.map((server, i) => ({ ...server, data: packServerDirectory(servers[i], hasValues) }));
  return formatScenarioYaml({
    name: 'From data directories',
    preset,
    ensemble: { ...ensemble, servers: list },
    clients: ['alice'],
    script: [{ wait: '10s' }],
  });
}

function packServerDirectory(server: InspectedDirectory | undefined, hasValues: boolean): PackedDirectory {
  if (server === undefined) return {};
  const { directory, files } = server;
  const isRead = (name: string): boolean => !directory.others.includes(name);
  return packDirectory(
    hasValues
      ? files.filter(({ name }) => isRead(name)).map((file) => ({ name: file.name, bytes: readAllBytes(file) }))
      : redactValues(directory),
  );
}
