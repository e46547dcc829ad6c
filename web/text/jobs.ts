/** Reasons why a worker did not finish its job. */
export const JOB_FAILURES = {
  silent: 'its worker stopped responding',
  notLoaded: 'its worker could not be loaded',
  recording: "a hunt can't continue a recording, because its real clients are gone",
} as const;
