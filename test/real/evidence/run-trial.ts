// Tries one bug on one release, and decides what the run shows.

import { spawnSync } from 'node:child_process';
import { delimiter } from 'node:path';
import type { ConfirmJson } from '../../../src/cli/serve/confirm-json.ts';
import { resolveClassPath } from '../../../src/cli/serve/real-flags.ts';
import type { Mutation } from '../../../src/mutations/mutation.ts';
import { isInReleases, releasesSince } from '../../../src/mutations/releases.ts';
import { detectRelease } from '../../../src/real-server/release.ts';
import { bugScenarioId } from '../../../src/text/bugs/entry.ts';
import { UNINTERRUPTED, zablab } from '../../support/command-line.ts';
import { scriptPath, type Trial } from './trials.ts';
import type { Verdict } from './verdicts.ts';

export interface InstalledRelease {
  readonly release: string;
  readonly classPath: string;
}

type Finding = Omit<Verdict, 'release' | 'date' | 'seconds'>;

/** The last line of a script that ran to its end (scenarios/real/trial.py). */
const HARM = 'The harm shows.';
const NO_HARM = 'No harm.';

const SCRIPT_MS_MAX = 900_000;
const DEBIAN_PYTHON = '/usr/bin/python3';
/** Scripts read the servers' logs, which pyspark's own logger leaves empty. */
const DEBIAN_LOGGER = ['/usr/share/java/slf4j-api.jar', '/usr/share/java/slf4j-simple.jar'];
const JAVA_TOOL_OPTIONS =
  '-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Dzookeeper.jmx.log4j.disable=true';

/** Takes what `confirm --jar` does, or nothing for Debian's package. */
export function findRelease(jar?: string): InstalledRelease {
  const classPath = resolveClassPath(jar);
  const { version, preset } = detectRelease(classPath);
  return { release: preset === 'master' ? preset : version, classPath };
}

/** Returns the first release that has the bug, and as its control, the first that has the fix. Either may be missing. */
export function chooseReleases(versions: string, installed: readonly InstalledRelease[]): InstalledRelease[] {
  const hasBug = (release: string): boolean => isInReleases(versions, release);
  const introduced = releasesSince('3.0.0').findLast(hasBug) ?? 'master';

  const affected = installed.find(({ release }) => hasBug(release));
  const fixed = installed.find(({ release }) => !hasBug(release) && isInReleases(`${introduced}-master`, release));
  return [affected, fixed].filter((each) => each !== undefined);
}

export async function runTrial(bug: Mutation, trial: Trial, installed: InstalledRelease): Promise<Verdict> {
  const startMs = Date.now();
  const finding =
    'real' in trial
      ? await tryScenario(bug, trial.real, installed)
      : tryScript(bug, trial.script === 'with-control', installed);

  const date = new Date(startMs).toISOString().slice(0, 10);
  return { release: installed.release, ...finding, date, seconds: Math.round((Date.now() - startMs) / 1000) };
}

/**
 * SAME isn't enough, because `confirm` also says that when another bug struck first, or when neither run had a
 * violation.
 */
export function judgeConfirm({
  verdict,
  reason,
  withReal,
}: Pick<ConfirmJson, 'verdict' | 'reason' | 'withReal'>): Verdict['outcome'] {
  if (reason === 'like-model' && withReal.length > 0) return 'shown';
  if (verdict === 'fixed') return 'passed';
  return verdict === 'parted' ? 'different' : 'inconclusive';
}

/**
 * A script can miss its race, so a run without harm never counts against a bug. Harm counts only if the control has
 * none.
 */
export function judgeScript(
  hasBug: boolean,
  output: readonly string[],
  controlOutput?: readonly string[],
): Verdict['outcome'] {
  const isControlClean = controlOutput === undefined || controlOutput.at(-1) === NO_HARM;
  if (output.at(-1) === HARM && isControlClean) return 'shown';
  return output.at(-1) === NO_HARM && !hasBug ? 'passed' : 'inconclusive';
}

async function tryScenario(bug: Mutation, real: string, { classPath }: InstalledRelease): Promise<Finding> {
  const command = ['confirm', bugScenarioId(bug), '--real', real, '--jar', classPath, '--no-baseline', '--json'];
  const { out, err } = await zablab(command, UNINTERRUPTED);
  if (out === '') throw new Error(`confirm can't try ${bug.id}: ${err}`);

  const result = JSON.parse(out) as ConfirmJson;
  const output = [
    `${result.verdict} (${result.reason})`,
    `Violated in the model: ${result.model.join(', ') || 'nothing'}`,
    `Violated with the real server: ${result.withReal.join(', ') || 'nothing'}`,
    ...result.otherBugs.map((id) => `The release also has ${id}, which can cause the first violation`),
  ];

  return { outcome: judgeConfirm(result), real, output };
}

function tryScript({ id, versions }: Mutation, hasControl: boolean, { release, classPath }: InstalledRelease): Finding {
  const command = [scriptPath(id), '--classpath', [...DEBIAN_LOGGER, classPath].join(delimiter)];
  const output = runPython(command);
  const controlOutput = hasControl && output.at(-1) === HARM ? runPython([...command, '--control']) : undefined;

  return { outcome: judgeScript(isInReleases(versions, release), output, controlOutput), output, controlOutput };
}

/** Returns the lines that the script printed. */
function runPython(command: readonly string[]): string[] {
  const { stdout, error, pid } = spawnSync(DEBIAN_PYTHON, command, {
    encoding: 'utf8',
    env: { ...process.env, JAVA_TOOL_OPTIONS },
    stdio: ['ignore', 'pipe', 'inherit'],
    timeout: SCRIPT_MS_MAX,
    // Unlike SIGTERM, this lets the script stop its servers.
    killSignal: 'SIGINT',
  });
  if (error !== undefined && pid === 0) throw error;

  return stdout.split('\n').filter((line) => line !== '');
}
