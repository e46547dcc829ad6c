/** What a server shows of the current step: its znode, how far a write has come on it, its count of acks, and its vote. */
import type { ReactElement } from 'react';
import type { AckCount } from '../../../../src/view/lesson/milestones.ts';
import type { ZnodeCopy } from '../../../../src/view/lesson/server-data.ts';
import type { ServerViewModel } from '../../../../src/view/stage/nodes.ts';
import type { WriteProgress } from '../../../../src/view/stage/subject.ts';
import { AckSign, ZnodeCard } from '../../../robots/Signs.tsx';
import { BALLOT_TEXT } from '../../../text/election.ts';
import { WRITE_STAGE_LABELS } from '../../../text/ensemble.ts';
import type { CardSize } from '../layout/seats.ts';
import { classNames } from './context.tsx';
import './subject.css';

interface ZnodeProps {
  readonly znode: ZnodeCopy;
  readonly isRunning: boolean;
  readonly card: CardSize;
}

export function ServerZnode({ znode, isRunning, card }: ZnodeProps): ReactElement {
  const isRoomy = card.hasDetails === true && card.name === 'large';
  return (
    <span
      className={classNames('subject-znode', card.hasDetails === true && 'is-own-row', isRoomy && 'is-roomy', !isRunning && 'is-on-disk')}
    >
      <ZnodeCard znode={znode} isRunning={isRunning} nameOf={String} explainsWatch={isRoomy} />
    </span>
  );
}

export function WriteStages({ write, card }: { readonly write: WriteProgress; readonly card: CardSize }): ReactElement {
  const { zxid, isFsynced, ack, isApplied } = write;
  return (
    <span className="subject-write">
      {card.name === 'large' && <b>{zxid}</b>}
      <span data-stage={isFsynced ? 'done' : 'none'}>{WRITE_STAGE_LABELS.fsynced}</span>
      <span data-stage={ack === 'received' ? 'done' : ack}>{WRITE_STAGE_LABELS[ack === 'sent' ? 'sent' : 'acked']}</span>
      <span data-stage={isApplied ? 'done' : 'none'}>{WRITE_STAGE_LABELS.applied}</span>
    </span>
  );
}

export function QuorumCount({ acks, card }: { readonly acks: AckCount; readonly card: CardSize }): ReactElement {
  return (
    <span className={classNames('subject-count', card.name !== 'large' && card.name !== 'medium' && 'is-one-line')}>
      <AckSign acks={acks} isStressed={acks.committedAt !== null} />
    </span>
  );
}

interface BallotProps {
  readonly vote: NonNullable<ServerViewModel['vote']>;
  readonly isFavorite: boolean;
}

/** The count is the server's own: the votes for its candidate that it has received. */
export function Ballot({ vote, isFavorite }: BallotProps): ReactElement {
  return (
    <span className={classNames('scene-ballot', isFavorite && 'is-favorite')}>
      <span>{BALLOT_TEXT.vote} </span>
      <b>{vote.for}</b>
      <small>{BALLOT_TEXT.count(vote.agree, vote.needed)}</small>
    </span>
  );
}
