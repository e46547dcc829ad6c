/** `zablab serve`: serves real ZooKeeper clients from an ensemble of simulated servers. */

import { readFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { escapeControlChars } from '../../base/text.ts';
import { VERSION } from '../../base/version.ts';
import { connectStringsByApp, type ClientApplication } from '../../gateway/app-ports.ts';
import { parseAllowedHosts } from '../../gateway/browser-guard.ts';
import { openControlPort, type ControlPort } from '../../gateway/control-port.ts';
import { DataStore } from '../../gateway/data/store.ts';
import { makeResettable, type ResettableEnsemble } from '../../gateway/reset.ts';
import { resolveServeConfig, type ServeConfig } from '../../gateway/resolve-config.ts';
import { isServing, startServing, type ServedEnsemble, type ServingOptions } from '../../gateway/start-serving.ts';
import { buildEnsembleStatus } from '../../gateway/status.ts';
import { InputError } from '../../scenario/input-error.ts';
import type { RawSetting } from '../../scenario/settings/setting-handlers.ts';
import { decodeTextFile } from '../../scenario/share/decode-text.ts';
import { scenarioServers } from '../../simulation/ensemble-spec.ts';
import { runArgumentsFromHeader } from '../../simulation/recording-run.ts';
import { EXIT_CODE, type ExitCode } from '../io/exit-code.ts';
import { OUTPUT_FORMATS } from '../io/output-formats.ts';
import { assertWritable, writeOutput } from '../io/output.ts';
import { parsePort } from '../io/port.ts';
import { reportError } from '../io/report-error.ts';
import { parseRunOptions, type RunFlags } from '../io/run-options.ts';
import type { Terminal } from '../io/terminal.ts';
import type { prepareRealServer } from './serve-real.ts';
import { relativeFileReader, readConfigOrScenario } from './zoo-cfg-file.ts';

export interface ServeFlags extends Pick<RunFlags, 'seed' | 'preset' | 'bug'> {
  readonly D?: readonly string[];
  readonly host?: string;
  readonly port?: string;
  readonly app?: readonly string[];
  readonly controlPort?: string;
  readonly admin?: string;
  readonly allowHost?: readonly string[];
  readonly record?: string;
  readonly real?: string;
  readonly jar?: string;
  readonly data?: string;
  readonly script?: string;
  readonly saveScript?: string;
  readonly fastStart?: boolean;
  readonly untilEof?: boolean;
  readonly quiet?: boolean;
}

const CONTROL_PORT = 8180;
const READY_WITHIN_MS = 10_000;
const READY_POLL_MS = 10;

export async function serveCommand(what: string | undefined, flags: ServeFlags, terminal: Terminal): Promise<ExitCode> {
  const requested = await readServeInput(what, flags, terminal);
  const realServer =
    flags.real === undefined
      ? null
      : await (await import('./serve-real.ts')).prepareRealServer(requested.head, flags.real, flags.jar, terminal);

  const served = realServer === null ? requested : { ...requested, head: realServer.head };
  const store = flags.data === undefined ? null : openStore(flags.data, flags, served);
  try {
    return await serve({ served, realServer, store }, flags, terminal);
  } finally {
    store?.close();
  }
}

interface ServeSetup {
  readonly served: ServeConfig;
  readonly realServer: Awaited<ReturnType<typeof prepareRealServer>> | null;
  readonly store: DataStore | null;
}

async function serve(
  { served, realServer, store }: ServeSetup,
  flags: ServeFlags,
  terminal: Terminal,
): Promise<ExitCode> {
  const log = (line: string): void => terminal.err(`zablab: ${escapeControlChars(line)}\n`);
  for (const warning of [...served.warnings, ...(store?.warnings ?? [])]) log(warning);
  if (realServer !== null && (served.logins !== null || served.tls !== null)) {
    log(
      `the real server (${flags.real}) doesn't get the JAAS file or clients' certificates, so its clients have no sasl: or x509: identity`,
    );
  }

  if (flags.record !== undefined) {
    assertWritable({ flag: '--record', path: flags.record, format: OUTPUT_FORMATS.recording });
  }

  const { promise: broken, reject: fail } = Promise.withResolvers<never>();
  broken.catch(() => undefined); // avoids an unhandled rejection before the race below
  const options = {
    ...served,
    allowedHosts: parseAllowedHosts(flags.allowHost ?? [], '--allow-host'),
    recordTo: flags.record ?? null,
    onRecordingStopped: terminal.noteLostOutput,
    startsSlowly: flags.fastStart !== true,
    store,
    log,
    onBroken: fail,
    onChaos: makeChaosReporter(flags, log, terminal),
  };

  const started = await startServing(options);
  const serving = realServer?.guard(started) ?? started;
  let controlPort: ControlPort | null = null;
  const onStarted = async (next: ServedEnsemble): Promise<void> => {
    await untilReady(next);
    if (controlPort !== null) terminal.out(readyText(next, controlPort));
  };

  const ensemble = makeResettable(serving, options, { refusal: resetRefusal(flags), onStarted });
  let leave: (() => Promise<void>) | undefined;
  try {
    leave = await realServer?.join(serving.gateway, log, fail);
    controlPort = await openPort(ensemble, flags.controlPort);
    const interrupted = Promise.race([
      terminal.untilInterrupted(),
      ...(flags.untilEof === true ? [untilStdinCloses()] : []),
    ]);

    const findDamage = (): string[] =>
      store?.explainFailedStarts(serving.gateway.ensemble, served.head.preset ?? 'fixed') ?? [];

    // Without a script, the servers have already tried to start, and waiting won't repair their files.
    let damage = serving.run.scenario.lines.length === 0 ? findDamage() : [];
    if (damage.length === 0) await Promise.race([untilReady(serving), interrupted, broken]);
    if (damage.length === 0) damage = findDamage();
    for (const line of damage) log(line);
    terminal.out(readyText(serving, controlPort));
    await Promise.race([interrupted, broken, runScriptFile(serving, flags, terminal)]);
    return EXIT_CODE.interrupted;
  } catch (error) {
    if (!(error instanceof InputError)) log(replayHint(served, ensemble.recording()));
    return reportError(error, terminal);
  } finally {
    if (flags.untilEof === true) process.stdin.destroy();
    controlPort?.close();
    await leave?.();
    await ensemble.close();
  }
}

function untilStdinCloses(): Promise<unknown> {
  return new Promise((done) => process.stdin.once('end', done).once('error', done).resume());
}

/**
 * Prints each fault of `chaos`, and keeps the file from `--save-script` up to date. Throws InputError if the file can't
 * be written.
 */
function makeChaosReporter(
  { saveScript: path, quiet }: ServeFlags,
  log: (line: string) => void,
  terminal: Terminal,
): NonNullable<ServingOptions['onChaos']> {
  const file = path === undefined ? null : { flag: '--save-script', path, format: OUTPUT_FORMATS.script };
  if (file !== null) assertWritable(file);

  let ownTexts: string[] = [];
  return (line, { text }) => {
    if (quiet !== true) log(`chaos: ${line}`);
    if (file === null) return;

    try {
      writeOutput({ ...file, ownTexts }, text, terminal);
      ownTexts = [text];
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      log(error.message);
      terminal.noteLostOutput();
    }
  };
}

/** Returns why these flags rule out a reset; null if they don't. */
function resetRefusal(flags: ServeFlags): string | null {
  const flag = (['data', 'real', 'script'] as const).find((each) => flags[each] !== undefined);
  return flag === undefined
    ? null
    : `An ensemble that was started with --${flag} can't be reset. Start \`zablab serve\` without it.`;
}

/**
 * Executes the script and prints each action on stdout. Never resolves, so that serving continues. Rejects with an
 * InputError for an invalid file.
 */
async function runScriptFile(
  serving: ServedEnsemble,
  { script: file, quiet }: ServeFlags,
  terminal: Terminal,
): Promise<never> {
  if (file !== undefined) {
    const text = textOrNull(file);
    if (text === null) {
      throw new InputError(
        { file: '--script', line: 0, column: 0 },
        `can't read ${file}. Pass a YAML file in UTF-8 with a list of script lines.`,
      );
    }

    const startMs = performance.now();
    const print = (words: string): void =>
      terminal.out(`${((performance.now() - startMs) / 1000).toFixed(3)} s  ${escapeControlChars(words)}\n`);
    const { missed } = await serving.play(text, { file, onDid: quiet === true ? () => undefined : print });
    terminal.out(
      `the script has finished${missed.length === 0 ? '' : `; not met: ${escapeControlChars(missed.join('; '))}`}\n`,
    );
  }
  return new Promise(() => undefined);
}

/**
 * Waits until the ensemble serves clients, for at most READY_WITHIN_MS. A script may observe or prevent the first
 * election, so a missing leader is no error.
 */
async function untilReady({ gateway, run }: ServedEnsemble): Promise<void> {
  if (run.scenario.document.start === 'none') return;
  for (let waited = 0; waited < READY_WITHIN_MS && !isServing(gateway.ensemble); waited += READY_POLL_MS) {
    await pause(READY_POLL_MS, null, { ref: false });
  }
}

async function readServeInput(what: string | undefined, flags: ServeFlags, terminal: Terminal): Promise<ServeConfig> {
  const { preset, mutations, seed } = parseRunOptions(flags, null);
  const source = what === undefined ? null : await readConfigOrScenario(what, terminal);
  return resolveServeConfig({
    source,
    readFile: relativeFileReader(what ?? ''),
    properties: (flags.D ?? []).map(parseSystemProperty),
    host: flags.host ?? '127.0.0.1',
    firstPort: flags.port === undefined ? null : parsePort(flags.port, '--port'),
    adminPort: flags.admin === undefined ? null : parsePort(flags.admin, '--admin'),
    apps: (flags.app ?? []).map(parseApp),
    version: VERSION,
    seed: seed ?? null,
    preset: preset ?? null,
    mutations: mutations ?? null,
  });
}

function openStore(dir: string, { record }: ServeFlags, { head }: ServeConfig): DataStore {
  if (record !== undefined) {
    throw new InputError(
      { file: '--record', line: 0, column: 0 },
      "can't be combined with --data, because a recording doesn't include the data that the servers start with.",
    );
  }
  return new DataStore(dir, scenarioServers(runArgumentsFromHeader(head).scenario.document));
}

function textOrNull(path: string): string | null {
  try {
    return decodeTextFile(readFileSync(path));
  } catch {
    return null;
  }
}

/** Parses `NAME` or `NAME=PORT`. */
function parseApp(text: string): ClientApplication {
  const at = text.indexOf('=');
  return at === -1
    ? { name: text, firstPort: 0 }
    : { name: text.slice(0, at), firstPort: parsePort(text.slice(at + 1), '--app') };
}

/** Parses a system property as Java does: `-Dname=value`, or `-Dname` for an empty value. */
function parseSystemProperty(text: string): RawSetting {
  const at = text.indexOf('=');
  const key = at === -1 ? text : text.slice(0, at);
  return { key, value: at === -1 ? '' : text.slice(at + 1).trim(), place: { file: `-D${key}`, line: 0, column: 0 } };
}

/** Opens the control port. If the default port is in use, the system chooses another one. */
async function openPort(ensemble: ResettableEnsemble, requested: string | undefined): Promise<ControlPort> {
  const port = requested === undefined ? CONTROL_PORT : parsePort(requested, '--control-port');
  try {
    return await openControlPort(ensemble, port);
  } catch (error) {
    if (!(error instanceof Error) || !('code' in error)) throw error;
    if (requested === undefined) return openControlPort(ensemble, 0);
    throw new InputError(
      { file: '--control-port', line: 0, column: 0 },
      `port ${port} isn't available (${String(error.code)}). Choose another, or use 0 for any free port.`,
    );
  }
}

/** Returns the line that announces the ready ensemble. Other programs wait for it and parse it. */
function readyText({ gateway, adminPorts, metricsPorts }: ServedEnsemble, { url }: ControlPort): string {
  const { servers, leader } = buildEnsembleStatus(gateway);
  const places = servers.map(({ host, port }) => `${host}:${port}`).join(',');
  const count = servers.length === 1 ? '1 server' : `${servers.length} servers`;
  const who = servers.length === 1 ? 'standalone' : leader === null ? 'nobody leads yet' : `leader ${leader}`;
  const securePorts = servers.flatMap(({ securePort }) => securePort ?? []);
  const more = [
    ...(securePorts.length === 0 ? [] : [`, TLS ports ${securePorts.join(' ')}`]),
    ...(adminPorts.length === 0 ? [] : [`, admin ports ${adminPorts.join(' ')}`]),
    ...(metricsPorts.length === 0 ? [] : [`, metrics ports ${metricsPorts.join(' ')}`]),
  ];

  const apps = Object.entries(connectStringsByApp(gateway.appPorts)).map(
    ([name, addresses]) => `${name} connects to ${addresses}\n`,
  );
  return `serving ${count} at ${places} (${who}, control ${url}${more.join('')})\n${apps.join('')}`;
}

function replayHint({ head }: ServeConfig, record: string | null): string {
  const how = `seed ${head.seed ?? '1'}, preset ${head.preset ?? 'fixed'}`;
  return record === null
    ? `${how}. Start with --record to be able to replay a failure like this.`
    : `${how}. To replay it: zablab replay ${record}`;
}
