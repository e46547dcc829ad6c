/** A znode's value on a card. Yellow means committed. */
import type { ReactElement, ReactNode } from 'react';

export type ValueCardStyle = 'committed' | 'stale' | 'uncommitted' | 'missing' | 'lost';

interface Props {
  readonly look: ValueCardStyle;
  readonly text: string;
  /** A line of small print above the value. */
  readonly children?: ReactNode;
}

/** Chinese, Japanese, and Korean characters and emoji are about twice as wide as Latin letters. */
export function displayWidth(text: string): number {
  return text.length + (text.match(/[\u2e80-\ud7a3\uf900-\uff60]/g)?.length ?? 0);
}

export function ValueCard({ look, text, children }: Props): ReactElement {
  const width = displayWidth(text);
  return (
    <div className="value-card" data-look={look}>
      {children !== undefined && <small>{children}</small>}
      <span className={width > 22 ? 'longer' : width > 14 ? 'long' : ''} translate={look === 'missing' ? 'yes' : 'no'}>
        {text}
      </span>
    </div>
  );
}
