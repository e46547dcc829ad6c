/** Adapts Commander, so that a mistake on the command line reads like every other input error. */

import { Command, type ErrorOptions, type Option } from 'commander';
import { InputError, nearestName, unknownNameMessage } from '../../scenario/input-error.ts';

/** What other tools call the command that makes a starter file. */
const STARTER_COMMANDS = new Set(['init', 'new', 'create', 'generate', 'scaffold', 'template', 'example']);

export class ZablabCommand extends Command {
  #examples = '';
  /** The values that each option was given, unless it collects them. */
  readonly #values = new Map<string, Set<string>>();

  override createCommand(name?: string): ZablabCommand {
    return new ZablabCommand(name);
  }

  override addOption(option: Option): this {
    super.addOption(option);
    if (!option.required || option.variadic) return this;

    const values = new Set<string>();
    this.#values.set(option.long ?? option.short ?? '', values);
    this.on(`option:${option.name()}`, (value: string) => {
      if (Array.isArray(this.getOptionValue(option.attributeName()))) return;
      values.delete(value);
      values.add(value);
    });

    return this;
  }

  /**
   * Describes each value that a later one for the same option has replaced. A script may rely on that, so it's no
   * error.
   */
  describeReplacedValues(): string[] {
    return [...this.#values].flatMap(([flag, values]) =>
      values.size > 1 ? `${flag}: only the last of its ${values.size} values is used.` : [],
    );
  }

  /** Returns the arguments and flags on the command line, other than these flags. */
  givenExcept(flags: readonly string[]): string[] {
    const given = this.options.filter((option) => this.getOptionValueSource(option.attributeName()) === 'cli');
    return [
      ...this.args,
      ...given.map(({ long, short }) => long ?? short ?? '').filter((flag) => !flags.includes(flag)),
    ];
  }

  /** Ends the help with examples. An error about a missing argument or value quotes one of them. */
  examples(text: string): this {
    this.#examples = text;
    return this.addHelpText('after', text);
  }

  override error(message: string, { code }: ErrorOptions = {}): never {
    const quoted = /'([^]*?)'(?=$|[ .\n])/.exec(message)?.[1] ?? '';
    const [flag = '', value = ''] = quoted.split(' ');
    if (code === 'commander.unknownCommand') {
      const names = this.commands.map((command) => command.name());
      if (this.parent === null && STARTER_COMMANDS.has(quoted)) {
        throw usageError(
          '',
          `unknown command "${quoted}". A scenario is a YAML file, and \`zablab run --help\` shows one to start from.`,
        );
      }
      if (this.parent === null && /\.ya?ml$|\//.test(quoted)) {
        throw usageError('', `unknown command "${quoted}". To run a scenario, write \`zablab run ${quoted}\`.`);
      }
      throw usageError(this.#path(), unknownNameMessage('command', quoted, names));
    }

    if (code === 'commander.unknownOption') {
      throw usageError(this.#path(), this.#unknownOptionMessage(quoted.replace(/=[^]*/, '')));
    }

    if (code === 'commander.missingArgument') throw usageError(this.#path(), `needs <${quoted}>.`, this.#example(''));
    if (code === 'commander.optionMissingArgument') {
      throw usageError(flag, `needs a value, ${value}.`, this.#example(flag));
    }

    if (code === 'commander.missingMandatoryOptionValue') {
      throw usageError(this.#path(), `needs ${quoted}.`, this.#example(flag));
    }

    if (code === 'commander.excessArguments') {
      const extra = this.args[this.registeredArguments.length] ?? '';
      throw usageError(this.#path(), `unexpected argument "${extra}". Usage: zablab ${this.#path()} ${this.usage()}`);
    }

    throw usageError(this.#path(), message.replace(/^error: /, ''));
  }

  /** The words that select this command, such as `lab start`; empty for the program itself. */
  #path(): string {
    return this.parent instanceof ZablabCommand ? `${this.parent.#path()} ${this.name()}`.trim() : '';
  }

  #unknownOptionMessage(flag: string): string {
    const known = this.options.map((option) => option.long ?? option.flags);
    const completions = known.filter((name) => name.startsWith(flag));
    const meant = nearestName(flag, known) ?? (completions.length === 1 ? completions[0] : null);
    const guess = meant === null ? '.' : `: did you mean ${meant}?`;
    return `unknown option "${flag}"${guess} Run \`${`zablab ${this.#path()}`.trim()} --help\` to see the options.`;
  }

  /** Returns the first example of this command that has the flag. */
  #example(flag: string): string[] {
    const commands = this.#examples.split('\n').map((line) => line.trim().split('  ')[0] ?? '');
    const example = commands.find(
      (each) => each.startsWith(`zablab ${this.#path()} `) && `${each} `.includes(`${flag} `),
    );
    return example === undefined ? [] : [`For example: ${example}`];
  }
}

function usageError(where: string, message: string, example: readonly string[] = []): InputError {
  return new InputError({ file: where, line: 0, column: 0 }, message, example);
}

export function helpCommand(): Command {
  return new Command('help').argument('[command]').description("show a command's options and examples");
}
