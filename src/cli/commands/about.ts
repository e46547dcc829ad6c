/** Defines the commands that show Zablab itself and what it contains, and their options. */

import type { BenchFlags } from '../bench/bench.ts';
import { DEFAULT_BENCH_DURATION } from '../bench/duration.ts';
import type { ExitCallback } from '../io/exit-code.ts';
import type { OutputFlags } from '../io/printer.ts';
import type { Terminal } from '../io/terminal.ts';
import type { ListFlags } from '../list/list.ts';
import type { PageFlags } from '../page.ts';
import { HELP_EXAMPLES } from './examples.ts';
import { outOption, SCENARIO_HELP, sharedOption } from './shared-options.ts';
import type { ZablabCommand } from './zablab-command.ts';

export function addPage(program: ZablabCommand, terminal: Terminal, finish: ExitCallback): void {
  program
    .command('page')
    .alias('ui')
    .description('serve the web UI, or watch a scenario there as you edit it (alias: ui)')
    .argument('[scenario]', SCENARIO_HELP)
    .addOption(sharedOption('--seed'))
    .addOption(sharedOption('--set'))
    .addOption(sharedOption('--program'))
    .addOption(sharedOption('--preset'))
    .addOption(sharedOption('--bug'))
    .addOption(sharedOption('--invariant', "an optional one, instead of the scenario's; repeatable, or none"))
    .option('--until <time>', 'stop at this virtual time, such as 1.5s or 2min')
    .addOption(sharedOption('--mode'))
    .addOption(sharedOption('--port', 'default: 4173'))
    .addOption(outOption('<dir>', 'the web UI as static files instead of serving it'))
    .option('--include <dir>', 'add the course.yaml, lessons, scenarios, and labs in this directory')
    .addOption(sharedOption('--quiet'))
    .examples(HELP_EXAMPLES.page)
    .action(async (named: string | undefined, flags: PageFlags) => {
      const { pageCommand } = await import('../page.ts');
      finish(await pageCommand({ ...flags, ...(named !== undefined && { named }) }, terminal));
    });
}

export function addList(program: ZablabCommand, terminal: Terminal, finish: ExitCallback): void {
  program
    .command('list')
    .description('list scenarios, verbs, presets, bugs, invariants, rules, or settings')
    .argument(
      '[kind]',
      'scenarios, verbs, presets, bugs, invariants, rules, or settings (default: how many there are of each)',
    )
    .option('--search <words>', 'search by keywords, a log line, an issue number, or a release')
    .addOption(sharedOption('--level', "detail, or a pipe, gives every match and each preset's bugs"))
    .addOption(sharedOption('--json'))
    .addOption(sharedOption('--quiet', 'the names'))
    .examples(HELP_EXAMPLES.list)
    .action(async (kind: string | undefined, flags: ListFlags) => {
      const { listCommand } = await import('../list/list.ts');
      finish(listCommand(kind, flags, terminal));
    });
}

export function addFacts(program: ZablabCommand, terminal: Terminal, finish: ExitCallback): void {
  program
    .command('facts')
    .description('list which ZooKeeper behaviors are tested, modeled, or left out')
    .argument('[prefix]', 'an area (ELEC), a fact to state (BCAST-07), or a word (syncLimit)')
    .addOption(sharedOption('--level', 'detail lists every behavior'))
    .addOption(sharedOption('--json'))
    .addOption(sharedOption('--quiet'))
    .examples(HELP_EXAMPLES.facts)
    .action(async (prefix: string | undefined, flags: OutputFlags) => {
      const { factsCommand } = await import('../list/facts.ts');
      finish(factsCommand(prefix, flags, terminal));
    });
}

export function addBench(program: ZablabCommand, terminal: Terminal, finish: ExitCallback): void {
  program
    .command('bench')
    .description("measure Zablab's speed on this machine")
    .argument(
      '[part]',
      `simulator, scale, library, experiments, gateway, applications, hunt, all-bugs, or releases (default: the first five, which take ${DEFAULT_BENCH_DURATION})`,
    )
    .option('--quick', 'use short runs, for rough figures')
    .addOption(sharedOption('--level', "detail adds each figure's range, target, and peers"))
    .addOption(sharedOption('--json'))
    .option('--markdown', 'for hunt and all-bugs: print the results as Markdown')
    .option('--runs <n>', 'number of runs (per bug, for hunt and all-bugs, so that every machine finds the same bugs)')
    .option(
      '--cpu-limit <time>',
      'for hunt, all-bugs, and releases: CPU time after which to give up on a bug (default: 3min, 2min for releases, or none with --runs)',
    )
    .option(
      '--results <file>',
      'add the results to this file, from which hunt, all-bugs, and releases resume (a count by --runs needs the same limits)',
    )
    .addOption(sharedOption('--quiet'))
    .examples(HELP_EXAMPLES.bench)
    .action(async (part: string | undefined, flags: BenchFlags) => {
      const { benchCommand } = await import('../bench/bench.ts');
      finish(await benchCommand(part, flags, terminal));
    });
}
