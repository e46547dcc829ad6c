/** Checks the sandbox and the `--with` command, so that a broken container never costs a student points. */

import { spawnSync } from 'node:child_process';
import { extname } from 'node:path';
import type { LabTask } from '../../lab/sandbox/grade-task.ts';
import { InputError } from '../../scenario/input-error.ts';
import { RESPONSE_TIMEOUT_MS, wrapperScript } from './student-channel.ts';
import { MissingToolError } from './student-command.ts';
import { openProcessPool, type StudentCommand } from './student-process.ts';
import { prepareLaunch } from './student-sandbox.ts';
import { clearWorkspace, makeWorkspace, openEmptyFolder } from './student-workspace.ts';

/** Returns the shell's message if the command has a syntax error; null otherwise. */
export function wrapperSyntaxError(around: string): string | null {
  if (process.platform === 'win32') return null;
  const { status, stderr } = spawnSync('/bin/sh', ['-n', '-c', wrapperScript(around)], { encoding: 'utf8' });
  return status === null || status === 0 ? null : `the shell can't parse this command: ${stderr.trim()}`;
}

const DONE = JSON.stringify('{"do":"done"}');
const JAVASCRIPT = {
  file: 'log.js',
  source: `if (require('node:fs').readSync(0, Buffer.alloc(9)) > 0) console.log(${DONE});`,
};

/** For each language, a correct program that responds to one event. */
const PROBES: Readonly<Record<string, { readonly file: string; readonly source: string }>> = {
  '.py': { file: 'log.py', source: `import sys\nif sys.stdin.readline(): print(${DONE}, flush=True)\n` },
  '.java': {
    file: 'log.java',
    source: `class Log { public static void main(String[] args) throws Exception { if (System.in.read() >= 0) System.out.println(${DONE}); } }`,
  },
  '.go': {
    file: 'log.go',
    source: `package main\nimport "os"\nfunc main() { if n, _ := os.Stdin.Read(make([]byte, 9)); n > 0 { os.Stdout.WriteString(${DONE} + "\\n") } }\n`,
  },
};

/**
 * Runs a correct program in the language of `file` inside the wrapper or the sandbox. Returns why that failed; null if
 * it worked. Empties the workspace.
 */
export function testWrapperCommand(
  file: string,
  command: Omit<StudentCommand, 'argv'>,
  sandbox: LabTask['sandbox'],
): string | null {
  const { around, workspace } = command;
  openEmptyFolder(workspace);
  const probe = PROBES[extname(file)] ?? JAVASCRIPT;
  const argv = prepareLaunch({ ...probe, around, sandbox }, workspace.folder);
  const processes = openProcessPool({ ...command, argv }, true);
  try {
    const response = processes.take().ask('{}');
    if (!('protocolError' in response)) return null;

    const wrapper = sandbox === undefined ? 'the --with command' : 'bubblewrap';
    const program = sandbox === undefined ? 'test program' : probe.file;
    return `${wrapper} failed to run a known-good ${program}. It ${response.protocolError.replaceAll('\n', ' ')}`;
  } finally {
    processes.close();
  }
}

/** Returns why a program in the language of `file` can't start in the sandbox; null if nothing speaks against it. */
export function testSandbox(file: string, sandbox: LabTask['sandbox']): string | null {
  const workspace = makeWorkspace();
  try {
    return testWrapperCommand(file, { around: '', workspace, patienceMs: RESPONSE_TIMEOUT_MS }, sandbox);
  } catch (error) {
    // Without its toolchain, a program never starts. It's listed as not graded, and the rest of the class is graded.
    if (error instanceof MissingToolError) return null;
    if (error instanceof InputError) return `a known-good ${error.message}`;
    throw error;
  } finally {
    clearWorkspace(workspace);
  }
}
