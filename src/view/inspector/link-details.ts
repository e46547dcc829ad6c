/** The inspector's details for the link between two nodes: each direction's quality and its messages in flight. */

import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { isBlocked, qualityOf } from '../../kernel/link-path.ts';
import { INSPECTOR_TEXT as WORDS } from '../../text/inspector.ts';
import { packetTitle } from '../stage/messages.ts';
import { messageViews } from '../stage/network.ts';
import {
  joinWithCommas,
  detailValue,
  detailRow,
  detailSection,
  makeDetails,
  type DetailSection,
  type InspectorDetails,
} from './details.ts';

const { rows: NAMES } = WORDS;
const MESSAGES_MAX = 12;

export function linkDetails(ensemble: Ensemble, a: number, b: number, names: NameLookup): InspectorDetails | null {
  const { world } = ensemble;
  if (world.nodes[a] === undefined || world.nodes[b] === undefined) return null;
  const direction = (from: number, to: number): DetailSection => {
    const { latencies, lossPerMillion } = qualityOf(world, from, to);
    const messages = messageViews(ensemble).filter((message) => message.from === from && message.to === to);
    const shown = messages
      .slice(0, MESSAGES_MAX)
      .map(({ packet, link, direction: side, n }) =>
        detailValue(packetTitle(packet), { kind: 'message', link, direction: side, n }),
      );

    const more = messages.length > shown.length ? [detailValue(` ${WORDS.more(messages.length - shown.length)}`)] : [];
    return detailSection(`from-${from}`, `${names.node(from)} → ${names.node(to)}`, [
      detailRow('state', NAMES.state, isBlocked(world, from, to) ? WORDS.cut : WORDS.open),
      detailRow('latency', NAMES.latency, WORDS.range(Math.min(...latencies), Math.max(...latencies))),
      detailRow('loss', NAMES.loss, `${lossPerMillion / 10_000}%`),
      detailRow('flight', NAMES.inFlight, shown.length === 0 ? WORDS.none : [...joinWithCommas(shown), ...more]),
    ]);
  };
  return makeDetails(`${names.node(a)} ↔ ${names.node(b)}`, WORDS.linkAbout, [direction(a, b), direction(b, a)]);
}
