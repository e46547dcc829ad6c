/** The inspector's details for a transaction: what it changes and how far it got on each server. */

import { escapeControlChars } from '../../base/text.ts';
import { counterOf, epochOf, parseZxid, zxidText } from '../../base/zxid.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { logView, currentServers, serverView } from '../../ensemble/views.ts';
import { INSPECTOR_TEXT as WORDS } from '../../text/inspector.ts';
import { bodyOf } from '../../zookeeper/server/tree/txn-body.ts';
import { isTxn } from '../../zookeeper/zab/txn-log.ts';
import { isSuperseded } from '../logs/segments.ts';
import { readServerLog } from '../logs/server-log.ts';
import { committedUpTo, isCommitted } from '../record/commits.ts';
import type { EventLog } from '../record/event-log.ts';
import { eventThatLogged } from '../record/log-history.ts';
import { znodeChangesOf } from '../record/znode-changes.ts';
import { detailValue, detailRow, detailSection, makeDetails, type InspectorDetails } from './details.ts';

const { rows: NAMES, sections: TITLES, stored: STORED } = WORDS;
const CHANGES_MAX = 20;

/** Null if no server has logged the transaction yet. */
export function zxidDetails(ensemble: Ensemble, text: string, eventLog: EventLog): InspectorDetails | null {
  const zxid = parseZxid(text);
  if (zxid === null) return null;

  const { events } = ensemble.world;
  const committed = committedUpTo(eventLog, events);
  const copies = currentServers(ensemble).map(({ node, name }) => {
    const entry = logView(ensemble, node).find((each) => each.zxid === zxid);
    const { power, lastProcessedZxid } = serverView(ensemble, node);
    const event = eventThatLogged(eventLog.logs, node, zxid, events);
    if (entry !== undefined && isSuperseded(readServerLog(ensemble, node, []), zxid, committed)) {
      return { name, entry, event, state: STORED.obsolete };
    }

    const isApplied = entry !== undefined && power === 'up' && lastProcessedZxid >= zxid;
    const held =
      entry === undefined
        ? event > 0
          ? STORED.removed
          : STORED.absent
        : entry.synced
          ? STORED.fsynced
          : STORED.logged;

    return { name, entry, event, state: isApplied ? `${held}, ${STORED.applied}` : held };
  });

  const logged = copies.flatMap(({ entry }) => (entry !== undefined && isTxn(entry.record) ? [entry.record] : []))[0];
  const txn = logged ?? eventLog.logs.losses.find((loss) => loss.txn.zxid === zxid && loss.event <= events)?.txn;
  if (txn === undefined && copies.every(({ event }) => event === 0)) return null;

  const changes = txn === undefined ? [] : znodeChangesOf(txn).slice(0, CHANGES_MAX);
  return makeDetails(zxidText(zxid), isCommitted(committed, zxid) ? WORDS.committed : WORDS.notCommitted, [
    detailSection('txn', TITLES.txn, [
      txn === undefined ? null : detailRow('type', NAMES.type, bodyOf(txn).type),
      detailRow('epoch', NAMES.epoch, String(epochOf(zxid))),
      detailRow('counter', NAMES.counter, String(counterOf(zxid))),
      ...changes.map(({ path, text: data }, i) =>
        detailRow(`change ${i}`, data === null ? NAMES.deletes : NAMES.writes, [
          detailValue(path, { kind: 'znode', path }),
          detailValue(` ${escapeControlChars(data ?? '')}`),
        ]),
      ),
    ]),
    detailSection(
      'everywhere',
      TITLES.everywhere,
      copies.map(({ name, event, state }) =>
        detailRow(`on ${name}`, name, [detailValue(state, event > 0 ? { kind: 'moment', event } : null)]),
      ),
    ),
  ]);
}
