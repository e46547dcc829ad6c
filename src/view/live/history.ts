/** The part of the event log behind the scoreboard, the captions, and the result cards. */

import type { Ensemble } from '../../ensemble/ensemble.ts';
import { recordHealth } from '../application/health.ts';
import {
  applicationHistoryUpTo,
  makeApplicationHistory,
  recordApplication,
  type ApplicationHistory,
} from '../application/history.ts';
import { makeStoryRecord, storyRecordUpTo, type StoryRecord } from '../application/story/record.ts';
import { entriesUpTo } from '../record/binary-search.ts';
import type { EventLog, RunChecks } from '../record/event-log.ts';
import type { Position } from './course.ts';
import { recordFaultStep } from './event-steps.ts';
import { faultHistoryUpTo, makeFaultHistory, recordFaults, type FaultHistory } from './fault-results.ts';
import { followedHistoryUpTo, makeFollowedHistory } from './followed.ts';
import { isLoopEvent, recordDeparture, type Departure } from './loops.ts';
import {
  makeRequestHistory,
  recordRequests,
  requestHistoryUpTo,
  type RequestHistory,
  type RequestRecord,
} from './requests.ts';
import { foldLastStep, makeStepHistory, recordSteps, type StepHistory } from './steps.ts';
import { syncsUpTo } from './syncs.ts';
import { recordTakeover } from './takeover.ts';

/** A line of the script that didn't get what it expects. */
export interface FailedLine {
  readonly event: number;
  readonly at: number;
  /** Its number in the file. */
  readonly line: number;
  readonly text: string;
  readonly mismatch: string;
}

export interface LiveHistory extends StepHistory {
  readonly requests: RequestHistory;
  readonly faults: FaultHistory;
  readonly application: ApplicationHistory;
  readonly story: StoryRecord;
  /** By server. */
  readonly departures: Map<number, Departure[]>;
  /** Chaos and links enter their faults just as a user does, so only this and `isChaosOn` tell them apart. */
  isUserActing: boolean;
  isDemonstration: boolean;
  /**
   * The event of the first action from outside a demonstration's script, which then says nothing more; Infinity for
   * none.
   */
  takenOver: number;
  readonly failedLines: FailedLine[];
  /** The event in which the script finished; Infinity until then. */
  scriptEnd: number;
  /** Each moment at which the run had played out. An action after one of them leads to another. */
  readonly endings: Position[];
}

export function makeLiveHistory(): LiveHistory {
  return {
    requests: makeRequestHistory(),
    ...makeStepHistory({ steps: [], followed: makeFollowedHistory(), reports: [], syncs: [], begin: 0 }),
    faults: makeFaultHistory(),
    application: makeApplicationHistory(),
    story: makeStoryRecord(),
    departures: new Map(),
    isUserActing: false,
    isDemonstration: false,
    takenOver: Infinity,
    scriptEnd: Infinity,
    endings: [],
    failedLines: [],
  };
}

export function liveHistoryUpTo(live: LiveHistory, id: number): LiveHistory {
  const {
    requests,
    steps,
    followed,
    reports,
    syncs,
    begin,
    faults,
    application,
    departures,
    isDemonstration,
    takenOver,
  } = live;
  return {
    requests: requestHistoryUpTo(requests, id),
    ...makeStepHistory({
      steps: entriesUpTo(steps, id),
      followed: followedHistoryUpTo(followed, id),
      reports: entriesUpTo(reports, id),
      syncs: syncsUpTo(syncs, id),
      begin: begin <= id ? begin : Infinity,
    }),
    faults: faultHistoryUpTo(faults, id),
    application: applicationHistoryUpTo(application, id),
    story: storyRecordUpTo(live.story, id),
    departures: new Map([...departures].map(([node, own]) => [node, entriesUpTo(own, id)])),
    isUserActing: false,
    isDemonstration,
    takenOver: takenOver <= id ? takenOver : Infinity,
    scriptEnd: live.scriptEnd <= id ? live.scriptEnd : Infinity,
    failedLines: entriesUpTo(live.failedLines, id),
    endings: entriesUpTo(live.endings, id),
  };
}

/** Records the latest event, once the lanes have. Returns the requests that it ended. */
export function recordLiveHistory(eventLog: EventLog, ensemble: Ensemble, checks: RunChecks): RequestRecord[] {
  const { requests } = eventLog.live;
  recordTakeover(eventLog.live, ensemble);
  const ended = recordRequests(requests, ensemble, checks.measurements);
  recordApplication(eventLog, ensemble, ended);
  recordHealth(eventLog, ensemble, checks.checker);
  recordDeparture(eventLog.live, ensemble);
  recordPlayback(eventLog, ensemble);
  recordFaults(eventLog, ensemble, checks, ended);
  recordFaultStep(eventLog, ensemble);
  return ended;
}

/** Records the latest event's step. An event without notes can have one too, if it sends a packet or runs a program. */
export function recordPlayback(eventLog: EventLog, ensemble: Ensemble): void {
  const { live } = eventLog;
  recordSteps(eventLog, ensemble);
  if (live.steps.at(-1)?.event === ensemble.world.record.id && isLoopEvent(live, ensemble)) foldLastStep(live);
}
