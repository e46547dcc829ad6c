/**
 * Buttons that inject a fault. Each action rearranges their bar, so one may slide under a pointer that hasn't moved. It
 * then ignores that pointer, or the second half of a double click would inject a fault that nobody chose. A double
 * click on an offer counts once.
 */
import {
  createContext,
  use,
  useState,
  type ComponentProps,
  type MouseEvent,
  type PointerEvent,
  type ReactElement,
} from 'react';
import type { IconName } from '../../browser/icons.tsx';
import { Button } from '../../browser/ui/Button.tsx';
import { performEnsembleActions, type EnsembleAction } from './actions.ts';

interface Click {
  readonly x: number;
  readonly y: number;
  readonly atMs: number;
  /** The text of the button that got it. */
  readonly label: string | undefined;
  readonly isOnOffer: boolean;
}

/** How far a mouse and a finger may stray, in pixels, and still be in the same place. */
const MOUSE_SLACK = 5;
const TOUCH_SLACK = 20;
/** A finger can't be seen to move away, so only a tap within this time counts as a second one. */
const SECOND_TAP_MS = 1000;

/** The bar's latest click, until the pointer moves on. */
const LastClick = createContext<Click | null>(null);

export function OfferBar(props: ComponentProps<'fieldset'>): ReactElement {
  const [click, setClick] = useState<Click | null>(null);

  const onPointerDown = (event: PointerEvent): void => {
    if (click === null || !isInPlace(event, click)) setClick(null);
    else if (isOnHeldOffer(event)) event.stopPropagation();
  };
  const onClick = (event: MouseEvent): void => {
    // The keyboard and screen readers choose a button, and not a place.
    if (event.detail === 0) return;

    if (isOnHeldOffer(event) || (event.detail > 1 && click?.isOnOffer === true)) return event.stopPropagation();

    const button = buttonOf(event);
    const isOnOffer = button?.hasAttribute('data-offer') === true;
    setClick({ x: event.clientX, y: event.clientY, atMs: event.timeStamp, label: button?.textContent, isOnOffer });
  };

  return (
    <LastClick value={click}>
      <fieldset
        {...props}
        onPointerDownCapture={onPointerDown}
        onClickCapture={onClick}
        onPointerMove={(event) => click !== null && !isInPlace(event, click) && setClick(null)}
        onPointerLeave={({ pointerType }) => pointerType !== 'touch' && setClick(null)}
      />
    </LastClick>
  );
}

interface OfferProps {
  readonly label: string;
  readonly icon?: IconName;
  readonly actions: readonly EnsembleAction[];
}

export function Offer({ label, icon, actions }: OfferProps): ReactElement {
  const click = use(LastClick);
  const isHeld = click !== null && click.label !== label;
  return (
    <Button
      {...(icon !== undefined && { icon })}
      data-offer
      data-held={isHeld || undefined}
      onPress={() => void performEnsembleActions(actions)}
    >
      {label}
    </Button>
  );
}

function isInPlace({ clientX, clientY, pointerType, timeStamp }: PointerEvent, { x, y, atMs }: Click): boolean {
  const distance = Math.hypot(clientX - x, clientY - y);
  return pointerType === 'touch'
    ? distance <= TOUCH_SLACK && timeStamp - atMs < SECOND_TAP_MS
    : distance <= MOUSE_SLACK;
}

const buttonOf = ({ target }: MouseEvent): Element | null =>
  target instanceof Element ? target.closest('button') : null;
const isOnHeldOffer = (event: MouseEvent): boolean => buttonOf(event)?.hasAttribute('data-held') === true;
