/**
 * Speed, "Run until", and zoom. The strip leaves room only for the speed, and what doesn't fit beside the lanes moves
 * into a menu.
 */
import { useRef, type ReactElement } from 'react';
import { MenuTrigger } from 'react-aria-components';
import { speedText } from '../../../src/text/time.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { Menu, MenuItem, Submenu } from '../../browser/ui/Menu.tsx';
import { Popover } from '../../browser/ui/Popover.tsx';
import { step } from '../../run/controller.ts';
import { showLanes } from '../../run/lanes.ts';
import { showPopup } from '../../run/navigate.ts';
import { usePopup } from '../../run/use-popup.ts';
import type { PlaybackView } from '../../store/playback-bar.ts';
import { SPEEDS } from '../../store/speeds.ts';
import { update, useStore } from '../../store/store.ts';
import { SPEED_HINTS, speedLabel, TIMELINE_TEXT, RUN_UNTIL_TEXT } from '../../text/timeline.ts';
import { RunUntilForm } from './RunUntil.tsx';
import { showWholeRun, zoomTimeline } from './zoom.ts';
import { useMediaQuery } from '../../browser/use-media.ts';

export function TimelineOptions({ view }: { readonly view: PlaybackView }): ReactElement {
  const hasLanes = view === 'lanes';
  const isNarrow = useStore((state) => state.isNarrow);
  const hasRoomForZoom = useMediaQuery('(min-width: 1400px)');
  const until = usePopup('until');
  const speed = useStore((state) => (state.speed === null ? TIMELINE_TEXT.auto : speedText(state.speed)));
  const isWhole = useStore(
    ({ timeline }) => timeline === null || (timeline.from === 0 && timeline.to >= timeline.length),
  );
  const isFollowing = useStore((state) => state.timelineView === null);
  const fit = {
    label: isFollowing ? TIMELINE_TEXT.wholeRun : TIMELINE_TEXT.resetZoom,
    isDisabled: isFollowing && isWhole,
  };

  const box = useRef<HTMLDivElement>(null);
  return (
    <div className="timeline-options" ref={box}>
      {!isNarrow && (
        <>
          <MenuTrigger>
            <Button variant="plain" hasMenu label={speedLabel(speed)} keys="[ ]">
              <span className="muted">{TIMELINE_TEXT.speedButton}</span> {speed}
            </Button>
            <Menu title={TIMELINE_TEXT.speed} placement="top start">
              <SpeedItems />
            </Menu>
          </MenuTrigger>
          {view !== 'strip' && (
            <Button
              variant="plain"
              className="timeline-until"
              icon="flag"
              aria-haspopup="dialog"
              aria-expanded={until.isOpen}
              onPress={() => showPopup('until')}
            >
              <span>{RUN_UNTIL_TEXT.button}</span>
            </Button>
          )}
        </>
      )}
      {hasRoomForZoom && hasLanes ? (
        <>
          <Button
            variant="plain"
            icon="minus"
            label={TIMELINE_TEXT.zoomOut}
            keys="-"
            isDisabled={isWhole}
            onPress={() => zoomTimeline(0.5)}
          />
          <Button variant="plain" icon="plus" label={TIMELINE_TEXT.zoomIn} keys="+" onPress={() => zoomTimeline(2)} />
          <Button variant="plain" icon="fit" {...fit} keys="0" onPress={showWholeRun} />
        </>
      ) : (
        (isNarrow || hasLanes) && (
          <OverflowMenu speed={speed} isNarrow={isNarrow} hasLanes={hasLanes} fit={fit} isWhole={isWhole} />
        )
      )}
      <Popover title={RUN_UNTIL_TEXT.title} placement="top end" triggerRef={box} {...until}>
        <RunUntilForm />
      </Popover>
    </div>
  );
}

interface OverflowMenuProps {
  readonly speed: string;
  readonly isNarrow: boolean;
  readonly hasLanes: boolean;
  readonly fit: { readonly label: string; readonly isDisabled: boolean };
  readonly isWhole: boolean;
}

function OverflowMenu({ speed, isNarrow, hasLanes, fit, isWhole }: OverflowMenuProps): ReactElement {
  return (
    <MenuTrigger>
      <Button variant="plain" icon="more" label={TIMELINE_TEXT.more} />
      <Menu title={TIMELINE_TEXT.controls} placement="top end">
        {isNarrow && <PhoneItems speed={speed} hasLanes={hasLanes} />}
        <MenuItem label={TIMELINE_TEXT.zoomIn} icon="plus" onAction={() => zoomTimeline(2)} />
        <MenuItem label={TIMELINE_TEXT.zoomOut} icon="minus" isDisabled={isWhole} onAction={() => zoomTimeline(0.5)} />
        <MenuItem {...fit} icon="fit" onAction={showWholeRun} />
      </Menu>
    </MenuTrigger>
  );
}

function PhoneItems({ speed, hasLanes }: Pick<OverflowMenuProps, 'speed' | 'hasLanes'>): ReactElement {
  const isComparing = useStore(({ route }) => route.page === 'compare');
  return (
    <>
      {!isComparing && (
        <MenuItem
          label={hasLanes ? TIMELINE_TEXT.fold : TIMELINE_TEXT.unfold}
          icon={hasLanes ? 'min' : 'max'}
          onAction={() => showLanes(!hasLanes)}
        />
      )}
      <MenuItem label={TIMELINE_TEXT.stepForward} icon="next" onAction={() => step(1)} />
      <MenuItem label={TIMELINE_TEXT.stepBack} icon="previous" onAction={() => step(-1)} />
      <MenuItem label={RUN_UNTIL_TEXT.button} icon="flag" onAction={() => showPopup('until')} />
      <Submenu label={speedLabel(speed)} icon="play">
        <SpeedItems />
      </Submenu>
    </>
  );
}

/** Menu items for Auto, the main speeds, and the current speed. The [ and ] keys can also select the speeds in between. */
function SpeedItems(): ReactElement[] {
  const current = useStore((state) => state.speed);
  const offered = [null, ...SPEEDS.filter((speed) => SPEED_HINTS.has(speed) || speed === current)];
  return offered.map((speed) => (
    <MenuItem
      key={speed}
      label={speed === null ? TIMELINE_TEXT.auto : speedText(speed)}
      hint={speed === null ? TIMELINE_TEXT.autoHint : SPEED_HINTS.get(speed)}
      isChecked={speed === current}
      onAction={() => update((draft) => void (draft.speed = speed))}
    />
  ));
}
