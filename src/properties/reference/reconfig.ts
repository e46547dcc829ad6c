/**
 * Derives the outcome of a reconfiguration from the request. The model covers majorities and members in the usual
 * notation.
 */

import type { ZooConfig } from '../../ensemble/spec.ts';
import type { Operation } from '../../zookeeper/server/protocol.ts';
import { READ_ACL_UNSAFE, PERMS } from '../../zookeeper/server/protocol.ts';
import type { TxnBody } from '../../zookeeper/server/tree/txn-body.ts';
import type { GhostState } from '../ghost/ghost.ts';
import { isAccessDenied } from './access.ts';
import { znodeAtZxid } from './tree.ts';
import { checkErrorCode, type WriteContext, type ReferenceMismatch } from './writes.ts';

type Reconfig = Extract<Operation, { readonly op: 'reconfig' }>;

const CONFIG_PATH = '/zookeeper/config';
const MEMBER_LINE = /^server\.(\d+)=s\1:2888:3888(:observer|:participant)?;2181$/;

/** `config` is the configuration that was in force when the leader proposed the transaction. */
export function checkReconfigTransaction(
  situation: WriteContext,
  zoo: ZooConfig,
  config: GhostState['config'],
  operation: Reconfig,
  body: TxnBody,
): ReferenceMismatch | null {
  const voters = votersAfter(config.verifier, operation);
  const error = body.type === 'error' ? body.error : 'OK';
  if (voters === null && zoo.reconfigEnabled) return null;

  const isTooSmall = (voters?.length ?? 0) < (zoo.standaloneEnabled ? 2 : 1);
  const acl = znodeAtZxid(situation.model, CONFIG_PATH, situation.before)?.acl ?? READ_ACL_UNSAFE;
  const what = checkErrorCode(
    [
      ['RECONFIGDISABLED', !zoo.reconfigEnabled],
      ['UNIMPLEMENTED', config.verifier.voters.length === 1 && zoo.standaloneEnabled ? null : false],
      ['RECONFIGINPROGRESS', null],
      ['BADVERSION', operation.curConfigId !== -1 && operation.curConfigId !== config.version],
      // A whole list of members is parsed like a zoo.cfg, which may fail earlier if it has observers but too few
      // voters.
      ['MARSHALLINGERROR', isTooSmall && operation.newMembers !== null ? null : false],
      ['BADARGUMENTS', isTooSmall],
      ['NEWCONFIGNOQUORUM', null],
      ['NOAUTH', isAccessDenied(situation.caller, acl, PERMS.WRITE)],
    ],
    error,
  );
  if (what !== null) return { path: CONFIG_PATH, what };

  const made = body.type === 'setData' ? body.config?.verifier.voters : undefined;
  return error !== 'OK' || made?.join() === voters?.join()
    ? null
    : { path: CONFIG_PATH, what: `the voters should be ${voters?.join(', ')}` };
}

/** Server IDs in ascending order, or null if the model doesn't cover the request. */
export function votersAfter(
  { voters, groups }: GhostState['config']['verifier'],
  { joiningServers, leavingServers, newMembers }: Reconfig,
): number[] | null {
  const listed = (newMembers ?? joiningServers)?.split(',').map((line) => MEMBER_LINE.exec(line)) ?? [];
  const leaving = leavingServers?.split(',').map(Number) ?? [];
  if (listed.includes(null) || !leaving.every(Number.isInteger) || (groups !== undefined && newMembers === null)) {
    return null;
  }

  const named = listed.map((match) => ({ sid: Number(match?.[1]), isVoter: match?.[2] !== ':observer' }));
  const staying =
    newMembers === null
      ? voters.filter((sid) => !leaving.includes(sid) && !named.some((each) => each.sid === sid))
      : [];

  return [...staying, ...named.flatMap(({ sid, isVoter }) => (isVoter ? [sid] : []))].sort((a, b) => a - b);
}
