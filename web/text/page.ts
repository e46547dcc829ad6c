/** Text of the site header and the workbench's frame. */

export const PRODUCT_NAME = 'Zablab';
export const COPY_LINK_LABEL = 'Copy link';
export const COPIED_LABEL = 'Copied';

export const SITE_TEXT = {
  label: 'Site',
  menu: 'Menu',
  goTo: 'Go to',
  learn: 'Learn',
  recap: 'Recap',
  zab: 'Zab on one page',
  raft: 'Zab beside Raft',
  practice: 'Practice',
  labs: 'Labs',
  workbench: 'Workbench',
  experiments: 'What if?',
  experiment: 'What if?',
  bugs: 'Bugs',
  bug: 'Bugs',
  hunt: 'Hunt',
  incident: 'Log analyzer',
  docs: 'Docs',
  trace: 'Lab trace',
} as const;

export const THEME_TEXT = { title: 'Theme', system: 'System', light: 'Light', dark: 'Dark' } as const;

export const PANE_TITLES = {
  ensemble: 'Ensemble',
  znodes: 'Znodes',
  logs: 'Logs',
  messages: 'Messages',
  wholeRun: 'Whole run',
  metrics: 'Metrics',
  protocol: 'Protocol',
  timeline: 'Timeline',
  election: 'Election',
  story: 'Story',
  events: 'Events',
  inspect: 'Inspect',
  invariants: 'Invariants',
  console: 'Console',
  code: 'Code',
  editor: 'Scenario',
} as const;

export const WORKBENCH_TEXT = {
  side: 'Side pane',
  skipLinks: 'Skip to a pane',
  skipTo: (pane: string): string => `Skip to ${pane}`,
  resize: (pane: string): string => `Resize ${pane}`,
  maximize: (pane: string): string => `Maximize ${pane}`,
  restore: 'Restore the layout',
  closeEditor: 'Close the editor',
} as const;

export const NO_RUN_TEXT = {
  title: 'No scenario is open',
  text: 'Choose one from the menu at the top left, or drop a scenario file here.',
} as const;

export const LOADING_TEXT = 'Loading…';
export const STARTING_TEXT = 'Starting the simulation…';
export const startingServersText = (count: number): string =>
  `Starting ${count} ${count === 1 ? 'server' : 'servers'}…`;
export const progressText = (goal: number, events: number): string =>
  `Simulating event ${events.toLocaleString('en')}${goal > 0 ? ` of ${goal.toLocaleString('en')}` : ''}…`;

export const RENDER_FAILURE_TEXT = {
  title: 'Zablab couldn’t display this',
  text: 'This is a bug in Zablab, or part of the page failed to load. Your run is saved in the URL, so reloading brings you back to the same moment.',
  reload: 'Reload',
} as const;
