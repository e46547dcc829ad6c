/** Story tells the run from its start to its end: as steps, as the steps to a violation, or as events. */
import { lazy, type ReactElement } from 'react';
import { MenuTrigger } from 'react-aria-components';
import { Button } from '../../browser/ui/Button.tsx';
import { Loading } from '../../browser/ui/Loading.tsx';
import { Menu, MenuItem } from '../../browser/ui/Menu.tsx';
import { PaneControls } from '../../browser/ui/Pane.tsx';
import { LiveSuspense } from '../../run/LiveSuspense.tsx';
import { showEvents, showStory } from '../../run/navigate.ts';
import type { State } from '../../store/state.ts';
import { update, useStore } from '../../store/store.ts';
import { toldViolation } from '../../store/story.ts';
import { editorDisplacesStory, tabGroups } from '../../store/visible-panes.ts';
import { STORY_TEXT } from '../../text/story.ts';
import { ConsolePrompt } from '../console/Prompt.tsx';
import { chartedRow } from './contents.ts';
import { DemonstrationMenu } from './Demonstrations.tsx';
import { About, isOpening, StoryHead } from './StoryHead.tsx';
import { StoryList } from './StoryList.tsx';
import { ViolationActions } from './violation-parts.ts';
import './story.css';

const EventBrowser = lazy(async () => ({ default: (await import('../events/EventsPane.tsx')).EventBrowser }));
const FunctionErrorSteps = lazy(async () => ({
  default: (await import('../violation/FunctionErrorSteps.tsx')).FunctionErrorSteps,
}));

type Detail = keyof typeof STORY_TEXT.details;

function currentDetail(state: State): Detail {
  if (state.storyDetail === 'events') return state.listMode;
  return toldViolation(state) === null ? 'steps' : 'violation';
}

function hasRoomForMenu(state: State): boolean {
  return (
    (editorDisplacesStory(state) && state.isBroad) ||
    tabGroups(state).some((tabs) => tabs.includes('story') && tabs.length <= 2)
  );
}

export function StoryPane(): ReactElement {
  const detail = useStore(currentDetail);
  const hasRoomBesideTabs = useStore(hasRoomForMenu);
  const hasFunctionError = useStore(({ internalError }) => internalError?.functionError !== undefined);
  const isAboutPinned = useStore((state) => detail === 'violation' || (isOpening(state) && chartedRow(state) === 0));
  const name = useStore(({ run }) => run?.name);
  const menu = <DetailMenu current={detail} />;
  const menus = !hasRoomBesideTabs && (
    <div className="story-menus">
      <DemonstrationMenu />
      {menu}
    </div>
  );

  return (
    <div className="story">
      {hasRoomBesideTabs && (
        <PaneControls>
          {detail === 'steps' && <DemonstrationMenu />}
          {menu}
        </PaneControls>
      )}
      <LiveSuspense fallback={<Loading />}>
        {detail === 'steps' || detail === 'violation' ? (
          <>
            <StoryHead>{isAboutPinned ? <About key={name}>{menus}</About> : menus}</StoryHead>
            {hasFunctionError && detail === 'steps' ? (
              <FunctionErrorSteps />
            ) : (
              <StoryList>{!isAboutPinned && <About key={name} />}</StoryList>
            )}
          </>
        ) : (
          <EventBrowser>{!hasRoomBesideTabs && menu}</EventBrowser>
        )}
        {detail === 'violation' && <ViolationActions />}
      </LiveSuspense>
      <ConsolePrompt canChooseClient />
    </div>
  );
}

function DetailMenu({ current }: { readonly current: Detail }): ReactElement {
  const hasViolation = useStore(({ explanation }) => explanation !== null);
  const choose = (detail: Detail): void => {
    update((draft) => void (draft.listSearch = ''));
    if (detail === 'key' || detail === 'all') showEvents(detail);
    // A violation that comes later still gets to tell its steps.
    else showStory(hasViolation ? detail : 'violation');
  };
  const details: Detail[] = hasViolation ? ['violation', 'steps', 'key', 'all'] : ['steps', 'key', 'all'];

  return (
    <MenuTrigger>
      <Button
        variant="plain"
        className="story-detail"
        aria-label={`${STORY_TEXT.detail}: ${STORY_TEXT.details[current]}`}
        hasMenu
      >
        {STORY_TEXT.details[current]}
      </Button>
      <Menu title={STORY_TEXT.detail} placement="bottom end">
        {details.map((detail) => (
          <MenuItem
            key={detail}
            label={STORY_TEXT.details[detail]}
            hint={detail === 'key' || detail === 'all' ? STORY_TEXT.searchHint : undefined}
            isChecked={detail === current}
            onAction={() => choose(detail)}
          />
        ))}
      </Menu>
    </MenuTrigger>
  );
}
