/** Text of `zablab releases`, and the categories of bugs that the Bugs pages use too. */

import { joinWithAnd, pluralize } from '../../base/english.ts';
import type { BugImpact } from '../../mutations/mutation.ts';

/** A bug that gets around an ACL is a security bug, whatever its harm. */
export const BUG_CATEGORIES = ['lost-data', 'security', 'wrong-answers', 'standstill', 'small'] as const;
export type BugCategory = (typeof BUG_CATEGORIES)[number];

export function bugCategory(harm: Exclude<BugImpact, 'none'>, isSecurity: boolean): BugCategory {
  return isSecurity ? 'security' : harm;
}

export const BUG_CATEGORY_TEXT: Readonly<Record<BugCategory, { readonly name: string; readonly heading: string }>> = {
  'lost-data': { name: 'Data loss', heading: 'Data loss: a committed write disappears, or a server never gets it' },
  security: { name: 'Security', heading: 'Security: a client gets around an ACL' },
  'wrong-answers': { name: 'Wrong results', heading: "Wrong results: clients see data or events that they shouldn't" },
  standstill: { name: 'Unavailability', heading: "Unavailability: a server can't start or join, or requests hang" },
  small: { name: 'Minor', heading: 'Minor: only unusual requests or settings are affected' },
};

/** Says which releases fix a bug. `fixes` is empty if none does. */
export function describeFixReleases(fixes: readonly string[], isInMaster: boolean): string {
  if (fixes.length === 0) return 'not fixed';
  if (fixes.join() === 'master') return 'fixed only on master';
  return `fixed in ${joinWithAnd(fixes)}${isInMaster ? ', but later release lines still have it' : ''}`;
}

export const RELEASE_TEXT = {
  dataLoss: (release: string, count: number): string =>
    `Zablab models ${pluralize(count, 'bug')} in ${release} that can lose data.`,
  evidence: (release: string, here: number, elsewhere: number, upstream: number, model: number): string => {
    const claims = [
      [here, `reproduced on a real ${release} server`],
      [elsewhere, 'reproduced only on other releases'],
      [upstream, 'reported upstream but not reproduced'],
      [model, 'seen only in the model'],
    ] as const;
    return `Of those, ${joinWithAnd(claims.flatMap(([count, claim]) => (count === 0 ? [] : [`${count} ${count === 1 ? 'was' : 'were'} ${claim}`])))}.`;
  },
  frequency: "This doesn't tell you how often they happen in production.",
  changes: { repairs: 'Fixed by this upgrade', keeps: 'Still present', brings: 'New' },
  noTicket: 'no known ticket',
  found: (seed: number): string => `A hunt for this bug found it with seed ${seed}.`,
  notFound: (runs: string): string => `A hunt for this bug didn't find it in ${runs} simulated runs.`,
  noScenario: 'It has no scenario.',
  notInProduction: 'Not expected in production',
  onlyBy: {
    'testing-flag': "needs a flag meant for ZooKeeper's tests",
    model: 'the rule is real, but only the model shows this harm',
  },
  upgrade: (from: string, to: string, fixes: string, keeps: string, adds: string): string =>
    `Of the modeled bugs, upgrading from ${from} to ${to} fixes ${fixes}, leaves ${keeps}, and adds ${adds}.`,
  sum: (all: number, worst: number): string =>
    `${pluralize(all, 'bug')}${worst === 0 ? '' : ` (${worst} with data loss)`}`,
  unmodeled: 'Known but not modeled',
  whyUnmodeled: (fixes: string, reason: string): string =>
    `Known upstream; ${fixes}. Zablab leaves it out because ${reason}.`,
  shortLegend: (others: number): string =>
    `For the ${pluralize(others, 'other bug')}, add --level detail. This isn't a complete list of bugs or CVEs.`,
  legend:
    '"Reproduced" means on a real ZooKeeper server. This list has only the bugs that Zablab knows, so it isn\'t a complete list of bugs or CVEs. To watch a bug, try: zablab run bugs/zookeeper-4643',
  notCounted: {
    notInProduction: 'Not expected in production, so not counted',
    unmodeledIn: (release: string): string => `Known in ${release} but not modeled, so not counted`,
    unmodeledElsewhere: 'Known only in other releases, and not modeled or counted',
  },
  everyRelease: 'Add --level detail to see every release.',
  more: 'To list the bugs and see what an upgrade changes, try: zablab releases 3.8.0 3.9.4',
} as const;
