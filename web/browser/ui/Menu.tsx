/** Menus with sections and submenus. On a phone, each level opens as a titled drawer at the bottom of the screen. */
import { useEffect, useRef, type ReactElement, type ReactNode } from 'react';
import {
  Header,
  Keyboard,
  Menu as AriaMenu,
  MenuItem as AriaItem,
  MenuSection as AriaSection,
  Separator,
  SubmenuTrigger,
  Text,
  type MenuProps,
} from 'react-aria-components';
import { CONTROLS_TEXT } from '../../text/controls.ts';
import { Icon, type IconName } from '../icons.tsx';
import { NARROW_SCREEN_QUERY, useMediaQuery } from '../use-media.ts';
import { Overlay, type OverlayProps } from './Popover.tsx';

/** Use it inside a `MenuTrigger`, or pass `triggerRef`, `isOpen`, and `onOpenChange`. */
export function Menu({ children, ...rest }: OverlayProps): ReactElement {
  const { title, onOpenChange } = rest;
  const standalone = rest.triggerRef === undefined ? {} : { autoFocus: true, onClose: () => onOpenChange?.(false) };
  return (
    <Overlay {...rest}>
      <MenuList aria-label={title} {...standalone}>
        {children}
      </MenuList>
    </Overlay>
  );
}

/**
 * A menu opens on mouse down, and React Aria clicks the item on which the mouse is released. A phone's drawer may cover
 * the button that opened it, so it ignores the release of a press that began outside it.
 */
function MenuList(props: MenuProps<object>): ReactElement {
  const isBottomDrawer = useMediaQuery(NARROW_SCREEN_QUERY);
  const isPressed = useRef(false);
  const isStray = useRef(false);
  const list = useRef<HTMLDivElement>(null);

  // After Enter on a plain button, React Aria delays the focus until no transition runs anywhere. Keys would be lost
  // meanwhile, and the late focus would close a submenu.
  useEffect(() => {
    if (props.autoFocus === true) list.current?.focus({ preventScroll: true });
  }, [props.autoFocus]);

  return (
    <AriaMenu
      {...props}
      ref={list}
      className="ui-menu"
      onPointerDownCapture={() => void (isPressed.current = true)}
      onPointerUpCapture={() => void (isStray.current = isBottomDrawer && !isPressed.current)}
      onPointerUp={() => void (isStray.current = false)}
      onClickCapture={(event) => {
        if (!isStray.current) return;
        isStray.current = false;
        event.preventDefault();
        event.stopPropagation();
      }}
    />
  );
}

interface ItemProps {
  readonly label: string;
  readonly hint?: string | undefined;
  readonly icon?: IconName | undefined;
  readonly keys?: string | undefined;
  /** Marks the current choice among several items. Leave it out for a command. */
  readonly isChecked?: boolean;
  readonly isDisabled?: boolean;
  readonly href?: string;
  readonly onAction?: () => void;
}

export function MenuItem({ label, hint, icon, keys, isChecked, ...rest }: ItemProps): ReactElement {
  return (
    <AriaItem className="ui-item" textValue={label} {...rest}>
      {({ hasSubmenu }) => (
        <>
          {isChecked !== undefined && <span className="ui-check">{isChecked && <Icon name="check" size={14} />}</span>}
          {icon !== undefined && <Icon name={icon} />}
          <Text slot="label">{label}</Text>
          <Text slot="description">
            {hint}
            {isChecked === true && <span className="hidden"> {CONTROLS_TEXT.current}</span>}
          </Text>
          {keys !== undefined && <Keyboard>{keys}</Keyboard>}
          {hasSubmenu && <Icon name="right" size={14} />}
        </>
      )}
    </AriaItem>
  );
}

export function Submenu({
  children,
  ...item
}: Omit<ItemProps, 'onAction' | 'href'> & { readonly children: ReactNode }): ReactElement {
  return (
    <SubmenuTrigger>
      <MenuItem {...item} />
      <Menu title={item.label} placement="end top" offset={2} crossOffset={-6}>
        {children}
      </Menu>
    </SubmenuTrigger>
  );
}

export function MenuSection({
  title,
  children,
}: {
  readonly title: string;
  readonly children: ReactNode;
}): ReactElement {
  return (
    <AriaSection>
      <Header className="ui-menu-title">{title}</Header>
      {children}
    </AriaSection>
  );
}

export function MenuSeparator(): ReactElement {
  return <Separator className="ui-separator" />;
}
