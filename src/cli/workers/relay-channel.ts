/**
 * Reaches a program on any system. Another thread owns its ordinary pipes, and wakes the grader whenever there's
 * output.
 */

import type * as ChildProcesses from 'node:child_process';
import type * as Files from 'node:fs';
import { MessageChannel, receiveMessageOnPort, Worker, type MessagePort } from 'node:worker_threads';
import { startAwakeClock } from './clocks.ts';
import {
  RESPONSE_BYTES_MAX,
  TICK_MS,
  wrapperScript,
  type ProgramLaunch,
  type StudentChannel,
} from './student-channel.ts';
import { killProcessGroup } from './student-workspace.ts';

interface RelayRequest extends ProgramLaunch {
  /** Carries text to the program. In return come its process ID, its output, and null at the end. */
  readonly port: MessagePort;
  /** Counts the messages to the grader, which waits on it. */
  readonly posted: Int32Array;
  readonly bytesMax: number;
}

const RELAY_SOURCE = `require('node:worker_threads').parentPort.on('message', (request) =>
  (${relayProgram.toString()})(request, require('node:child_process'), require('node:fs')));`;
const START_TIMEOUT_MS = 60_000;

let relay: Worker | null = null;

export function openRelayChannel(launch: ProgramLaunch): StudentChannel {
  relay ??= new Worker(RELAY_SOURCE, { eval: true, execArgv: [] });
  relay.unref();
  const { port1: own, port2: port } = new MessageChannel();
  const posted = new Int32Array(new SharedArrayBuffer(4));
  const request: RelayRequest = { ...launch, argv: wrappedCommand(launch), port, posted, bytesMax: RESPONSE_BYTES_MAX };
  relay.postMessage(request, [port]);

  let wait = { limitMs: START_TIMEOUT_MS, awakeMs: startAwakeClock(TICK_MS) };
  /** Returns undefined when the wait is over. */
  const receive = (): unknown => {
    for (;;) {
      const count = Atomics.load(posted, 0);
      const received = receiveMessageOnPort(own);
      if (received !== undefined) return received.message;
      if (wait.awakeMs() > wait.limitMs) return undefined;

      Atomics.wait(posted, 0, count, TICK_MS);
    }
  };

  const pid = Number(receive());
  return {
    write: (text, limitMs) => {
      wait = { limitMs, awakeMs: startAwakeClock(TICK_MS) };
      own.postMessage(text, []);
    },
    read: () => {
      const bytes = receive();
      if (typeof bytes === 'string') return { bytes };
      return bytes === null ? 'exited' : 'late';
    },
    close: (mayBeStuck) => {
      own.close();
      killProcessGroup(launch.workspace, pid, mayBeStuck);
    },
  };
}

function wrappedCommand({ argv, around }: ProgramLaunch): readonly string[] {
  if (around === '') return argv;
  if (process.platform !== 'win32') return ['/bin/sh', '-c', wrapperScript(around), 'sh', ...argv];
  return ['cmd.exe', '/d', '/s', '/c', `"${around.replaceAll('\n', ' ')} "${argv.join('" "')}""`];
}

/** The relay thread gets this function as text, so it can use nothing but its parameters and globals. */
function relayProgram(request: RelayRequest, processes: typeof ChildProcesses, files: typeof Files): void {
  const { argv, around, env, workspace, errors, port, posted, bytesMax } = request;
  const post = (message: number | string | null): void => {
    port.postMessage(message, []);
    Atomics.add(posted, 0, 1);
    Atomics.notify(posted, 0);
  };

  const isWindows = process.platform === 'win32';
  const errorFile = files.openSync(errors, 'w');
  const child = processes.spawn(argv[0] ?? '', argv.slice(1), {
    stdio: ['pipe', 'pipe', errorFile],
    env,
    cwd: workspace.folder,
    detached: !isWindows,
    windowsHide: true,
    windowsVerbatimArguments: around !== '',
  });

  files.closeSync(errorFile);
  const { pid = 0, stdin, stdout } = child;
  const slot = workspace.groups.indexOf(0);
  Atomics.store(workspace.groups, slot, pid);
  post(pid);

  // Windows soon gives the ID of an ended process to another one, which mustn't be killed.
  if (isWindows) child.on('exit', () => Atomics.compareExchange(workspace.groups, slot, pid, 0));
  child.on('error', ({ message }) => files.writeFileSync(errors, message));
  child.on('close', () => post(null));
  stdin?.on('error', () => {});
  let size = 0;
  stdout?.setEncoding('latin1').on('data', (bytes: string) => {
    post(bytes);
    size += bytes.length;
    if (size > bytesMax) stdout.destroy();
  });

  port.on('message', (text: string) => {
    size = 0;
    stdin?.write(text);
  });

  port.on('close', () => stdin?.destroy());
}
