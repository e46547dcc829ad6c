// The command line of `npm run soak`.

import { parseArgs } from 'node:util';

export interface SoakOptions {
  readonly seed: number;
  /** Null if the files run to their end. */
  readonly minutes: number | null;
  /** Parts of test files' paths. */
  readonly names: readonly string[];
  readonly updatesGoldens: boolean;
  readonly wantsHelp: boolean;
}

const DEFAULT_MINUTES = 30;

export const USAGE = `Usage: npm run soak -- [NAME...] [options]

Runs the tests with new seeds and larger samples, in an order that the seed picks, until the time is up.

  NAME           run only the files whose paths contain NAME, to their end
  --minutes N    stop after N minutes (default without a NAME: ${DEFAULT_MINUTES})
  --seed N       the seed of the order and of generated inputs (default: the date, such as 20270131)
  -u, --update   update the golden files`;

/** Throws an error with a message for the user if an argument is wrong. */
export function readOptions(args: readonly string[], today: Temporal.PlainDate): SoakOptions {
  const { values, positionals: names } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      minutes: { type: 'string' },
      seed: { type: 'string', default: today.toString().replaceAll('-', '') },
      update: { type: 'boolean', short: 'u', default: false },
      help: { type: 'boolean', short: 'h', default: false },
    },
  });

  if (!/^\d{1,9}$/.test(values.seed)) {
    throw new Error(`--seed must be a whole number of up to nine digits, but got "${values.seed}".`);
  }

  // Without its `--`, npm keeps an option for itself, and passes on only the value.
  const stray = names.find((name) => /^[\d.]*\d$/.test(name));
  if (stray !== undefined) {
    throw new Error(
      `${stray} needs an option before it, and npm needs "--" before the options, as in npm run soak -- --minutes 5.`,
    );
  }

  const defaultMinutes = names.length === 0 ? DEFAULT_MINUTES : null;
  const minutes = values.minutes === undefined ? defaultMinutes : readMinutes(values.minutes);
  return { seed: Number(values.seed), minutes, names, updatesGoldens: values.update, wantsHelp: values.help };
}

function readMinutes(text: string): number {
  const week = 7 * 24 * 60;
  const minutes = Number(text);
  if (minutes > 0 && minutes <= week) return minutes;

  throw new Error(`--minutes must be a number above 0 and up to ${week}, but got "${text}".`);
}
