/** What every part of the picture is derived from. */

import type { Ensemble, ServerHandle } from '../../../ensemble/ensemble.ts';
import type { WorkingQuorum } from '../../../ensemble/health.ts';
import { nodeAt } from '../../../zookeeper/server/tree/data-tree.ts';
import type { Znode } from '../../../zookeeper/server/tree/znode.ts';
import type { EventLog } from '../../record/event-log.ts';
import type { ZnodeIndex } from './znode-index.ts';

export interface PictureMoment {
  readonly ensemble: Ensemble;
  readonly eventLog: EventLog;
  readonly time: number;
  readonly quorum: WorkingQuorum | null;
  /** The server whose tree is drawn; null while none has one in memory. */
  readonly server: ServerHandle | null;
  readonly index: ZnodeIndex;
}

export function znodeAt({ ensemble, server }: PictureMoment, path: string): Znode | null {
  return server === null ? null : nodeAt(ensemble.world.parts, server.refs, path);
}
