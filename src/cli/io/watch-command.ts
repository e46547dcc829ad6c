/** The `zablab page` command with which a failure's report ends. */

import { escapeControlChars } from '../../base/text.ts';
import { findMutation } from '../../mutations/catalog.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import { isLink } from './link.ts';
import { flagName, shellQuote, type RunFlags } from './run-options.ts';

/** The flags that choose a run, all of which `page` takes. */
const RUN_FLAGS = [
  'set',
  'program',
  'seed',
  'preset',
  'bug',
  'mode',
  'invariant',
  'until',
] as const satisfies (keyof RunFlags)[];

/**
 * Returns a command that opens the same run in the browser, with the flags as they were typed; null if there's no file
 * to open.
 */
export function watchCommand(named: string, scenario: Scenario, flags: RunFlags): string | null {
  if (named === '-' || isLink(named) || hasDataDirectory(scenario)) return null;

  const bug = flags.bug?.map((id) => findMutation(id)?.file ?? id);
  const given = { ...flags, bug: [...new Set(bug)] };
  const words = RUN_FLAGS.flatMap((key) =>
    [given[key] ?? []].flat().map((value) => `${flagName(key)} ${shellQuote(value)}`),
  );
  return ['zablab page', shellQuote(named), ...words].join(' ');
}

/** Students have Zablab only in their lab's directory, so they need `npx`. */
export function watchTraceCommand(file: string): string {
  return `npx zablab page ${escapeControlChars(shellQuote(file))}`;
}

/** A browser can't read the directories that servers start from, unless they're embedded. */
export function hasDataDirectory({ document }: Scenario): boolean {
  const servers = document.ensemble?.servers;
  return typeof servers === 'object' && servers.some(({ data }) => typeof data === 'string');
}
