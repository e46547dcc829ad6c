/** Chooses what the last row of a server's card says: its vote, the stages that it has passed, or what's unusual about it. */
import type { VoteComparison } from '../../../../src/view/stage/election.ts';
import type { ServerViewModel } from '../../../../src/view/stage/nodes.ts';
import type { WriteProgress } from '../../../../src/view/stage/subject.ts';
import { voteWordings } from '../../../text/election.ts';
import { WRITE_STAGE_LABELS } from '../../../text/ensemble.ts';
import { isStopped } from '../lookups.ts';

export interface CardStage {
  readonly name: string;
  readonly isDone: boolean;
}

export type CardStatus =
  | { readonly kind: 'vote' | 'tags'; readonly wordings: readonly string[] }
  | { readonly kind: 'stages'; readonly stages: readonly CardStage[] };

interface StatusSource {
  readonly server: ServerViewModel;
  readonly write: WriteProgress | null;
  readonly comparison: VoteComparison | undefined;
  readonly tags: readonly string[];
}

export function chooseStatus({ server, write, comparison, tags }: StatusSource): CardStatus | null {
  const { name, vote, serving, membership, nextMembership } = server;
  if (vote !== null && membership === 'voter') return { kind: 'vote', wordings: voteWordings(name, vote.for, comparison) };

  const isSettled = (serving || isStopped(server)) && membership !== 'none' && (nextMembership ?? membership) === membership;
  if (write !== null && (isSettled || tags.length === 0)) return { kind: 'stages', stages: writeStages(write, server) };
  return tags.length === 0 ? null : { kind: 'tags', wordings: tags.map((_, i) => tags.slice(0, tags.length - i).join(', ')) };
}

function writeStages({ isFsynced, ack, isApplied }: WriteProgress, { membership }: ServerViewModel): CardStage[] {
  const acked = { name: WRITE_STAGE_LABELS[ack === 'sent' ? 'sent' : 'acked'], isDone: ack !== 'none' };
  return [
    { name: WRITE_STAGE_LABELS.fsynced, isDone: isFsynced },
    ...(membership === 'observer' && ack === 'none' ? [] : [acked]),
    { name: WRITE_STAGE_LABELS.applied, isDone: isApplied },
  ];
}
