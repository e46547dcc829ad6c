/** Defines the commands that work on a counterexample, and their options. */

import type { ExplainFlags } from '../explain/explain.ts';
import type { ReportFlags } from '../explain/report.ts';
import type { ShrinkFlags } from '../explain/shrink.ts';
import type { ExitCallback } from '../io/exit-code.ts';
import type { Terminal } from '../io/terminal.ts';
import type { ReplayFlags } from '../run/replay.ts';
import { HELP_EXAMPLES } from './examples.ts';
import { outOption, SCENARIO_HELP, sharedOption } from './shared-options.ts';
import type { ZablabCommand } from './zablab-command.ts';

export function addReplay(program: ZablabCommand, terminal: Terminal, finish: ExitCallback): void {
  program
    .command('replay')
    .description('replay a counterexample or a recorded session and check that it reproduces')
    .argument(
      '<scenario>',
      `a scenario with an expected violation (${SCENARIO_HELP}), or a recording from \`zablab serve --record\``,
    )
    .addOption(sharedOption('--bug-file'))
    .addOption(sharedOption('--level', 'detail adds the narration'))
    .addOption(sharedOption('--json'))
    .addOption(sharedOption('--client'))
    .addOption(sharedOption('--trace'))
    .addOption(sharedOption('--quiet'))
    .examples(HELP_EXAMPLES.replay)
    .action(async (scenario: string, flags: ReplayFlags) => {
      const { replayCommand } = await import('../run/replay.ts');
      finish(await replayCommand(scenario, flags, terminal));
    });
}

export function addShrink(program: ZablabCommand, terminal: Terminal, finish: ExitCallback): void {
  program
    .command('shrink')
    .description('minimize a counterexample')
    .argument('<scenario>', `a scenario with an expected violation: ${SCENARIO_HELP}`)
    .addOption(sharedOption('--bug-file'))
    .addOption(outOption('<file>', 'the minimized scenario to this file instead of printing it'))
    .addOption(sharedOption('--json'))
    .addOption(sharedOption('--quiet'))
    .examples(HELP_EXAMPLES.shrink)
    .action(async (scenario: string, flags: ShrinkFlags) => {
      const { shrinkCommand } = await import('../explain/shrink.ts');
      finish(await shrinkCommand(scenario, flags, terminal));
    });
}

export function addExplain(program: ZablabCommand, terminal: Terminal, finish: ExitCallback): void {
  program
    .command('explain')
    .description('show why a line failed, or the steps that lead to a violation')
    .argument('<scenario>', `a trace of lab 7, or a failing scenario: ${SCENARIO_HELP}`)
    .addOption(sharedOption('--seed'))
    .addOption(sharedOption('--set'))
    .addOption(sharedOption('--program'))
    .addOption(sharedOption('--preset'))
    .addOption(sharedOption('--bug'))
    .addOption(sharedOption('--against', 'names the first field that differs, and the line that wrote it'))
    .addOption(sharedOption('--json'))
    .addOption(
      sharedOption(
        '--level',
        "detail adds every replay, the rules that differ, and each server's state at the deciding event",
      ),
    )
    .addOption(sharedOption('--quiet'))
    .examples(HELP_EXAMPLES.explain)
    .action(async (scenario: string, flags: ExplainFlags) => {
      const { explainCommand } = await import('../explain/explain.ts');
      finish(await explainCommand(scenario, { set: [], ...flags }, terminal));
    });
}

export function addReport(program: ZablabCommand, terminal: Terminal, finish: ExitCallback): void {
  program
    .command('report')
    .description("write a counterexample's narration, diagrams, and trace to files")
    .argument('<scenario>', `a scenario that violates an invariant: ${SCENARIO_HELP}`)
    .addOption(outOption('<dir>', 'the files to this directory').makeOptionMandatory())
    .addOption(sharedOption('--bug-file'))
    .option(
      '--onset <runs>',
      'number of random runs per point in the chart that shows when the failure became inevitable (default: 12)',
    )
    .option('--no-onset', 'skip that chart')
    .addOption(sharedOption('--client', 'on an extra page'))
    .addOption(sharedOption('--json'))
    .addOption(sharedOption('--quiet'))
    .examples(HELP_EXAMPLES.report)
    .action(async (scenario: string, flags: ReportFlags) => {
      const { reportCommand } = await import('../explain/report.ts');
      finish(await reportCommand(scenario, flags, terminal));
    });
}
