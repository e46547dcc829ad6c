/** Explains the conditions that fail because something happened: a znode's facts, watch events, and expired sessions. */
import { matchesPath } from '../../ensemble/request-pattern.ts';
import { serverAt } from '../../ensemble/views.ts';
import { ANY_PATH, type Condition } from '../../scenario/condition.ts';
import { clientsInCondition } from '../../simulation/conditions/client-state.ts';
import { existingPaths, findOwnedZnode, type FactCondition } from '../../simulation/conditions/znode-facts.ts';
import { scriptStateOf } from '../../simulation/driver.ts';
import { operationText } from '../../text/narration/operations.ts';
import { decisive, stepOf, withSteps, type Account } from './account.ts';
import { causeOf } from './cause.ts';
import { changeFacts, changeStep, childrenTest, parentPath, znodeHistory, type Change, type PathTest } from './changes.ts';
import { findNotes, ownerName, type Scene } from './record.ts';
import { accountForDeletion, accountForExisting, accountForMissing, visibleChanges, type Viewpoint } from './znode.ts';

/** The znodes whose changes can affect the fact. */
export function pathsOfFact({ path, fact: { about } }: FactCondition): PathTest {
  const hasChildren = about === 'children' || about === 'child-count' || about === 'holder';
  return (each) => matchesPath(path, each) || (hasChildren && each !== '/' && matchesPath(path, parentPath(each)));
}

/** Says how the znode came to be as it is on the server, which also explains a fact that holds although `not` denies it. */
export function accountForFact(view: Viewpoint, condition: FactCondition, node: number): Account {
  const { fact } = condition;
  const server = serverAt(view.ensemble, node);
  const steps = znodeHistory(view, pathsOfFact(condition));
  const [path, other] = existingPaths(view.ensemble, server, condition.path);
  if (path === undefined) return withSteps(accountForMissing(view, condition.path), steps);
  const owned = 'clients' in fact ? findOwnedZnode(view.ensemble, server, condition.path, fact) : null;
  const lost = 'clients' in fact ? findLostClaim(view, fact.clients, pathsOfFact(condition)) : undefined;
  if (lost !== undefined) return withSteps(accountForDeletion(view, lost), steps);
  if (owned !== null) return withSteps(accountForExisting(view, owned.path), steps);
  // Only the history can show which of several matches is meant.
  if (other !== undefined) return { cause: null, steps };
  const own = visibleChanges(view, (each) => each === path).filter(({ rollback }) => rollback === undefined);
  const created = own.findLast(({ kind }) => kind === 'create');
  const isRecent = (change: Change): boolean => change.rollback === undefined && change.txn.zxid >= (created?.txn.zxid ?? 0);
  if (fact.about === 'ephemeral' || fact.about === 'owner') return withSteps(accountForWrite(view, created, null), steps);
  if (fact.about === 'version' || fact.about === 'other-data') {
    const writes = own.filter((change) => isRecent(change) && change.kind !== 'setAcl');
    const sets = writes.filter(({ kind }) => kind === 'set').length;
    return withSteps(accountForWrite(view, writes.at(-1), sets), steps);
  }
  const last = visibleChanges(view, childrenTest(path)).findLast(
    (each) => isRecent(each) && (each.kind === 'create' || each.kind === 'delete'),
  );
  if (last === undefined) return { cause: created === undefined ? null : causeOf('childless', { path }), steps };
  if (last.kind === 'delete') return withSteps(accountForMissing(view, last.path), steps);
  return withSteps(accountForExisting(view, last.path), steps);
}

/** The deletion of the last znode that these clients had there. A later owner only took their place. */
function findLostClaim(view: Viewpoint, clients: string, isWanted: PathTest): Change | undefined {
  const names = clientsInCondition(view.ensemble, clients, scriptStateOf(view.ensemble.world).bindings);
  const changes = visibleChanges(view, isWanted).filter(({ rollback }) => rollback === undefined);
  const claims = changes.filter(({ kind, txn }) => kind === 'create' && names.includes(ownerName(view, txn.session)));
  const ends = claims
    .filter(({ body }) => body !== null && 'ephemeral' in body && body.ephemeral)
    .map(({ path, txn }) => changes.find((each) => each.kind === 'delete' && each.path === path && each.txn.zxid > txn.zxid));
  return ends.includes(undefined) ? undefined : ends.at(-1);
}

/** `sets` is null if only the creation matters. */
function accountForWrite(view: Viewpoint, change: Change | undefined, sets: number | null): Account {
  if (change === undefined) return { cause: null, steps: [] };
  const facts = changeFacts(view, change);
  return {
    cause: sets === null ? causeOf('created', facts) : causeOf('set-count', { ...facts, sets }),
    steps: [decisive(changeStep(view, change))],
  };
}

/** Shows the matching watch events that the client did receive, with its watches and the writes that fired them. */
export function accountForReceivedEvents(
  scene: Scene,
  node: number,
  { event, path }: Extract<Condition, { readonly is: 'received' }>,
): Account {
  const events = findNotes(scene, 'client-event', node).filter(({ note }) => matchesPath(`${event} ${path}`, `${note.event} ${note.path}`));
  const watches = findNotes(scene, 'client-returned', node).filter(
    ({ note: { operation } }) => operation.op === 'addWatch' || ('watch' in operation && operation.watch),
  );
  const last = events.at(-1);
  const client = scene.names.node(node);
  const isRelated: PathTest = (each) =>
    each === last?.note.path || (last?.note.event === 'NodeChildrenChanged' && childrenTest(last.note.path)(each));
  const own = watches.filter(
    ({ event: at, note: { operation } }) =>
      last === undefined || (at < last.event && 'path' in operation && operation.path === last.note.path),
  );
  const steps = [
    ...own.map((each) => stepOf(scene, each)),
    ...events.map((each) => (each === last ? decisive(stepOf(scene, each)) : stepOf(scene, each))),
  ];
  if (last === undefined)
    return { cause: watches.length === 0 ? causeOf('no-watch', { client, path: path === ANY_PATH ? 'any znode' : path }) : null, steps };
  const watch = own.at(-1);
  const cause = watch && causeOf('fired-watch', { client, request: operationText(watch.note.operation), watchEvent: last.note.event });
  return { cause: cause ?? null, steps: [...steps, ...znodeHistory(scene, isRelated)] };
}
