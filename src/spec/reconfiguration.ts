/**
 * Rules for changing the voters, after Shraer, Reed, Malkhi, and Junqueira (USENIX ATC 2012). The Zab paper has none. A
 * configuration takes over once a quorum of the old voters and a quorum of the new ones have acked it.
 */

import type { Rule, Scope } from './rule.ts';
import { ackedThrough } from './rules.ts';
import { isQuorumOf, NONE, parentOf, type Server } from './state.ts';

export const RECONFIGURATION = {
  proposeConfig: {
    title: 'The leader proposes a new or unfinished configuration',
    paper: [],
    parameters: ['epoch', 'config'],
    conditions: {
      'it leads the epoch': ({ e, server }) => e.leader === server,
      'no other reconfiguration is in progress': ({ e }) => e.nextConfig === null,
    },
    effect: ({ zab, e, config }) => {
      e.nextConfig = config;
      zab.proposedConfigs = [...zab.proposedConfigs, config.version];
    },
  },
  commitConfig: {
    title: 'The leader commits a configuration',
    paper: [],
    parameters: ['epoch', 'config'],
    conditions: {
      'it has proposed the configuration': ({ e, server, config }) =>
        e.leader === server && e.nextConfig?.version === config.version,
      'a quorum of the old voters has acked it': (scope) => isQuorumOf(scope.e.config, ackedConfig(scope)),
      'a quorum of the new voters has acked it': (scope) => isQuorumOf(scope.config, ackedConfig(scope)),
    },
    effect: ({ zab, e, config }) => {
      e.config = config;
      e.nextConfig = null;
      zab.committedConfigs = [...zab.committedConfigs, config.version];
    },
  },
  activateConfig: {
    title: 'A server puts a configuration into force',
    paper: [],
    parameters: ['config'],
    conditions: {
      'a leader has committed the configuration': ({ zab, config }) =>
        config.version === 0 || zab.committedConfigs.includes(config.version),
    },
    effect: ({ me, config }) => void (me.config = config),
  },
  demote: {
    title: 'A server becomes an observer',
    paper: [],
    parameters: [],
    conditions: {},
    effect: ({ me }) => void (me.isObserver = true),
  },
  promote: {
    title: 'An observer becomes a follower with the epoch and history on its disk',
    paper: [],
    parameters: ['epoch', 'zxid'],
    conditions: {
      'it has accepted that epoch': ({ me, epoch }) => epoch <= me.acceptedEpoch,
      'a leader proposed that history': ({ zab, zxid }) => zxid === 0 || parentOf(zab, zxid) !== NONE,
    },
    effect: ({ me, epoch, zxid }) => {
      me.isObserver = false;
      me.currentEpoch = epoch;
      me.history = zxid;
    },
  },
} satisfies Record<string, Rule>;

/**
 * Servers that have acked the configuration. A new leader sends an uncommitted one with NEWLEADER, so an ack of
 * NEWLEADER counts.
 */
export function ackedConfig(scope: Scope): Server[] {
  return ackedThrough(scope, scope.e.committed === NONE ? 0 : scope.config.version);
}
