/** Lists the signs of the faults on links: cuts, waits for TCP, resets, lost packets, and changed loss or delay. */
import { range } from 'd3';
import type { StageViewModel } from '../../../../src/view/stage/stage.ts';
import type { IconName } from '../../../browser/icons.tsx';
import { LINK_TEXT, lossText, retransmissionTexts } from '../../../text/link-labels.ts';
import { areApart } from '../lookups.ts';

export interface LinkSign {
  readonly from: number;
  readonly to: number;
  readonly icon: IconName;
  readonly name: string;
  /** Words that replace the icon if they fit, longest first. */
  readonly texts: readonly string[];
  readonly isOneWay: boolean;
  /** Whether it gives up its slot to a second message. */
  readonly isMinor: boolean;
}

const SECOND_US = 1_000_000;

/** The most important signs come first. */
export function listLinkSigns(stage: StageViewModel, time: number): LinkSign[] {
  const signs = [
    ...cutSigns(stage),
    ...retransmissionSigns(stage, time),
    ...incidentSigns(stage, time),
    ...qualitySigns(stage),
  ];
  return signs.filter(({ from, to }) => !areApart(stage, from, to));
}

function cutSigns({ links }: StageViewModel): LinkSign[] {
  return links
    .filter(({ cutAB, cutBA }) => cutAB || cutBA)
    .map(({ a, b, cutAB, cutBA }) => {
      const [from, to] = cutAB ? [a, b] : [b, a];
      const isOneWay = cutAB !== cutBA;
      return {
        from,
        to,
        icon: 'cut',
        name: isOneWay ? LINK_TEXT.oneWay : LINK_TEXT.cut,
        texts: [],
        isOneWay,
        isMinor: false,
      };
    });
}

/** Two nodes get one sign, for whichever of their connections resumes first. */
function retransmissionSigns({ retransmissions }: StageViewModel, time: number): LinkSign[] {
  const waiting = retransmissions.filter(({ at }) => at > time);
  const pairOf = ({ from, to }: Pick<LinkSign, 'from' | 'to'>): string => `${Math.min(from, to)}-${Math.max(from, to)}`;
  const firsts = waiting.filter((wait) => waiting.find((other) => pairOf(other) === pairOf(wait)) === wait);

  return firsts.map(({ from, to, at }) => {
    const texts = retransmissionTexts(at - time);
    return { from, to, icon: 'clock', name: texts[0], texts, isOneWay: false, isMinor: false };
  });
}

/** Returns the times at which a countdown on a link changes. */
export function listCountdownTicks({ retransmissions }: StageViewModel): number[] {
  return retransmissions.flatMap(({ seenAt, at }) => range(at, seenAt - SECOND_US, -SECOND_US));
}

function incidentSigns({ incidents }: StageViewModel, time: number): LinkSign[] {
  return incidents
    .filter(({ until }) => until > time)
    .map((incident) => {
      const { kind, from, to, label, resentAt } = incident;
      if (kind === 'reset') {
        return {
          from,
          to,
          icon: 'bolt',
          name: LINK_TEXT.reset,
          texts: [LINK_TEXT.reset],
          isOneWay: false,
          isMinor: true,
        };
      }

      const outcome = lossText(incident, time);
      const name = `${label} ${outcome}`;
      return { from, to, icon: 'x', name, texts: [name, outcome], isOneWay: false, isMinor: resentAt <= time };
    });
}

function qualitySigns({ network: { overrides } }: StageViewModel): LinkSign[] {
  return overrides.flatMap(({ from, to, text }) => {
    const isOneWay = !overrides.some((back) => back.from === to && back.to === from && back.text === text);
    return isOneWay || from < to ? { from, to, icon: 'wave', name: text, texts: [text], isOneWay, isMinor: true } : [];
  });
}
