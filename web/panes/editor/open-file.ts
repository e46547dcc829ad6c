/** Opens scenarios, experiments, recorded sessions, lab traces, and saved work from local files. */
import { isTraceFile, TRACE_BYTES_MAX } from '../../../src/lab/trace/format.ts';
import { isRecordingFile } from '../../../src/scenario/recording-format.ts';
import { decodeTextFile } from '../../../src/scenario/share/decode-text.ts';
import { chooseFiles } from '../../browser/choose-files.ts';
import { readFileStart } from '../../browser/file-start.ts';
import { openExperiment, runsAsExperiment } from '../../run/open-experiment.ts';
import { replaceOpenRun } from '../../run/open-run.ts';
import { notify } from '../../run/notify.ts';
import { FILE_ERROR_TEXT } from '../../text/editor.ts';
import { normalizeSource, SCRIPT_FILE } from '../../../src/programs/files.ts';
import { closeEditor } from '../../run/navigate.ts';
import { EMBEDDED } from '../../store/embed.ts';
import { isWorkFile } from '../../../src/lab/work-file-format.ts';

const BYTES_MAX = 1_000_000;
/**
 * Maximum size of a recorded session, in bytes. It may be larger than a scenario, because a link compresses it to a
 * tenth.
 */
const SESSION_BYTES_MAX = 4_000_000;

/** Several times what a browser can store, because the file is indented and UTF-8. */
const WORK_BYTES_MAX = 30_000_000;

/** Opens the browser's file dialog. */
export function pickFile(): void {
  const accept =
    '.yaml,.yml,.js,.mjs,.ts,.mts,.ndjson,.json,application/yaml,text/yaml,text/plain,application/x-ndjson';
  chooseFiles({ accept, multiple: true }, (files) => void openFiles(files));
}

export async function openFiles(files: readonly File[]): Promise<void> {
  const scripts = files.filter(({ name }) => SCRIPT_FILE.test(name));
  const [file, another] = files.filter((each) => !scripts.includes(each));
  if (file === undefined) return scripts.length === 0 ? undefined : reportFileError(FILE_ERROR_TEXT.onlyPrograms);
  if (another !== undefined) return reportFileError(FILE_ERROR_TEXT.several);

  const beginning = await readFileStart(file, 64);
  if (isWorkFile(file.name, beginning)) return openWorkFile(file);

  const isTrace = isTraceFile(file.name, beginning);
  const max = isTrace ? TRACE_BYTES_MAX : isRecordingFile(beginning) ? SESSION_BYTES_MAX : BYTES_MAX;
  const written = await readFileText(file, max);
  const text = written === null || isTrace ? written : await addPrograms(written, file.name, scripts);
  if (text === null) return;
  if (isTrace) return (await import('../../run/lab-trace/open-trace.ts')).openTrace(text, file.name);
  if (!isRecordingFile(text) && (await runsAsExperiment(text))) return openExperiment(text);

  const outcome = await replaceOpenRun({
    id: null,
    text,
    seed: null,
    event: null,
    clicks: [],
    plays: true,
    isOwn: true,
  });

  // An application's code needs the editor's room.
  if (outcome === 'open' && scripts.length > 0 && EMBEDDED === null) closeEditor();
}

export function pickWorkFile(): void {
  chooseFiles({ accept: '.json' }, ([file]) => file && void openWorkFile(file));
}

async function openWorkFile(file: File): Promise<void> {
  const text = await readFileText(file, WORK_BYTES_MAX);
  if (text !== null) (await import('./carry-work.ts')).openWork(text, file.name);
}

/**
 * Embeds the scripts that came with a scenario. A browser gives only their base names. Returns null after reporting an
 * error.
 */
async function addPrograms(text: string, name: string, scripts: readonly File[]): Promise<string | null> {
  const sources = new Map<string, string>();
  for (const script of scripts) {
    const source = await readFileText(script);
    if (source === null) return null;
    sources.set(script.name, normalizeSource(source));
  }
  const { embedPrograms } = await import('../../../src/scenario/programs/embed.ts');
  try {
    return embedPrograms(text, name, (path) => sources.get(path.replace(/^.*\//, '')) ?? null);
  } catch (error) {
    reportFileError(FILE_ERROR_TEXT.missingProgram(error instanceof Error ? error.message : String(error)));
    return null;
  }
}

/** Resolves to null after reporting an error. */
export async function readFileText(file: File, bytesMax = BYTES_MAX): Promise<string | null> {
  if (file.size > bytesMax) {
    reportFileError(FILE_ERROR_TEXT.tooBig(file.name, file.size, bytesMax));
    return null;
  }

  let bytes: ArrayBuffer;
  try {
    bytes = await file.arrayBuffer();
  } catch (error) {
    reportFileError(FILE_ERROR_TEXT.unreadable(file.name, String(error)));
    return null;
  }

  const text = decodeTextFile(new Uint8Array(bytes));
  if (text === null) reportFileError(FILE_ERROR_TEXT.notText(file.name));
  return text;
}

export function reportFileError(text: string): void {
  notify({ id: 'file', of: 'opening', kind: 'warning', title: FILE_ERROR_TEXT.title, text, offers: [] });
}
