/**
 * Tracks the temporary directory and process groups of a student's program, so that another thread can clean up after a
 * blocked grader.
 */

import { spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { closeSync, constants, mkdirSync, openSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, sep } from 'node:path';
import { pathToFileURL } from 'node:url';

export interface StudentWorkspace {
  /** Exists only while a program is being graded. */
  readonly folder: string;
  /** IDs of the live process groups, in shared memory; 0 marks a free slot. */
  readonly groups: Int32Array;
}

/** Two pools with at most five servers each need ten slots. */
const GROUPS_MAX = 32;
const REMOVAL_ATTEMPTS = 25;

export function makeWorkspace(): StudentWorkspace {
  return {
    folder: join(tmpdir(), `zablab-log-${randomUUID()}`),
    groups: new Int32Array(new SharedArrayBuffer(4 * GROUPS_MAX)),
  };
}

export function openEmptyFolder(workspace: StudentWorkspace): void {
  clearWorkspace(workspace);
  mkdirSync(workspace.folder, { mode: 0o700, recursive: true });
}

export function addProcessGroup({ groups }: StudentWorkspace, pid: number): void {
  Atomics.store(groups, groups.indexOf(0), pid);
}

/** Kills a program together with the processes that it or its wrapper started. */
export function killProcessGroup({ groups }: StudentWorkspace, pid: number, mayBeStuck = true): void {
  const slot = groups.indexOf(pid);
  if (pid <= 0 || slot === -1) return;

  // Windows has no groups. taskkill is slow, and a program that isn't stuck ends with its input.
  if (process.platform === 'win32' && mayBeStuck) {
    spawnSync('taskkill', ['/f', '/t', '/pid', String(pid)], { stdio: 'ignore', windowsHide: true });
  }

  try {
    process.kill(process.platform === 'win32' ? pid : -pid, 'SIGKILL');
  } catch {
    // The group has already exited.
  }

  Atomics.store(groups, slot, 0);
}

/** Kills all programs, and wakes any thread or shell that is still waiting for the other end of a pipe. */
export function killStudentPrograms(workspace: StudentWorkspace): void {
  for (const pid of workspace.groups) killProcessGroup(workspace, pid);
  for (const pipe of pipesIn(workspace.folder)) {
    try {
      closeSync(openSync(pipe, constants.O_RDWR | constants.O_NONBLOCK));
    } catch {
      // The grader has just removed this pipe.
    }
  }
}

function pipesIn(folder: string): string[] {
  try {
    return readdirSync(folder, { withFileTypes: true }).flatMap((entry) =>
      entry.isFIFO() ? join(folder, entry.name) : [],
    );
  } catch {
    return [];
  }
}

export function clearWorkspace(workspace: StudentWorkspace): void {
  killStudentPrograms(workspace);
  // On Windows, a killed process holds its directory a little longer, and rmSync's own retries don't cover that.
  for (let attempt = 1; ; attempt++) {
    try {
      return rmSync(workspace.folder, { recursive: true, force: true });
    } catch (error) {
      // A temporary directory that stays in use mustn't end a class's grading.
      if (attempt === REMOVAL_ATTEMPTS && process.platform === 'win32') return;
      if (attempt === REMOVAL_ATTEMPTS) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20 * attempt);
    }
  }
}

/** Prepares a compiler's or a program's messages for a report, without the temporary directory's name. */
export function tidyToolOutput(text: string, folder: string): string {
  const relative = text.replaceAll(`${pathToFileURL(folder).href}/`, '').replaceAll(folder + sep, '');
  return relative.replaceAll('\r\n', '\n').replaceAll('\t', '    ').trim();
}
