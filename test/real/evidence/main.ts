// `npm run evidence` tries bugs on real servers, one at a time, and saves each verdict as soon as it has it.

import { Command } from 'commander';
import { findMutation } from '../../../src/mutations/catalog.ts';
import { chooseReleases, findRelease, runTrial } from './run-trial.ts';
import { TRIALS } from './trials.ts';
import { readVerdicts, saveVerdict, type Verdict } from './verdicts.ts';

const program: Command = new Command('npm run evidence --')
  .argument('[bugs...]', 'bugs to try (default: those that no real server has shown)')
  .option('--all', 'try every bug that has a trial')
  .option('--jar <releases...>', "releases to prefer to Debian's, in this order")
  .parse();
const flags = program.opts<{ all?: true; jar?: string[] }>();

const names = program.args.length > 0 ? program.args : Object.keys(TRIALS).filter((id) => flags.all ?? !wasShown(id));
const plan = names.map((name) => {
  const bug = findMutation(name);
  const trial = bug === null ? undefined : TRIALS[bug.id];
  if (bug === null || trial === undefined) {
    program.error(`"${name}" has no trial. test/real/evidence/trials.ts lists the bugs that do.`);
  }
  return { bug, trial };
});
const installed = [...(flags.jar ?? []).map((jar) => findRelease(jar)), findRelease()];

for (const { bug, trial } of plan) {
  const releases = chooseReleases(bug.versions, installed);
  if (releases.length === 0) console.log(`${bug.id}: skipped, because it needs --jar with ${bug.versions}`);

  for (const release of releases) {
    try {
      const verdict = await runTrial(bug, trial, release);
      saveVerdict(bug.id, verdict);
      printVerdict(bug.id, verdict);
    } catch (error) {
      console.error(String(error));
      process.exitCode = 1;
    }
  }
}
console.log(
  'To publish the verdicts, run `npm run generate -- evidence.generated`, and then `npm run generate -- bug-evidence`.',
);

function wasShown(id: string): boolean {
  const { earlier, runs = [] } = readVerdicts()[id] ?? {};
  return earlier?.shownOn !== undefined || runs.some(({ outcome }) => outcome === 'shown');
}

function printVerdict(id: string, { release, outcome, seconds, output, controlOutput = [] }: Verdict): void {
  console.log(`${id} on ${release}: ${outcome}, ${seconds} s`);
  for (const line of output) console.log(`  ${line}`);
  for (const line of controlOutput) console.log(`  control: ${line}`);
}
