/** Runs a scenario with the command of another Zablab build. */

import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import { promisify } from 'node:util';
import { z } from 'zod';
import { closestMatch, escapeControlChars } from '../../../base/text.ts';
import { predates } from '../../../base/version.ts';
import { InputError } from '../../../scenario/input-error.ts';
import { EXIT_CODE } from '../../io/exit-code.ts';
import { ORIGINAL } from '../../io/original.ts';
import { listRunArguments, type RunFlags } from '../../io/run-options.ts';
import type { Terminal } from '../../io/terminal.ts';

/** The input that lets another build repeat the same run. */
export interface OtherBuildInput {
  /** A file, a link, or `-` for `stdin`. */
  readonly named: string;
  readonly stdin: string;
  readonly choices: Pick<RunFlags, 'seed' | 'set' | 'program' | 'preset' | 'bug'>;
}

export interface OtherBuildRun {
  readonly folder: string;
  /** Lines of the trace file, one event each, without its header. */
  readonly events: readonly string[];
  readonly violated: readonly string[];
  /** Whether the run ended with an internal error. */
  readonly crashed: boolean;
}

/** The part of `run --json` that all versions share. */
const verdict = z.looseObject({ properties: z.record(z.string(), z.string()) });

/** Interval between checks for Ctrl-C, in milliseconds. */
const INTERRUPT_POLL_MS = 100;

/** Returns null after Ctrl-C. Throws InputError if that build can't run the scenario. */
export async function runInOtherBuild(
  folder: string,
  { named, stdin, choices }: OtherBuildInput,
  terminal: Terminal,
): Promise<OtherBuildRun | null> {
  const launcher = await prepareOtherBuild(folder);
  const home = mkdtempSync(join(tmpdir(), 'zablab-'));
  try {
    const trace = join(home, 'trace.ndjson');
    const words = ['run', named, '--json', '--trace', trace, ...listRunArguments(choices)];
    const output = await runOtherCommand(launcher, words, stdin, terminal);
    if (output === null) return null;

    const { status, stdout, stderr } = output;
    const events = existsSync(trace) ? readFileSync(trace, 'utf8').trimEnd().split('\n').slice(1) : [];
    if (status === EXIT_CODE.bug && events.length > 0) return { folder, events, violated: [], crashed: true };

    if ((status !== 0 && status !== 1) || stdout === '') {
      throw againstError(`The build in "${folder}" can't run this scenario: ${oneLine(stderr)}`);
    }

    const { properties } = verdict.parse(JSON.parse(stdout));
    const violated = Object.entries(properties).flatMap(([id, how]) => (how === 'violated' ? [id] : []));
    return { folder, events, violated, crashed: false };
  } finally {
    rmSync(home, { recursive: true, force: true });
  }
}

interface CommandOutput {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** Returns null after Ctrl-C. */
export async function runOtherCommand(
  launcher: string,
  words: readonly string[],
  stdin: string,
  terminal: Terminal,
): Promise<CommandOutput | null> {
  const child = spawn(process.execPath, [launcher, ...words]);
  child.stdin.on('error', () => undefined).end(stdin);
  const ended = Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]);
  while (child.exitCode === null && child.signalCode === null) {
    if (await terminal.breathe()) child.kill('SIGKILL');
    await Promise.race([ended, pause(INTERRUPT_POLL_MS)]);
  }

  const [stdout, stderr] = await ended;
  return child.killed ? null : { status: child.exitCode, stdout, stderr };
}

/** The first version that has everything a comparison uses. */
const OLDEST_COMPARABLE = '0.13.0';

/**
 * Brings another build's bundle up to date, as any of its commands does, and returns the path of its command. Throws
 * InputError if the folder has no build that this one can be compared with.
 */
export async function prepareOtherBuild(folder: string): Promise<string> {
  const launcher = join(resolve(folder), 'src', 'cli', 'zablab.mjs');
  if (!existsSync(launcher)) {
    const hint = closestMatch(folder, [ORIGINAL]) === null ? '' : ` Did you mean ${ORIGINAL}?`;
    throw againstError(
      `"${folder}" isn't a Zablab checkout or an installed Zablab package, because it has no src/cli/zablab.mjs.${hint}`,
    );
  }

  const { stdout } = await promisify(execFile)(process.execPath, [launcher, '--version']).catch((error: unknown) => {
    throw againstError(`The build in "${folder}" doesn't start. ${oneLine(error)}`);
  });

  const version = oneLine(stdout);
  if (!predates(version, OLDEST_COMPARABLE)) return launcher;
  throw againstError(
    `The build in "${folder}" has version ${version}, but a comparison needs ${OLDEST_COMPARABLE} or later. Use the commit that you edited: git worktree add ../before HEAD`,
  );
}

/** Returns another build's output or error as one line that's safe to print. */
export function oneLine(said: unknown): string {
  return escapeControlChars((said instanceof Error ? said.message : String(said)).trim().replace(/\s*\n\s*/g, ' '));
}

export function againstError(message: string): InputError {
  return new InputError({ file: '--against', line: 0, column: 0 }, message);
}
