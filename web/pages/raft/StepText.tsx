/** The lessons' text column, with this page's head and its way back. */
import { useState, type ReactElement, type ReactNode } from 'react';
import { CopyableText } from '../../browser/ui/CopyableText.tsx';
import { BackLink } from '../../site/BackLink.tsx';
import { addressOf } from '../../store/route.ts';
import { GUIDE_TEXT } from '../../text/guide.ts';
import { RAFT_TEXT } from '../../text/raft.ts';
import { ProgressBar } from '../learn/lesson/ProgressBar.tsx';
import { raftAddress, STEP_COUNT } from './address.ts';

interface Props {
  readonly step: number;
  /** The address of what's shown now. */
  readonly address: string;
  readonly mainAction: ReactElement;
  readonly children: ReactNode;
}

export function StepText({ step, address, mainAction, children }: Props): ReactElement {
  const [isSharing, setSharing] = useState(false);

  return (
    <section className="lesson" aria-label={RAFT_TEXT.title}>
      <div className="lesson-head">
        <BackLink className="link muted" href={addressOf('learn')}>
          {GUIDE_TEXT.course}
        </BackLink>
        <b className="gap">{RAFT_TEXT.title}</b>
        <span className="muted">{GUIDE_TEXT.place(step - 1, STEP_COUNT)}</span>
        <button type="button" className="link" aria-expanded={isSharing} onClick={() => setSharing(!isSharing)}>
          {GUIDE_TEXT.share}
        </button>
        <ProgressBar filled={Array.from({ length: STEP_COUNT }, (_, i) => i < step)} />
      </div>
      {isSharing && (
        <div className="lesson-share">
          <CopyableText title={RAFT_TEXT.shareLink} text={new URL(address, location.href).href} hint="" />
        </div>
      )}
      <div className="lesson-step" aria-live="polite">
        {children}
      </div>
      <div className="lesson-actions">
        {step > 1 && (
          <a className="btn big plain" href={raftAddress(step - 1)}>
            {GUIDE_TEXT.back}
          </a>
        )}
        <span className="gap" />
        {mainAction}
      </div>
    </section>
  );
}
