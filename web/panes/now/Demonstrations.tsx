/** Offers the demonstrations: as buttons while the Now tab has nothing else to tell, and afterward in a menu. */
import type { ReactElement } from 'react';
import { MenuTrigger } from 'react-aria-components';
import { Button } from '../../browser/ui/Button.tsx';
import { Menu, MenuItem } from '../../browser/ui/Menu.tsx';
import { loadLibrary } from '../../run/load-library.ts';
import { openFromLibrary } from '../../run/open-run.ts';
import { EMBEDDED } from '../../store/embed.ts';
import type { State } from '../../store/state.ts';
import { useStore } from '../../store/store.ts';
import { showsDemonstration } from '../../store/visible-panes.ts';
import { DEMONSTRATIONS, NOW_TEXT } from '../../text/now.ts';

const isUntold = ({ live }: State): boolean => live.progress.rows.every(({ isSetup }) => isSetup);
const canOffer = ({ guide, run }: State): boolean => EMBEDDED === null && guide === null && run !== null;

/** The buttons are there with the first frame, before the other scenarios have loaded. */
async function openDemonstration(id: string): Promise<void> {
  await loadLibrary();
  openFromLibrary(id);
}

export function DemonstrationOffer(): ReactElement | null {
  const isWaiting = useStore((state) => isUntold(state) && showsDemonstration(state));
  const isOffered = useStore((state) => isUntold(state) && canOffer(state));
  if (isWaiting) return <p className="now-hint">{NOW_TEXT.pressNext}</p>;
  if (!isOffered) return null;
  return (
    <fieldset className="now-offer">
      <legend>{NOW_TEXT.offer}</legend>
      {[...DEMONSTRATIONS].map(([id, label]) => (
        <Button key={id} onPress={() => void openDemonstration(id)}>
          {label}
        </Button>
      ))}
    </fieldset>
  );
}

export function DemonstrationMenu(): ReactElement | null {
  const isOffered = useStore((state) => canOffer(state) && (!isUntold(state) || showsDemonstration(state)));
  if (!isOffered) return null;
  return (
    <MenuTrigger>
      <Button variant="plain" hasMenu>
        {NOW_TEXT.demonstrations}
      </Button>
      <Menu title={NOW_TEXT.demonstrations}>
        {[...DEMONSTRATIONS].map(([id, label]) => (
          <MenuItem key={id} label={label} onAction={() => void openDemonstration(id)} />
        ))}
      </Menu>
    </MenuTrigger>
  );
}
