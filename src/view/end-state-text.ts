/** Describes the state that a run is left in. The page loads this, so it imports nothing of the simulator. */

import { joinWithAnd } from '../base/english.ts';
import type { BrokenRule, EndState, Outsider } from './end-state.ts';

/** What keeps a server out, for one server and for several. The last two say only how far it has come. */
const REASONS = {
  'cut-off': ['it’s cut off from the leader', 'they’re cut off from the leader'],
  'own-name': ['its DNS name doesn’t resolve', 'their DNS names don’t resolve'],
  'leader-name': ['the leader’s DNS name doesn’t resolve', 'the leader’s DNS name doesn’t resolve'],
  'full-disk': ['its disk is full', 'their disks are full'],
  backoff: ['it’s waiting for TCP to resend', 'they’re waiting for TCP to resend'],
  synchronizing: ['it hasn’t finished synchronizing', 'they haven’t finished synchronizing'],
  looking: ['it hasn’t found the leader', 'they haven’t found the leader'],
} as const;

const PAST_REASONS: Readonly<Record<keyof typeof REASONS, readonly [string, string]>> = {
  'cut-off': ['it was cut off from the leader', 'they were cut off from the leader'],
  'own-name': ['its DNS name didn’t resolve', 'their DNS names didn’t resolve'],
  'leader-name': ['the leader’s DNS name didn’t resolve', 'the leader’s DNS name didn’t resolve'],
  'full-disk': ['its disk was full', 'their disks were full'],
  backoff: ['it was waiting for TCP to resend', 'they were waiting for TCP to resend'],
  synchronizing: ['it hadn’t finished synchronizing', 'they hadn’t finished synchronizing'],
  looking: ['it hadn’t found the leader', 'they hadn’t found the leader'],
};

/** `past` is for a run that has moved on, and `ended` for one that's over. */
type Tense = 'present' | 'past' | 'ended';

/** Whether no lasting fault is known to keep the server out, so that it may only need more time. */
export function isCatchingUp({ why }: Pick<Outsider, 'why'>): boolean {
  return why === 'backoff' || why === 'synchronizing' || why === 'looking';
}

/** One sentence for each thing that's wrong, the worst first. Empty if nothing is. */
export function describeEndState({ leader, isQuorumPossible: isPossible, outsiders, brokenRules }: EndState): string[] {
  const noQuorum = isPossible
    ? 'No leader has a quorum.'
    : 'There’s no quorum, because too few voters are running and in contact.';
  return [
    ...(leader === null ? [noQuorum] : []),
    ...brokenRules.map((rule) => describeBrokenRule(rule)),
    ...describeOutsiders(outsiders),
  ];
}

export function describeBrokenRule({ text, found }: BrokenRule, tense: Tense = 'present'): string {
  return `“${text}” ${tense === 'past' ? 'didn’t' : 'doesn’t'} hold (${found}).`;
}

/** Servers with the same reason share a sentence. */
export function describeOutsiders(outsiders: readonly Outsider[], tense: Tense = 'present'): string[] {
  const [verbs, reasons] = tense === 'past' ? [['was', 'were'], PAST_REASONS] : [['is', 'are'], REASONS];
  return [...new Set(outsiders.map(({ why }) => why))].map((why) => {
    const names = outsiders.flatMap((each) => (each.why === why ? each.name : []));
    const form = names.length === 1 ? 0 : 1;
    if (tense === 'ended' && isCatchingUp({ why })) {
      return `${joinWithAnd(names)} hadn’t rejoined when the run ended, because ${PAST_REASONS[why][form]}.`;
    }
    return `${joinWithAnd(names)} ${verbs[form]} still outside the quorum, because ${reasons[why][form]}.`;
  });
}
