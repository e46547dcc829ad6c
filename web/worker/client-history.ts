/**
 * Adds a client's history, up to the cursor, to its details in the inspector. The history comes from one replay per
 * branch.
 */
import type { Ensemble } from '../../src/ensemble/ensemble.ts';
import { checkpointsOf } from '../../src/simulation/simulation.ts';
import { replayTo, seek } from '../../src/simulation/timeline.ts';
import {
  makeClientActivityLog,
  recordClientActivity,
  type ClientActivityLog,
} from '../../src/view/client/activity-log.ts';
import { clientHistory } from '../../src/view/client/history.ts';
import type { EventLog } from '../../src/view/record/event-log.ts';
import { condenseHistory } from '../../src/view/client/condense-history.ts';
import {
  detailValue,
  detailRow,
  detailSection,
  type DetailRow,
  type InspectorDetails,
} from '../../src/view/inspector/details.ts';
import { INSPECTOR_TEXT } from '../../src/text/inspector.ts';
import { shortTimeText } from '../../src/text/time.ts';
import { activeBranch, cursorEvent, type Session } from './session.ts';

/** Maximum number of events to replay, which takes about a second. Beyond that, no history is shown. */
const REPLAYED_MAX = 300_000;
/** Maximum number of lines of history. Older lines are left out. */
const LINES_MAX = 200;

interface HistoryCache {
  readonly book: ClientActivityLog;
  /** The state after the last event that's been added to the history. */
  readonly ensemble: Ensemble;
}

const caches = new WeakMap<EventLog, HistoryCache>();

/** `details.title` is the client's name. Its history becomes the second section. */
export function withClientHistory(session: Session, details: InspectorDetails): InspectorDetails {
  const here = cursorEvent(session);
  if (here > REPLAYED_MAX) return details;

  const lines = clientHistory(ledgerUpTo(session, here), details.title) ?? [];
  const rows = condenseHistory(lines.filter(({ event }) => event <= here)).flatMap(
    ({ event, at, text, reasons }, i): DetailRow[] => [
      detailRow(`story ${i}`, shortTimeText(at), [detailValue(text, { kind: 'moment', event })]),
      ...reasons.map((reason, n) => detailRow(`story ${i} ${n}`, '', reason)),
    ],
  );
  if (rows.length === 0) return details;

  const [first, ...rest] = details.sections;
  const history = detailSection('story', INSPECTOR_TEXT.sections.history, rows.slice(-LINES_MAX));
  return { ...details, sections: [...(first === undefined ? [] : [first]), history, ...rest] };
}

function ledgerUpTo(session: Session, event: number): ClientActivityLog {
  const { simulation, eventLog } = activeBranch(session);
  const past = checkpointsOf(simulation);
  const reading = caches.get(eventLog) ?? { book: makeClientActivityLog(), ensemble: seek(past, 0).ensemble };
  caches.set(eventLog, reading);
  const { book: ledger, ensemble } = reading;
  ensemble.world.traced = true; // for the servers' reasons for closing connections
  const monitor = { onEvent: (now: Ensemble): void => recordClientActivity(ledger, now) };
  if (ensemble.world.events < event) replayTo(past, { ensemble, monitor }, event);
  return ledger;
}
