/** Defines `zablab lab`, its subcommands, and their options. */

import type { ExitCallback } from '../io/exit-code.ts';
import type { OutputFlags } from '../io/printer.ts';
import type { Terminal } from '../io/terminal.ts';
import type { LabGradeFlags } from '../lab/grade-settings.ts';
import type { LabStartFlags } from '../lab/lab.ts';
import type { LabSheetFlags } from '../lab/sheet/sheet.ts';
import { HELP_EXAMPLES } from './examples.ts';
import { outOption, sharedOption } from './shared-options.ts';
import { helpCommand, type ZablabCommand } from './zablab-command.ts';

export function addLab(program: ZablabCommand, terminal: Terminal, finish: ExitCallback): void {
  const lab = program.command('lab').description('set up and grade course labs, and write problem sheets');
  lab.addHelpCommand(helpCommand());
  lab
    .command('list')
    .description('list the labs')
    .addOption(sharedOption('--json'))
    .addOption(sharedOption('--quiet', 'the names'))
    .action(async (flags: OutputFlags) => {
      const { labListCommand } = await import('../lab/lab.ts');
      finish(labListCommand(flags, terminal));
    });

  lab
    .command('start')
    .description('create a directory with the handout, starter code, and tests')
    .argument('<lab>', 'a name or number from `zablab lab list`, or the directory of your own lab')
    .argument('[dir]', "a new directory (default: the lab's name)")
    .addOption(sharedOption('--secret', 'for the "find" lab: the bugs, which also depend on the directory name'))
    .addOption(sharedOption('--bugs', 'with --secret, they are chosen first'))
    .option('--language <name>', 'for the "log" lab: python, typescript, javascript, java, or go (default: python)')
    .addOption(sharedOption('--json'))
    .addOption(sharedOption('--quiet'))
    .examples(HELP_EXAMPLES.labStart)
    .action(async (id: string, folder: string | undefined, flags: LabStartFlags) => {
      const { labStartCommand } = await import('../lab/lab.ts');
      finish(await labStartCommand(id, folder, flags, terminal));
    });

  lab
    .command('grade')
    .description('grade submissions and show their failing runs')
    .argument('<dir>', "one student's directory, or a directory or .zip file with one entry per student")
    .option('--lab <lab>', "grade only this lab, by name, number, or directory, and ignore other labs' files")
    .addOption(sharedOption('--secret', 'the hidden runs'))
    .option('--step <steps>', 'for the "log" lab: grade only these steps, such as 4 or 1,2,3')
    .addOption(sharedOption('--seed', 'for the "log" lab: repeats one run'))
    .addOption(sharedOption('--level', 'detail prints every failure, and in the "log" lab every event'))
    .addOption(sharedOption('--bugs', 'the one that you passed to `lab start`'))
    .addOption(sharedOption('--runs', 'hidden from students; too few give a partial grade; default: 400'))
    .addOption(sharedOption('--jobs'))
    .addOption(sharedOption('--queue'))
    .addOption(sharedOption('--budget', 'for each submission; default: 10min of CPU time'))
    .addOption(sharedOption('--with', "default: bubblewrap; '' for none"))
    .option('--student-depth <n>', 'which level of the directory holds the students, such as 2 for DIR/section/student')
    .addOption(outOption('<dir>', 'grades and failed runs to this directory, and resume from it if it exists'))
    .addOption(sharedOption('--csv'))
    .option('--excel', 'start the CSV with a byte order mark, so that Excel reads accented names')
    .addOption(sharedOption('--junit'))
    .option('--gradescope <file>', 'write results.json for a Gradescope autograder')
    .option('--moodle <file>', 'write a grading worksheet for a Moodle assignment')
    .option('--github', 'print the score as a GitHub Actions notice')
    .option('--words <file>', "collect the students' written answers for manual grading")
    .addOption(sharedOption('--json'))
    .addOption(sharedOption('--quiet', 'the points'))
    .examples(HELP_EXAMPLES.labGrade)
    .action(async (folder: string, flags: LabGradeFlags) => {
      const { labGradeCommand } = await import('../lab/grade.ts');
      finish(await labGradeCommand(folder, flags, terminal));
    });

  addSheet(lab, terminal, finish);
}

function addSheet(lab: ZablabCommand, terminal: Terminal, finish: ExitCallback): void {
  lab
    .command('sheet')
    .description('write problem sheets with their key, and quiz pools for Moodle and Canvas')
    .argument('<problem...>', 'winners, entries, reads, history, or your own scenario with `problem`')
    .addOption(sharedOption('--seeds', 'one variant for each; default: 1..30'))
    .addOption(sharedOption('--secret', "the problems; default: the one in the directory's key, or a new one"))
    .option('--public', 'set the problems that Practice shows, with their answers, for the same numbers')
    .addOption(outOption('<dir>', 'the files to this directory (default: sheet)'))
    .addOption(sharedOption('--json'))
    .addOption(sharedOption('--quiet'))
    .examples(HELP_EXAMPLES.labSheet)
    .action(async (problems: readonly string[], flags: LabSheetFlags) => {
      const { labSheetCommand } = await import('../lab/sheet/sheet.ts');
      finish(await labSheetCommand(problems, flags, terminal));
    });
}
