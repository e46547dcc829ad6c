/** Text of the Protocol pane, and of a broken rule wherever it's shown. The rules' own text is in src/spec. */

export const PROTOCOL_TEXT = {
  rules: 'Rules of Zab',
  jump: (title: string): string => `${title}. Jump to its next firing.`,
  noLater: (rule: string, phase: string): string => `${phase}'s ${rule} doesn't fire again in the run so far.`,
  nothingYet: 'No rule has fired yet. Click one to jump to its next firing.',
  working: 'Working out which rules fired…',
  atEvent: (event: number): string => `Event ${event}`,
  onlyIf: ' only if:',
  holds: 'Holds',
  fails: "Doesn't hold",
  stopped: (event: number): string => `Checking stopped at event ${event}, where a condition didn't hold.`,
  outOfScope: (reason: string): string => `Checking stopped: ${reason}.`,
  sealed: "This bug is sealed, so Zab's steps stay hidden until it makes your run violate an invariant.",
  page: 'Zab on one page',
  broken: (server: string, time: string): string => `${server} breaks a rule of Zab at ${time}`,
  tryIt: 'See this condition on the Zab page',
} as const;
