/** Describes the diagram in words, for the object under the pointer and for screen readers. */
import { zxidText } from '../../../src/base/zxid.ts';
import type { SpaceTimeViewModel } from '../../../src/view/space-time/window.ts';
import { timeSpanText } from '../../../src/text/time.ts';
import { markText, messageText, SPACE_TIME_TEXT } from '../../text/messages.ts';
import type { HoveredObject } from './geometry.ts';
import { navigationTargets, type NavigationTarget } from './navigation.ts';

export interface DiagramDescription {
  readonly event: number;
  readonly at: number;
  readonly who: string;
  readonly text: string;
}

export function describeHovered(
  viewModel: SpaceTimeViewModel,
  found: HoveredObject,
  names: readonly string[],
): DiagramDescription {
  if (found.what === 'mark') {
    const { event, at, node, kind } = found.mark;
    return { event, at, who: names[node] ?? '', text: markText(kind) };
  }

  const { arrows } = viewModel;
  const isSent = found.end === 'sent';
  const event = (isSent ? arrows.sent : arrows.received)[found.index] ?? 0;
  const at = (isSent ? arrows.sentAt : arrows.receivedAt)[found.index] ?? 0;
  const node = (isSent ? arrows.from : arrows.to)[found.index] ?? 0;
  return { event, at, who: names[node] ?? '', text: describeArrow(viewModel, found.index, found.end, names) };
}

/** Describes everything that the diagram shows of this event. */
export function describeEvent(
  viewModel: SpaceTimeViewModel,
  event: number,
  at: number,
  names: readonly string[],
): DiagramDescription {
  const stops = navigationTargets(viewModel, event);
  const texts = stops.map((stop) => describeTarget(viewModel, stop, names));
  return {
    event,
    at,
    who: names[stops[0]?.node ?? -1] ?? '',
    text: texts.length === 0 ? SPACE_TIME_TEXT.inside : [...new Set(texts)].join('; '),
  };
}

function describeTarget(
  viewModel: SpaceTimeViewModel,
  { mark, arrow, event }: NavigationTarget,
  names: readonly string[],
): string {
  if (mark !== null) return markText(mark.kind);
  return describeArrow(viewModel, arrow, viewModel.arrows.sent[arrow] === event ? 'sent' : 'received', names);
}

function describeArrow(
  { arrows, kinds, lost }: SpaceTimeViewModel,
  i: number,
  end: 'sent' | 'received',
  names: readonly string[],
): string {
  const zxid = arrows.zxid[i] ?? -1;
  const name = kinds[arrows.kind[i] ?? 0]?.name ?? '';
  const took = (arrows.receivedAt[i] ?? 0) - (arrows.sentAt[i] ?? 0);
  return messageText(
    {
      title: zxid > 0 ? `${name} ${zxidText(zxid)}` : name,
      from: names[arrows.from[i] ?? 0] ?? '',
      to: names[arrows.to[i] ?? 0] ?? '',
      took: arrows.received[i] === 0 ? null : timeSpanText(took),
      isLost: lost[i] === 1,
    },
    end,
  );
}
