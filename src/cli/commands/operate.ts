/** Defines the commands for operators of real servers, and their options. */

import type { ExitCallback } from '../io/exit-code.ts';
import type { OutputFlags } from '../io/printer.ts';
import type { Terminal } from '../io/terminal.ts';
import type { InspectFlags } from '../operate/inspect.ts';
import type { LogsFlags } from '../operate/logs.ts';
import { HELP_EXAMPLES } from './examples.ts';
import { outOption, sharedOption } from './shared-options.ts';
import type { ZablabCommand } from './zablab-command.ts';

export function addInspect(program: ZablabCommand, terminal: Terminal, finish: ExitCallback): void {
  program
    .command('inspect')
    .description("check real servers' data directories and predict their next start")
    .argument(
      '<dir...>',
      "each server's dataDir and dataLogDir, a parent of several, or a single log.* or snapshot.* file (never modified)",
    )
    .addOption(sharedOption('--preset', 'default: inferred from the file formats'))
    .addOption(outOption('<file>', 'a self-contained scenario that starts from these directories'))
    .option('--with-data', 'with --out: keep znode values and password hashes')
    .option('--without-data', 'with --out: replace them with placeholders (the default)')
    .addOption(sharedOption('--max-size', 'default: about a tenth of the heap limit'))
    .addOption(sharedOption('--level', 'detail lists every file'))
    .addOption(sharedOption('--json'))
    .addOption(sharedOption('--quiet'))
    .examples(HELP_EXAMPLES.inspect)
    .action(async (directories: readonly string[], flags: InspectFlags) => {
      const { inspectCommand } = await import('../operate/inspect.ts');
      finish(await terminal.atOnce(() => inspectCommand(directories, flags, terminal)));
    });
}

export function addLogs(program: ZablabCommand, terminal: Terminal, finish: ExitCallback): void {
  program
    .command('logs')
    .description('find the root cause of an incident in the logs of real servers and clients')
    .argument('<file...>', 'log files in any layout, optionally gzipped, or - for stdin')
    .addOption(sharedOption('--level', 'story prints the whole timeline, and detail adds every vote'))
    .option('--max-events <count>', 'maximum number of events to keep for the timeline (default: 500000)')
    .addOption(sharedOption('--json'))
    .addOption(sharedOption('--quiet'))
    .examples(HELP_EXAMPLES.logs)
    .action(async (files: readonly string[], flags: LogsFlags) => {
      const { logsCommand } = await import('../operate/logs.ts');
      finish(await logsCommand(files, flags, terminal));
    });
}

export function addReleases(program: ZablabCommand, terminal: Terminal, finish: ExitCallback): void {
  program
    .command('releases')
    .description("show each release's known bugs, the evidence for them, and what an upgrade changes")
    .argument('[release...]', 'such as 3.8.0, 3.9.4, or master (default: a summary)')
    .addOption(sharedOption('--level', "detail adds every release, or each bug's title, evidence, and fix"))
    .addOption(sharedOption('--json'))
    .addOption(sharedOption('--quiet'))
    .examples(HELP_EXAMPLES.releases)
    .action(async (releases: readonly string[], flags: OutputFlags) => {
      const { releasesCommand } = await import('../operate/releases.ts');
      finish(releasesCommand(releases, flags, terminal));
    });
}
