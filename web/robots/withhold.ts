/** Takes what a step withholds out of the robots' view model. */
import type { AckCount } from '../../src/view/lesson/milestones.ts';
import type { ZnodeCopy } from '../../src/view/lesson/server-data.ts';
import type { StepScope } from '../../src/view/lesson/step-picture.ts';
import type { LessonViewModel } from '../../src/view/lesson/view-model.ts';

export function withholdFromRobots(viewModel: LessonViewModel, { withheld, start }: StepScope): LessonViewModel {
  const narrowCopy = (znode: ZnodeCopy): ZnodeCopy => ({
    ...znode,
    isStale: znode.isStale && !withheld.includes('stale'),
    watchers: withheld.includes('watches') ? [] : znode.watchers,
    owner: withheld.includes('sessions') ? null : znode.owner,
  });

  const hidesQuorum = withheld.includes('quorum');

  const servers = viewModel.servers.map((server) => ({
    ...server,
    znodes: server.znodes.map(narrowCopy),
    queue: server.queue.map(narrowCopy),
    acks: hidesQuorum ? withoutQuorum(server.acks) : server.acks,
  }));

  const clients = viewModel.clients.map((client) => ({
    ...client,
    news: client.news
      .filter(({ event }) => event > start || !withheld.includes('replies'))
      .filter(({ watched }) => watched === undefined || !withheld.includes('watches')),
  }));

  return { ...viewModel, servers, clients, quorum: hidesQuorum ? null : viewModel.quorum };
}

/** A committed write's count is the size of a quorum too. */
function withoutQuorum(acks: AckCount | null): AckCount | null {
  return acks === null || acks.committedAt !== null ? null : { ...acks, needed: null };
}
