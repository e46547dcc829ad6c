/**
 * Draws any request that a client can submit. The table is keyed by the type of submissions, so a new operation doesn't
 * compile until it has a row. Arguments come from the protocol's own lists of modes and permissions, and paths from a
 * small grammar.
 */

import { bytesOfArray, bytesOfUtf8, type Bytes } from '../../base/bytes.ts';
import type { ClientOperation, RecipeOperation, Submission } from '../../zookeeper/client/items.ts';
import { QUOTA_LIMITS, WATCH_MODES, WATCHER_TYPES } from '../../zookeeper/client/zkcli-operations.ts';
import {
  CREATE_MODES,
  OPEN_ACL_UNSAFE,
  PERMS,
  type Acl,
  type CreateMode,
  type Id,
} from '../../zookeeper/server/protocol.ts';
import { pickFrom, drawLogUniform, type RandomInt } from './plan.ts';

/** What the requests of one run have in common. A run uses few names and operations, so that its requests interact. */
export interface Workload {
  readonly names: readonly string[];
  readonly depth: number;
  readonly operations: readonly OperationName[];
  /** Whether znodes get ACLs other than the open one. */
  readonly hasAcls: boolean;
  readonly servers: number;
}

/**
 * Recipes are left out: their guarantees hold only if no other request touches their znodes. recipe-operations.ts draws
 * them.
 */
type GeneratedOperation = Exclude<Submission, RecipeOperation>;
type OperationName = GeneratedOperation['op'];

/** What's needed to draw the arguments of one request. */
interface ArgumentSource extends Workload {
  readonly below: RandomInt;
  readonly step: number;
}

/**
 * Includes a name that is a prefix of another, one that looks like a sequential znode's, and one that needs several
 * bytes.
 */
const ZNODE_NAMES = ['a', 'b', 'x', 'ab', 'a0000000001', 'é'];

function path({ below, names, depth }: ArgumentSource): string {
  return Array.from({ length: 1 + below(depth) }, () => `/${pickFrom(below, names)}`).join('');
}

function pathOrRoot(from: ArgumentSource): string {
  return from.below(8) === 0 ? '/' : path(from);
}

function data({ below, step }: ArgumentSource): Bytes | null {
  const unique = `v${step}`;
  const forms = [
    null,
    bytesOfUtf8(''),
    bytesOfArray(Uint8Array.of(0, 255, step % 256)),
    bytesOfUtf8(unique.repeat(1 + below(20))),
  ];
  return below(2) === 0 ? bytesOfUtf8(unique) : (forms[below(forms.length)] ?? null);
}

function version({ below }: ArgumentSource): number {
  return below(4) === 0 ? drawLogUniform(below, 8) : -1;
}

/** Users that clients log in as. All have the password "p". */
const USERS = ['u0', 'u1', 'super'];

const ACL_IDS: readonly Id[] = [
  { scheme: 'world', id: 'anyone' },
  { scheme: 'auth', id: '' },
  { scheme: 'digest', id: 'u0:DIpnEgFj6vM9ScYgMWbYOXVpTe8=' },
  { scheme: 'digest', id: 'u1:FfP80c+zcEPgU6zorph629PDPJ0=' },
  { scheme: 'ip', id: '0.0.0.0/0' },
  { scheme: 'ip', id: '192.0.2.1' },
  { scheme: 'digest', id: 'invalid' },
];

function acl({ below, hasAcls }: ArgumentSource): Acl {
  if (!hasAcls || below(2) === 0) return OPEN_ACL_UNSAFE;
  return Array.from({ length: 1 + below(3) }, () => ({
    perms: below(PERMS.ALL + 1) | below(PERMS.ALL + 1),
    ...pickFrom(below, ACL_IDS),
  }));
}

function drawReadArguments(from: ArgumentSource) {
  return { path: pathOrRoot(from), watch: from.below(2) === 0 };
}

function drawWatcherArguments(from: ArgumentSource) {
  return { path: pathOrRoot(from), watcherType: pickFrom(from.below, WATCHER_TYPES)[1] };
}

function drawCreateArguments(from: ArgumentSource, modes: readonly CreateMode[]) {
  return { path: path(from), data: data(from), acl: acl(from), mode: pickFrom(from.below, modes) };
}

const TTL_MODES = CREATE_MODES.filter((mode) => mode.endsWith('TTL'));
const PLAIN_MODES = CREATE_MODES.filter((mode) => mode !== 'CONTAINER' && !TTL_MODES.includes(mode));
const MULTI_OPERATIONS = ['create', 'create2', 'createContainer', 'createTTL', 'delete', 'setData', 'check'] as const;

function drawSeveral(from: ArgumentSource, one: () => ClientOperation): ClientOperation[] {
  return Array.from({ length: from.below(5) }, one);
}

function reconfig({ below, servers }: ArgumentSource): Extract<GeneratedOperation, { op: 'reconfig' }> {
  const line = (sid: number): string => `server.${sid}=s${sid}:2888:3888${below(4) === 0 ? ':observer' : ''};2181`;
  const form = below(4);
  return {
    op: 'reconfig',
    joiningServers: form < 2 ? line(1 + below(servers)) : null,
    leavingServers: form === 2 ? String(1 + below(servers)) : null,
    newMembers: form === 3 ? Array.from({ length: servers }, (_, i) => line(i + 1)).join(',') : null,
    curConfigId: below(8) === 0 ? 0 : -1,
  };
}

const OPERATIONS: {
  readonly [Op in OperationName]: (from: ArgumentSource) => Extract<GeneratedOperation, { op: Op }>;
} = {
  create: (from) => ({ op: 'create', ...drawCreateArguments(from, PLAIN_MODES) }),
  create2: (from) => ({ op: 'create2', ...drawCreateArguments(from, PLAIN_MODES) }),
  createContainer: (from) => ({ op: 'createContainer', ...drawCreateArguments(from, ['CONTAINER']) }),
  createTTL: (from) => ({
    op: 'createTTL',
    ...drawCreateArguments(from, TTL_MODES),
    ttlMs: 1 + drawLogUniform(from.below, 3000),
  }),
  delete: (from) => ({ op: 'delete', path: path(from), version: version(from) }),
  deleteContainer: (from) => ({ op: 'deleteContainer', path: path(from) }),
  setData: (from) => ({ op: 'setData', path: pathOrRoot(from), data: data(from), version: version(from) }),
  setACL: (from) => ({ op: 'setACL', path: path(from), acl: acl(from), version: version(from) }),
  check: (from) => ({ op: 'check', path: pathOrRoot(from), version: version(from) }),
  multi: (from) => ({
    op: 'multi',
    ops: drawSeveral(from, () => OPERATIONS[pickFrom(from.below, MULTI_OPERATIONS)](from)),
  }),
  multiRead: (from) => ({
    op: 'multiRead',
    ops: drawSeveral(from, () => ({
      op: pickFrom(from.below, ['getData', 'getChildren'] as const),
      path: pathOrRoot(from),
      watch: false,
    })),
  }),
  exists: (from) => ({ op: 'exists', ...drawReadArguments(from) }),
  getData: (from) => ({ op: 'getData', ...drawReadArguments(from) }),
  getChildren: (from) => ({ op: 'getChildren', ...drawReadArguments(from) }),
  getChildren2: (from) => ({ op: 'getChildren2', ...drawReadArguments(from) }),
  getACL: (from) => ({ op: 'getACL', path: pathOrRoot(from) }),
  getAllChildrenNumber: (from) => ({ op: 'getAllChildrenNumber', path: pathOrRoot(from) }),
  getEphemerals: (from) => ({ op: 'getEphemerals', prefix: pathOrRoot(from) }),
  sync: (from) => ({ op: 'sync', path: pathOrRoot(from) }),
  addWatch: (from) => ({ op: 'addWatch', path: pathOrRoot(from), mode: from.below(WATCH_MODES.length) }),
  checkWatches: (from) => ({ op: 'checkWatches', ...drawWatcherArguments(from) }),
  removeWatches: (from) => ({ op: 'removeWatches', ...drawWatcherArguments(from) }),
  whoAmI: () => ({ op: 'whoAmI' }),
  auth: ({ below }) => ({
    op: 'auth',
    scheme: below(8) === 0 ? 'ip' : 'digest',
    auth: bytesOfUtf8(`${pickFrom(below, USERS)}:p`),
  }),
  closeSession: () => ({ op: 'closeSession' }),
  reconfig,
  deleteall: (from) => ({ op: 'deleteall', path: path(from), batchSize: from.below(4) }),
  'ls-recursive': (from) => ({ op: 'ls-recursive', ...drawReadArguments(from) }),
  'setAcl-recursive': (from) => ({ op: 'setAcl-recursive', path: path(from), acl: acl(from), version: version(from) }),
  setquota: (from) => ({
    op: 'setquota',
    path: path(from),
    limit: pickFrom(from.below, QUOTA_LIMITS)[1],
    value: 1 + drawLogUniform(from.below, 30),
  }),
  listquota: (from) => ({ op: 'listquota', path: path(from) }),
  delquota: (from) => ({
    op: 'delquota',
    path: path(from),
    limit: QUOTA_LIMITS[from.below(QUOTA_LIMITS.length + 1)]?.[1] ?? null,
  }),
};

export const OPERATION_NAMES = Object.keys(OPERATIONS).filter((name): name is OperationName => name in OPERATIONS);

export function drawWorkload(below: RandomInt, servers: number): Workload {
  return {
    names: Array.from({ length: 2 + below(2) }, () => pickFrom(below, ZNODE_NAMES)),
    depth: 1 + below(3),
    operations: ['create', 'setData', 'delete', ...OPERATION_NAMES.filter(() => below(3) === 0)],
    hasAcls: below(3) === 0,
    servers,
  };
}

/** Requests that matter only in combination, which a random subset rarely has. Repeated entries are drawn more often. */
const OPERATION_FAMILIES = {
  quotas: [
    'setquota',
    'setquota',
    'setquota',
    'listquota',
    'delquota',
    'create',
    'setData',
    'setData',
    'multi',
    'deleteall',
  ],
  acls: [
    'auth',
    'setACL',
    'setACL',
    'getACL',
    'setAcl-recursive',
    'whoAmI',
    'addWatch',
    'exists',
    'getChildren',
    'multiRead',
    'multi',
  ],
  watches: [
    'addWatch',
    'addWatch',
    'exists',
    'getData',
    'getChildren2',
    'ls-recursive',
    'checkWatches',
    'removeWatches',
    'multi',
  ],
  lifetimes: [
    'createContainer',
    'createTTL',
    'create2',
    'multi',
    'getEphemerals',
    'getAllChildrenNumber',
    'deleteall',
    'sync',
  ],
} as const satisfies Record<string, readonly OperationName[]>;

/** Draws one family of requests, on so few znodes that they meet. */
export function drawFocusedWorkload(below: RandomInt, servers: number): Workload {
  const family = pickFrom<readonly OperationName[]>(below, Object.values(OPERATION_FAMILIES));
  return {
    names: Array.from({ length: 1 + below(2) }, () => pickFrom(below, ZNODE_NAMES)),
    depth: 2,
    operations: ['create', 'create', 'setData', 'delete', ...family],
    hasAcls: family === OPERATION_FAMILIES.acls,
    servers,
  };
}

export function drawGeneratedOperation(workload: Workload, below: RandomInt, step: number): Submission {
  return OPERATIONS[pickFrom(below, workload.operations)]({ ...workload, below, step });
}
