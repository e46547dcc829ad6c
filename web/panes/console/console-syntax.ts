/** The console sends each command as a script line, so an error's example is a script line too. This rewrites it as what the user would type. */
import { CONSOLE_TEXT } from '../../text/console.ts';

/** Script verbs that people try as commands. zkCli has none of them. */
const FAULT = /^(?:kill|crash|stop|start|restart|pause|resume|isolate|partition|cut|heal|mend|power-loss|wipe)\b/i;
const EXAMPLE = /(?<=\n {2}For example: )(\S+): (.*)/;

export function rewriteErrorForConsole(error: string, command = ''): string {
  const [verb] = FAULT.exec(command) ?? [];
  if (verb !== undefined) return CONSOLE_TEXT.isFault(verb);

  return error.replace(EXAMPLE, (_, key: string, value: string) => {
    const server = key === 'move' ? /\bto: ([^\s,}]+)/.exec(value)?.[1] : undefined;
    return server === undefined ? unquoted(value) : `connect ${server}`;
  });
}

function unquoted(value: string): string {
  try {
    return value.startsWith('"') ? String(JSON.parse(value)) : value;
  } catch {
    return value;
  }
}
