/** Node of the tree and its metadata. Nodes are immutable: a change replaces the node, and forks share all others. */

import type { Bytes } from '../../../base/bytes.ts';
import { bytesLength } from '../../../base/bytes.ts';
import type { Item } from '../../../base/step.ts';
import type { Zxid } from '../../../base/zxid.ts';
import { NO_SESSION, type Acl, type Stat } from '../protocol.ts';
import { ephemeralTypeOf } from './ephemeral-type.ts';
import type { Names } from './name-set.ts';

/**
 * Metadata of a node as snapshots store it. Times are in virtual milliseconds. `cversion` counts only the creates of
 * children (TREE-02).
 */
export interface StatPersisted {
  readonly czxid: Zxid;
  readonly mzxid: Zxid;
  readonly pzxid: Zxid;
  readonly ctime: number;
  readonly mtime: number;
  readonly version: number;
  readonly cversion: number;
  readonly aversion: number;
  readonly ephemeralOwner: string;
}

/** Node of the tree. It is also its own record in snapshots, so a snapshot needs only one reference per node. */
export interface Znode extends StatPersisted, Item {
  readonly type: 'snapshot-node';
  /** Key of the node in the tree; '' for the root. */
  readonly path: string;
  readonly data: Bytes | null;
  readonly acl: Acl;
  /** Names of the children. A replaced node shares this set unless its children have changed. */
  readonly children: Names;
  /** Checksum of the node (DIG-02); 0 below /zookeeper. */
  readonly digest: number;
}

/**
 * Metadata as clients see it. `cversion` also counts deletes (TREE-03), and the owner marks of containers and TTL nodes
 * are hidden (TREE-09).
 */
export function statOf(node: Znode): Stat {
  return {
    czxid: node.czxid,
    mzxid: node.mzxid,
    ctime: node.ctime,
    mtime: node.mtime,
    version: node.version,
    cversion: (2 * node.cversion - node.children.length) | 0,
    aversion: node.aversion,
    ephemeralOwner: isEphemeral(node) ? node.ephemeralOwner : NO_SESSION,
    dataLength: node.data === null ? 0 : bytesLength(node.data),
    numChildren: node.children.length,
    pzxid: node.pzxid,
  };
}

/** Metadata of a new node (TREE-01). */
export function statOfNew(zxid: Zxid, time: number, ephemeralOwner: string): StatPersisted {
  return {
    czxid: zxid,
    mzxid: zxid,
    pzxid: zxid,
    ctime: time,
    mtime: time,
    version: 0,
    cversion: 0,
    aversion: 0,
    ephemeralOwner,
  };
}

/** Whether the node is deleted when its session closes. */
export function isEphemeral({ ephemeralOwner }: StatPersisted): boolean {
  return ephemeralOwner !== NO_SESSION && ephemeralTypeOf(ephemeralOwner) === 'NORMAL';
}
