/** The inspector's details for a message in flight. */

import type { Ensemble } from '../../ensemble/ensemble.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import { isServer } from '../../ensemble/views.ts';
import { INSPECTOR_TEXT as WORDS } from '../../text/inspector.ts';
import { timeText } from '../../text/time.ts';
import { packetTitle } from '../stage/messages.ts';
import { messageViews } from '../stage/network.ts';
import {
  detailValue,
  detailRow,
  detailSection,
  makeDetails,
  type DetailValue,
  type InspectorDetails,
} from './details.ts';
import { formatFields } from './field-text.ts';
import type { Selection } from './selection.ts';
import { formatTimeUntil } from './thread-rows.ts';

const { rows: NAMES, sections: TITLES } = WORDS;

/** Builds a message's details; null if the message has been read or lost. */
export function messageDetails(
  ensemble: Ensemble,
  selection: Extract<Selection, { readonly kind: 'message' }>,
  names: NameLookup,
): InspectorDetails | null {
  const found = messageViews(ensemble).find(
    ({ link, direction, n }) => link === selection.link && direction === selection.direction && n === selection.n,
  );
  if (found === undefined) return null;

  const { from, to, port, packet, sentAt, arriveAt, held, cause } = found;
  const end = (node: number): DetailValue[] => [
    detailValue(names.node(node), { kind: isServer(ensemble, node) ? 'server' : 'client', node }),
  ];
  const left = (arriveAt ?? 0) - ensemble.world.now;
  const arrives = held !== null ? WORDS.heldBy[held] : left <= 0 ? WORDS.arrived : formatTimeUntil(left);
  return makeDetails(packetTitle(packet), WORDS.messageAbout, [
    detailSection('message', TITLES.message, [
      detailRow('type', NAMES.type, packet.type),
      detailRow('from', NAMES.from, end(from)),
      detailRow('to', NAMES.to, end(to)),
      detailRow('port', NAMES.port, port),
      detailRow('sent', NAMES.sent, [
        detailValue(timeText(sentAt), cause > 0 ? { kind: 'moment', event: cause } : null),
      ]),
      detailRow('arrives', NAMES.arrives, arrives),
    ]),
    detailSection(
      'fields',
      TITLES.fields,
      formatFields(packet).map(({ name, text }) => detailRow(name, name, text)),
    ),
  ]);
}
