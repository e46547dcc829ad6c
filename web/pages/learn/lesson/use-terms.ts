/**
 * Selects the glossary term to explain: the term under the pointer or with the keyboard focus, otherwise the one
 * clicked last. A second click closes it. The explanation stays until the pointer leaves the whole text, so that it can
 * be read.
 */
import { useId, useState, type ComponentProps } from 'react';
import type { GlossaryTerm } from '../../../../src/text/glossary.ts';

export interface GlossaryTermState {
  readonly open: GlossaryTerm | null;
  /** Id of the element with the explanation. */
  readonly id: string;
  /** Properties for the element that contains the text and the explanation. */
  readonly around: ComponentProps<'div'>;
  readonly button: (term: GlossaryTerm) => ComponentProps<'button'>;
}

export function useGlossaryTerms(): GlossaryTermState {
  const [pinned, pin] = useState<GlossaryTerm | null>(null);
  const [near, look] = useState<GlossaryTerm | null>(null);
  const id = useId();
  const open = near ?? pinned;
  const leave = (): void => look(null);
  return {
    open,
    id,
    around: { onPointerLeave: leave },
    button: (term) => ({
      type: 'button',
      'aria-expanded': open === term,
      'aria-controls': open === term ? id : undefined,
      onPointerEnter: ({ pointerType }) => pointerType === 'mouse' && look(term),
      onFocus: ({ currentTarget }) => currentTarget.matches(':focus-visible') && look(term),
      onBlur: leave,
      onKeyDown: (event) => {
        if (event.key !== 'Escape' || open === null) return;
        event.stopPropagation();
        leave();
        pin(null);
      },
      onClick: () => {
        pin(pinned === term ? null : term);
        leave();
      },
    }),
  };
}
