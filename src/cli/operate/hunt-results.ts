/** How many runs the default hunt took to find each bug. `npx zablab bench all-bugs --cpu-limit 60s --results FILE` adds the bugs that the file lacks. */
import { benchJson, type BenchJson } from '../bench/bench-json.ts';
import results from './hunt-results.generated.json';

export function readHuntResults(): BenchJson {
  return benchJson.parse(results);
}
