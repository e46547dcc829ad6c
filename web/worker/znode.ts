/** Answers the queries about one znode: its details, the moment of a write, and the commands that edit or watch it. */
import { base64OfBytes } from '../../src/base/base64.ts';
import { firstIndexBeyond } from '../../src/base/binary-search.ts';
import { utf8OfBytes } from '../../src/base/bytes.ts';
import type { Zxid } from '../../src/base/zxid.ts';
import type { Ensemble } from '../../src/ensemble/ensemble.ts';
import { InputError } from '../../src/scenario/input-error.ts';
import { parseScriptLine } from '../../src/simulation/parse-line.ts';
import { checkpointsOf } from '../../src/simulation/simulation.ts';
import { znodeDetails, type ZnodeDetails } from '../../src/view/inspector/znode-details.ts';
import { childPath } from '../../src/zookeeper/server/tree/path.ts';
import { overlayTrees, type Overlay } from '../../src/view/znodes/overlay.ts';
import { findZnodes, type ZnodeResults } from '../../src/view/znodes/results.ts';
import { znodeVariants } from '../../src/view/znodes/versions.ts';
import { quoteWord } from '../../src/zookeeper/client/zkcli-words.ts';
import { nodeAt } from '../../src/zookeeper/server/tree/data-tree.ts';
import type { Znode } from '../../src/zookeeper/server/tree/znode.ts';
import { eventAt } from './frame.ts';
import { activeBranch, cursorEvent, type Session } from './session.ts';

export type ZnodeEdit = 'set' | 'watch' | 'create' | 'delete';

export interface EditCommand {
  /** Null if the prompt can't express the edit. */
  readonly text: string | null;
  readonly remark:
    | 'dataWatch'
    | 'childWatch'
    | 'base64'
    | 'nullData'
    | 'tooLong'
    | 'inexpressible'
    | 'missing'
    | 'subtree'
    | null;
}

export interface FindRequest {
  readonly node: number;
  readonly text: string;
  readonly selected: string | null;
}

const COMMAND_LENGTH_MAX = 20_000;
/** A text field would change these characters, or hide them. */
const UNTYPABLE = /(?![\n\t])[\p{Cc}\u2028\u2029]/u;

const overlayAt = (session: Session, node = -1): Overlay =>
  overlayTrees(session.cursor.ensemble, activeBranch(session).eventLog, node);

export function describeZnode(session: Session, path: string, isWhole: boolean): ZnodeDetails {
  return znodeDetails(overlayAt(session), path, isWhole);
}

export function searchZnodes(session: Session, { node, text, selected }: FindRequest): ZnodeResults {
  return findZnodes(overlayAt(session, node), text, selected);
}

/** Returns the event at which a server first had this version; null if it was written before the run. */
export function findWriteEvent(session: Session, path: string, zxid: Zxid): number | null {
  const { simulation, eventLog } = activeBranch(session);
  const now = cursorEvent(session);
  const write = [...eventLog.commits.proposals, ...eventLog.commits.txns].findLast(
    ({ event, txn }) => event <= now && txn.zxid === zxid,
  );
  if (write === undefined) return null;

  const isAppliedAfter = (events: number): boolean => {
    if (write.event + events >= now) return true;
    const { world, servers } = eventAt(checkpointsOf(simulation), write.event + events).after;
    return servers.some(({ refs }) => nodeAt(world.parts, refs, path)?.mzxid === zxid);
  };

  // A later restart empties a tree, so the search stays as close to the commit as it can.
  let span = 1;
  while (!isAppliedAfter(span)) span *= 2;
  return write.event + firstIndexBeyond(span, isAppliedAfter);
}

export function writeEditCommand(session: Session, path: string, edit: ZnodeEdit): EditCommand {
  const { ensemble, copies } = overlayAt(session);
  const [znode] = znodeVariants(ensemble, copies, path).flatMap((variant) => variant.znode ?? []);
  if (znode === undefined) return { text: null, remark: 'missing' };

  const word = quoteWord(path);
  const setNull = `set -n ${word}`;
  if (!setsExactly(ensemble, setNull, path, null)) return { text: null, remark: 'inexpressible' };
  if (edit === 'watch' && znode.children.length > 0) return { text: `ls -w ${word}`, remark: 'childWatch' };
  if (edit === 'watch') return { text: `get -w ${word}`, remark: 'dataWatch' };
  if (edit === 'create') return { text: `create ${quoteWord(childPath(path, ''))}`, remark: null };
  if (edit === 'delete' && znode.children.length > 0) return { text: `deleteall ${word}`, remark: 'subtree' };
  if (edit === 'delete') return { text: `delete ${word}`, remark: null };
  if (znode.data === null) return { text: setNull, remark: 'nullData' };

  const asText = `set ${word} ${quoteWord(utf8OfBytes(znode.data))}`;
  if (setsExactly(ensemble, asText, path, znode.data)) return { text: asText, remark: null };

  const asBase64 = `set -b ${word} ${base64OfBytes(znode.data)}`;
  return setsExactly(ensemble, asBase64, path, znode.data)
    ? { text: asBase64, remark: 'base64' }
    : { text: `set ${word} `, remark: 'tooLong' };
}

/** Returns whether the command sets exactly this data. It's read as at the prompt, where `$name` may stand for a path. */
function setsExactly(ensemble: Ensemble, command: string, path: string, data: Znode['data']): boolean {
  const [client] = ensemble.clients;
  if (client === undefined) return false;

  const written = JSON.stringify({ [client.name]: command.trim() });
  if (written.length > COMMAND_LENGTH_MAX || UNTYPABLE.test(command)) return false;

  try {
    const line = parseScriptLine(ensemble, written, 'click');
    if (line?.verb !== 'operation' || (line.pathNames ?? []).length > 0) return false;
    return line.operation.op === 'setData' && line.operation.path === path && line.operation.data === data;
  } catch (error) {
    if (error instanceof InputError) return false;
    throw error;
  }
}
