// `npm run mutate:labs -- LAB [SAMPLE] [HUNT_RUNS] [SEED]`: prints each changed answer's grade, and exits with 1 if the
// grader has a gap.

import { sampleChanges } from './changes.ts';
import { checkAnswer, type CheckedAnswer } from './check.ts';

const [lab = 'vote', sample = '30', huntRuns = '2000', seed = '1'] = process.argv.slice(2);
const results: CheckedAnswer[] = [];
for (const change of sampleChanges(lab, seed, Number(sample))) {
  const result = await checkAnswer(change, Number(huntRuns));
  results.push(result);
  const verdict = change.isRewrite ? 'rewrite' : (result.graded ?? 'works');
  console.log(`${String(result.points).padStart(3)} ${verdict.padEnd(7)} ${change.title.slice(0, 200)}`);
  if (result.gap !== null) console.log(`    GAP: ${result.gap}`);
}
for (const harm of ['unsafe', 'stuck', null] as const) {
  const points = results.filter(({ graded }) => graded === harm).map((result) => result.points);
  if (points.length > 0) {
    console.log(`${harm ?? 'works'}: ${points.length}, with ${Math.min(...points)} to ${Math.max(...points)} points`);
  }
}
const gaps = results.filter(({ gap }) => gap !== null).length;
console.log(
  `${lab}: ${gaps} gaps in ${results.length} changed answers, in ${Math.round(process.cpuUsage().user / 1e6)} CPU seconds`,
);
process.exitCode = gaps === 0 ? 0 : 1;
