// Decides which cases of a test CI runs, and which it leaves to the soak (`npm run soak`). Samples are fixed, because
// one that rotated would fail a change for somebody else's bug.

export const IS_SOAK = process.env['ZABLAB_ALL_SEEDS'] === '1';

/** The seed of generated inputs. Only the soak changes it. */
export const SEED = Number(process.env['ZABLAB_SEED'] ?? '1');

/** Returns how often to repeat a check. */
export const repeats = (all: number, sample: number): number => (IS_SOAK ? all : sample);

/** Returns the first of the seeds, or all of them. */
export const sampleOf = <T>(seeds: readonly T[], count: number): T[] => seeds.slice(0, repeats(seeds.length, count));

/** Returns every nth case, or all of them. Tests that differ only in their offset cover every case between them. */
export const everyNth = <T>(cases: readonly T[], n: number, offset = 0): T[] =>
  cases.filter((_, i) => IS_SOAK || i % n === offset % n);

/** Returns the cases that CI keeps, such as those that have ever failed, or all of them. */
export const sampleWhere = <T>(cases: readonly T[], isKept: (each: T, index: number) => boolean): T[] =>
  cases.filter((each, i) => IS_SOAK || isKept(each, i));
