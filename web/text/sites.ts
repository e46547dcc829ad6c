/** Text of sites and of snapshot transfers in the Ensemble pane. */
import { joinWithAnd, pluralize } from '../../src/base/english.ts';
import { shortenMiddle } from '../../src/base/text.ts';
import { byteSizeText } from '../../src/text/byte-size.ts';
import type { TransferViewModel } from '../../src/view/stage/transfers.ts';

export const SITE_TEXT = {
  lost: 'lost',
  lostChip: 'Site lost',
  none: 'No site',
  roundTrip: 'Round trip between the two sites',
} as const;

export const siteLabel = (name: string, note: string): string => `Site ${name}${note === '' ? '' : `, ${note}`}`;
export const siteHeading = (name: string, servers: readonly string[]): string =>
  `${name}: ${servers.length === 0 ? 'no servers' : joinWithAnd(servers)}`;

/** A long and a short label for the link between two sites. */
export function roundTripTexts(lowUs: number, highUs: number): string[] {
  const range = `${[...new Set([lowUs, highUs].map((us) => Number((us / 1000).toPrecision(us < 1e6 ? 3 : 6))))].join('–')} ms`;
  return [`${range} round trip`, range];
}

export const SITE_ACTIONS = {
  lose: { label: 'Lose this site', hint: 'cut its servers’ power' },
  loseLeaders: { label: 'Lose the leader’s site', hint: 'cut its servers’ power' },
  restore: { label: 'Restore this site', hint: 'start its servers' },
  slow: { label: 'Slow its links', hint: 'delay, bandwidth' },
  delay: { label: 'Add 100 ms', hint: 'each way' },
  longDelay: { label: 'Add 1 s', hint: 'each way' },
  narrow: { label: 'Limit to 20 Mbit/s', hint: 'for each connection' },
  restoreLinks: { label: 'Restore its links', hint: 'as in the scenario' },
} as const;

export const isolateSiteText = (clients: number): { readonly label: string; readonly hint: string } => ({
  label: 'Isolate',
  hint: clients === 0 ? 'from the other sites' : `with its ${clients === 1 ? 'client' : pluralize(clients, 'client')}`,
});

export const TRANSFER_TEXT = {
  load: 'loading',
  receive: 'receiving',
  write: 'writing',
  snapshot: 'Snapshot',
  initLimit: 'initLimit',
} as const;

export const transferTitle = (leader: string, learner: string): string =>
  `SNAP from ${shortenMiddle(leader, 8)} to ${shortenMiddle(learner, 8)}`;
export const transferAmountText = ({ phase, doneBytes, totalBytes }: TransferViewModel): string =>
  `${byteSizeText(doneBytes)} of ${byteSizeText(totalBytes)} ${phase === 'write' ? 'written' : 'sent'}`;

/** The leader may still get its quorum from other servers, so this doesn't say that it will give up. */
export function transferOutlookText(leftUs: number, waitsUs: number | null, leader: string): string {
  const needs = leftUs < 1e6 ? 'It’s nearly done' : `It needs at least ${Math.floor(leftUs / 1e6)} s more`;
  if (waitsUs === null) return `${needs}.`;

  const wait = `${Math.ceil(waitsUs / 1e6)} s for a quorum`;
  const name = shortenMiddle(leader, 8);
  return Math.floor(leftUs / 1e6) > Math.ceil(waitsUs / 1e6)
    ? `${needs}, but ${name} will wait only ${wait}.`
    : `${needs}. ${name} will wait ${wait}.`;
}
