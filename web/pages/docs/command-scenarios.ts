/** Finds the scenarios that the manual's commands run. */

/** Leaves out a command that sets a seed, a release, or a bug, because the scenario's name alone opens another run. */
export function listCommandScenarios(code: string): string[] {
  const commands = code.matchAll(/^(?:\$ )?npx zablab \w+ ([\w-]+\/[\w./-]+)(?!.*--(?:seed|preset|bug))(?= |$)/gm);
  return [...new Set(commands.map(([, name = '']) => name))];
}
