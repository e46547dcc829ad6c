/**
 * Starts and ends the process of a real ZooKeeper server, and writes its configuration. The server never outlives this
 * process, even if this process is killed.
 */

import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { appendFileSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { javaCommand } from './java-command.ts';
import { configureLogging } from './logging.ts';
import type { ServerPorts } from './ports.ts';
import { javaPropertyFlags, formatZooCfg, type RealServerSettings } from './settings.ts';
import { explainFileError } from './setup-error.ts';

export interface JavaProcessOptions {
  /** Empty directory for the server's data, configuration and log. */
  readonly directory: string;
  /** Whether the directory is deleted if this process is killed. */
  readonly isTemporary: boolean;
  readonly classPath: string;
  readonly sid: number;
  readonly ports: readonly ServerPorts[];
  readonly settings: RealServerSettings;
  readonly javaOption: string;
  /** Called when the server process ends without having been killed from here. */
  readonly onExit: () => void;
  /** Called if the server's files can't be written. */
  readonly onBroken: (error: unknown) => void;
  readonly log: (line: string) => void;
}

const MAIN_CLASS = 'org.apache.zookeeper.server.quorum.QuorumPeerMain';

/** Options for a small JVM that starts quickly. */
const JVM_OPTIONS = ['-Xmx256m', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-XX:-UsePerfData', '-Xshare:auto'];

export class JavaProcess {
  readonly #options: JavaProcessOptions;
  readonly #loggingOptions: readonly string[];
  #child: ChildProcess | null = null;
  /** Counts the kills, so that a start that's still waiting for the previous process can tell that it was called off. */
  #kills = 0;
  #logBegins = 0;
  /** Maximum file size that the process may write, in bytes; null for no limit. */
  #fileBytesMax: number | null = null;
  /** Resolves when the latest process has ended. */
  #ended: Promise<void> = Promise.resolve();
  #isPaused = false;
  /** Each thread's total wait for a processor at the last look, in nanoseconds. */
  #waits = new Map<string, number>();

  constructor(options: JavaProcessOptions) {
    this.#options = options;
    this.#writeFiles();
    this.#loggingOptions = configureLogging(options.directory);
    process.once('exit', this.#killNow);
  }

  readonly #killNow = (): void => void this.#child?.kill('SIGKILL');

  get data(): string {
    return join(this.#options.directory, 'data', 'version-2');
  }

  get #log(): string {
    return join(this.#options.directory, 'server.log');
  }

  /** Returns the log output of the latest process. */
  newLog(): string {
    return readFileSync(this.#log).subarray(this.#logBegins).toString('utf8');
  }

  #writeFiles(): void {
    const { directory, sid, ports, settings } = this.#options;
    mkdirSync(this.data, { recursive: true });
    writeFileSync(join(directory, 'data', 'myid'), String(sid));
    writeFileSync(this.#log, '');
    writeFileSync(join(directory, 'zoo.cfg'), formatZooCfg(settings, directory, sid, ports));
  }

  /** Waits until the previous process has ended, calls `prepare`, and starts a new process. */
  start(prepare: () => void): void {
    this.#startAfter(this.#ended, prepare).catch((error: unknown) => this.#fail(error));
  }

  #fail(error: unknown): void {
    this.#options.onBroken(explainFileError(error));
  }

  #appendToLog(chunk: Buffer): void {
    try {
      appendFileSync(this.#log, chunk);
    } catch (error) {
      this.#fail(error);
    }
  }

  async #startAfter(ended: Promise<void>, prepare: () => void): Promise<void> {
    const kills = this.#kills;
    await ended;
    this.#logBegins = statSync(this.#log).size;
    prepare();
    if (kills === this.#kills) this.#spawn();
  }

  #spawn(): void {
    const { directory, isTemporary, classPath, javaOption, settings } = this.#options;
    const java = [
      ...JVM_OPTIONS,
      ...this.#loggingOptions,
      ...javaPropertyFlags(settings),
      javaOption,
      '-cp',
      classPath,
      MAIN_CLASS,
      join(directory, 'zoo.cfg'),
    ];

    const watcher = startWatcher(isTemporary ? directory : null);
    const child =
      watcher === null
        ? spawn(javaCommand(), java, { stdio: ['ignore', 'pipe', 'pipe'] })
        : spawn('sh', ['-c', REPORT_PID, 'sh', javaCommand(), ...java], {
            stdio: ['ignore', 'pipe', 'pipe', watcher.stdin],
          });

    // The server's output is piped to the log from here, because a simulated full disk would stop the server from
    // writing it.
    for (const output of [child.stdout, child.stderr]) {
      output?.on('data', (chunk: Buffer) => this.#appendToLog(chunk));
    }

    this.#child = child;
    this.#isPaused = false;
    if (this.#fileBytesMax !== null) this.#limit(child);
    this.#ended = new Promise((resolve) => {
      const end = (): void => {
        watcher?.kill('SIGKILL');
        resolve();
        if (this.#child !== child) return;

        this.#child = null;
        this.#options.onExit();
      };
      child.once('error', end);
      child.once('close', () => end());
    });
  }

  /** Kills the process. Resolves when it has ended. */
  kill(): Promise<void> {
    const child = this.#child;
    this.#kills += 1;
    this.#child = null;
    child?.kill('SIGKILL');
    return this.#ended;
  }

  /** Simulates a full disk: the operating system rejects writes beyond this file size. Null removes the limit. */
  limitFiles(bytesMax: number | null): void {
    this.#fileBytesMax = bytesMax;
    if (this.#child !== null) this.#limit(this.#child);
  }

  #limit({ pid }: ChildProcess): void {
    const { status } = spawnSync('prlimit', [`--pid=${pid}`, `--fsize=${this.#fileBytesMax ?? 'unlimited'}:unlimited`]);
    if (status !== 0) {
      this.#options.log("couldn't make the real server's disk full, because Linux's `prlimit` failed or is missing");
    }
  }

  /**
   * Whether any of the server's threads is running, or waiting for a processor or the disk. Only Linux reports this, so
   * it's false elsewhere.
   */
  isBusy(): boolean {
    return this.#threads().some(({ state }) => state === 'R' || this.#isHeldUp(state));
  }

  /** Returns the longest wait of a thread for a processor or the disk since the last call, `elapsedMs` ago. */
  takeWaitedMs(elapsedMs: number): number {
    const threads = this.#threads();
    const before = this.#waits;
    this.#waits = new Map(
      threads.map(({ path }) => [path, Number(readIfThere(join(path, 'schedstat')).split(' ')[1] ?? 0)]),
    );

    if (threads.some(({ state }) => this.#isHeldUp(state))) return elapsedMs;
    return Math.max(0, ...[...this.#waits].map(([path, ns]) => (ns - (before.get(path) ?? 0)) / 1e6));
  }

  /** Whether a thread in this state waits for the disk, or was stopped by something other than the script. */
  #isHeldUp(state: string): boolean {
    return state === 'D' || (state === 'T' && !this.#isPaused);
  }

  /** Lists the threads other than the JIT compiler's. One that has just ended counts as running. */
  #threads(): { readonly path: string; readonly state: string }[] {
    if (process.platform !== 'linux' || this.#child === null) return [];
    const tasks = `/proc/${this.#child.pid}/task`;
    try {
      return readdirSync(tasks).flatMap((task) => {
        const path = join(tasks, task);
        const [, name = '', state = 'R'] = /^\d+ \((.*)\) (\S) /.exec(readIfThere(join(path, 'stat'))) ?? [];
        return /^C\d Compiler/.test(name) ? [] : [{ path, state }];
      });
    } catch {
      // The process has just ended, or /proc isn't mounted.
      return [];
    }
  }

  setPaused(isPaused: boolean): void {
    this.#isPaused = isPaused;
    this.#child?.kill(isPaused ? 'SIGSTOP' : 'SIGCONT');
  }

  /** Empties the data directory. The server must not be running. */
  wipe(): void {
    rmSync(this.data, { recursive: true, force: true });
    mkdirSync(this.data);
  }

  async close(): Promise<void> {
    process.off('exit', this.#killNow);
    await this.kill();
  }
}

function readIfThere(path: string): string {
  try {
    return readFileSync(path, 'latin1');
  } catch {
    return '';
  }
}

/**
 * A shell command that sends its pid to the watcher and then execs the server. That way, the watcher knows the server's
 * pid even if this process is killed during startup.
 */
const REPORT_PID = 'echo $$ >&3; exec "$@" 3>&-';

/**
 * Starts a shell that kills the server when this process ends, even by `kill -9`, and deletes its directory. The shell
 * reads the server's pid from a pipe, and then blocks on it until the system closes it. Returns null if the system has
 * no shell.
 */
function startWatcher(directory: string | null): ChildProcess | null {
  const script = 'read -r pid && { read -r _; kill -9 "$pid"; }; [ -z "$1" ] || { sleep 1; rm -rf "$1"; }';
  const watcher = spawn('sh', ['-c', script, 'sh', directory ?? ''], {
    stdio: ['pipe', 'ignore', 'ignore'],
    detached: true,
  });
  watcher.on('error', () => undefined);
  return watcher.pid === undefined ? null : watcher;
}
