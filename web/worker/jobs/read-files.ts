/** Reads the logs and data directories that the user drops on the page. They never leave this computer. */
import { compareDirectories } from '../../../src/datadir/compare.ts';
import { readDataDirectory, type DirectoryFile } from '../../../src/datadir/directory.ts';
import { withReadProgress } from '../../../src/datadir/read-progress.ts';
import {
  belongsToServer,
  isDataFile,
  pairDataAndLogDirectories,
  parseMyid,
  type ScannedDirectory,
} from '../../../src/datadir/server-directories.ts';
import { decodeLeniently } from '../../../src/scenario/share/decode-text.ts';
import { makeLogByteDecoder } from '../../../src/serverlog/decode/bytes.ts';
import { emptyLogs, openLog, TooManyEventsError } from '../../../src/serverlog/log-reader.ts';
import { buildIncidentReport as logReportOf } from '../../../src/serverlog/report.ts';
import {
  buildDirectoryReport,
  assignServerIds,
  type DirectoryReport,
  type OpenedDirectory,
} from '../../../src/simulation/data-directory-report.ts';
import { predictStart } from '../../../src/simulation/predict-start.ts';
import { scenarioFromDirectories } from '../../../src/simulation/scenario-from-directories.ts';
import { incidentViewModel, type Incident } from '../../../src/view/incident.ts';
import { checkConfigFile, type ConfigCheck } from '../../../src/zoocfg/check.ts';
import { configFileKind } from '../../../src/zoocfg/file-kind.ts';
import { NO_DATA_ERROR, TOO_MANY_EVENTS_ERROR, TOO_MUCH_DATA_ERROR } from '../../text/incident.ts';
import { withMemberWarnings } from '../../../src/zoocfg/member-lists.ts';

export interface DroppedFile {
  /** Path from the dropped directory down to the file. */
  readonly path: string;
  readonly file: File;
}

export interface DroppedFilesResult {
  readonly directories: DirectoryReport | null;
  /** Scenario that starts from the directories; null if there are none, or if they're too large. */
  readonly scenario: string | null;
  /** Null if no file is a log. */
  readonly incident: Incident | null;
  readonly configs: readonly ConfigCheck[];
  /** Files that are neither logs, data files, nor configurations, with the reason. */
  readonly skipped: readonly { readonly path: string; readonly why: string }[];
}

export interface LogExcerpt {
  /** Number of the first line. */
  readonly first: number;
  readonly lines: readonly string[];
}

declare class FileReaderSync {
  readAsArrayBuffer(blob: Blob): ArrayBuffer;
}

const CHUNK_BYTES = 0x10_0000;

function* readChunks(file: Blob): Generator<Uint8Array> {
  for (let at = 0; at < file.size; at += CHUNK_BYTES) yield readBytes(file, at, CHUNK_BYTES);
}

function readBytes(file: Blob, at: number, count: number): Uint8Array {
  return new Uint8Array(new FileReaderSync().readAsArrayBuffer(file.slice(at, at + count)));
}

/** `onProgress` gets the share of the bytes that have been read. */
export function readFiles(files: readonly DroppedFile[], onProgress: (share: number) => void): DroppedFilesResult {
  const isData = ({ file: { name } }: DroppedFile): boolean => name === 'myid' || isDataFile(name);
  const total = files.reduce((sum, { file }) => sum + file.size, 0);
  let done = 0;
  const onPiece = (bytes: number): void => onProgress((done += bytes) / total);
  const { opened, empty } = openDirectories(files.filter(isData), onPiece);
  const configFiles = files.filter((file) => !isData(file) && isConfig(file));
  const { configs, used } = checkConfigs(configFiles, files);
  const { incident, skipped } = readLogs(
    files.filter((file) => !isData(file) && !used.has(file)),
    onPiece,
  );

  return {
    ...(opened.length === 0 ? { directories: null, scenario: null } : inspect(opened)),
    incident,
    configs,
    skipped: [...empty, ...skipped],
  };
}

const CONFIG_BYTES_MAX = 4e6;

function isConfig({ file }: DroppedFile): boolean {
  if (file.size > CONFIG_BYTES_MAX || file.name.includes('.dynamic')) return false;
  return configFileKind(file.name, decodeLeniently(readBytes(file, 0, 16_384))) !== null;
}

/** Checks the dropped configuration files. `used` in the result includes the files that they refer to. */
function checkConfigs(configFiles: readonly DroppedFile[], all: readonly DroppedFile[]) {
  const used = new Set(configFiles);
  const textOf = ({ file }: DroppedFile): string =>
    Array.from(readBytes(file, 0, CONFIG_BYTES_MAX), (byte) => String.fromCharCode(byte)).join('');
  const files = configFiles.map((config) => {
    const readFile = (name: string): string | null => {
      const beside = all.find(({ path }) => path === config.path.replace(/[^/]*$/, '') + name);
      if (beside !== undefined) used.add(beside);
      return beside === undefined ? null : textOf(beside);
    };
    return { name: config.path, text: textOf(config), readFile };
  });

  const checks = files.flatMap((file) => checkConfigFile(file, null));
  return { configs: withMemberWarnings(checks, files), used };
}

function readLogs(
  files: readonly DroppedFile[],
  onPiece: (bytes: number) => void,
): Pick<DroppedFilesResult, 'incident' | 'skipped'> {
  const logs = emptyLogs();
  const skipped = files.flatMap(({ path, file }) => {
    const reader = makeLogByteDecoder(openLog(logs, path));
    try {
      for (const piece of readChunks(file)) {
        reader.push(piece);
        onPiece(piece.length);
      }
      reader.end();
    } catch (error) {
      throw error instanceof TooManyEventsError ? new Error(TOO_MANY_EVENTS_ERROR) : error;
    }
    const why = reader.refusal();
    return why === null ? [] : [{ path, why }];
  });
  return { incident: skipped.length === files.length ? null : incidentViewModel(logReportOf(logs)), skipped };
}

const CONTEXT_LINES = { before: 3, after: 14 };

/** The lines around one line of a log, as they are in the file. */
export function readLogExcerpt(
  { file, line }: { readonly file: File; readonly line: number },
  onPiece: () => void,
): LogExcerpt {
  const first = Math.max(1, line - CONTEXT_LINES.before);
  const lines: string[] = [];
  let number = 0;
  const push = (text: string): void => {
    number += 1;
    if (number >= first && number <= line + CONTEXT_LINES.after) lines.push(text.slice(0, 2000));
  };

  const reader = makeLogByteDecoder({ ...openLog(emptyLogs(), file.name), push });
  for (const piece of readChunks(file)) {
    reader.push(piece);
    onPiece();
    if (number > line + CONTEXT_LINES.after) break;
  }

  reader.end();
  return { first, lines };
}

/** Limits on how much data the page loads, and on how much of it goes into a scenario. */
const LOADED_BYTES_MAX = 400e6;
const SCENARIO_BYTES_MAX = 0x400_0000;

function openDirectories(files: readonly DroppedFile[], onPiece: (bytes: number) => void) {
  const homeOf = ({ path }: DroppedFile): string => path.replace(/\/?[^/]*$/, '').replace(/(^|\/)version-2$/, '');
  const directories = [...new Set(files.map(homeOf))].sort().map((path): ScannedDirectory => {
    const inside = files.filter((each) => homeOf(each) === path).map(({ file }) => file);
    const myid = inside.find(({ name }) => name === 'myid');
    const sid = myid === undefined ? null : parseMyid(String.fromCharCode(...readBytes(myid, 0, 20)));
    return { path, sid, files: inside.filter((file) => file !== myid).map((file) => fileOf(file)) };
  });

  let loaded = 0;
  const metered = (file: DirectoryFile): DirectoryFile =>
    withReadProgress(file, (read, content) => {
      loaded += content;
      if (loaded > LOADED_BYTES_MAX) throw new Error(TOO_MUCH_DATA_ERROR);
      onPiece(read);
    });

  const all = pairDataAndLogDirectories(directories).map((server) => ({
    ...server,
    directory: readDataDirectory(server.files.map(metered)),
  }));

  const opened = all.filter((each) => belongsToServer(each, all));
  return {
    opened,
    empty: all.filter((each) => !opened.includes(each)).map(({ path }) => ({ path, why: NO_DATA_ERROR })),
  };
}

function fileOf(file: File): DirectoryFile {
  return {
    name: file.name,
    size: file.size,
    pieces: () => readChunks(file),
    slice: (at, count) => readBytes(file, at, count),
  };
}

function inspect(opened: readonly OpenedDirectory[]): Pick<DroppedFilesResult, 'directories' | 'scenario'> {
  const servers = assignServerIds(opened);
  const next = predictStart(servers);
  const bytes = opened.reduce((sum, { directory }) => sum + contentOf(directory), 0);
  return {
    directories: buildDirectoryReport(servers, next, compareDirectories(servers.map(({ directory }) => directory))),
    scenario: bytes > SCENARIO_BYTES_MAX ? null : scenarioFromDirectories(servers, next.preset, false),
  };
}

/** Bytes of content in a directory, without the preallocated space at the end of its logs. */
function contentOf({ logs, snapshots }: OpenedDirectory['directory']): number {
  return logs.reduce((sum, { stopsAt }) => sum + stopsAt, 0) + snapshots.reduce((sum, { size }) => sum + size, 0);
}
