/** `zablab inspect`: checks real servers' data directories and predicts their next start. */

import { pluralize } from '../../base/english.ts';
import { zxidHex } from '../../base/zxid.ts';
import { compareDirectories, type ZxidRangeWithHolders } from '../../datadir/compare.ts';
import type { LogFile, SnapshotFile } from '../../datadir/directory.ts';
import type { ZxidRange } from '../../datadir/log-file.ts';
import { InputError } from '../../scenario/input-error.ts';
import {
  buildDirectoryReport,
  assignServerIds,
  directoryWarnings,
  type DirectoryReport,
  type InspectedDirectory,
} from '../../simulation/data-directory-report.ts';
import { predictStart, type StartPrediction, type ServerStartPrediction } from '../../simulation/predict-start.ts';
import { scenarioFromDirectories } from '../../simulation/scenario-from-directories.ts';
import type { DataFileDescription } from '../../text/data-directories.ts';
import { warnOfAssumedReleases } from '../io/assumed-releases.ts';
import { EXIT_CODE, type ExitCode } from '../io/exit-code.ts';
import { OUTPUT_FORMATS } from '../io/output-formats.ts';
import { assertWritable, writeOutput } from '../io/output.ts';
import { isAbridged, printResult, type OutputFlags } from '../io/printer.ts';
import { parsePreset } from '../io/run-options.ts';
import { SCENARIO_BYTES_MAX } from '../io/scenario-input.ts';
import { makeProgressLine, formatTable, wrapText, type Terminal } from '../io/terminal.ts';
import { defaultReadLimitBytes, openDataDirectories } from './data-directory.ts';
import type { InspectJson } from './inspect-json.ts';
import { progressBar } from './progress-bar.ts';

export interface InspectFlags extends OutputFlags {
  readonly preset?: string;
  readonly out?: string;
  readonly withData?: boolean;
  readonly withoutData?: boolean;
  readonly maxSize?: string;
}

const VALUES_LEFT_OUT = 'the scenario leaves out znode values and password hashes. To keep them, add --with-data.';

export function inspectCommand(paths: readonly string[], flags: InspectFlags, terminal: Terminal): ExitCode {
  assertDataFlagsFit(flags);
  if (flags.out !== undefined) assertWritable({ flag: '--out', path: flags.out, format: OUTPUT_FORMATS.scenario });

  const preset = flags.preset === undefined ? undefined : parsePreset(flags.preset, '--preset');
  const servers = readDataDirectories(paths, flags, terminal);
  warnOfAssumedReleases(terminal, preset);
  const next = predictStart(servers, preset);
  const history = compareDirectories(servers.map(({ directory }) => directory));
  printResult(terminal, flags, {
    json: buildInspectJson(servers, next, history),
    ...formatInspection(buildDirectoryReport(servers, next, history), isAbridged(flags, terminal), terminal),
  });

  if (flags.out !== undefined) {
    const hasValues = flags.withData === true;
    save(flags.out, scenarioFromDirectories(servers, next.preset, hasValues), terminal);
    if (!hasValues && flags.withoutData !== true) terminal.err(`zablab: ${VALUES_LEFT_OUT}\n`);
  }
  return EXIT_CODE.ok;
}

function assertDataFlagsFit({ out, withData = false, withoutData = false }: InspectFlags): void {
  if (withData && withoutData) throw inputError('--with-data', "can't be combined with --without-data. Choose one.");

  if (out === undefined && (withData || withoutData)) {
    const flag = withData ? '--with-data' : '--without-data';
    throw inputError(
      flag,
      `this option only applies to a saved scenario. Add --out, for example: --out incident.yaml ${flag}`,
    );
  }
}

function readDataDirectories(
  paths: readonly string[],
  { maxSize }: InspectFlags,
  terminal: Terminal,
): InspectedDirectory[] {
  if (maxSize !== undefined && !(Number(maxSize) > 0)) {
    throw inputError('--max-size', `must be a number of megabytes, but got "${maxSize}". For example: --max-size 1000`);
  }
  const progress = makeProgressLine(terminal);
  const bytes = maxSize === undefined ? defaultReadLimitBytes() : Number(maxSize) * 1e6;
  try {
    return assignServerIds(
      openDataDirectories(
        paths,
        { bytes, onProgress: (done, total) => progress.show(() => progressBar(done, total)) },
        (note) => terminal.err(`zablab: ${note}\n`),
      ),
    );
  } finally {
    progress.clear();
  }
}

function save(path: string, scenario: string, terminal: Terminal): void {
  if (scenario.length > SCENARIO_BYTES_MAX) {
    throw inputError(
      '--out',
      `the scenario would have ${scenario.length} bytes, but the limit is ${SCENARIO_BYTES_MAX}. Write a scenario that names the directories with \`data\` instead.`,
    );
  }
  writeOutput({ flag: '--out', path, format: OUTPUT_FORMATS.scenario }, scenario, terminal);
}

function inputError(flag: string, message: string): InputError {
  return new InputError({ file: flag, line: 0, column: 0 }, message);
}

function formatInspection(
  report: DirectoryReport,
  isShort: boolean,
  terminal: Terminal,
): { readonly answer: string; readonly rest: string } {
  const { bold } = terminal.colors;
  const directories = report.servers.map(({ name, path, files }) => {
    const rows = (isShort ? withoutOldFiles(files) : files).flatMap((file) => [
      [file.name, file.says],
      ...file.notes.map((note) => ['', note]),
    ]);
    return `\n${bold(name)}  ${path}\n${formatTable(rows, '  ', terminal.columns)}`;
  });

  const compared =
    report.history.length === 0
      ? ''
      : `\n${bold('Transactions')}\n${report.history.map((each) => `  ${each}\n`).join('')}`;

  const starts = report.servers.map(({ name, start }) => [name, start]);
  const warnings = report.warnings.map(
    (warning) => `\n${terminal.colors.yellow(wrapText(`Warning: ${warning}`, terminal.columns, ''))}\n`,
  );
  const answer = `${bold('Next start')} (as ${report.preset}): ${report.outcome}\n${formatTable(starts, '  ', terminal.columns)}${warnings.join('')}`;
  return { answer, rest: directories.join('') + compared };
}

/** Replaces the intact logs and snapshots before the newest of each kind with one row. */
function withoutOldFiles(files: readonly DataFileDescription[]): readonly DataFileDescription[] {
  const old = ['log.', 'snapshot.'].flatMap((kind) =>
    files.filter(({ name, notes }) => name.startsWith(kind) && notes.length === 0).slice(0, -1),
  );
  if (old.length < 3) return files;
  const summary = {
    name: '…',
    says: `${pluralize(old.length, 'older file')} without damage, which --level detail lists`,
    notes: [],
  };
  return [summary, ...files.filter((file) => !old.includes(file))];
}

function buildInspectJson(
  servers: readonly InspectedDirectory[],
  next: StartPrediction,
  history: readonly ZxidRangeWithHolders[],
): InspectJson {
  const called = (places: readonly number[]): string[] => places.map((place) => servers[place]?.name ?? '');
  return {
    formatVersion: 1,
    preset: next.preset,
    leader: next.leader,
    warnings: directoryWarnings(servers, next),
    servers: next.servers.flatMap((start, i) => serverJson(servers[i], start)),
    history: history.map((each) => ({ ...spanJson(each), holders: called(each.holders), others: called(each.others) })),
  };
}

function serverJson(server: InspectedDirectory | undefined, start: ServerStartPrediction): InspectJson['servers'] {
  if (server === undefined) return [];
  const { snapshots, logs, epochs, others } = server.directory;
  const { lastZxid, refusal, snapshot, replayed, digests, sync } = start;
  return [
    {
      name: server.name,
      folder: server.path,
      logFolder: server.logPath,
      snapshots: snapshots.map(snapshotJson),
      logs: logs.map(logJson),
      currentEpoch: Number.isNaN(epochs.currentEpoch) ? null : epochs.currentEpoch,
      acceptedEpoch: Number.isNaN(epochs.acceptedEpoch) ? null : epochs.acceptedEpoch,
      others: [...others],
      start: {
        lastZxid: hexOrNone(lastZxid),
        refusal,
        snapshot: hexOrNone(snapshot),
        replayed,
        digests: { ...digests, firstWrong: hexOrNone(digests.firstWrong) },
        sync,
      },
    },
  ];
}

type ServerJson = InspectJson['servers'][number];

function snapshotJson(file: SnapshotFile): ServerJson['snapshots'][number] {
  const { name, size, packing, zxid, looksWhole, problem, nodes, sessions, digest } = file;
  return {
    name,
    bytes: size,
    packing,
    zxid: zxidHex(zxid),
    whole: looksWhole && problem === null,
    problem,
    nodes: nodes.length,
    sessions: sessions.length,
    digest: digest?.digest ?? null,
  };
}

function logJson({ name, size, txns, stop, stopsAt, isFatal, behind }: LogFile): ServerJson['logs'][number] {
  const first = txns[0];
  const last = txns.at(-1);
  return {
    name,
    bytes: size,
    transactions:
      first === undefined || last === undefined
        ? null
        : spanJson({ count: txns.length, first: first.zxid, last: last.zxid }),
    stop,
    stopsAt,
    fatal: isFatal,
    unreachable: behind === null ? null : spanJson(behind),
  };
}

function spanJson({ count, first, last }: ZxidRange): { count: number; first: string; last: string } {
  return { count, first: zxidHex(first), last: zxidHex(last) };
}

function hexOrNone(zxid: number | null): string | null {
  return zxid === null ? null : zxidHex(zxid);
}
