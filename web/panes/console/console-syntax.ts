/** Bridges what's typed at the prompt and the script lines that it's sent as. */
import { CONSOLE_TEXT } from '../../text/console.ts';

/** Script verbs that people try as commands. zkCli has none of them. */
const FAULT =
  /^(?:kill|crash|stop|start|restart|pause|resume|isolate|partition|cut|heal|mend|power-loss|wipe|disconnect|expire)\b/i;
/** zkCli's own prompt, which comes along when a line is copied from a tutorial. */
const COPIED_PROMPT = /^\[zk(?:shell)?: [^\]\n]*\]\s*/;
const EXAMPLE = /(?<=\n {2}For example: )(\S+): (.*)/;
/** A word of zkCli, which may be quoted, or the end of a line. */
const TOKEN = /(?:"[^"]*"|'[^']*')+|\S+|\n/g;

/** Returns a command for each line. A quoted value, or the braces of a multi, can span several. */
export function splitCommands(text: string): string[] {
  const commands: string[] = [];
  let start = 0;
  for (const { 0: token, index } of text.matchAll(TOKEN)) {
    if (token !== '\n') continue;

    const command = text.slice(start, index).trim();
    if (/^multi(?:read)?\b/.test(command) && !command.endsWith('}')) continue;

    commands.push(command);
    start = index;
  }
  return [...commands, text.slice(start).trim()]
    .map((command) => command.replace(COPIED_PROMPT, ''))
    .filter((command) => command !== '');
}

/** `move` is a verb of the script. Anything else is the client's line. */
export function toScriptLine(client: string, command: string): readonly [verb: string, value: unknown] {
  const [, server] = /^move\s+(\S+)$/.exec(command) ?? [];
  return server === undefined ? [client, command] : ['move', { client, to: server }];
}

/** An error's example is a script line too, so this rewrites it as what the user would type. */
export function rewriteErrorForConsole(error: string, command = ''): string {
  const [verb] = FAULT.exec(command) ?? [];
  if (verb !== undefined) return CONSOLE_TEXT.isFault(verb);
  if (/^(?:open|reconnect|move)(?:$|\s\S+\s)/.test(command)) return CONSOLE_TEXT.connectOrMove;

  return error.replace(EXAMPLE, (_, key: string, value: string) => {
    const server = key === 'move' ? /\bto: ([^\s,}]+)/.exec(value)?.[1] : undefined;
    return server === undefined ? unquoted(value) : `move ${server}`;
  });
}

function unquoted(value: string): string {
  try {
    return value.startsWith('"') ? String(JSON.parse(value)) : value;
  } catch {
    return value;
  }
}
