/** ZooKeeper's Java method for each type of note, as named in 3.8 and 3.9. */

import type { EventNote } from '../actions/note.ts';

export const JAVA_METHODS: Partial<Readonly<Record<EventNote['type'], string>>> = {
  state: 'QuorumPeer.setPeerState',
  broadcast: 'Leader.propose',
  logged: 'FileTxnLog.append',
  truncated: 'FileTxnLog.truncate',
  committed: 'Leader.tryToCommit',
  established: 'Leader.startZkServer',
  'sync-plan': 'LearnerHandler.syncFollower',
  'learner-acked-newleader': 'Learner.syncWithLeader',
  serving: 'ZooKeeperServer.startServing',
  'accepted-epoch': 'QuorumPeer.setAcceptedEpoch',
  'current-epoch': 'QuorumPeer.setCurrentEpoch',
  'config-seen': 'QuorumPeer.setLastSeenQuorumVerifier',
  'config-activated': 'QuorumPeer.setQuorumVerifier',
  'reconfig-committed': 'Leader.tryToCommit',
  recovered: 'ZKDatabase.loadDataBase',
  'fast-forwarded': 'ZKDatabase.fastForwardDataBase',
  'snapshot-installed': 'ZKDatabase.deserializeSnapshot',
  'snapshot-done': 'FileTxnSnapLog.save',
  purged: 'PurgeTxnLog.purge',
  'refused-to-start': 'QuorumPeer.loadDataBase',
  'session-expired': 'SessionTrackerImpl.run',
  'session-moved': 'SessionTrackerImpl.checkSession',
};
