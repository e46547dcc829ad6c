// Tests that repeat one check over many seeds try a fixed sample of them, except under `npm run test:all`.

const TRIES_ALL = process.env['ZABLAB_ALL_SEEDS'] === '1';

/** Returns how often to repeat a check. */
export const repeats = (all: number, sample: number): number => (TRIES_ALL ? all : sample);

/** Returns the first of the seeds, or all of them. */
export const sampleOf = <T>(seeds: readonly T[], count: number): T[] => seeds.slice(0, repeats(seeds.length, count));

/** Returns every nth case, or all of them. Tests that differ only in their offset cover every case between them. */
export const everyNth = <T>(cases: readonly T[], n: number, offset = 0): T[] => cases.filter((_, i) => TRIES_ALL || i % n === offset % n);
