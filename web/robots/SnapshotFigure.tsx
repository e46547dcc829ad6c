/** One server's tree, its latest snapshot, and the part of its log around that snapshot. */
import { Fragment, type ReactElement } from 'react';
import type { LessonServer } from '../../src/view/lesson/view-model.ts';
import { SNAPSHOT_TEXT } from '../text/lesson-stage.ts';
import { SERVER_TEXT } from '../text/robots.ts';
import { ValueCard } from './ValueCard.tsx';

export function SnapshotFigure({
  server: { name, znodes, snapshot },
}: {
  readonly server: LessonServer;
}): ReactElement {
  return (
    <div className="snapshot-figure">
      <Values title={SNAPSHOT_TEXT.tree(name)} znodes={znodes} />
      {snapshot !== null && (
        <>
          <Values title={SNAPSHOT_TEXT.file(snapshot.isDone)} znodes={snapshot.copied} />
          <div>
            <b>{SERVER_TEXT.log}</b>
            {snapshot.log.map(({ zxid, write, isReplayed, marks }) => (
              <Fragment key={zxid}>
                <p className="snapshot-entry" data-replayed={isReplayed}>
                  <b>{zxid}</b> <span className="gap">{write}</span> {isReplayed && SNAPSHOT_TEXT.replayed}
                </p>
                {marks.map((mark) => (
                  <small key={mark} className="snapshot-mark">
                    {SNAPSHOT_TEXT[mark]}
                  </small>
                ))}
              </Fragment>
            ))}
          </div>
        </>
      )}
    </div>
  );
}

interface ValuesProps {
  readonly title: string;
  readonly znodes: readonly { readonly path: string; readonly value: string | null }[];
}

function Values({ title, znodes }: ValuesProps): ReactElement {
  return (
    <div>
      <b>{title}</b>
      {znodes.map(({ path, value }) => (
        <ValueCard key={path} look={value === null ? 'missing' : 'committed'} text={value ?? SERVER_TEXT.missing}>
          <b>{path}</b>
        </ValueCard>
      ))}
    </div>
  );
}
