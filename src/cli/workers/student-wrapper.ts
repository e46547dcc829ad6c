/** Checks the `--with` command, so that a broken container never costs a student points. */

import { spawnSync } from 'node:child_process';
import { extname } from 'node:path';
import { wrapperScript } from './student-channel.ts';
import { prepareStudentProgram } from './student-command.ts';
import { openProcessPool, type StudentCommand } from './student-process.ts';
import { openEmptyFolder } from './student-workspace.ts';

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
 * Runs a correct program in the language of `file` inside the wrapper. Returns why that failed; null if it worked.
 * Empties the workspace.
 */
export function testWrapperCommand(file: string, command: Omit<StudentCommand, 'argv'>): string | null {
  const { around, workspace } = command;
  openEmptyFolder(workspace);
  const argv = prepareStudentProgram({ ...(PROBES[extname(file)] ?? JAVASCRIPT), around }, workspace.folder);
  const processes = openProcessPool({ ...command, argv }, true);
  try {
    const response = processes.take().ask('{}');
    return 'protocolError' in response
      ? `the --with command failed to run a known-good test program. It ${response.protocolError.replaceAll('\n', ' ')}`
      : null;
  } finally {
    processes.close();
  }
}
