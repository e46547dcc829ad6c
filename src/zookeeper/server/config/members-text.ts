/**
 * QuorumPeerConfig.parseDynamicConfig: reads the members of an ensemble from the properties of a file or of a
 * reconfiguration (RCFG-07).
 */

import { ConfigError, illegalArgument, parseInt64, readLine, splitParts } from './config-error.ts';
import { isVoter } from './config-text.ts';
import type { Property } from './java-properties.ts';
import { parseServerLine, type ServerLine } from './server-line.ts';

export interface MembersText {
  readonly servers: readonly ServerLine[];
  /** Lines `group.N=` and `weight.N=` in the form of QuorumHierarchical.toString; empty for majority quorums. */
  readonly groups: readonly string[];
}

interface Rules {
  readonly standaloneEnabled: boolean;
  /** Whether other keys may occur, as in a zoo.cfg. */
  readonly mayHaveOthers: boolean;
  /** Whether a server's line may end in a TLS port. */
  readonly mayHaveSecurePort?: boolean;
}

type Pair = Pick<Property, 'key' | 'value'>;

/** Throws a ConfigError for an invalid configuration. */
export function readMembers(
  properties: readonly Pair[],
  { standaloneEnabled, mayHaveOthers, mayHaveSecurePort }: Rules,
): MembersText {
  const strange = properties.find(({ key }) => !/^(server\.|group|weight|version$)/.test(key));
  if (strange !== undefined && !mayHaveOthers) throw new ConfigError(`Unrecognised parameter: ${strange.key}`);

  const servers = properties
    .filter(({ key }) => key.startsWith('server.'))
    .map(({ key, value }) => readLine(key, value, () => parseServerLine(idOf(key), value, mayHaveSecurePort)));
  const groups = properties.some(({ key }) => /^(group|weight)/.test(key)) ? groupsOf(properties, servers) : [];
  checkVoters(servers, standaloneEnabled);
  return { servers, groups };
}

function idOf(key: string): number {
  return parseInt64(key.slice(key.indexOf('.') + 1));
}

/** QuorumHierarchical.parse: returns the normalized `group.N=` and `weight.N=` lines (QV-03). */
function groupsOf(properties: readonly Pair[], servers: readonly ServerLine[]): string[] {
  const groupOf = new Map<number, number>();
  const weights = new Map<number, number>();
  for (const { key, value } of properties) {
    if (key.startsWith('weight')) weights.set(idOf(key), parseInt64(value));
    if (!key.startsWith('group')) continue;
    const group = idOf(key);
    for (const sid of splitParts(value, ':').map(parseInt64)) {
      if (groupOf.has(sid)) throw new ConfigError(`Server ${sid}is in multiple groups`);
      groupOf.set(sid, group);
    }
  }

  for (const { sid } of servers.filter(isVoter)) {
    if (!groupOf.has(sid)) throw new ConfigError(`Server ${sid}is not in a group`);
    if (!weights.has(sid)) weights.set(sid, 1);
  }

  // The real server fails with an exception if a member of a group has no weight.
  const unweighted = [...groupOf.keys()].find((sid) => !weights.has(sid));
  if (unweighted !== undefined) {
    throw illegalArgument(`group.${groupOf.get(unweighted)} has server ${unweighted}, which has no weight`);
  }

  const groups = [...new Set(groupOf.values())].sort(ascending);
  const sids = [...groupOf.keys()].sort(ascending);
  return [
    ...groups.map((group) => `group.${group}=${sids.filter((sid) => groupOf.get(sid) === group).join(':')}`),
    ...[...weights].sort(([a], [b]) => a - b).map(([sid, weight]) => `weight.${sid}=${weight}`),
  ];
}

function ascending(a: number, b: number): number {
  return a - b;
}

function checkVoters(servers: readonly ServerLine[], standaloneEnabled: boolean): void {
  const voters = servers.filter(isVoter).length;
  const hasObservers = servers.length > voters;
  if (voters === 0 && !standaloneEnabled) {
    throw illegalArgument('standaloneEnabled = false then number of participants should be >0');
  }

  if (voters === 0 && hasObservers) throw illegalArgument('Observers w/o participants is an invalid configuration');
  if (voters === 1 && standaloneEnabled && hasObservers) {
    throw illegalArgument('Observers w/o quorum is an invalid configuration');
  }
}
