// `npm run soak`: runs the tests with new seeds and larger samples, until the time is up. It keeps no progress.

import { fork } from 'node:child_process';
import { once } from 'node:events';
import { chooseFiles } from './files.ts';
import { readOptions, USAGE, type SoakOptions } from './options.ts';
import type { SoakEvent } from './reporter.ts';

interface Soak {
  readonly events: readonly SoakEvent[];
  readonly end: 'finished' | 'time-up' | 'interrupted' | 'crashed';
}

const EXIT = { passed: 0, failed: 1, usage: 2, interrupted: 130 };

async function main(args: readonly string[]): Promise<number> {
  let options: SoakOptions;
  let files: string[];
  try {
    options = readOptions(args, Temporal.Now.plainDateISO('UTC'));
    files = chooseFiles(options.names);
  } catch (error) {
    console.error(`${(error as Error).message}\n\n${USAGE}`);
    return EXIT.usage;
  }

  if (options.wantsHelp) {
    console.log(USAGE);
    return EXIT.passed;
  }

  const limit = options.minutes === null ? '' : ` for up to ${options.minutes} min`;
  console.log(`Soaking with seed ${options.seed}${limit}.`);
  return summarize(await runVitest(files, options), files, options);
}

async function runVitest(files: readonly string[], { seed, minutes, updatesGoldens }: SoakOptions): Promise<Soak> {
  const args = ['run', '--mode', 'soak', ...files, ...(updatesGoldens ? ['--update'] : [])];
  const env = { ...process.env, ZABLAB_ALL_SEEDS: '1', ZABLAB_SEED: String(seed) };
  // One test can compute for many minutes without yielding, so only a signal to the whole process group stops on time.
  const vitest = fork('node_modules/vitest/vitest.mjs', args, { env, detached: true, execArgv: [] });

  let stoppedAs: Soak['end'] | null = null;
  const stop = (end: Soak['end']): void => {
    stoppedAs ??= end;
    if (vitest.pid !== undefined) process.kill(-vitest.pid, 'SIGINT');
  };
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.once(signal, () => stop('interrupted'));
  const timer = minutes === null ? undefined : setTimeout(() => stop('time-up'), minutes * 60_000);

  const events: SoakEvent[] = [];
  vitest.on('message', (event: SoakEvent) => {
    // The signal makes the running tests fail.
    if (stoppedAs !== null) return;

    events.push(event);
    if (event.kind === 'file-ended') console.log(`ran ${event.path}`);
    if (event.kind === 'failure') console.log(`\nFAILED ${nameFailure(event)}\n${event.details}\n`);
  });

  await once(vitest, 'close');
  clearTimeout(timer);

  const isUnexplained = vitest.exitCode !== 0 && !events.some(({ kind }) => kind === 'failure');
  return { events, end: stoppedAs ?? (isUnexplained ? 'crashed' : 'finished') };
}

/** Prints the result, and returns the exit code. */
function summarize({ events, end }: Soak, files: readonly string[], options: SoakOptions): number {
  const endedFiles = events.filter((event) => event.kind === 'file-ended');
  const failures = events.filter((event) => event.kind === 'failure');
  const passedCount = events.filter(({ kind }) => kind === 'test-passed').length;

  console.log(`\nRan ${endedFiles.length} of ${files.length} files to their end.`);
  for (const name of new Set(endedFiles.flatMap(({ skippedSuites }) => skippedSuites))) console.log(name);

  for (const [path, ofFile] of Map.groupBy(failures, (failure) => failure.path)) {
    for (const failure of ofFile) console.log(`FAILED ${nameFailure(failure)}`);
    console.log(`  To repeat it: ${repeatCommand(path, options)}`);
  }

  if (end === 'crashed') console.log(`Vitest ended early.\n  To repeat it: ${repeatCommand(null, options)}`);
  if (passedCount + failures.length === 0) console.log('No test ran to its end, so this soak shows nothing.');
  console.log(`${passedCount} passed, ${failures.length} failed`);

  if (end === 'interrupted') return EXIT.interrupted;
  return failures.length === 0 && passedCount > 0 && end !== 'crashed' ? EXIT.passed : EXIT.failed;
}

function nameFailure({ path, title }: Extract<SoakEvent, { kind: 'failure' }>): string {
  return path === null ? title : `${path} > ${title}`;
}

/** Returns the command that runs this file with the same inputs, or for null, the whole soak. */
function repeatCommand(path: string | null, { seed, minutes, names }: SoakOptions): string {
  const limit = minutes === null ? [] : ['--minutes', minutes];
  const choice = path === null ? [...names, ...limit] : [path];
  return `npm run soak -- --seed ${seed} ${choice.join(' ')}`;
}

process.exitCode = await main(process.argv.slice(2));
