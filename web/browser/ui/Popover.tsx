/** A popover beside its trigger. On a phone it becomes a titled drawer at the bottom of the screen. */
import { useContext, type ReactElement, type ReactNode } from 'react';
import { Popover as AriaPopover, Dialog, OverlayTriggerStateContext, type PopoverProps } from 'react-aria-components';
import { CONTROLS_TEXT } from '../../text/controls.ts';
import { Icon } from '../icons.tsx';
import { NARROW_SCREEN_QUERY, useMediaQuery } from '../use-media.ts';
import { PopupContent } from './PopupContent.tsx';
import './ui.css';

export interface OverlayProps extends Omit<PopoverProps, 'children' | 'className'> {
  /** Accessible name. On a phone, it's also the drawer's heading. */
  readonly title: string;
  readonly subtitle?: string;
  readonly className?: string;
  readonly children: ReactNode;
}

/** Use it inside a `DialogTrigger`, or pass `triggerRef`, `isOpen`, and `onOpenChange`. */
export function Popover({ children, ...rest }: OverlayProps): ReactElement {
  return (
    // oxlint-disable-next-line jsx-a11y/aria-proptypes -- It clears the trigger's label, because only the dialog has a role to name.
    <Overlay {...rest} aria-labelledby="">
      <Dialog className="ui-dialog" aria-label={rest.title}>
        <PopupContent>{children}</PopupContent>
      </Dialog>
    </Overlay>
  );
}

/** The surface that popovers and menus share. */
export function Overlay({ title, subtitle, className = '', children, ...rest }: OverlayProps): ReactElement {
  const isBottomDrawer = useMediaQuery(NARROW_SCREEN_QUERY);
  const trigger = useContext(OverlayTriggerStateContext);
  const close = (): void => (rest.onOpenChange === undefined ? trigger?.close() : rest.onOpenChange(false));
  return (
    <AriaPopover
      placement="bottom start"
      offset={6}
      {...rest}
      className={`ui-pop ${isBottomDrawer ? 'ui-sheet' : ''} ${className}`}
    >
      {isBottomDrawer && (
        <div className="ui-sheet-head">
          <div>
            <h2>{title}</h2>
            {subtitle !== undefined && <p>{subtitle}</p>}
          </div>
          <button type="button" className="plain" aria-label={CONTROLS_TEXT.close} onClick={close}>
            <Icon name="x" />
          </button>
        </div>
      )}
      {children}
    </AriaPopover>
  );
}
