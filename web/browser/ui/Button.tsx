/** A button with text, an icon, or both. Its styles are in base.css, so that links and the home page can share them. */
import type { ReactElement, ReactNode, RefAttributes } from 'react';
import { Button as AriaButton, Tooltip, TooltipTrigger, type ButtonProps } from 'react-aria-components';
import { Icon, type IconName } from '../icons.tsx';
import './ui.css';

interface Props extends Omit<ButtonProps, 'children' | 'className'>, RefAttributes<HTMLButtonElement> {
  readonly variant?: 'plain' | 'primary';
  readonly icon?: IconName;
  /** Accessible name and tooltip, for a button whose content doesn't say what it does. */
  readonly label?: string;
  /** Shortcut to show in the tooltip. */
  readonly keys?: string;
  readonly hasMenu?: boolean;
  /** State of a toggle button. */
  readonly isOn?: boolean;
  readonly isBig?: boolean;
  readonly className?: string;
  readonly children?: ReactNode;
}

export function Button({
  variant,
  icon,
  label,
  keys,
  hasMenu,
  isOn,
  isBig,
  className,
  children,
  ...rest
}: Props): ReactElement {
  const button = (
    <AriaButton
      className={['btn', variant, isBig === true && 'big', className].filter(Boolean).join(' ')}
      {...(label !== undefined && { 'aria-label': label })}
      {...(isOn !== undefined && { 'aria-pressed': isOn })}
      {...rest}
    >
      {icon !== undefined && <Icon name={icon} />}
      <>{children}</>
      {hasMenu === true && <Icon name="down" />}
    </AriaButton>
  );
  if (label === undefined) return button;
  return (
    <TooltipTrigger delay={600} closeDelay={150}>
      {button}
      <Tooltip className="ui-tooltip" offset={6}>
        <>
          {label} {keys !== undefined && <kbd>{keys}</kbd>}
        </>
      </Tooltip>
    </TooltipTrigger>
  );
}
