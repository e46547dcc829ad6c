/** User-facing text for the history of one client. */

import { pluralize } from '../base/english.ts';
import type { ZnodeChange } from '../ensemble/txn-view.ts';
import { timeSpanText } from './time.ts';

const ZNODE_CHANGE_TEXT: Readonly<Record<ZnodeChange, string>> = {
  create: 'was created',
  'create-ephemeral': 'was created',
  delete: 'was deleted',
  setData: 'was updated',
};

/** A path can be a megabyte long. Its two ends identify it. */
function shortenLongWords(text: string): string {
  return text.replace(/\S{250,}/g, (word) => `${word.slice(0, 60)}…${/.{0,20}\d*$/.exec(word.slice(-40))?.[0] ?? ''}`);
}

export const CLIENT_HISTORY_TEXT = {
  connects: (server: string): string => `connects to ${server}`,
  process: { pause: 'is paused', resume: 'resumes', kill: 'is killed', start: 'starts' },
  leaves: 'closes its connection',
  leavesAfter: (cause: string): string => `closes its connection (${cause})`,
  lost: (cause: string): string => `is disconnected because ${cause}`,
  fails: (server: string, cause: string): string => `can't connect to ${server} because ${cause}`,
  failsAgain: (times: number, reasons: number): string =>
    `${times === 1 ? 'one more attempt to connect fails' : `${times} more attempts to connect fail`} for the same ${reasons === 1 ? 'reason' : 'reasons'}`,
  losesAgain: (times: number): string =>
    `reconnects ${times} more times, and is disconnected each time for the same reason`,
  finished: 'is disconnected after the last reply',
  summary: (name: string, sessions: number, calls: number, losses: number, warnings: number): string =>
    `${name}: ${pluralize(sessions, 'session')}, ${pluralize(calls, 'request')}, ${pluralize(losses, 'lost connection')}, ${warnings === 0 ? 'no warnings' : pluralize(warnings, 'warning')}`,
  neverCommitted: 'The expiry is never committed, so it has no effect.',
  call: (operation: string, answer: string | null, us: number): string =>
    shortenLongWords(answer === null ? `${operation} → no reply` : `${operation} → ${answer} (${timeSpanText(us)})`),
  missed: (path: string, change: ZnodeChange, changes: string): string =>
    `never learns that ${path} ${ZNODE_CHANGE_TEXT[change]} (${changes})`,
  tookEffect: (path: string, change: ZnodeChange): string =>
    shortenLongWords(`It took effect: ${path} ${ZNODE_CHANGE_TEXT[change]}.`),
  unreplaced: (path: string): string =>
    shortenLongWords(`has a new session, but never replaces ${path}, which was deleted with the old one`),
  successor: (name: string, path: string): string => `${name} takes over and now owns ${path}`,
  again: (kind: string, times: number): string => `${kind} ${times === 1 ? 'once more' : `${times} more times`}`,
} as const;

/** User-facing text for the report about one client. */
export const CLIENT_REPORT_TEXT = {
  about: (scenario: string, calls: number): string =>
    `This page follows one client through "${scenario}", across all its connections. It made ${calls} ${calls === 1 ? 'request' : 'requests'}.`,
  violated: (property: string, at: string, explanation: string): string =>
    `**${property}** was violated at ${at}: ${explanation}.`,
  turns: 'Key events',
  quiet: "Its session stayed alive, and it didn't miss any changes to the data it had read.",
  history: 'Timeline',
} as const;
