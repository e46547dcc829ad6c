/** Decides whether Story has a chart open, a result's card, or both. */
import { useLayoutEffect, useState, type RefObject } from 'react';
import type { FaultResult } from '../../../src/view/live/fault-results.ts';
import {
  findLastingExchange,
  findLateRepair,
  type OpenExchange,
  type StoryContents,
} from '../../../src/view/live/story-entries.ts';
import { useSize } from '../../browser/use-size.ts';
import type { State } from '../../store/state.ts';
import { useStore } from '../../store/store.ts';
import { costText } from '../../text/application.ts';
import { chosenResultOf, idOf, openResultOf, violatedBy } from '../result/open-result.ts';
import { lastNumberedEvent } from './contents.ts';

export interface OpenParts {
  readonly chart: OpenExchange | null;
  readonly card: FaultResult | null;
  /** Whether the card's Why? is on. */
  readonly isExplained: boolean;
}

/** The least room for a card below a chart. */
const CARD_PX = 240;

/** `explained` is the ID of the result whose Why? was last turned on. */
export function useOpenParts(
  contents: Omit<StoryContents, 'causes'>,
  explained: number,
  hasRoomForBoth: boolean,
): OpenParts {
  const result = useStore(openResultOf);
  const isChosen = useStore((state) => chosenResultOf(state) !== undefined);
  const isAlarming = useStore(hasAlarmingResult);
  const hasOwnStory = useStore((state) => state.run?.hasPrograms === true || lastNumberedEvent(state) > 0);

  const lasting = findLastingExchange(contents);
  const chart = contents.open ?? (hasOwnStory ? null : lasting);
  if (result === null) return { chart, card: null, isExplained: false };

  const isLatest = idOf(result) === idOf(contents.results.at(-1));
  if (isChosen && idOf(result) === explained) {
    // With several faults, Why? first has to say on the card which of them were needed.
    const isAmongCauses = isLatest && result.faultCount === 1 && lasting?.step?.facts.kind === 'established';
    return { chart: contents.open ?? (isAmongCauses ? lasting : null), card: result, isExplained: true };
  }

  if (isChosen || isAlarming) {
    return { chart: hasRoomForBoth && isLatest ? chart : contents.open, card: result, isExplained: false };
  }

  const isFolded = chart === null ? isHarmless(result) || findLateRepair(result) !== undefined : !hasRoomForBoth;
  return { chart, card: isFolded ? null : result, isExplained: false };
}

/** Whether the faults cost nothing that a card would have to show. */
function isHarmless({
  impact,
  noQuorumUs,
  elected,
  loop,
  writes,
  expired,
  abandoned,
  exits,
  application,
}: FaultResult): boolean {
  const isUnfelt =
    (impact.kind === 'unnoticed' || impact.kind === 'no-writes') &&
    noQuorumUs === 0 &&
    elected === null &&
    loop === null;
  const losses = writes.failed + writes.unknown + expired.length + abandoned.length + exits.length;
  const isApplicationHurt =
    application !== null && (costText(application) !== null || application.handover !== null || application.hasProblem);
  return isUnfelt && losses === 0 && !isApplicationHurt;
}

function hasAlarmingResult(state: State): boolean {
  const result = openResultOf(state);
  return (
    result !== null &&
    (result.writes.lost > 0 || result.end.brokenRules.length > 0 || violatedBy(state, result) !== null)
  );
}

/** Returns whether the list has room for a takeover's whole chart and its open card. */
export function useRoomForBoth(box: RefObject<HTMLElement | null>, content: RefObject<HTMLElement | null>): boolean {
  const room = useSize(box);
  const { height } = useSize(content);
  const [hasRoom, setHasRoom] = useState(false);

  useLayoutEffect(() => {
    const row = box.current?.querySelector('.story-open:has(.story-result):not(:has([data-tight]))');
    const chart = row?.querySelector('.sequence-rows');
    const takenPx = row && chart ? chart.getBoundingClientRect().bottom - row.getBoundingClientRect().top : Infinity;
    // oxlint-disable-next-line react/set-state-in-effect -- It has to measure the layout first.
    setHasRoom(takenPx + CARD_PX <= room.height);
  }, [box, room, height]); // oxlint-disable-line react/exhaustive-effect-dependencies

  return hasRoom;
}
