/** Explains why a condition on znodes is false on one server. */

import { isPathPattern } from '../../actions/path-pattern.ts';
import { unreachable } from '../../base/assert.ts';
import { matchesPath } from '../../ensemble/request-pattern.ts';
import { serverAt } from '../../ensemble/views.ts';
import type { Condition, CountRange } from '../../scenario/condition.ts';
import { dataAt, existingPaths, factHolds, type FactCondition } from '../../simulation/conditions/znode-facts.ts';
import { parentPath } from '../../zookeeper/server/tree/path.ts';
import { decisive, withSteps, type Account } from './account.ts';
import { causeOf } from './cause.ts';
import {
  changeFacts,
  changeStep,
  dataText,
  isInternal,
  znodeHistory,
  type Change,
  type FailedAttempt,
  type PathTest,
} from './changes.ts';
import {
  accountForChildCount,
  accountForChildNames,
  accountForDeniedChildCount,
  accountForDeniedChildNames,
  accountForSurplus,
  accountForTally,
} from './children.ts';
import { accountForOwnership } from './ownership.ts';
import { accountForDeviation, accountForNone, isCreation, isDeletion, type ServerViewpoint } from './presence.ts';
import {
  accountForAttempt,
  accountForData,
  accountForLoss,
  accountForMissing,
  listLiving,
  visibleChanges,
} from './znode.ts';

export type TreeCondition = Extract<Condition, { readonly is: 'node' | 'fact' }>;

const UNKNOWN: Account = { cause: null, steps: [] };

/** Returns a test for the znodes whose changes can affect the condition. */
export function affectingPaths(condition: TreeCondition): PathTest {
  const { path } = condition;
  const hasChildren = condition.is === 'fact' && ['children', 'child-count', 'holder'].includes(condition.fact.about);

  return (each) => matchesPath(path, each) || (hasChildren && each !== '/' && matchesPath(path, parentPath(each)));
}

export function accountForTree(view: ServerViewpoint, condition: TreeCondition): Account {
  const account = condition.is === 'node' ? accountForNode(view, condition) : accountForFact(view, condition);
  return withHistory(view, condition, account);
}

/** Returns why a list or an exact count of children holds although `not` denies it. Every other fact has an opposite. */
export function accountForDeniedFact(view: ServerViewpoint, condition: FactCondition): Account {
  const [parent] = listMatches(view, condition.path);
  const { fact } = condition;
  if (parent === undefined || isInternal(parent)) return UNKNOWN;

  if (fact.about === 'children') return withHistory(view, condition, accountForDeniedChildNames(view, parent, fact));
  if (fact.about === 'child-count') return withHistory(view, condition, accountForDeniedChildCount(view, parent));
  return UNKNOWN;
}

/** An account of a lag already shows the missed commit, in more detail. */
function withHistory(view: ServerViewpoint, condition: TreeCondition, account: Account): Account {
  const shown = new Set(account.cause?.kind === 'unapplied' ? account.steps.map(({ event }) => event) : []);
  const history = znodeHistory(view, affectingPaths(condition)).filter(({ event }) => !shown.has(event));

  return withSteps(account, history);
}

function listMatches({ ensemble, server }: ServerViewpoint, pattern: string): string[] {
  return [...existingPaths(ensemble, serverAt(ensemble, server), pattern)];
}

function accountForNode(
  view: ServerViewpoint,
  { path, data, exists }: Extract<Condition, { readonly is: 'node' }>,
): Account {
  const matches = listMatches(view, path);
  if (!exists) return accountForSurplus(view, matches, matches.length) ?? UNKNOWN;
  if (data === null) return accountForNoMatch(view, path);

  const actualAt = (each: string): string => dataAt(view.ensemble, serverAt(view.ensemble, view.server), each);
  const wrong = matches.find((each) => actualAt(each) !== data);
  const deviation = accountForDeviation(view, (each) => matchesPath(wrong ?? path, each), {
    helps: (change) =>
      isCreation(change) || writtenData(change) === data || (isDeletion(change) && isPathPattern(path)),
    hurts: ({ kind }) => kind !== 'setAcl',
  });
  if (deviation !== null) return deviation;

  return wrong === undefined ? accountForNoMatch(view, path) : accountForData(view, wrong, actualAt(wrong), [data]);
}

function accountForNoMatch(view: ServerViewpoint, pattern: string): Account {
  const absence = accountForNone(view, (each) => matchesPath(pattern, each));
  if (absence !== null) return absence;

  const parent = parentPath(pattern);
  const isAnyChild = pattern === `${parent}/*` && listMatches(view, parent).includes(parent);
  return isAnyChild ? accountForTally(view, parent) : accountForMissing(view, pattern);
}

function accountForFact(view: ServerViewpoint, condition: FactCondition): Account {
  const { ensemble } = view;
  const { fact } = condition;

  // This says that the child exists, so it's about the child even if the parent is missing too.
  const isAboutChild = fact.about === 'children' && !fact.isAll && !isPathPattern(condition.path);
  const matches = isAboutChild ? [condition.path] : listMatches(view, condition.path);
  if (matches.length === 0) return accountForNoMatch(view, condition.path);

  if ('clients' in fact) {
    return accountForOwnership(view, condition.path, fact) ?? accountForCreator(view, condition.path);
  }

  const path = matches.find(
    (each) => !factHolds(ensemble, { ...condition, path: each }, serverAt(ensemble, view.server), []),
  );
  if (path === undefined || isInternal(path)) return UNKNOWN;

  switch (fact.about) {
    case 'children':
      return accountForChildNames(view, path, fact);
    case 'child-count':
      return accountForChildCount(view, path, fact.range);
    case 'ephemeral':
      return accountForCreator(view, path);
    case 'version':
      return accountForVersion(view, path, fact.range);
    case 'other-data':
      return accountForWrites(view, path, (data) => data !== fact.data);
    default:
      return unreachable(fact);
  }
}

/** Returns the create that decided the znode's kind. */
function accountForCreator(view: ServerViewpoint, path: string): Account {
  const isIt: PathTest = (each) => each === path;
  const deviation = accountForDeviation(view, isIt, { helps: isCreation, hurts: isCreation });
  if (deviation !== null) return deviation;

  const [created] = listLiving(view, isIt);
  if (created === undefined) return UNKNOWN;
  return { cause: causeOf('created', changeFacts(view, created)), steps: [decisive(changeStep(view, created))] };
}

function accountForVersion(view: ServerViewpoint, path: string, { min }: CountRange): Account {
  const { ensemble, server } = view;
  const below: FactCondition = {
    is: 'fact',
    servers: [],
    path,
    fact: { about: 'version', range: { min: -Infinity, max: min - 1 } },
  };
  const isTooLow = factHolds(ensemble, below, serverAt(ensemble, server), []);

  return accountForWrites(view, path, () => isTooLow);
}

/** Returns what became of a write whose data `wouldHelp`, or else how often the znode was set. */
function accountForWrites(view: ServerViewpoint, path: string, wouldHelp: (data: string) => boolean): Account {
  const isIt: PathTest = (each) => each === path;
  const isWrite = (change: Change): boolean => writtenData(change) !== null;
  const helps = (change: Change): boolean => {
    const data = writtenData(change);
    return data !== null && wouldHelp(data);
  };

  const deviation = accountForDeviation(view, isIt, { helps, hurts: isWrite });
  if (deviation !== null) return deviation;

  const writes = visibleChanges(view, isIt).filter(isWrite);
  const last = writes.at(-1);
  if (last?.rollback !== undefined) return accountForLoss(view, last);

  const wouldHaveHelped = ({ operation }: FailedAttempt): boolean =>
    'data' in operation && wouldHelp(dataText(operation.data));
  const attempt = accountForAttempt(view, path, 'set', last, wouldHaveHelped);
  if (attempt !== null || last === undefined) return attempt ?? UNKNOWN;

  const standing = writes.filter(({ rollback }) => rollback === undefined);
  const sets = standing.length - 1 - standing.findLastIndex(isCreation);
  return {
    cause: causeOf('set-count', { ...changeFacts(view, last), sets }),
    steps: [decisive(changeStep(view, last))],
  };
}

function writtenData({ body }: Change): string | null {
  return body !== null && 'data' in body ? dataText(body.data) : null;
}
