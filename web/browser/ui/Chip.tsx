/** A pill that names something active, with a button that removes it. */
import type { ReactElement, ReactNode } from 'react';
import { Icon, type IconName } from '../icons.tsx';
import './ui.css';

interface Props {
  readonly icon?: IconName;
  readonly removeLabel?: string;
  /** A word for the button, in place of its cross. */
  readonly removeText?: string;
  readonly onRemove?: () => void;
  readonly children: ReactNode;
}

export function Chip({ icon, removeLabel, removeText, onRemove, children }: Props): ReactElement {
  return (
    <span className="ui-chip">
      {icon !== undefined && <Icon name={icon} size={13} />}
      {children}
      {onRemove !== undefined && (
        <button
          type="button"
          aria-label={removeLabel}
          title={removeLabel}
          data-worded={removeText !== undefined || undefined}
          onClick={onRemove}
        >
          {removeText ?? <Icon name="x" size={11} />}
        </button>
      )}
    </span>
  );
}
