/** The last row of a server's card. Stages are checks, so that they look like neither messages nor counts. */
import type { ReactElement } from 'react';
import { Icon } from '../../../browser/icons.tsx';
import { firstToFit, measureText } from '../layout/text-fit.ts';
import type { CardStage, CardStatus } from './card-status.ts';

const CHECK_WIDTH = 14;

/** `room` is in pixels. */
export function StatusRow({ status, room }: { readonly status: CardStatus; readonly room: number }): ReactElement {
  return (
    <span className={`scene-status is-${status.kind}`}>
      {status.kind === 'stages' ? <Stages stages={status.stages} room={room} /> : firstToFit(status.wordings, room)}
    </span>
  );
}

/** A narrow card names only the latest stage. */
function Stages({ stages, room }: { readonly stages: readonly CardStage[]; readonly room: number }): ReactElement[] {
  const latest = stages.findLast(({ isDone }) => isDone) ?? stages[0];
  const spare = room - CHECK_WIDTH * stages.length;
  const namesAll = measureText(stages.map(({ name }) => name).join('')) <= spare;
  const namesLatest = measureText(latest?.name ?? '') <= spare;
  return stages.map((stage) => (
    <span key={stage.name} data-stage={stage.isDone ? 'done' : 'none'}>
      {stage.isDone ? <Icon name="check" size={11} /> : <i />}
      {(namesAll || (namesLatest && stage === latest)) && stage.name}
    </span>
  ));
}
