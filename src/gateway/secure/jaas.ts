/**
 * Parses a JAAS login configuration with the grammar of Java's ConfigFile. Errors never quote the file, because any
 * word in it may be a password.
 */

import { InputError } from '../../scenario/input-error.ts';

export interface LoginModule {
  readonly className: string;
  readonly options: ReadonlyMap<string, string>;
}

interface Token {
  readonly kind: 'word' | 'quoted' | 'sign';
  readonly text: string;
  readonly at: number;
}

const TOKEN =
  /[\0- ]+|\/\*[^]*?(?:\*\/|$)|\/.*|"(?<quoted>(?:[^"\\\r\n]|\\.)*)"|(?<word>[a-z$_*\u00a0-\uffff][\w$*.\u00a0-\uffff-]*)|(?<sign>[^])/gi;

const ESCAPES: Readonly<Record<string, string>> = { a: '\x07', b: '\b', f: '\f', n: '\n', r: '\r', t: '\t', v: '\v' };

/** Hints for characters that people use but Java doesn't accept. */
const HINTS: readonly (readonly [RegExp, string])[] = [
  [/^#/, 'Comments start with //, not with #.'],
  [/^['\u2018\u201c\u201d]/, 'Use straight double quotes (").'],
  [/^=/, 'Only the last option of a module ends with ";".'],
  [/^"/, 'A quote is never closed on this line.'],
];

/** Returns the modules of each section. Throws InputError. */
export function parseJaas(text: string, file: string): Map<string, LoginModule[]> {
  const reader = new TokenReader(text, file);
  const sections = new Map<string, LoginModule[]>();
  while (!reader.isAtEnd) {
    const name = reader.text('the name of a section, such as Server');
    if (sections.has(name)) reader.fail(`there are two sections named ${name}. Merge them, or remove one.`, -1);
    reader.sign('{', '"{" after the name of the section');
    const modules: LoginModule[] = [];
    while (!reader.skip('}')) modules.push(parseLoginModule(reader));
    reader.sign(';', '";" after "}"');
    sections.set(name, modules);
  }
  return sections;
}

function parseLoginModule(reader: TokenReader): LoginModule {
  const className = reader.text('the class of a login module, or "}"');
  reader.text(
    'required, requisite, sufficient, or optional after the class',
    /^(?:required|requisite|sufficient|optional)$/i,
  );

  const options = new Map<string, string>();
  while (!reader.skip(';')) {
    const key = reader.text('another option, or ";" after the last one');
    reader.sign('=', '"=" after the name of an option. A name with unusual characters needs double quotes');
    options.set(key, reader.text('a value in double quotes, as in user_alice="secret"'));
  }

  return { className, options };
}

class TokenReader {
  readonly #text: string;
  readonly #file: string;
  readonly #tokens: readonly Token[];
  #next = 0;

  constructor(text: string, file: string) {
    this.#text = text;
    this.#file = file;
    this.#tokens = [...text.matchAll(TOKEN)].flatMap(({ groups: { quoted, word, sign } = {}, index: at }): Token[] => {
      if (quoted !== undefined) return [{ kind: 'quoted', text: resolveEscapes(quoted), at }];
      // Java takes typographic quotes for letters, which silently makes them part of the password.
      if (word !== undefined) return [{ kind: /^[\u2018\u201c\u201d]/.test(word) ? 'sign' : 'word', text: word, at }];
      return sign === undefined ? [] : [{ kind: 'sign', text: sign, at }];
    });
  }

  get isAtEnd(): boolean {
    return this.#next === this.#tokens.length;
  }

  skip(sign: string): boolean {
    const token = this.#tokens[this.#next];
    if (token?.kind !== 'sign' || token.text !== sign) return false;
    this.#next++;
    return true;
  }

  sign(sign: string, expected: string): void {
    if (!this.skip(sign)) this.#expected(expected);
  }

  text(expected: string, form = /^/): string {
    const token = this.#tokens[this.#next];
    if (token === undefined || token.kind === 'sign' || !form.test(token.text)) return this.#expected(expected);
    this.#next++;
    return token.text;
  }

  #expected(what: string): never {
    const token = this.#tokens[this.#next];
    if (token === undefined) return this.fail(`the file ends too early. Expected ${what}.`);
    const hint = token.kind === 'sign' ? HINTS.find(([form]) => form.test(token.text))?.[1] : undefined;
    return this.fail(`expected ${what}.${hint === undefined ? '' : ` ${hint}`}`);
  }

  fail(message: string, offset = 0): never {
    const lines = this.#text.slice(0, this.#tokens[this.#next + offset]?.at).split(/\r\n?|\n/);
    throw new InputError({ file: this.#file, line: lines.length, column: (lines.at(-1)?.length ?? 0) + 1 }, message);
  }
}

/** Resolves the escapes of Java's StreamTokenizer. */
function resolveEscapes(quoted: string): string {
  return quoted.replace(/\\(?:([0-3][0-7]{0,2}|[4-7][0-7]?)|(.))/g, (_, octal: string | undefined, letter: string) =>
    octal === undefined ? (ESCAPES[letter] ?? letter) : String.fromCharCode(Number.parseInt(octal, 8)),
  );
}
