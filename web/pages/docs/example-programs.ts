/**
 * A scenario in the manual names its program's files, which are other blocks on the same page. Each starts with its
 * name in a comment.
 */
import { embedPrograms } from '../../../src/scenario/programs/embed.ts';

export function withExamplePrograms(scenario: string, page: string): string {
  const blocks = [...page.matchAll(/^```[jt]s\n(\/\/ (\S+)\n[^]*?)^```/gm)];
  const [, directory = ''] = /^# (\S+\/)/.exec(scenario) ?? [];
  return embedPrograms(
    scenario,
    'scenario',
    (name) => blocks.find((block) => block[2] === directory + name)?.[1] ?? null,
  );
}
