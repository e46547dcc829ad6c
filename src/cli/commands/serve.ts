/** Defines the commands that involve real clients or real servers, and their options. */

import type { ExitCallback } from '../io/exit-code.ts';
import type { Terminal } from '../io/terminal.ts';
import type { ConfirmFlags } from '../serve/confirm.ts';
import type { FaultFlags } from '../serve/fault.ts';
import type { ConfigCheckFlags } from '../serve/serve-check.ts';
import type { ServeFlags } from '../serve/serve.ts';
import { HELP_EXAMPLES } from './examples.ts';
import { outOption, SCENARIO_HELP, sharedOption } from './shared-options.ts';
import type { ZablabCommand } from './zablab-command.ts';

export function addConfirm(program: ZablabCommand, terminal: Terminal, finish: ExitCallback): void {
  program
    .command('confirm')
    .description('rerun a scenario, or a directory of them, with one real ZooKeeper server and compare the results')
    .argument('<scenario>', SCENARIO_HELP)
    .addOption(sharedOption('--real', 'default: one that can show the violation'))
    .addOption(sharedOption('--jar'))
    .addOption(sharedOption('--preset'))
    .addOption(sharedOption('--bug'))
    .addOption(sharedOption('--seed'))
    .addOption(sharedOption('--record'))
    .addOption(outOption('<dir>', 'the configuration, data, and log of the real server in this new directory'))
    .option('--no-baseline', 'skip the second real run, which shows that the failure depends on the schedule')
    .addOption(sharedOption('--json'))
    .addOption(sharedOption('--quiet'))
    .examples(HELP_EXAMPLES.confirm)
    .action(async (scenario: string, flags: ConfirmFlags) => {
      const { confirmCommand } = await import('../serve/confirm.ts');
      finish(await confirmCommand(scenario, flags, terminal));
    });
}

export function addServe(program: ZablabCommand, terminal: Terminal, finish: ExitCallback): void {
  program
    .command('serve')
    .description('start a simulated ensemble that real ZooKeeper clients can connect to')
    .argument('[scenario]', 'a scenario or a zoo.cfg (default: three servers on ports 2181, 2182, and 2183)')
    .addOption(sharedOption('--preset'))
    .addOption(sharedOption('--bug'))
    .addOption(sharedOption('--seed'))
    .option('-D <name=value>', 'set a Java system property on the servers (repeatable)', collect)
    .option('--host <address>', 'address to listen on; use 0.0.0.0 to accept remote clients (default: 127.0.0.1)')
    .addOption(sharedOption('--port', "the first server's client port; the others count up from it"))
    .option(
      '--app <name[=port]>',
      'give an application its own client ports, so faults and conditions can name it (repeatable)',
      collect,
    )
    .option(
      '--control-port <port>',
      'port of the control API, which `zablab fault` uses (default: 8180, or a free port if that is taken)',
    )
    .option('--admin <port>', "the first server's AdminServer port (the others count up from it), or 0 for free ports")
    .option(
      '--allow-host <name>',
      'let the AdminServers and metrics answer under this host name too (repeatable)',
      collect,
    )
    .option('--data <dir>', "persist the servers' data in this directory, in ZooKeeper's own file format")
    .addOption(sharedOption('--record'))
    .addOption(sharedOption('--real'))
    .addOption(sharedOption('--jar'))
    .option('--script <file>', 'run this fault script while clients are connected')
    .option('--save-script <file>', 'save the faults that `chaos` injects, as a script for --script')
    .option('--fast-start', "bring restarted servers back immediately, skipping a real server's startup time")
    .option(
      '--until-eof',
      'stop when standard input closes, so that the ensemble ends with the program that started it',
    )
    .option(
      '--check <file...>',
      'check whether a real server would start with each zoo.cfg, then exit (code 1 if any is refused)',
    )
    .addOption(sharedOption('--quiet', 'the addresses, or with --check, the verdicts'))
    .examples(HELP_EXAMPLES.serve)
    .action(async (scenario: string | undefined, flags: ServeFlags & ConfigCheckFlags, command: ZablabCommand) => {
      if (flags.check !== undefined) {
        for (const idle of command.givenExcept(['--check', '--preset', '--quiet'])) {
          terminal.err(`zablab: ${idle}: has no effect with --check.\n`);
        }
        const { checkConfigFiles } = await import('../serve/serve-check.ts');
        finish(checkConfigFiles(flags, terminal));
        return;
      }
      const { serveCommand } = await import('../serve/serve.ts');
      finish(await serveCommand(scenario, flags, terminal));
    });
}

export function addFault(program: ZablabCommand, terminal: Terminal, finish: ExitCallback): void {
  program
    .command('fault')
    .description('inject a fault into a running `zablab serve`, or show its status')
    .argument('[line...]', 'a script step, such as "kill: leader" or "pause: s1, for: 5s" (default: status)')
    .option(
      '--control <url>',
      'the control API address or port that `zablab serve` printed (default: http://127.0.0.1:8180)',
    )
    .addOption(sharedOption('--json'))
    .addOption(sharedOption('--quiet'))
    .examples(HELP_EXAMPLES.fault)
    .action(async (words: readonly string[], flags: FaultFlags) => {
      const { faultCommand } = await import('../serve/fault.ts');
      finish(await faultCommand(words.join(' '), flags, terminal));
    });
}

function collect(value: string, earlier: readonly string[] | undefined): string[] {
  return [...(earlier ?? []), value];
}
