/**
 * Reads and writes the text of a quorum configuration, as /zookeeper/config and the transaction of a reconfiguration
 * contain it (RCFG-01).
 */

import type { Zxid } from '../../../base/zxid.ts';
import type { QuorumConfig } from '../../zab/quorum-config.ts';
import { makeVerifier } from '../../zab/quorum-verifier.ts';
import { ConfigError } from './config-error.ts';
import { formatServerLine, parseServerLine, type ServerLine } from './server-line.ts';

const GROUPED = /^(group|weight)\.\d+=[\d:]+$/;

function groupLines(text: string): string[] {
  return text.split('\n').filter((line) => GROUPED.test(line));
}

export function isVoter({ learnerType }: ServerLine): boolean {
  return learnerType === 'PARTICIPANT';
}

/** Returns the servers in a configuration's text. */
export function serverLines(text: string): ServerLine[] {
  return text.split('\n').flatMap((line) => {
    const [, sid = '', spec = ''] = /^server\.(\d+)=(.*)$/.exec(line) ?? [];
    return sid === '' ? [] : serverOrNone(Number(sid), spec);
  });
}

function serverOrNone(sid: number, spec: string): ServerLine[] {
  try {
    return [parseServerLine(sid, spec)];
  } catch (error) {
    if (error instanceof ConfigError) return [];
    throw error;
  }
}

/** Parses a configuration. Its version is 0 if the text has none. */
export function readConfigText(text: string): QuorumConfig {
  const [, version = '0'] = /^version=([0-9a-f]{1,13})$/m.exec(text) ?? [];
  return makeConfig(serverLines(text), groupLines(text), Number.parseInt(version, 16));
}

/**
 * Sorts servers as QuorumMaj.toString lists them: in the order of a Java HashMap, which doubles its buckets when three
 * quarters are in use. Ids up to 15 are in ascending order.
 */
export function inTextOrder<T extends { readonly sid: number }>(servers: readonly T[]): T[] {
  let buckets = 16;
  while (servers.length > buckets * 0.75) buckets *= 2;
  const bucketOf = ({ sid }: T): number => (sid ^ (sid >>> 16)) & (buckets - 1);
  return servers.toSorted((a, b) => bucketOf(a) - bucketOf(b) || a.sid - b.sid);
}

export function makeConfig(unsorted: readonly ServerLine[], groups: readonly string[], version: Zxid): QuorumConfig {
  const servers = unsorted.toSorted((a, b) => a.sid - b.sid);
  const lines = [...inTextOrder(servers).map(formatServerLine), ...groups].join('\n');
  return {
    version,
    servers: servers.map(({ sid, learnerType }) => ({ sid, learnerType, node: -1 })),
    verifier: makeVerifier(
      servers.filter(isVoter).map(({ sid }) => sid),
      lines,
    ),
    lines,
  };
}
