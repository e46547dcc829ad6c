/** Defines `zablab help`, and which commands the main help describes. */

import { Help, type Command } from 'commander';
import { InputError, unknownNameMessage } from '../../scenario/input-error.ts';
import type { Terminal } from '../io/terminal.ts';
import type { ZablabCommand } from './zablab-command.ts';

const LEADING_COMMANDS: readonly string[] = ['page', 'run', 'explain', 'hunt', 'lab', 'list', 'serve'];

export const OTHER_COMMANDS_HELP = `
More commands:
  replay, shrink, report   reproduce, minimize, or write up a counterexample
  explore, work            try every order of events, or run jobs from a queue
  fault, confirm           inject a fault into \`serve\`, or rerun with a real server
  logs, inspect, releases  check real servers' logs, data, and known bugs
  facts, bench             see what's modeled, or measure Zablab's speed`;

export function listLeadingCommands(command: Command): Command[] {
  if (command.parent !== null) return new Help().visibleCommands(command);
  return command.commands.filter((each) => LEADING_COMMANDS.includes(each.name()));
}

export function addHelp(program: ZablabCommand, terminal: Terminal): void {
  program
    .command('help')
    .description("show a command's options and examples, or a verb's")
    .argument('[name...]', "a command, or a verb of a scenario's script")
    .allowUnknownOption()
    .action(async ([name, part]: readonly string[]) => {
      const command = name === undefined ? program : findCommand(program, name);
      if (command !== undefined) return (findCommand(command, part) ?? command).outputHelp();

      const { isVerb, resolveVerbAlias, VERB_NAMES } = await import('../../actions/catalog.ts');
      const verb = resolveVerbAlias(name ?? '', []);
      if (!isVerb(verb)) {
        const known = [...program.commands.map((each) => each.name()), ...VERB_NAMES];
        throw new InputError({ file: 'help', line: 0, column: 0 }, unknownNameMessage('command or verb', verb, known));
      }

      const { formatVerbHelp } = await import('../list/verbs.ts');
      terminal.out(formatVerbHelp(verb, terminal));
    });
}

function findCommand(parent: Command, name: string | undefined): Command | undefined {
  return parent.commands.find((each) => [each.name(), ...each.aliases()].some((spelling) => spelling === name));
}
