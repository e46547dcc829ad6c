/** Text of the list of events. */
import { formatCount, pluralize } from '../../src/base/english.ts';
import { listZxidsInHex } from '../../src/text/zxid.ts';

export const EVENTS_TEXT = {
  list: 'Events',
  which: 'Events to list',
  modes: [
    { id: 'key', label: 'Key events' },
    { id: 'all', label: 'All' },
  ],
  search: 'Search the events',
  searchHint: 's3, 2.1, truncate…',
  results: 'Search results',
  nothing: 'Nothing has happened yet. Press Play to start the run.',
  follow: 'Jump to the current event',
  earlier: 'Show earlier events',
  later: 'Show later events',
  unfold: 'Show the events in this row',
  fault: 'Fault:',
  causes: 'Causes',
  because: 'because',
} as const;

export function matchCountText(total: number, shown: number, noun: 'event' | 'write'): string {
  if (total === 0) return `No ${noun}s match.`;
  return shown < total ? `Showing the first ${shown} of ${formatCount(total)} ${noun}s` : pluralize(total, noun);
}

export const earlierEventsText = (n: number): string => `${pluralize(n, 'earlier event')} not shown`;

export const searchProgressText = (searched: number, of: number): string =>
  `Searched ${formatCount(searched)} of ${formatCount(of)} events…`;

export function eventRowTitle(event: number, text: string): string {
  const zxids = listZxidsInHex(text);
  return `Event ${formatCount(event)}${zxids === '' ? '' : ` (${zxids})`}`;
}
