/** Text of the rows that stand for several events, and of the lists of writes. */

import { formatCount, joinWithAnd } from '../base/english.ts';
import { timeSpanText } from './time.ts';

const NAMES_MAX = 4;

const count = (n: number, noun: string): string => `${formatCount(n)} ${noun}${n === 1 ? '' : 's'}`;
const namesText = (names: readonly string[], noun: string): string =>
  names.length > NAMES_MAX ? count(names.length, noun) : joinWithAnd(names);

export const TRAFFIC_COUNT_TEXT = {
  confirmed: (n: number): string => `${count(n, 'write')} confirmed`,
  failed: (n: number): string => `${count(n, 'write')} failed`,
  unknown: (n: number): string => `${count(n, 'write')} unknown`,
  reads: (n: number): string => `${count(n, 'read')} answered`,
  failedReads: (n: number): string => `${count(n, 'read')} failed`,
  unknownReads: (n: number): string => `${count(n, 'read')} unknown`,
  measured: (n: number): string => `${count(n, 'measured request')} succeeded`,
  failedMeasured: (n: number): string => `${count(n, 'measured request')} failed`,
  drops: (n: number): string => `${count(n, 'packet')} dropped`,
} as const;

export const FOLDED_TEXT = {
  /**
   * The subject is singular, so that it fits a sentence written for one server or client. `others` names those that it
   * leaves out.
   */
  who: (names: readonly string[], noun: 'server' | 'client'): { readonly subject: string; readonly others: string } =>
    names.length > NAMES_MAX
      ? { subject: `Each of ${count(names.length, noun)}`, others: '' }
      : { subject: names[0] ?? '', others: names.length > 1 ? `also ${joinWithAnd(names.slice(1))}` : '' },
  /** The scoreboard's counts, which include earlier rows and the requests that have rows of their own. */
  totals: (counts: readonly number[], isMixed: boolean): string =>
    `(${joinWithAnd(counts.map(formatCount))}${isMixed ? ' writes' : ''} in all)`,
  isolated: (names: readonly string[]): { readonly subject: string; readonly text: string } => ({
    subject: namesText(names, 'machine'),
    text: `${names.length === 1 ? 'is' : 'are'} isolated from the rest`,
  }),
  times: (n: number): string => `${formatCount(n)} times`,
  median: (clients: readonly string[], us: number): string =>
    `${namesText(clients, 'client')}, median ${timeSpanText(us)}`,
  recentMedian: (requests: number, us: number): string =>
    `median ${timeSpanText(us)} over the last ${formatCount(requests)}`,
} as const;

export const WRITE_LIST_TEXT = {
  abandoned: (operation: string): string => `${operation} → no reply before the client went down`,
  measured: (workload: string, error: string): string => `${workload} → ${error === 'OK' ? 'ok' : error}`,
  unsent: (operation: string, error: string): string => `${operation} → ${error} (never sent)`,
  lost: (result: string): string => `${result}, but a later leader doesn't have it`,
} as const;
