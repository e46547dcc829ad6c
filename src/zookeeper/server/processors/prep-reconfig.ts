/**
 * PrepRequestProcessor's part of a reconfiguration: computes the next configuration, or the error code of the first
 * failed check (OP-16, RCFG-05, RCFG-06, VAL-10, ERR-11, ERR-12).
 */

import { bytesOfUtf8 } from '../../../base/bytes.ts';
import { configText, currentConfig, nextConfig, type QuorumConfig } from '../../zab/quorum-config.ts';
import { isQuorumSynced } from '../../zab/reconfig.ts';
import { ConfigError, parseInt64, trimmed } from '../config/config-error.ts';
import { makeConfig, serverLines } from '../config/config-text.ts';
import { loadProperties } from '../config/java-properties.ts';
import { readMembers, type MembersText } from '../config/members-text.ts';
import { parseServerLine, sharesAddress, type ServerLine } from '../config/server-line.ts';
import { PERMS, type ErrorCode, type Operation } from '../protocol.ts';
import { CONFIG_NODE } from '../tree/data-tree.ts';
import type { SetDataTxn } from '../tree/txn-body.ts';
import { addChange, draftOf, hasPermission, recordFor, type Prep } from './prep-record.ts';

type Reconfig = Extract<Operation, { op: 'reconfig' }>;

/** The transaction writes the new configuration to /zookeeper/config (RCFG-14). */
export function prepareReconfig(prep: Prep, operation: Reconfig): SetDataTxn | ErrorCode {
  const { ctx, zxid, timeMs } = prep;
  const refusal = refusalOf(prep, operation);
  if (refusal !== 'OK') return refusal;

  const config = configAfter(prep, operation);
  if (typeof config === 'string') return config;

  // Minimum number of voters (RCFG-11).
  if (config.verifier.voters.length < (ctx.config.standaloneEnabled ? 2 : 1)) return 'BADARGUMENTS';
  if (ctx.decide.server.reconfigAsksNewMembers && !isQuorumSynced(ctx, config)) return 'NEWCONFIGNOQUORUM';

  const node = recordFor(ctx, CONFIG_NODE);
  if (node === null) return 'NONODE';
  if (!hasPermission(prep, node.acl, PERMS.WRITE)) return 'NOAUTH';

  const data = bytesOfUtf8(configText(config));
  const next = draftOf(node, data, node.acl, node.childCount);
  next.version = -1;
  next.mtime = timeMs;
  next.mzxid = zxid;
  addChange(prep, CONFIG_NODE, node, next);
  return { type: 'setData', path: CONFIG_NODE, data, version: -1, config };
}

function refusalOf({ ctx, sessionCheck }: Prep, { curConfigId }: Reconfig): ErrorCode {
  if (!ctx.config.reconfigEnabled) return 'RECONFIGDISABLED'; // RCFG-04: checked before the session
  if (sessionCheck !== 'OK') return sessionCheck;
  if (ctx.config.standalone) return 'UNIMPLEMENTED';
  if (nextConfig(ctx) !== null) return 'RECONFIGINPROGRESS';
  return curConfigId === -1 || curConfigId === currentConfig(ctx).version ? 'OK' : 'BADVERSION';
}

/**
 * Returns the next configuration. Text that the real server cannot parse results in a MARSHALLINGERROR, an invalid
 * configuration in BADARGUMENTS.
 */
function configAfter(prep: Prep, operation: Reconfig): QuorumConfig | ErrorCode {
  try {
    const { servers, groups } = membersAfter(prep, operation);
    return { ...makeConfig(servers, groups, prep.zxid), follows: currentConfig(prep.ctx).version };
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    return error.type === 'ConfigException' ? 'BADARGUMENTS' : 'MARSHALLINGERROR';
  }
}

function membersAfter({ ctx }: Prep, { joiningServers, leavingServers, newMembers }: Reconfig): MembersText {
  const { standaloneEnabled } = ctx.config;
  // The request lists all members (RCFG-07).
  if (newMembers !== null) {
    return readMembers(loadProperties(newMembers.replaceAll(',', '\n')), { standaloneEnabled, mayHaveOthers: false });
  }

  const before = currentConfig(ctx);
  // A configuration with groups can only be replaced as a whole (RCFG-08).
  if (before.verifier.groups !== undefined) {
    throw new ConfigError('the last configuration has a non-majority quorum system');
  }

  return { servers: changed(before, listOf(joiningServers, ','), listOf(leavingServers, ',')), groups: [] };
}

/** StringUtils.split: parts without surrounding spaces and without empty ones. */
function listOf(text: string | null, separator: string): string[] {
  return (text ?? '')
    .split(separator)
    .map(trimmed)
    .filter((each) => each !== '');
}

/** Removes the leaving servers, and then replaces or adds each joining one (RCFG-08 to RCFG-10). */
function changed(before: QuorumConfig, joining: readonly string[], leaving: readonly string[]): ServerLine[] {
  const gone = leaving.map(parseInt64);
  const servers = new Map(
    serverLines(before.lines).flatMap((line) => (gone.includes(line.sid) ? [] : [[line.sid, line]])),
  );
  for (const text of joining) {
    const [key = '', spec, ...more] = listOf(text, '=');
    if (spec === undefined || more.length > 0) throw new ConfigError('Wrong format of server string');

    const line = parseServerLine(parseInt64(key.slice(key.lastIndexOf('.') + 1)), spec);
    if (line.client === null) {
      throw new ConfigError('Wrong format of server string - each server should have 3 ports specified');
    }

    for (const other of servers.values()) {
      if (other.sid !== line.sid && sharesAddress(line, other)) {
        throw new ConfigError(`an address of server.${line.sid} conflicts one of server.${other.sid}`);
      }
    }

    servers.set(line.sid, line);
  }
  return [...servers.values()];
}
