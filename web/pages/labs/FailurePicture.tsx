/** The moment at which a failing run opens. It has a worker of its own, so that the grade never waits for it. */
import { useEffect, useState, type ReactElement } from 'react';
import { LABS_TEXT } from '../../text/labs.ts';
import { jobFailureMessage, startJobClient } from '../../worker/jobs/job-client.ts';
import type { PicturedMoment } from '../../worker/jobs/picture-moment.ts';
import { StillScene } from '../bugs/StepDiagram.tsx';

interface Props {
  readonly text: string;
  readonly event: number;
}

/** It's still there when the student returns from the workbench. */
let latest: (Props & { readonly moment: PicturedMoment }) | null = null;

const findDrawn = ({ text, event }: Props): PicturedMoment | null =>
  latest?.text === text && latest.event === event ? latest.moment : null;

export function FailurePicture({ text, event }: Props): ReactElement {
  const [picture, setPicture] = useState<PicturedMoment | string>(findDrawn({ text, event }) ?? LABS_TEXT.drawing);
  useEffect(() => draw({ text, event }, setPicture), [text, event]);

  return (
    <figure className="failure-picture" aria-label={LABS_TEXT.picture}>
      {typeof picture === 'string' ? <p className="muted">{picture}</p> : <StillScene moment={picture} />}
    </figure>
  );
}

/** Returns a function that cancels the work. */
function draw(wanted: Props, show: (picture: PicturedMoment | string) => void): (() => void) | undefined {
  if (findDrawn(wanted) !== null) return undefined;

  const client = startJobClient();
  const keep = (moment: PicturedMoment): void => {
    latest = { ...wanted, moment };
    show(moment);
  };

  void client
    .run('picture', wanted, show)
    .then(keep, (error: unknown) => show(LABS_TEXT.noPicture(jobFailureMessage(error))))
    .finally(client.end);

  return client.end;
}
