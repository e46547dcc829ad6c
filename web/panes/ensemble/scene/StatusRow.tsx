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

function Stages({
  zxid,
  stages,
  room,
}: Extract<CardStatus, { kind: 'stages' }> & { readonly room: number }): ReactElement {
  const shown = chooseStages(stages, room);
  return (
    <>
      {zxid !== '' && measureText(zxid) + 6 < room - measureStages(shown) && <b>{zxid}</b>}
      {shown.map(({ label, isDone }) => (
        <span key={label} data-stage={isDone ? 'done' : 'none'}>
          {isDone ? <Icon name="check" size={11} /> : <i />}
          {measureStages(shown) <= room && label}
        </span>
      ))}
    </>
  );
}

/**
 * A mark without its name says nothing, so a narrow card keeps only the latest stage that it has passed, and the next
 * if that fits too.
 */
function chooseStages(stages: readonly CardStage[], room: number): readonly CardStage[] {
  const latest = Math.max(
    0,
    stages.findLastIndex(({ isDone }) => isDone),
  );
  const choices = [stages, stages.slice(latest, latest + 2), stages.slice(latest, latest + 1)];
  return choices.find((choice) => measureStages(choice) <= room) ?? stages;
}
