/** Offers the demonstrations: as buttons while Story has nothing else to tell, and otherwise in a menu. */
import type { ReactElement } from 'react';
import { MenuTrigger } from 'react-aria-components';
import { Button } from '../../browser/ui/Button.tsx';
import { Menu, MenuItem, Submenu } from '../../browser/ui/Menu.tsx';
import { loadLibrary } from '../../run/load-library.ts';
import { openFromLibrary } from '../../run/open-run.ts';
import { liveScenarios } from '../../run/scenarios.ts';
import { EMBEDDED } from '../../store/embed.ts';
import type { State } from '../../store/state.ts';
import { useStore } from '../../store/store.ts';
import { showsDemonstration } from '../../store/visible-panes.ts';
import { DEMONSTRATIONS, STORY_TEXT, REPAIR_DEMONSTRATIONS } from '../../text/story.ts';

const isUntold = ({ live }: State): boolean => live.progress.rows.every(({ isSetup }) => isSetup);
const canOffer = ({ lessonProgress, run }: State): boolean =>
  EMBEDDED === null && lessonProgress === null && run !== null;
const hasRoomForOffer = (state: State): boolean =>
  canOffer(state) && isUntold(state) && !state.outlook.hasEnd && state.run?.hasPrograms === false;
/** Any other scenario's story is about that scenario alone. A live one keeps only its name when it's resized. */
const isAmongDemonstrations = (state: State): boolean =>
  showsDemonstration(state) || liveScenarios().some(({ title }) => title === state.run?.name);
const isLive = ({ scenario }: State): boolean => liveScenarios().some(({ id }) => id === scenario.id);

/** The buttons are there with the first frame, before the other scenarios have loaded. */
async function openDemonstration(id: string): Promise<void> {
  await loadLibrary();
  openFromLibrary(id);
}

export function DemonstrationOffer(): ReactElement | null {
  const isWaiting = useStore((state) => isUntold(state) && showsDemonstration(state));
  const isOffered = useStore(hasRoomForOffer);
  if (isWaiting) return <p className="story-hint">{STORY_TEXT.pressNext}</p>;
  if (!isOffered) return null;
  return (
    <fieldset className="story-offer">
      <legend>{STORY_TEXT.offer}</legend>
      {[...DEMONSTRATIONS].map(([id, label]) => (
        <Button key={id} onPress={() => void openDemonstration(id)}>
          {label}
        </Button>
      ))}
      <MenuTrigger>
        <Button hasMenu>{STORY_TEXT.repairs}</Button>
        <Menu title={STORY_TEXT.repairs}>{menuItems(REPAIR_DEMONSTRATIONS)}</Menu>
      </MenuTrigger>
    </fieldset>
  );
}

export function DemonstrationMenu(): ReactElement | null {
  const isOffered = useStore((state) => canOffer(state) && isAmongDemonstrations(state) && !hasRoomForOffer(state));
  return isOffered ? <Choices label={STORY_TEXT.demonstrations} className="story-detail" /> : null;
}

/** A phone's first screen has no room for Story, so it offers the demonstrations above the picture. */
export function PhoneDemonstrationMenu(): ReactElement | null {
  const isOffered = useStore(
    (state) => state.isNarrow && isLive(state) && !state.isProjecting && isUntold(state) && canOffer(state),
  );
  return isOffered ? <Choices label={STORY_TEXT.offer} className="ensemble-offer" /> : null;
}

function Choices({ label, className }: { readonly label: string; readonly className: string }): ReactElement {
  return (
    <MenuTrigger>
      <Button variant="plain" className={className} hasMenu>
        {label}
      </Button>
      <Menu title={STORY_TEXT.demonstrations}>
        {menuItems(DEMONSTRATIONS)}
        <Submenu label={STORY_TEXT.repairs}>{menuItems(REPAIR_DEMONSTRATIONS)}</Submenu>
      </Menu>
    </MenuTrigger>
  );
}

function menuItems(demonstrations: ReadonlyMap<string, string>): ReactElement[] {
  return [...demonstrations].map(([id, label]) => (
    <MenuItem key={id} label={label} onAction={() => void openDemonstration(id)} />
  ));
}
