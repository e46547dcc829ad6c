// Each operation checks the ACL at the right point among its other checks (ACL-02).

import { describe, expect, test } from 'vitest';
import {
  OPEN_ACL_UNSAFE,
  PERMS,
  READ_ACL_UNSAFE,
  type Acl,
  type ErrorCode,
  type Id,
  type Operation,
} from '../../../../src/zookeeper/server/protocol.ts';
import { digestId } from '../../../../src/zookeeper/server/tree/auth-provider.ts';
import { nodeAt } from '../../../../src/zookeeper/server/tree/data-tree.ts';
import { bodyOf } from '../../../../src/zookeeper/server/tree/txn-body.ts';
import {
  apply,
  check,
  create,
  digestMismatches,
  makeDatabase,
  prepare,
  read,
  remove,
  session,
  setData,
  statAt,
  write,
  type Database,
} from '../../../support/server-context.ts';

const alice: Id = { scheme: 'digest', id: digestId('alice:a') };
const above: Id = { scheme: 'super', id: '' };

/** Returns an ACL that grants these permissions to alice and nothing to others. */
const only = (perms: number): Acl => [{ perms, ...alice }];
const setAcl = (path: string, acl: Acl, version = -1): Operation => ({ op: 'setACL', path, acl, version });
const createWith = (path: string, acl: Acl): Operation => ({
  op: 'create2',
  path,
  data: null,
  acl,
  mode: 'PERSISTENT',
});

/** Makes a tree with /p and /p/a, both of which grant these permissions to alice. */
function makeGuarded(perms: number, ...args: Parameters<typeof makeDatabase>): Database {
  const db = makeDatabase(...args);
  write(db, create('/p'));
  write(db, create('/p/a', 'secret'));
  for (const path of ['/p/a', '/p']) write(db, setAcl(path, only(perms)));
  return db;
}

function writeAs(
  db: Database,
  operation: Operation,
  authInfo: readonly Id[],
  sessionCheck: ErrorCode = 'OK',
): ErrorCode {
  return apply(db, prepare(db, operation, session(1), sessionCheck, authInfo)).error;
}

function readAs(db: Database, operation: Operation, authInfo: readonly Id[]): ErrorCode {
  return read(db, operation, 1, session(1), authInfo).error;
}

const { READ, WRITE, CREATE, DELETE, ADMIN, ALL } = PERMS;

describe('each operation requires its permission on the znode or its parent [ACL-02]', () => {
  const writes: [name: string, needs: number, operation: Operation][] = [
    ['create: CREATE on the parent', CREATE, create('/p/b')],
    ['delete: DELETE on the parent', DELETE, remove('/p/a')],
    ['setData: WRITE', WRITE, setData('/p/a', 'x')],
    ['setACL: ADMIN', ADMIN, setAcl('/p/a', OPEN_ACL_UNSAFE)],
  ];

  test.for(writes)('%s', ([, needs, operation]) => {
    expect(writeAs(makeGuarded(needs), operation, [alice])).toBe('OK');
    expect(writeAs(makeGuarded(ALL - needs), operation, [alice])).toBe('NOAUTH');
    expect(writeAs(makeGuarded(needs), operation, [])).toBe('NOAUTH');
    expect(writeAs(makeGuarded(0), operation, [above])).toBe('OK');
    expect(writeAs(makeGuarded(0, {}, { skipACL: true }), operation, [])).toBe('OK');
  });

  test('check requires READ', () => {
    const inMulti: Operation = { op: 'multi', ops: [check('/p/a', -1)] };
    const codeOf = (db: Database): unknown => {
      const { result } = apply(db, prepare(db, inMulti, session(1), 'OK', [alice]));
      return result?.op === 'multi' ? result.results[0]?.error : null;
    };
    expect([codeOf(makeGuarded(READ)), codeOf(makeGuarded(ALL - READ))]).toEqual(['OK', 'NOAUTH']);
  });

  const reads: [name: string, needs: number, operation: Operation][] = [
    ['exists', READ, { op: 'exists', path: '/p/a', watch: false }],
    ['getData', READ, { op: 'getData', path: '/p/a', watch: false }],
    ['getChildren', READ, { op: 'getChildren', path: '/p/a', watch: false }],
    ['getChildren2', READ, { op: 'getChildren2', path: '/p/a', watch: false }],
    ['getAllChildrenNumber', READ, { op: 'getAllChildrenNumber', path: '/p/a' }],
    ['getACL', READ | ADMIN, { op: 'getACL', path: '/p/a' }],
  ];

  test.for(reads)('%s [VAL-07] [VAL-08] [VAL-09]', ([, needs, operation]) => {
    expect(readAs(makeGuarded(needs), operation, [alice])).toBe('OK');
    expect(readAs(makeGuarded(ALL - needs), operation, [alice])).toBe('NOAUTH');
    expect(readAs(makeGuarded(needs), operation, [])).toBe('NOAUTH');
    expect(readAs(makeGuarded(0), operation, [above])).toBe('OK');
    expect(readAs(makeGuarded(0, {}, { skipACL: true }), operation, [])).toBe('OK');
  });

  test('without ZOOKEEPER-2590, exists requires no permission [VAL-07]', () => {
    expect(readAs(makeGuarded(0, { existsChecksAcl: false }), { op: 'exists', path: '/p/a', watch: false }, [])).toBe(
      'OK',
    );
  });
});

describe('the order of validation checks', () => {
  const refused = [{ perms: ALL, scheme: 'nobody', id: 'x' }];

  test('create checks session, path, ACL, parent, permission, full path, name, then ephemeral parent [VAL-01]', () => {
    const db = makeGuarded(READ);
    expect(writeAs(db, createWith('bad', refused), [], 'SESSIONMOVED')).toBe('SESSIONMOVED');
    expect(writeAs(db, createWith('bad', refused), [])).toBe('BADARGUMENTS');
    expect(writeAs(db, createWith('/no/x', refused), [])).toBe('INVALIDACL');
    expect(writeAs(db, createWith('/no/x', []), [])).toBe('INVALIDACL');
    expect(writeAs(db, createWith('/no/x', OPEN_ACL_UNSAFE), [])).toBe('NONODE');
    expect(writeAs(db, createWith('/p/..', OPEN_ACL_UNSAFE), [alice])).toBe('NOAUTH');
    expect(writeAs(db, createWith('/p/a', OPEN_ACL_UNSAFE), [alice])).toBe('NOAUTH');
  });

  test('delete checks parent, permission, znode, version, then children [VAL-02]', () => {
    const db = makeGuarded(READ);
    expect(writeAs(db, remove('/no/x'), [alice])).toBe('NONODE');
    expect(writeAs(db, remove('/p/no'), [alice])).toBe('NOAUTH');
    expect(writeAs(makeGuarded(DELETE), remove('/p/no'), [alice])).toBe('NONODE');
  });

  test('setData checks path, znode, permission, then version [VAL-03]', () => {
    const db = makeGuarded(READ);
    expect(writeAs(db, setData('/p/', 'x'), [alice])).toBe('BADARGUMENTS');
    expect(writeAs(db, setData('/no', 'x', 7), [alice])).toBe('NONODE');
    expect(writeAs(db, setData('/p/a', 'x', 7), [alice])).toBe('NOAUTH');
    expect(writeAs(makeGuarded(WRITE), setData('/p/a', 'x', 7), [alice])).toBe('BADVERSION');
  });

  test('setACL checks session, path, ACL, znode, permission, then version [VAL-04]', () => {
    const db = makeGuarded(READ);
    expect(writeAs(db, setAcl('bad', refused), [], 'SESSIONEXPIRED')).toBe('SESSIONEXPIRED');
    expect(writeAs(db, setAcl('bad', refused), [])).toBe('BADARGUMENTS');
    expect(writeAs(db, setAcl('/no', refused), [])).toBe('INVALIDACL');
    expect(writeAs(db, setAcl('/no', OPEN_ACL_UNSAFE), [])).toBe('NONODE');
    expect(writeAs(db, setAcl('/p/a', OPEN_ACL_UNSAFE, 7), [alice])).toBe('NOAUTH');
    expect(writeAs(makeGuarded(ADMIN), setAcl('/p/a', OPEN_ACL_UNSAFE, 7), [alice])).toBe('BADVERSION');
  });
});

describe('setACL', () => {
  test('changes the list and its version, and no other field [TREE-06]', () => {
    const db = makeDatabase();
    write(db, create('/a', 'x'));
    const before = statAt(db, '/a');
    expect(write(db, setAcl('/a', READ_ACL_UNSAFE, 0)).result).toEqual({
      op: 'setACL',
      stat: { ...before, aversion: 1 },
    });

    expect(statAt(db, '/a')).toEqual({ ...before, aversion: 1 });
    expect(nodeAt(db.parts, db.refs, '/a')?.acl).toEqual(READ_ACL_UNSAFE);
    expect(writeAs(db, setAcl('/a', OPEN_ACL_UNSAFE, 1), [])).toBe('NOAUTH');
    expect(digestMismatches(db)).toEqual([]);
  });

  test('is seen by what is prepared after it, and undone with a multi that fails [VAL-16] [TREE-11]', () => {
    const db = makeDatabase();
    write(db, create('/a'));
    const txns = [prepare(db, setAcl('/a', only(WRITE))), prepare(db, setData('/a', 'x')), prepare(db, create('/a/b'))];
    expect(txns.map(bodyOf).map((body) => (body.type === 'error' ? body.error : body.type))).toEqual([
      'setACL',
      'NOAUTH',
      'NOAUTH',
    ]);

    for (const txn of txns) apply(db, txn);
    expect(digestMismatches(db)).toEqual([]);
  });

  test('`auth` is stored as the ids that the client had then [ACL-05]', () => {
    const db = makeDatabase();
    write(db, create('/a'));
    expect(writeAs(db, setAcl('/a', [{ perms: ALL, scheme: 'auth', id: '' }]), [])).toBe('INVALIDACL');
    expect(writeAs(db, setAcl('/a', [{ perms: ALL, scheme: 'auth', id: '' }]), [alice])).toBe('OK');
    expect(nodeAt(db.parts, db.refs, '/a')?.acl).toEqual(only(ALL));
  });
});

test('getACL hides hashes from a client that has only READ [VAL-09]', () => {
  const db = makeDatabase();
  write(db, createWith('/a', [...only(ALL), ...READ_ACL_UNSAFE]));
  const shown = (authInfo: readonly Id[]): unknown => {
    const { result } = read(db, { op: 'getACL', path: '/a' }, 1, session(1), authInfo);
    return result?.op === 'getACL' ? result.acl.map(({ id }) => id) : result;
  };

  expect(shown([])).toEqual(['alice:x', 'anyone']);
  expect(shown([alice])).toEqual([alice.id, 'anyone']);
});

test('system znodes have their own ACLs [TREE-22] [TREE-30]', () => {
  const db = makeDatabase();
  expect(writeAs(db, setData('/zookeeper/config', 'x'), [alice])).toBe('NOAUTH');
  expect(writeAs(db, setAcl('/zookeeper/config', OPEN_ACL_UNSAFE), [alice])).toBe('NOAUTH');
  expect(writeAs(db, setData('/zookeeper/config', 'x'), [above])).toBe('OK');
  expect(writeAs(db, create('/zookeeper/quota/a'), [])).toBe('OK');
});
