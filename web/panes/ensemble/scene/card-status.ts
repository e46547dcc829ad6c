/**
 * Chooses what the last row of a server's card says: its vote, the stages that it has passed, or what's unusual about
 * it.
 */
import { zxidText } from '../../../../src/base/zxid.ts';
import type { ViolationMark } from '../../../../src/explain/steps/explanation.ts';
import type { RejoinProgress } from '../../../../src/view/live/rejoins.ts';
import type { VoteComparison } from '../../../../src/view/stage/election.ts';
import type { ServerViewModel } from '../../../../src/view/stage/nodes.ts';
import type { WriteProgress } from '../../../../src/view/stage/subject.ts';
import { voteWordings } from '../../../text/election.ts';
import { WRITE_STAGE_LABELS } from '../../../text/ensemble.ts';
import { LOST_COMMIT_WORDINGS, rejoinStages } from '../../../text/rejoin.ts';
import { dropSharedPrefix } from '../layout/text-fit.ts';
import { isStopped } from '../lookups.ts';

export interface CardStage {
  readonly label: string;
  readonly isDone: boolean;
}

export type CardStatus =
  | { readonly kind: 'harm' | 'vote' | 'alerts' | 'tags'; readonly wordings: readonly string[] }
  | { readonly kind: 'stages'; readonly zxid: string; readonly stages: readonly CardStage[] };

interface StatusSource {
  readonly server: ServerViewModel;
  readonly write: WriteProgress | null;
  readonly comparison: VoteComparison | undefined;
  readonly rejoin: RejoinProgress | undefined;
  /** What's wrong with its data, if the other rows have no room to say so. */
  readonly alerts: readonly string[];
  readonly marks: readonly ViolationMark[];
  readonly tags: readonly string[];
  readonly serverNames: readonly string[];
}

export function chooseStatus({
  server,
  write,
  comparison,
  rejoin,
  alerts,
  marks,
  tags,
  serverNames,
}: StatusSource): CardStatus | null {
  const { name, vote, serving, membership, nextMembership } = server;
  const mark = marks.find((each) => each.on !== 'znode' && each.node === server.node);
  if (mark?.on === 'record') return { kind: 'harm', wordings: [`${zxidText(mark.zxid)} ${mark.label}`, mark.label] };
  if (mark !== undefined) return { kind: 'harm', wordings: [mark.label] };
  if (rejoin?.hasLostCommit === true) return { kind: 'harm', wordings: LOST_COMMIT_WORDINGS };

  if (vote !== null && membership === 'voter') {
    return {
      kind: 'vote',
      wordings: voteWordings(name, vote.for, dropSharedPrefix(vote.for, serverNames), comparison),
    };
  }

  if (alerts.length > 0) return { kind: 'alerts', wordings: shorterLists(alerts) };
  if (rejoin !== undefined) return { kind: 'stages', zxid: '', stages: rejoinStages(rejoin) };

  const isSettled =
    (serving || isStopped(server)) && membership !== 'none' && (nextMembership ?? membership) === membership;
  if (write !== null && (isSettled || tags.length === 0)) {
    const stages = writeStages(write, server);
    if (!isStopped(server)) return { kind: 'stages', zxid: write.zxid, stages };
    // Nothing is pending on a server that's down, and an ack deserves no check unless the write is on its disk.
    if (write.isFsynced) return { kind: 'stages', zxid: write.zxid, stages: stages.filter(({ isDone }) => isDone) };
  }

  return tags.length === 0 ? null : { kind: 'tags', wordings: shorterLists(tags) };
}

const shorterLists = (items: readonly string[]): string[] =>
  items.map((_, i) => items.slice(0, items.length - i).join(', '));

function writeStages({ isFsynced, ack, isApplied }: WriteProgress, { membership }: ServerViewModel): CardStage[] {
  const acked = { label: WRITE_STAGE_LABELS[ack === 'sent' ? 'sent' : 'acked'], isDone: ack !== 'none' };
  return [
    { label: WRITE_STAGE_LABELS.fsynced, isDone: isFsynced },
    ...(membership === 'observer' && ack === 'none' ? [] : [acked]),
    { label: WRITE_STAGE_LABELS.applied, isDone: isApplied },
  ];
}
