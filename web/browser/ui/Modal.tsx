/** A dialog above a dimmed page. */
import type { ReactElement, ReactNode } from 'react';
import { Modal as AriaModal, Dialog, ModalOverlay } from 'react-aria-components';
import { CONTROLS_TEXT } from '../../text/controls.ts';
import { Icon } from '../icons.tsx';
import { PopupContent } from './PopupContent.tsx';
import './ui.css';

interface Props {
  readonly title: string;
  readonly className: string;
  readonly isOpen: boolean;
  readonly onOpenChange: (isOpen: boolean) => void;
  readonly children: ReactNode;
}

export function Modal({ title, className, children, ...state }: Props): ReactElement {
  return (
    <ModalOverlay className="ui-scrim" isDismissable {...state}>
      <AriaModal className={`ui-pop ui-modal ${className}`}>
        <Dialog aria-label={title}>
          <PopupContent>{children}</PopupContent>
          <button
            type="button"
            className="plain ui-modal-close"
            aria-label={CONTROLS_TEXT.close}
            onClick={() => state.onOpenChange(false)}
          >
            <Icon name="x" />
          </button>
        </Dialog>
      </AriaModal>
    </ModalOverlay>
  );
}
