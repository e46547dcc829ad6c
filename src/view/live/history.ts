/** The part of the event log behind the scoreboard, the captions, and the result cards. */
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { countUpToEvent } from '../record/binary-search.ts';
import type { EventLog, RunChecks } from '../record/event-log.ts';
import { faultHistoryUpTo, makeFaultHistory, recordFaults, type FaultHistory } from './fault-results.ts';
import { makeRequestHistory, recordRequests, requestHistoryUpTo, type RequestHistory, type RequestRecord } from './requests.ts';
import { recordSteps, type Step } from './steps.ts';
import { applicationHistoryUpTo, makeApplicationHistory, recordApplication, type ApplicationHistory } from '../application/history.ts';
import { applicationFacts } from '../application/steps.ts';

export interface LiveHistory {
  readonly requests: RequestHistory;
  readonly steps: Step[];
  readonly faults: FaultHistory;
  readonly application: ApplicationHistory;
  /** Set while the run advances under chaos. Chaos enters its faults just as a user does, so only this tells them apart. */
  isChaosOn: boolean;
}

export function makeLiveHistory(): LiveHistory {
  return { requests: makeRequestHistory(), steps: [], faults: makeFaultHistory(), application: makeApplicationHistory(), isChaosOn: false };
}

export function liveHistoryUpTo({ requests, steps, faults, application }: LiveHistory, id: number): LiveHistory {
  return {
    requests: requestHistoryUpTo(requests, id),
    steps: steps.slice(0, countUpToEvent(steps, id)),
    faults: faultHistoryUpTo(faults, id),
    application: applicationHistoryUpTo(application, id),
    isChaosOn: false,
  };
}

/** Records the latest event, once the lanes have. Returns the requests that it ended. */
export function recordLiveHistory(eventLog: EventLog, ensemble: Ensemble, checks: RunChecks): RequestRecord[] {
  const { requests, steps, application, isChaosOn } = eventLog.live;
  const ended = recordRequests(requests, ensemble.world.record, checks.measurements.changes ?? []);
  recordApplication(eventLog, ensemble, checks.measurements, ended);
  recordSteps(steps, ensemble, isChaosOn, applicationFacts(application, ensemble));
  recordFaults(eventLog, ensemble, checks);
  return ended;
}
