/** The settings of the whole network and of chaos, side by side. */
import type { ReactElement, RefObject } from 'react';
import { Popover } from '../../../browser/ui/Popover.tsx';
import { usePopup } from '../../../run/use-popup.ts';
import { NETWORK_TEXT } from '../../../text/network.ts';
import { ChaosSettings } from './ChaosSettings.tsx';
import { NetworkSettings } from './NetworkSettings.tsx';

export function NetworkPopover({ triggerRef }: { readonly triggerRef: RefObject<Element | null> }): ReactElement {
  return (
    <Popover
      title={NETWORK_TEXT.title}
      className="settings is-double"
      triggerRef={triggerRef}
      placement="end top"
      {...usePopup('network')}
    >
      <NetworkSettings />
      <ChaosSettings />
    </Popover>
  );
}
