/**
 * Keeps the flags of earlier releases working, with their old meaning, although the help lists only one spelling of
 * each.
 */

import { Option } from 'commander';

/** An option with older spellings. All of them set the value that is named after the first one in `aliases`. */
export class OptionWithAliases extends Option {
  readonly aliases: readonly string[];

  constructor(flags: string, description: string, aliases: readonly string[]) {
    super(flags, description);
    this.aliases = aliases;
  }

  override attributeName(): string {
    return new Option(this.aliases[0] ?? this.flags).attributeName();
  }

  aliasOptions(): Option[] {
    return this.aliases.map((alias) => {
      const option = new AliasOption(this.flags.replace(/^\S+/, alias), this.long ?? '', this.attributeName());
      return this.parseArg === undefined ? option : option.argParser(this.parseArg);
    });
  }
}

/** A hidden spelling of `preferred`. */
export class AliasOption extends Option {
  readonly preferred: string;
  readonly #attribute: string;

  constructor(flags: string, preferred: string, attribute: string) {
    super(flags);
    this.preferred = preferred;
    this.#attribute = attribute;
    this.hideHelp();
  }

  override attributeName(): string {
    return this.#attribute;
  }
}

/** An older flag that means `--level detail`. */
export function detailAlias(flag: string): Option {
  return new AliasOption(flag, '--level detail', 'level').preset('detail');
}
