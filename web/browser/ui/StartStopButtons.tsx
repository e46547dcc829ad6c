/**
 * Starts and stops work whose result a new start would discard. With one button for both, a Stop that comes just too
 * late would start it again.
 */
import type { ReactElement, ReactNode } from 'react';
import { CONTROLS_TEXT } from '../../text/controls.ts';
import './ui.css';

interface Props {
  readonly isRunning: boolean;
  /** Without it, the first button submits its form. */
  readonly onStart?: () => void;
  readonly onStop: () => void;
  readonly isPrimary?: boolean;
  readonly isBig?: boolean;
  /** What the first button shows. */
  readonly children: ReactNode;
}

/** The idle button is only marked as disabled, so that it keeps the keyboard's focus. */
export function StartStopButtons({ isRunning, onStart, onStop, isPrimary, isBig, children }: Props): ReactElement {
  const className = isBig === true ? 'btn big' : 'btn';
  return (
    <div className="ui-start-stop">
      <button
        type={onStart === undefined ? 'submit' : 'button'}
        className={isPrimary === true ? `${className} primary` : className}
        aria-disabled={isRunning}
        onClick={(event) => (isRunning ? event.preventDefault() : onStart?.())}
      >
        {children}
      </button>
      <button
        type="button"
        className={className}
        aria-disabled={!isRunning}
        tabIndex={isRunning ? 0 : -1}
        onClick={isRunning ? onStop : undefined}
      >
        {CONTROLS_TEXT.stop}
      </button>
    </div>
  );
}
