/** The last row of a server's card. Stages are checks, so that they look like neither messages nor counts. */
import type { ReactElement } from 'react';
import { shortenMiddle, truncateText } from '../../../../src/base/text.ts';
import { Icon } from '../../../browser/icons.tsx';
import { firstToFit, measureText } from '../layout/text-fit.ts';
import type { CardStage, CardStatus } from './card-status.ts';
import { classNames } from './context.tsx';

const CHECK_WIDTH = 13;

const measureStages = (stages: readonly CardStage[]): number =>
  CHECK_WIDTH * stages.length + measureText(stages.map(({ label }) => label).join(''));

export function namesAllStages(status: CardStatus | null, room: number): boolean {
  return status?.kind === 'stages' && measureStages(status.stages) <= room;
}

/** `room` is in pixels. */
export function StatusRow({ status, room }: { readonly status: CardStatus; readonly room: number }): ReactElement {
  return (
    <span className={classNames('scene-status', `is-${status.kind}`, namesAllStages(status, room) && 'is-spread')}>
      {status.kind === 'stages' ? (
        <Stages {...status} room={room} />
      ) : (
        firstToFit(status.wordings, room, status.kind === 'vote' ? shortenMiddle : truncateText)
      )}
    </span>
  );
}

/** A narrow card names only the latest stage that it has passed. */
function Stages({ zxid, stages, room }: Extract<CardStatus, { kind: 'stages' }> & { readonly room: number }): ReactElement {
  const latest = stages.findLast(({ isDone }) => isDone);
  const left = room - measureStages(stages);
  const namesLatest = measureText(latest?.label ?? '') <= room - CHECK_WIDTH * stages.length;
  return (
    <>
      {zxid !== '' && measureText(zxid) + 6 < left && <b>{zxid}</b>}
      {stages.map((stage) => (
        <span key={stage.label} data-stage={stage.isDone ? 'done' : 'none'}>
          {stage.isDone ? <Icon name="check" size={11} /> : <i />}
          {(left >= 0 || (namesLatest && stage === latest)) && stage.label}
        </span>
      ))}
    </>
  );
}
