/** Names for the commands of a workload's list, which are also measured one by one. */

/**
 * Returns a name for each command, such as `app.lock`, or `app.get2` for a second, different `get`. Empty if all
 * commands are the same.
 */
export function nameCommands(workload: string, commands: readonly string[]): string[] {
  const distinct = [...new Set(commands)];
  if (distinct.length < 2) return [];
  return commands.map((command) => {
    const index = distinct.filter((each) => verbOf(each) === verbOf(command)).indexOf(command);
    return `${workload}.${verbOf(command)}${index === 0 ? '' : index + 1}`;
  });
}

/** Whether `name` is one command's share of the measurement `pooled`, as `app.lock p50` is of `app p50`. */
export function isCommandOf(pooled: string, name: string): boolean {
  return name !== pooled && name.replace(/\.[\w-]+ /, ' ') === pooled;
}

function verbOf(command: string): string {
  return /[\w-]+/.exec(command)?.[0] ?? '';
}
