/** Arrow-key navigation for lists of buttons that form a single tab stop. */
import type { KeyboardEvent } from 'react';

export function moveFocusByArrows(event: KeyboardEvent<HTMLElement>): void {
  const row = event.currentTarget.closest('li');
  const next =
    event.key === 'ArrowDown' ? row?.nextElementSibling : event.key === 'ArrowUp' ? row?.previousElementSibling : null;
  const button = next?.querySelector('button');
  if (button === null || button === undefined) return;

  event.preventDefault();
  event.stopPropagation();
  button.focus();
}
