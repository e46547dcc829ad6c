/** Text of the help dialog. */
import { MOD } from './modifier-key.ts';

export const PALETTE_SHORTCUT = `${MOD} K`;

export const HELP_TEXT = {
  title: 'Help',
  contents: 'keyboard shortcuts, legend, and glossary',
  shortcuts: 'Shortcuts',
  singleKeys: 'Single-key shortcuts',
  legend: 'Legend',
  glossary: 'Glossary',
  about:
    'Zablab simulates a ZooKeeper ensemble one event at a time. Click a server, client, link, or message to inspect it or inject a fault. Acting in the past starts a new branch and keeps the old one. The address bar always holds a link to the run you’re looking at.',
} as const;

interface Group {
  readonly title: string;
  readonly rows: readonly (readonly [keys: readonly string[], text: string])[];
}

/** A test compares this list with web/shell/keys.ts. */
export const SHORTCUTS: readonly Group[] = [
  {
    title: 'Playback',
    rows: [
      [['Space'], 'Play or pause'],
      [['←', '→'], 'Previous or next event'],
      [['Shift ←', 'Shift →'], 'The same, on the selected server'],
      [['P', 'N'], 'Previous or next step'],
      [['[', ']'], 'Slower or faster'],
      [['.'], 'Run until a condition holds'],
      [['+', '-', '0'], 'Zoom the timeline, or fit the run'],
    ],
  },
  {
    title: 'Ensemble',
    rows: [
      [['1–9'], 'Select a server'],
      [['Enter'], 'Open the focused server’s menu'],
      [['Shift Enter'], 'Select several servers'],
      [[`${MOD} Z`], 'Undo the last action'],
      [[`${MOD} Shift Z`], 'Redo it'],
    ],
  },
  {
    title: 'Navigation',
    rows: [
      [[PALETTE_SHORTCUT], 'Search or run a command'],
      [['O'], 'Open another scenario'],
      [['B'], 'Show the branches'],
      [['C'], 'Compare two runs'],
      [['W'], 'Show the messages that led to this event'],
      [['K'], 'Go to the console'],
      [['G'], 'Copy a link to this moment'],
      [['Esc'], 'Close a menu, or restore the layout'],
      [['?'], 'Show this help'],
    ],
  },
  {
    title: 'Editor and presentations',
    rows: [
      [[`${MOD} Enter`], 'Run the scenario'],
      [[`${MOD} S`], 'Save the scenario'],
      [['F'], 'Start or stop presenting'],
      [['PgUp', 'PgDn'], 'Previous or next step'],
    ],
  },
];
