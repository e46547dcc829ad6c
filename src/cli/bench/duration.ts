/** How long `zablab bench` takes without arguments. The help reads this without loading the benchmarks. */
export const DEFAULT_BENCH_DURATION = 'about 15 minutes';
