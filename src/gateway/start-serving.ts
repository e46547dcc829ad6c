/**
 * Starts an ensemble for real clients: its run, first election, gateway and recording. `zablab serve` and the library
 * both use it.
 */

import { establishedLeader } from '../actions/server-ref.ts';
import { assert } from '../base/assert.ts';
import { peek } from '../base/parts.ts';
import type { Ensemble, ServerHandle } from '../ensemble/ensemble.ts';
import { isUp } from '../kernel/node.ts';
import { InputError } from '../scenario/input-error.ts';
import { isRecord, readYaml } from '../scenario/yaml-text.ts';
import { LiveScript } from '../simulation/live-script.ts';
import { parseScriptLines } from '../simulation/parse-line.ts';
import type { RecordingHeader } from '../simulation/recording-file.ts';
import { runArgumentsFromHeader } from '../simulation/recording-run.ts';
import { openRun, type Run } from '../simulation/run-scenario.ts';
import {
  advanceSimulation,
  NO_MONITOR,
  openSimulation,
  type RunMonitor,
  type Simulation,
} from '../simulation/simulation.ts';
import { makeAdminServerHandler } from './admin-server.ts';
import { bindAppPorts, type ClientApplication } from './app-ports.ts';
import { ArmedFaults } from './armed-faults.ts';
import { ChaosScript } from './chaos-script.ts';
import { bindPorts, closePort, type ClientPort } from './client-port.ts';
import type { DataStore } from './data/store.ts';
import { Gateway, type GatewayOptions } from './gateway.ts';
import type { Done } from './library-types.d.ts';
import { watchResourceLimits } from './limits.ts';
import { makeRateLimitedLog } from './log.ts';
import { makeMetricsHandler } from './metrics-endpoint.ts';
import { openRecording } from './recording.ts';
import { playScript } from './script-player.ts';
import type { SaslLogins } from './secure/logins.ts';
import { NO_TLS, openTls, type TlsEndpoints } from './secure/open-tls.ts';
import type { TlsPlan } from './secure/tls-plan.ts';
import { openHttpPorts, type HttpPort } from './server-http.ts';
import { acceptsClients } from './status.ts';

export interface ListenAddress {
  readonly host: string;
  readonly port: number;
}

export interface ServingOptions {
  readonly head: RecordingHeader;
  /** Client addresses, in the order of the servers. Port 0 means any free one. */
  readonly addresses: readonly ListenAddress[];
  /** Applications that get client ports of their own. */
  readonly apps?: readonly ClientApplication[];
  /** AdminServer port of each server, 0 for any free one. Empty for no AdminServers. */
  readonly adminPorts?: readonly number[];
  /** Prometheus port of each server, 0 for any free one. Empty for no endpoints. */
  readonly metricsPorts?: readonly number[];
  /** Additional host names under which the AdminServer and Prometheus ports may be reached. */
  readonly allowedHosts?: readonly string[];
  readonly logins?: SaslLogins | null;
  readonly tls?: TlsPlan | null;
  readonly recordTo: string | null;
  /** Called if the recording can't be written to its end. */
  readonly onRecordingStopped?: () => void;
  /** Storage that keeps the servers' disks between sessions; null for none. */
  readonly store?: DataStore | null;
  /** Whether a restarted server takes as long as a real one to begin serving. Otherwise it starts immediately. */
  readonly startsSlowly?: boolean;
  readonly log: (line: string) => void;
  /** Called for each line that `chaos` performs. */
  readonly onChaos?: (line: string, script: ChaosScript) => void;
  /** Called after the gateway has closed because a step threw, or because the ensemble reached a limit (InputError). */
  readonly onBroken: (error: unknown) => void;
}

export interface ServedEnsemble {
  readonly run: Run;
  readonly gateway: Gateway;
  readonly live: LiveScript;
  readonly armed: ArmedFaults;
  readonly chaos: ChaosScript;
  /** AdminServer ports in the order of the servers. */
  readonly adminPorts: readonly number[];
  readonly metricsPorts: readonly number[];
  /** Executes a line of the scenario language immediately, or arms an `after`. Throws InputError if the line is invalid. */
  readonly act: (line: string) => Done;
  /**
   * Plays a script: a single line, a list, or a file with a `script` key. Throws InputError at once if it is invalid.
   * Rejects if the ensemble stops or the signal aborts it.
   */
  readonly play: (
    text: string,
    how?: { readonly file?: string; readonly signal?: AbortSignal; readonly onDid?: (text: string) => void },
  ) => Promise<Done>;
  readonly close: () => void;
}

/**
 * Longest virtual time for the first election, which is fast-forwarded, in microseconds. After it, clients are admitted
 * even without a leader.
 */
const ELECTION_MAX_US = 60_000_000;

/**
 * Time from process start to the first election, in microseconds. Three servers of ZooKeeper 3.8 on one machine serve
 * 3.9 s after their start, including the election.
 */
const WARM_UP_US = 3_500_000;

/** Starts the ensemble. Rejects with an InputError if a port is in use. */
export async function startServing(options: ServingOptions): Promise<ServedEnsemble> {
  const ports = await wrapBindErrors(bindPorts(withAddedServers(options.addresses, options.store?.addedCount ?? 0)));
  let tls = NO_TLS;
  let appPorts: readonly ClientPort[] = [];
  try {
    tls = await withTls(ports, options);
    appPorts = await wrapBindErrors(bindAppPorts(options.apps ?? [], ports, tls.terminator !== null));
    const serving = serveOn(
      ports,
      { tls, appPorts },
      { ...options, head: withPorts(options.head, ports.slice(0, options.addresses.length), tls) },
    );
    return await withHttpPorts(serving, options);
  } catch (error) {
    for (const port of [...ports, ...tls.ports, ...appPorts]) closePort(port);
    throw error;
  }
}

async function withTls(
  ports: readonly ClientPort[],
  { tls: plan = null, addresses, store, log }: ServingOptions,
): Promise<TlsEndpoints> {
  if (plan === null) return NO_TLS;
  const host = addresses[0]?.host ?? '127.0.0.1';
  const bind = (numbers: readonly number[]): Promise<ClientPort[]> =>
    wrapBindErrors(
      bindPorts(
        withAddedServers(
          numbers.map((port) => ({ host, port })),
          store?.addedCount ?? 0,
        ),
      ),
    );
  return openTls(plan, ports, bind, log);
}

/** Appends addresses for the servers that were added before a restart. Their ports count up from the last one. */
function withAddedServers(addresses: readonly ListenAddress[], count: number): readonly ListenAddress[] {
  const { host, port } = addresses.at(-1) ?? { host: '127.0.0.1', port: 0 };
  return [...addresses, ...Array.from({ length: count }, (_, i) => ({ host, port: port === 0 ? 0 : port + i + 1 }))];
}

async function withHttpPorts(
  serving: ServedEnsemble,
  { adminPorts = [], metricsPorts = [], allowedHosts = [], addresses }: ServingOptions,
): Promise<ServedEnsemble> {
  const { gateway } = serving;
  const where = { host: addresses[0]?.host ?? '127.0.0.1', allowedHosts };
  const opened: HttpPort[] = [];
  const close = (): void => {
    for (const port of opened) port.close();
    serving.close();
  };

  try {
    const admin = await wrapBindErrors(openHttpPorts(gateway, where, adminPorts, makeAdminServerHandler(gateway)));
    opened.push(...admin);
    const metrics = await wrapBindErrors(openHttpPorts(gateway, where, metricsPorts, makeMetricsHandler(gateway)));
    opened.push(...metrics);
    return {
      ...serving,
      adminPorts: admin.map(({ port }) => port),
      metricsPorts: metrics.map(({ port }) => port),
      close,
    };
  } catch (error) {
    close();
    throw error;
  }
}

/**
 * Writes the actual client ports into the servers' configuration. Clients that follow /zookeeper/config connect to
 * these addresses, and the hosts in the file do not exist.
 */
function withPorts(head: RecordingHeader, ports: readonly ClientPort[], tls: TlsEndpoints): RecordingHeader {
  const config = String(head.server.quorumConfig ?? '');
  const sids = [...config.matchAll(/^server\.(\d+)=/gm)].map(([, id]) => Number(id));
  const reachable = config.replace(
    /^(server\.(\d+)=[^;\n]*)(;.*)?$/gm,
    (_, server: string, id: string, client: string | undefined) => {
      const port = ports[sids.filter((sid) => sid < Number(id)).length];
      return client === undefined || port === undefined
        ? `${server}${client ?? ''}`
        : `${server};${clientHost(port)}:${port.port}`;
    },
  );

  const clientPorts = ports.map((port) => (port.tls === 'required' ? -1 : port.port)).join(',');
  const secureClientPorts = portNumbers([...ports, ...tls.ports].filter((port) => port.tls === 'required')).join(',');
  return {
    ...head,
    server: {
      clientPorts,
      ...(secureClientPorts === '' ? {} : { secureClientPorts }),
      ...head.server,
      ...(reachable === '' ? {} : { quorumConfig: reachable }),
    },
  };
}

/** Returns an address for clients: the loopback address if the port listens on all of them. */
function clientHost({ host }: ClientPort): string {
  return host === '0.0.0.0' || host === '::' ? '127.0.0.1' : host;
}

function serveOn(
  ports: readonly ClientPort[],
  { tls, appPorts }: Pick<GatewayOptions, 'tls' | 'appPorts'>,
  serving: ServingOptions,
): ServedEnsemble {
  const { head, logins = null, recordTo, startsSlowly = false, store = null, log, onBroken, onChaos } = serving;
  const { scenario, options } = runArgumentsFromHeader(head);
  const recovery = store?.guardRecovery();
  const run = openRun(scenario, {
    ...options,
    ...(store && { data: store.initial }),
    ...(recovery && { wrapDecisions: recovery.wrapDecisions }),
  });

  const { ensemble } = run;
  store?.restore(ensemble, portNumbers(ports));

  // Converts server indexes to node indexes. They differ because added servers are numbered after the clients.
  for (const port of [...ports, ...tls.ports, ...appPorts]) {
    port.server = ensemble.servers[port.server]?.node ?? port.server;
  }

  const save = (): void => store?.save(ensemble, portNumbers(gateway.ports));
  const simulation = openSimulation({ ensemble, monitor: NO_MONITOR });
  assert(ports.length === ensemble.servers.length, 'a port for each server');
  const recording = recordTo === null ? null : openRecording(recordTo, head, log, serving.onRecordingStopped);

  // Moves the logged inputs to the recording. Without a recording they're dropped, because a served run is never
  // rewound.
  const flush = (): void => {
    const entries = simulation.log.splice(0);
    recording?.add(entries);
  };

  const limits = watchResourceLimits(ensemble, log, store !== null);
  const gateway: Gateway = new Gateway(simulation, {
    ports,
    appPorts,
    logins,
    tls,
    log: makeRateLimitedLog(log),
    beforeReplies: save,
    warmUpUs: startsSlowly ? WARM_UP_US : 0,
    onTurn: () => {
      flush();
      limits.check();
    },
    onBroken: (error) => {
      flush();
      limits.stop();
      onBroken(error);
    },
  });

  // With a real server the election cannot be skipped, because that server runs in real time.
  if (run.scenario.lines.length === 0 && run.scenario.document.start !== 'none' && head.real === undefined) {
    skipElection(simulation, recovery?.afterEvent);
  }

  recovery?.stop();
  gateway.start();
  let isClosed = false;
  const ending = new AbortController();
  return {
    run,
    gateway,
    adminPorts: [],
    metricsPorts: [],
    ...scriptControls(gateway, ending.signal, onChaos),
    close: () => {
      if (isClosed) return;
      isClosed = true;
      ending.abort(new Error('the ensemble has stopped'));
      gateway.close();
      limits.stop();
      save();
      flush();
      recording?.close(ensemble.world);
    },
  };
}

/** `ending` aborts the scripts that are still playing. */
function scriptControls(
  gateway: Gateway,
  ending: AbortSignal,
  onChaos: ServingOptions['onChaos'] = () => undefined,
): Pick<ServedEnsemble, 'live' | 'armed' | 'chaos' | 'act' | 'play'> {
  const { ensemble } = gateway;
  const armed = new ArmedFaults(gateway);
  const live = new LiveScript({
    ensemble: () => ensemble,
    act: (action, line) => {
      const acted = gateway.act(action);
      armed.onActed(action, line ?? null);
      return [acted];
    },
  });

  const prepare = (script: string): (() => Promise<Done>) => {
    const lines = parseScriptLines(ensemble, script, 'do', live.bindings);
    return () => playScript(gateway, live, { lines, signal: ending });
  };

  const chaos = new ChaosScript(ensemble, onChaos);
  gateway.watch(() => chaos.observe());
  return {
    live,
    chaos,
    armed,
    act: (line) => {
      const plain = line.includes('after') ? readYaml(line, 'control').plain : null;
      if (isRecord(plain) && 'after' in plain && 'do' in plain) return armed.armTrigger(plain, prepare);
      const { did, applied, already } = live.run(line, 'control');
      return { did, applied, already, missed: [] };
    },
    play: (text, { file = 'control', signal, onDid } = {}) =>
      playScript(gateway, live, {
        lines: parseScriptLines(ensemble, text, file, live.bindings),
        signal: signal === undefined ? ending : AbortSignal.any([signal, ending]),
        ...(onDid === undefined ? {} : { onDid }),
      }),
  };
}

function portNumbers(ports: readonly ClientPort[]): number[] {
  return ports.map(({ port }) => port);
}

/** Converts a failure to bind a port into an InputError. */
async function wrapBindErrors<T>(ports: Promise<T>): Promise<T> {
  try {
    return await ports;
  } catch (error) {
    if (!(error instanceof Error) || !('code' in error) || !('port' in error)) throw error;
    const why = error.code === 'EADDRINUSE' ? 'another program is using it' : error.message;
    throw new InputError(
      { file: `port ${String(error.port)}`, line: 0, column: 0 },
      `${why}. Choose another port, or use 0 for any free one.`,
    );
  }
}

/**
 * Runs the first election in virtual time, before pacing starts. No client can observe it, so there is no need to wait
 * for it.
 */
function skipElection(simulation: Simulation<RunMonitor>, afterEvent?: () => void): void {
  const stops = (ensemble: Ensemble): boolean => {
    afterEvent?.();
    return isServing(ensemble);
  };
  advanceSimulation(simulation, { until: simulation.ensemble.world.now + ELECTION_MAX_US, stops });
}

/** Whether there is a leader and every running server accepts clients. A standalone server needs no leader. */
export function isServing(ensemble: Ensemble): boolean {
  const { servers, world } = ensemble;
  if (servers.length > 1 && establishedLeader(ensemble) === null) return false;

  const up = servers.filter(({ node }) => isUp(world, node));
  const { leaderServes } = ensemble.spec.zoo;
  const isBusy = ({ refs }: ServerHandle): boolean => !leaderServes && peek(world.parts, refs.peer).state === 'LEADING';
  return up.length > 0 && up.every((server) => acceptsClients(world, server.node, server.refs) || isBusy(server));
}
