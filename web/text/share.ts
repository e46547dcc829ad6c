/** Text of the Share popover. */
import type { Measurement } from '../../src/measurements/measure.ts';
import { formatMeasurement } from '../../src/text/measurements.ts';
import { MOD } from './modifier-key.ts';
import { invariantLabel } from '../../src/properties/names.ts';

/** Longest link, in characters, that other programs reliably accept. */
const LINK_LENGTH_MAX = 8000;

const LOCAL_ADDRESS = /^file:|^https?:\/\/(?:(?:[\w.-]+\.)?localhost|127(?:\.\d+){3}|0\.0\.0\.0|\[::1?\])[:/]/;

export const SHARE_TEXT = {
  link: 'Link to this moment',
  linkHint: 'The link contains the scenario, the seed, your actions, and the current event. Nothing is uploaded.',
  chaos: 'The link has the faults that Chaos has caused so far, but it opens with Chaos off.',
  /** Empty unless the link has an address that only this computer can open. */
  receiver: (address: string): string =>
    LOCAL_ADDRESS.test(address)
      ? 'This address is on your own computer, so the receiver has to run Zablab too. They can open Docs there, and paste the link into the search box.'
      : '',
  test: 'Test',
  testHint: 'A short scenario that repeats the run up to here, and expects the same result.',
  image: 'Picture',
  more: 'Embed, replay, download, or present',
  copy: 'Copy',
  copyByHand: `Press ${MOD}+C`,
  embed: 'Embed in a page',
  panes: 'Panes to embed',
  present: 'Show on a projector',
  terminal: 'Replay in a terminal',
  length: (count: number): string =>
    count > LINK_LENGTH_MAX
      ? `It’s ${count.toLocaleString('en')} characters long, and some programs cut off long links, so a file is safer.`
      : '',
  frameTitle: 'A ZooKeeper ensemble in Zablab',
} as const;

export const linkCommand = (command: string, address: string): string =>
  `npx zablab ${command} '${address.replaceAll("'", '%27')}'`;

export const EXPORT_TEXT = {
  title: 'Download',
  hint: 'The scenario includes the seed and your actions, so it replays this run through this moment.',
  scenario: 'Scenario (YAML)',
  session: 'Recorded session (NDJSON)',
  files: {
    'space-time.svg': 'Message diagram (SVG)',
    'shiviz.log': 'ShiViz log',
    'trace.ndjson': 'Trace (NDJSON)',
  },
  pane: 'Picture of',
} as const;

export const SAVED_RUN_TEXT = {
  about: (card: string): string =>
    card === '' ? 'Saved from the workbench.' : `Saved from the workbench, whose card said: ${card}`,
  uncheckedAnswers: 'It doesn’t check the answers to your commands, because script lines couldn’t repeat them.',
  plotted: (first: Measurement | undefined): string => {
    if (first === undefined) return 'Saved from the workbench.';
    const meaning =
      first.kind === 'outage'
        ? ' That’s the longest wait of any one client, while the card’s headline is about all of them.'
        : '';
    return `Saved from the workbench, where “${first.name}” was ${formatMeasurement(first)}.${meaning}`;
  },
  question: (name: string, variable: string): string => `${name}: what if “${variable}” were different?`,
  missed: (expectation: string, found: string): string =>
    `It fails at “${expectation}” (${found}). Share can still download the scenario.`,
  violated: (id: string): string => `${invariantLabel(id)} is violated if the run ends here. Play on, and try again.`,
} as const;
