/** The causes that are about the line itself: how it's written, and when it ran. */

import { shortTimeText, timeSpanText } from '../../../text/time.ts';
import { joined, type Context, type NoFacts } from './wording.ts';

/** `untilUs` is null for the default limit. */
export interface RunLimit {
  readonly untilUs: number | null;
  readonly defaultUs: number;
}

export function describeRunLimit({ untilUs, defaultUs }: RunLimit): string {
  return untilUs === null
    ? `a run without \`until\` lasts at most ${timeSpanText(defaultUs)}`
    : `\`until\` limits the run to ${timeSpanText(untilUs)}`;
}

export const LINE_WORDINGS = {
  /** A fault that holds the line up takes its place. */
  'too-early': (_: NoFacts, { because }: Context) => because ?? "the script didn't wait long enough",
  'too-late': (f: { heldAt: number; enteredAt: number }, { because }: Context) =>
    `it last happened at ${shortTimeText(f.heldAt)}, before this line began to wait at ${shortTimeText(f.enteredAt)}${joined('. After that, ', because)}`,
  'run-limit': (f: RunLimit) => `the script needs more time, but ${describeRunLimit(f)}`,
  unmatchable: (f: { reason: string }) => `no packet could match, because ${f.reason}`,
  'listed-path': (f: { path: string; name: string }) =>
    `a listing has names such as ${f.name}, but the line expects the whole path ${f.path}`,
  'listing-format': (f: { isEmpty: boolean }) =>
    f.isEmpty
      ? 'there were no children, but `expect` needs an empty list written as "", without brackets'
      : 'these are the expected children, but `expect` needs them sorted, separated by ", ", and without brackets',
};
