/** A saved run replays with the decisions that its version had, whatever its preset. */

import { lacksCorrection, type CorrectionName } from '../base/corrections.ts';
import type { DecisionTable } from '../mutations/mutation.ts';

interface EarlierRules {
  readonly before: CorrectionName;
  /** Limits the rules to runs with certain bugs. */
  readonly onlyIf?: (table: DecisionTable) => boolean;
  readonly zab?: Partial<DecisionTable['zab']>;
  readonly server?: Partial<DecisionTable['server']>;
}

const EARLIER_RULES: readonly EarlierRules[] = [
  {
    before: 'reconfig-rules',
    zab: {
      commitsWithoutOldQuorum: true,
      discoveryIgnoresNextConfig: true,
      nonVoterRejectsShorterLog: true,
      votesWithUnsavedConfig: true,
      dropsRoundOfEmptyVote: true,
    },
  },
  { before: 'cleanup-replacement', server: { cleansUpReplacement: true } },
  { before: 'unlogged-write', zab: { keepsUnloggedWrite: true } },
  { before: 'promoted-observer', zab: { promotedObserverSkipsLog: true } },
  { before: 'reconfig-hangs', zab: { overlooksAckedWrite: true, leavesEmptyVoteUnanswered: true } },
  { before: 'upgraded-sessions', server: { takesEndedSessionForLocal: true, upgradeResetsOwner: true } },
  { before: 'observer-beside-bugs', onlyIf: hasFollowerLogBug, zab: { promotedObserverSkipsLog: true } },
  { before: 'config-order', zab: { skipsPendingConfig: true } },
  { before: 'blocked-by-config', zab: { countsObserversAsSynced: true } },
  { before: 'config-writes', zab: { reconfiguresAfterStepDown: true } },
  // joiner-blocks-election included unsaved-config.
  {
    before: 'saved-configs',
    onlyIf: ({ zab }) => zab.nonVoterRejectsShorterLog,
    zab: { votesWithUnsavedConfig: true },
  },
];

/** Returns the table without the corrections that came after this version. */
export function decisionsAsOf(version: string | undefined, table: DecisionTable): DecisionTable {
  const rules = EARLIER_RULES.filter(
    ({ before, onlyIf }) => lacksCorrection(version, before) && onlyIf?.(table) !== false,
  );
  return rules.reduce(withRules, table);
}

function hasFollowerLogBug({ zab }: DecisionTable): boolean {
  return (
    !zab.appliesSyncedBeforeAck || !zab.keepsPendingAfterNewLeader || zab.newLeaderPlan.includes('enqueue-to-sync')
  );
}

function withRules(table: DecisionTable, { zab, server }: EarlierRules): DecisionTable {
  return { ...table, zab: { ...table.zab, ...zab }, server: { ...table.server, ...server } };
}
