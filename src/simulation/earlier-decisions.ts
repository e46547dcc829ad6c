/** A saved run replays with the decisions that its version had, whatever its preset. */
import { lacksCorrection, type CorrectionName } from '../base/corrections.ts';
import type { DecisionTable } from '../mutations/mutation.ts';

interface EarlierRules {
  readonly before: CorrectionName;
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
];

const BESIDE_FOLLOWER_BUG: EarlierRules = { before: 'observer-beside-bugs', zab: { promotedObserverSkipsLog: true } };

/** Returns the table without the corrections that came after this version. */
export function decisionsAsOf(version: string | undefined, table: DecisionTable): DecisionTable {
  const rules = hasFollowerLogBug(table) ? [...EARLIER_RULES, BESIDE_FOLLOWER_BUG] : EARLIER_RULES;
  return rules.filter(({ before }) => lacksCorrection(version, before)).reduce(withRules, table);
}

function hasFollowerLogBug({ zab }: DecisionTable): boolean {
  return !zab.appliesSyncedBeforeAck || !zab.keepsPendingAfterNewLeader || zab.newLeaderPlan.includes('enqueue-to-sync');
}

function withRules(table: DecisionTable, { zab, server }: EarlierRules): DecisionTable {
  return { ...table, zab: { ...table.zab, ...zab }, server: { ...table.server, ...server } };
}
