/** Defines `zablab run` and its options. */

import type { ExitCallback } from '../io/exit-code.ts';
import type { Terminal } from '../io/terminal.ts';
import type { RunSeveralFlags } from '../run/run-files.ts';
import { HELP_EXAMPLES } from './examples.ts';
import { SCENARIO_HELP, sharedOption } from './shared-options.ts';
import type { ZablabCommand } from './zablab-command.ts';

export function addRun(program: ZablabCommand, terminal: Terminal, finish: ExitCallback): void {
  program
    .command('run')
    .description('run a scenario or an experiment, and check its invariants')
    .argument('<scenario...>', `a directory, ${SCENARIO_HELP}`)
    .addOption(sharedOption('--seed'))
    .addOption(sharedOption('--seeds', "prints a table; default: the scenario's"))
    .addOption(sharedOption('--set', 'repeatable; commas separate several values'))
    .addOption(sharedOption('--program'))
    .addOption(sharedOption('--preset', "commas separate several; default: the scenario's, or fixed"))
    .addOption(sharedOption('--max-size', 'for files embedded in the scenario; default: 128'))
    .addOption(sharedOption('--bug'))
    .addOption(sharedOption('--against', 'says what your change breaks, fixes, and costs'))
    .addOption(sharedOption('--invariant', "an optional one, instead of the scenario's; repeatable, or none"))
    .option('--until <time>', 'stop at this virtual time, such as 1.5s or 2min')
    .addOption(sharedOption('--mode'))
    .addOption(sharedOption('--level', 'story prints the whole narration, and detail every decision'))
    .addOption(sharedOption('--json'))
    .addOption(sharedOption('--client'))
    .addOption(sharedOption('--trace'))
    .addOption(sharedOption('--junit'))
    .addOption(sharedOption('--csv', 'one row for each run of an experiment'))
    .option('--plot <file>', "draw an experiment's results or a map to this SVG file")
    .option('--baseline <file>', 'fail if a cell of a map is worse than in this earlier --json output')
    .addOption(sharedOption('--jobs'))
    .addOption(sharedOption('--queue'))
    .option('--watch', 'rerun whenever a scenario file changes')
    .addOption(sharedOption('--quiet'))
    .examples(HELP_EXAMPLES.run)
    .action(async (scenarios: readonly string[], flags: RunSeveralFlags) => {
      const { runSeveralCommand } = await import('../run/run-several.ts');
      finish(await runSeveralCommand(scenarios, { set: [], ...flags }, terminal));
    });
}
