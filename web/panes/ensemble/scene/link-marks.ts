/** Decides where the signs and labels of cuts, loss, drops, and resets go on their links. */
import type { IconName } from '../../../browser/icons.tsx';
import { dropCountText, LINK_MARK_LABELS } from '../../../text/ensemble.ts';
import { leastOverlapping, hiddenArea, type Box } from '../../../robots/geometry.ts';
import { boxWithFoot } from '../layout/seats.ts';
import { areApart, nodeName } from '../lookups.ts';
import type { SceneView } from './context.tsx';
import { isOwnLink } from './Links.tsx';

export interface LinkMark {
  readonly from: number;
  readonly to: number;
  readonly box: Box;
  readonly icon: IconName | null;
  /** Shown as text if there's no icon. */
  readonly text: string;
  readonly isCovering: boolean;
}

/** Limits the labels on links. Beyond this, the user has to rely on the fault chips below the scene. */
const LABELS_MAX = 6;
const DROPS_MAX = 3;
/** Square pixels of a card or another mark that a label may cover. */
const COVERED_AREA_MAX = 60;
const CANDIDATE_FRACTIONS = [0.5, 0.38, 0.62, 0.26, 0.74];

export function placeLinkMarks(view: SceneView, time: number): LinkMark[] {
  const { stage, layout } = view;
  const marks: LinkMark[] = [];
  const place = (from: number, to: number, icon: IconName | null, text: string, parts = CANDIDATE_FRACTIONS): LinkMark | null => {
    const route = isOwnLink(from, to, view) && !areApart(stage, from, to) ? layout.route(from, to) : null;
    if (route === null || (icon === null && marks.filter((mark) => mark.icon === null).length >= LABELS_MAX)) return null;
    const size = icon === null ? { width: 8 + 6 * text.length, height: 15 } : { width: 20, height: 20 };
    const lean = (route.at(0.5).angle * Math.PI) / 180;
    const aside = 12 + (Math.abs(Math.sin(lean)) * size.width + Math.abs(Math.cos(lean)) * size.height) / 2;
    const candidates = parts.flatMap((part) =>
      (icon === null ? [aside, -aside, 0] : [0]).map((by) => ({ ...route.at(part, by), ...size })),
    );
    const nodes = [...new Set(layout.outlines.values())].map((box) => boxWithFoot(box, layout.card.foot));
    const taken = [...nodes, ...layout.captions, ...marks.map(({ box }) => box)];
    const box = leastOverlapping(candidates, taken, layout);
    return { from, to, icon, text, box, isCovering: hiddenArea(box, taken, layout) > COVERED_AREA_MAX };
  };
  const add = (...what: Parameters<typeof place>): void => {
    const mark = place(...what);
    // The clients of a group share a line, which needs each mark once. A label that would cover something is left to the fault's chip.
    const isRepeat = (other: LinkMark): boolean =>
      other.text === mark?.text &&
      (other.from !== mark.from || other.to !== mark.to) &&
      layout.route(other.from, other.to) === layout.route(mark.from, mark.to);
    if (mark !== null && !marks.some(isRepeat) && (mark.icon !== null || !mark.isCovering)) marks.push(mark);
  };
  const cuts = stage.links.filter((link) => !link.isApart && (link.cutAB || link.cutBA));
  const incidents = stage.incidents
    .filter(({ until }) => until > time)
    .map((each) => ({ ...each, count: each.times.filter((at) => at <= time).length }));
  for (const { a, b, cutAB, cutBA } of cuts) add(a, b, 'cut', cutAB === cutBA ? LINK_MARK_LABELS.cut : LINK_MARK_LABELS.oneWay);
  for (const { kind, from, to, label, count } of incidents) {
    if (kind === 'reset') add(from, to, 'bolt', LINK_MARK_LABELS.reset);
    else for (let i = 0; i < Math.min(count, DROPS_MAX); i++) add(from, to, 'x', `${label} ${dropCountText(count)}`, [0.5 + 0.13 * i]);
  }
  for (const { from, to, text } of stage.network.overrides) {
    const back = stage.network.overrides.find((other) => other.from === to && other.to === from);
    if (back?.text !== text) add(from, to, null, back === undefined ? text : `${nodeName(stage, from)} → ${nodeName(stage, to)}: ${text}`);
    else if (from < to) add(from, to, null, text);
  }
  for (const { kind, from, to, label, count, resentAt } of incidents) {
    const outcome = resentAt <= time ? LINK_MARK_LABELS.resent : dropCountText(count);
    // The sign on the link says the same, so a label that has no room is shortened or left out.
    const texts = kind === 'reset' ? [LINK_MARK_LABELS.reset] : [`${label} ${outcome}`, outcome];
    const mark = texts.map((text) => place(from, to, null, text)).find((each) => each?.isCovering === false) ?? null;
    if (mark !== null) marks.push(mark);
  }
  for (const { a, b, cutAB, cutBA } of cuts) add(a, b, null, cutAB === cutBA ? LINK_MARK_LABELS.cut : LINK_MARK_LABELS.oneWay);
  return marks;
}
