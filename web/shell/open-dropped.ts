/**
 * Opens dropped files: a lab's program in that lab, a scenario, recorded session, or lab trace in the workbench, and
 * anything from real servers in the incident report.
 */
import { isTraceFile } from '../../src/lab/trace/format.ts';
import { configFileKind } from '../../src/zoocfg/file-kind.ts';
import { readFileStart } from '../browser/file-start.ts';
import type { DroppedItems } from '../site/drop.ts';
import { getState } from '../store/store.ts';
import { isWorkFile } from '../../src/lab/work-file-format.ts';
import { SCRIPT_FILE } from '../../src/programs/files.ts';

const SCENARIO_NAME = /\.(ya?ml|ndjson)$/i;
const SERVER_NAME = /^(log|snapshot)\.[0-9a-f]+|^(current|accepted)Epoch$|\.(log|out|gz|tgz|zip|tar)(\.|$)/i;
const TIME_OF_DAY = /\d\d:\d\d:\d\d/;
const SCENARIO_KEY = /^(name|ensemble|script):/m;

export async function openDroppedFiles({ files, entries }: DroppedItems): Promise<void> {
  const [file, another] = files;
  if (getState().route.page === 'labs' && file !== undefined && another === undefined) {
    const { openDroppedProgram } = await import('../pages/labs/open-program.ts');
    if (await openDroppedProgram(file)) return;
  }

  const isScenario =
    !entries.some(({ isDirectory }) => isDirectory) && !(await Promise.all(files.map(isFromServer))).includes(true);
  if (isScenario) return (await import('../panes/editor/open-file.ts')).openFiles(files);
  const { readDroppedEntries, addFiles } = await import('../pages/incident/opened-files.ts');
  return entries.length > 0
    ? readDroppedEntries(entries)
    : addFiles(files.map((each) => ({ path: each.name, file: each })));
}

/** Checks the content if the file name is inconclusive, because logs are often saved as `s1.txt`. */
async function isFromServer(file: File): Promise<boolean> {
  if (isTraceFile(file.name, '') || SCRIPT_FILE.test(file.name)) return false;
  if (SERVER_NAME.test(file.name) && !SCENARIO_NAME.test(file.name)) return true;

  const start = await readFileStart(file, 16_384);
  if (isWorkFile(file.name, start.slice(0, 64))) return false;
  if ((configFileKind(file.name, start) ?? 'yaml') !== 'yaml') return true;
  return (
    !SCENARIO_NAME.test(file.name) &&
    // The reader of logs ignores NULs.
    TIME_OF_DAY.test(start.replaceAll('\0', '')) &&
    !SCENARIO_KEY.test(start) &&
    !isTraceFile('', start.slice(0, 64))
  );
}
