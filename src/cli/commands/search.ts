/** Defines the commands that search for bugs, and their options. */

import type { ExploreFlags } from '../explain/explore.ts';
import type { HuntFlags } from '../hunt/options.ts';
import type { ExitCallback } from '../io/exit-code.ts';
import type { Terminal } from '../io/terminal.ts';
import type { WorkFlags } from '../queue/worker.ts';
import { HELP_EXAMPLES } from './examples.ts';
import { outOption, SCENARIO_HELP, sharedOption } from './shared-options.ts';
import type { ZablabCommand } from './zablab-command.ts';

export function addHunt(program: ZablabCommand, terminal: Terminal, finish: ExitCallback): void {
  program
    .command('hunt')
    .description('search for bugs with random faults, and minimize each counterexample')
    .argument(
      '[scenario]',
      'take the ensemble, network, clients, preset, and bugs from this scenario (default: random ensembles)',
    )
    .optionsGroup('What to test:')
    .option(
      '--sweep',
      "test a scenario's or a folder's expectations with other seeds, and with one fault before each script line",
    )
    .option('--from-script', 'play the scenario or link first, and continue it at random')
    .addOption(sharedOption('--set'))
    .addOption(sharedOption('--preset'))
    .addOption(sharedOption('--bug'))
    .addOption(sharedOption('--against', 'shows what your change affects, breaks, and fixes'))
    .addOption(sharedOption('--invariant', 'and no others; repeatable'))
    .option(
      '--strategy <name>',
      'how to generate runs: thorough, varied, lasting, syncs, walks, full, mixed, random, episodes, themes, members, dense, generated, steady, races, features, quorums, or messages; some skip I-WORK, I-TIME, and I-STUCK (default: thorough)',
    )
    .optionsGroup('How long to search:')
    .addOption(sharedOption('--runs', 'with the seeds from 1 to n'))
    .addOption(sharedOption('--seed', 'a number'))
    .addOption(sharedOption('--seeds', 'default: as many as fit in the budget'))
    .addOption(sharedOption('--budget', 'not counting minimization; default: 60s, or none if you choose the seeds'))
    .option('--keep-going', 'after each counterexample, disable that bug and keep searching')
    .option('--no-shrink', "don't minimize counterexamples, or search for harm unless the verdict needs it")
    .option('--resume', 'resume the hunt saved in the --out directory')
    .optionsGroup('Several cores or machines:')
    .addOption(sharedOption('--jobs'))
    .addOption(sharedOption('--queue'))
    .option('--shard <i/n>', 'run only shard i of n, to split a hunt across machines')
    .option('--merge <dir...>', 'combine the results of several hunts, such as the shards of one hunt')
    .optionsGroup('Output:')
    .addOption(outOption('<dir>', 'hunt.json and each counterexample to this directory as the hunt runs'))
    .addOption(sharedOption('--junit'))
    .option(
      '--coverage',
      'list the settings, requests, messages, and faults that no run tested (takes about twice as long)',
    )
    .addOption(sharedOption('--level', 'detail adds statistics, such as the faults injected'))
    .addOption(sharedOption('--json'))
    .addOption(sharedOption('--quiet'))
    .helpOption('-h, --help', 'show this help')
    .examples(HELP_EXAMPLES.hunt)
    .action(async (scenario: string | undefined, flags: HuntFlags) => {
      const { huntCommand } = await import('../hunt/hunt.ts');
      finish(await huntCommand(scenario, flags, terminal));
    });
}

export function addExplore(program: ZablabCommand, terminal: Terminal, finish: ExitCallback): void {
  program
    .command('explore')
    .description("try every order of a small scenario's events, and list what its clients can see")
    .argument('<scenario>', SCENARIO_HELP)
    .option('--depth <n>', 'maximum number of events in a run')
    .option('--states <n>', 'maximum number of states (default: 1000000)')
    .addOption(sharedOption('--budget'))
    .option('--order <order>', 'bfs finds a shortest counterexample; dfs uses less memory (default: bfs)')
    .addOption(sharedOption('--mode'))
    .option('--crashes <n>', 'maximum number of process crashes')
    .option('--power-losses <n>', 'maximum number of power losses')
    .option('--restarts <n>', 'maximum number of restarts')
    .option('--breaks <n>', 'maximum number of broken connections between servers')
    .option('--partitions <n>', 'maximum number of times that a server is isolated')
    .option('--timeouts <n>', 'maximum number of timeouts that fire early')
    .option('--waits <n>', 'maximum number of timeouts that fire because nothing else can happen')
    .option('--transactions <n>', 'maximum number of client operations')
    .option('--elections <n>', 'maximum number of elections')
    .addOption(sharedOption('--seed'))
    .addOption(sharedOption('--preset'))
    .addOption(sharedOption('--bug'))
    .addOption(outOption('<file>', 'a counterexample to this file, or a run for each result beside it'))
    .addOption(sharedOption('--json'))
    .addOption(sharedOption('--level', 'detail adds the schedule of the counterexample'))
    .addOption(sharedOption('--quiet'))
    .examples(HELP_EXAMPLES.explore)
    .action(async (scenario: string, flags: ExploreFlags) => {
      const { exploreCommand } = await import('../explain/explore.ts');
      finish(await exploreCommand(scenario, flags, terminal));
    });
}

export function addWork(program: ZablabCommand, terminal: Terminal, finish: ExitCallback): void {
  program
    .command('work')
    .description('run hunt and grading jobs from a Redis queue')
    .argument('<url>', 'the Redis server passed to --queue, such as redis://localhost')
    .addOption(sharedOption('--jobs'))
    .option('--idle <time>', 'exit after being idle this long, such as 10min (default: run until Ctrl-C)')
    .addOption(sharedOption('--bug-file', 'the worker then accepts only hunts that use it'))
    .addOption(sharedOption('--with', 'the worker then accepts only that lab'))
    .addOption(sharedOption('--quiet'))
    .examples(HELP_EXAMPLES.work)
    .action(async (url: string, flags: WorkFlags) => {
      const { workCommand } = await import('../queue/worker.ts');
      finish(await workCommand(url, flags, terminal));
    });
}
