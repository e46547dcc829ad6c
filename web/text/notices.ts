/** Text of notices. It loads with the page, because a notice may have to report that nothing else loads. */
import { MOD } from './modifier-key.ts';
import { formatCount } from '../../src/base/english.ts';

export const FILE_NOTICES_LABEL = 'Notices about the file';
export const NOTICES_LABEL = 'Notices';
export const SHOW_ALL_LABEL = 'Show all';
export const dismissLabel = (title: string): string => `Dismiss: ${title}`;

export const NOTICE_ACTION_LABELS = {
  'compare-link': 'Show where they diverge',
  'open-default': 'Open the default scenario',
  restart: 'Start over',
  'copy-link': 'Copy a link to this run',
  reconfigure: 'Enable reconfig and rerun',
  'run-experiment': 'Run them all',
  'open-followed': 'Open the file',
  'open-followed-trace': 'Open the trace',
} as const;

export const WATCHED_RUN_NOTICE = {
  title: 'This run is from Practice',
  text: 'It shows one way in which that choice can happen.',
  back: 'Back to the problem',
} as const;

export const ONE_RUN_NOTICE = {
  title: 'This is one run of an experiment',
  text: 'The workbench uses one seed, and the first value of each variable.',
} as const;

const WAY_BACK = `To go back, press ${MOD}+Z or the browser’s Back button.`;

export function actionsLeftOutNotice(canRun: boolean): NoticeText {
  const text = canRun
    ? `Only the script runs, so the result may differ. ${WAY_BACK}`
    : 'What’s left of the scenario has an error. To go back, choose Revert in the editor.';
  return { title: 'This size starts without your actions', text };
}

export const SCENARIO_REPLACED_NOTICE = {
  title: 'The scenario doesn’t fit this size',
  text: `The servers that it names don’t match the new ensemble, so this is a simple example instead. ${WAY_BACK}`,
} as const;

/** Title and text of a notice. */
interface NoticeText {
  readonly title: string;
  readonly text: string;
}

export const NO_LIBRARY_NOTICE: NoticeText = {
  title: 'Couldn’t load the scenarios',
  text: 'Only the default scenario is available. Reload the page to try again.',
};

export const restartedNotice = (why: string, event: number): NoticeText => ({
  title: 'The simulation was restarted',
  text: `Its worker failed because ${why}. Zablab has replayed your run up to event ${event}.`,
});

export const notStartedNotice = (why: string): NoticeText => ({
  title: NOT_STARTED_TITLE,
  text: `Its worker failed because ${why}. Reload the page to try again.`,
});

export const CANNOT_RUN_TITLE = 'This scenario can’t run';
export const NOT_STARTED_TITLE = 'The simulation didn’t start';

export const workerFailedNotice = (message: string): NoticeText => ({
  title: 'Zablab hit a bug',
  text: `The simulation’s worker failed: ${message}`,
});

export const internalErrorNotice = (event: number, seed: string, message: string): NoticeText => ({
  title: `Zablab hit a bug at event ${event}`,
  text: `An internal check failed at event ${event} (seed ${seed}): ${message}. Your scenario isn’t at fault. You can still inspect everything before that event, and a link to this run will reproduce the bug.`,
});

export const runFullNotice = (events: number): NoticeText => ({
  title: `This run has reached its limit of ${formatCount(events)} events`,
  text: 'Zablab keeps a run’s whole history, so it stops here to limit its memory. Nothing was dropped, and you can still go back to any moment.',
});

export const reportedViolationNotice = (says: string, event: number): NoticeText => ({
  title: says,
  text: `The program that created this run reported the violation at event ${event}. The run replays the program’s calls, but it doesn’t include the program.`,
});

export const newBranchNotice = (branch: number, from: number): NoticeText => ({
  title: `Started branch ${branch}`,
  text: `You changed an earlier point in the run, so a new branch starts after event ${from}. To go back, use the Branch menu or press ${MOD}+Z.`,
});

export const MEMBERSHIP_UNCHANGED_TITLE = 'The membership didn’t change';
export const RECONFIG_NEEDS_CLIENT =
  'Only a client can change the membership, and no client is running. Start one first.';
export const NO_CLIENT_ERROR = 'Only a client can change the membership, and this scenario has none.';

export const NO_RUN_ERROR = 'no run is open';
export const ACTION_FAILED_TITLE = 'That didn’t work';
export const actionDoneText = (verb: string, value: string, isRequest: boolean): string =>
  `${isRequest ? 'Sent' : 'Done'}: ${verb} ${value}`;

export const RECONFIG_ENABLED_NOTICE = {
  title: 'Reconfig is now enabled',
  text: 'The run was repeated with reconfigEnabled and skipACL, so that a client can change the members.',
} as const;
