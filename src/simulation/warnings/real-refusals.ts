/** Warnings for what the model accepts, although a real server would refuse it. */
import type { EventNote } from '../../actions/note.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { serverProgramOf, voterIdsOf, type ServerProgram } from '../../ensemble/server-program.ts';
import { findServer, logView, serverContextOf } from '../../ensemble/views.ts';
import { nodeOf } from '../../kernel/node-index.ts';
import { bodyOf, type TxnBody } from '../../zookeeper/server/tree/txn-body.ts';
import { isTxn } from '../../zookeeper/zab/txn-log.ts';
import { NO_PLACE, type RunWarning } from './warning.ts';

/** The types that 3.4's SerializeUtils.deserializeTxn doesn't know, apart from reconfig. */
const NEWER_TXNS: readonly TxnBody['type'][] = ['create2', 'createContainer', 'createTTL', 'deleteContainer'];

/** Call this when a process has started. */
export function refusedConfigWarning(ensemble: Ensemble): RunWarning | null {
  const { world } = ensemble;
  const program = serverProgramOf(nodeOf(world, world.record.node));
  const problem = program === null ? null : findConfigProblem(ensemble, program);
  return problem === null ? null : { kind: 'not-modeled', text: `a real server refuses to start with ${problem}`, place: NO_PLACE };
}

function findConfigProblem(ensemble: Ensemble, { known, specs }: ServerProgram): string | null {
  const hasLoneVoter = voterIdsOf(known).length === 1 && known.servers.length > 1;
  if (hasLoneVoter && ensemble.spec.zoo.standaloneEnabled)
    return 'observers and only one voter. Add a voter, or set "standaloneEnabled: false" under "ensemble"';
  if (specs.length === 1) return null;

  const { minSessionTimeoutMs, maxSessionTimeoutMs } = serverContextOf(ensemble, ensemble.world.record.node).config;
  if (minSessionTimeoutMs <= maxSessionTimeoutMs) return null;
  return 'a minSessionTimeout (default: 2 ticks) above its maxSessionTimeout (default: 20 ticks). Set both in the "restart"';
}

/** A server meets a transaction when it logs it, or reads it from its log. */
export function newerTxnWarning(ensemble: Ensemble, note: Extract<EventNote, { type: 'logged' | 'recovered' }>): RunWarning | null {
  const server = findServer(ensemble, ensemble.world.record.node);
  if (server?.preset.startsWith('3.4.') !== true) return null;

  const records = note.type === 'logged' ? [note.txn] : logView(ensemble, server.node).map(({ record }) => record);
  const [kind] = records.filter(isTxn).flatMap((txn) => listNewerKinds(bodyOf(txn)));
  if (kind === undefined) return null;

  const text = `a real ${server.preset} server can't read a ${kind} transaction from its log or its leader, and that failure isn't modeled. Use 3.5 or later with this data`;
  return { kind: 'not-modeled', text, place: NO_PLACE };
}

function listNewerKinds(body: TxnBody): string[] {
  if (body.type === 'multi') return body.txns.flatMap(listNewerKinds);
  if (body.type === 'setData' && body.config !== undefined) return ['reconfig'];
  return NEWER_TXNS.includes(body.type) ? [body.type] : [];
}
