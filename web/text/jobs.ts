/** Reasons why a worker did not finish its job. */
export const JOB_FAILURES = {
  silent: 'its worker stopped responding',
  notLoaded: 'its worker could not be loaded',
  recording: "a hunt can't continue a recording, because its real clients are gone",
  noScript: 'A sweep needs a scenario with a script. Choose "Use its ensemble" instead.',
  fixFirst: 'fix that in the editor first',
} as const;

/** The same for the worker that runs the simulation. */
export const WORKER_FAILURES = {
  silent: 'it stopped responding',
  notLoaded: 'it couldn’t be loaded',
  unreadable: 'it sent an unreadable message',
} as const;
