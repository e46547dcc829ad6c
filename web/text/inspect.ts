/** Text of the Inspect tab, apart from the details of the selected object. */
import { zxidText } from '../../src/base/zxid.ts';
import type { ChainOrigin } from '../../src/view/causes/causal-chain.ts';

export const INSPECT_TEXT = {
  choose: 'What to inspect',
  event: (event: number): string => (event === 0 ? 'Event' : `Event ${event}`),
  notBegun: "The run hasn't started. Press Play, or click a server, znode, or log record to inspect it.",
  gone: "The selection doesn't exist at this point in the run. Move along the timeline or select something else.",
  newest: 'latest key event',
  got: 'Input',
  did: 'Effect',
  changed: (name: string): string => `Changes on ${name}`,
  why: 'Causes',
  between: (steps: number): string => `Show ${steps} more`,
  fields: 'Raw fields',
  invariants: 'Invariants',
  protocol: 'Rules of Zab',
  election: 'Election',
  console: 'Console',
  network: 'network',
  created: 'created',
  removed: 'removed',
  unfold: (title: string, rows: number): string => `${title} (${rows})`,
} as const;

/** Explains an event that has no earlier cause to list. */
export const EVENT_ORIGIN_TEXT: Readonly<Record<ChainOrigin, string>> = {
  script: 'The script caused this event.',
  person: 'You caused this event.',
  client: 'A real client caused this event.',
  connection: 'A broken connection caused this event.',
  timer: 'A routine timer caused this event.',
  timeout: "The record doesn't show what caused this event.",
  earlier: 'The cause is much earlier in the run.',
};

export const ZNODE_CARD_TEXT = {
  label: (path: string): string => `Details of ${path}`,
  close: 'Close the details',
  version: (version: number): string => `version ${version}`,
  statusOn: (status: string, names: string): string => `${status} on ${names}`,
  written: (zxid: number): string => `Written in ${zxidText(zxid)}`,
  jump: 'Jump to this write on the timeline',
  beforeRun: 'That write was made before this run began, so it isn’t on the timeline.',
  down: (names: string, count: number): string => `${names} ${count === 1 ? 'isn’t' : 'aren’t'} running.`,
  binary: 'binary, in hex',
  nullData: 'The data is null.',
  emptyData: 'The data is empty.',
  showAll: 'Show the whole value',
  showLess: 'Show less',
  stat: 'Stat',
  edits: { set: 'Set', watch: 'Watch', create: 'Add a child', delete: 'Delete' },
  noClient: 'To edit znodes, add a client to the scenario.',
  remarks: {
    dataWatch: 'A watch fires once, when this znode changes or is deleted.',
    childWatch: 'A watch fires once, when a child is added or deleted.',
    base64: 'The prompt can’t express this value as text, so it’s in base64. To type text instead, remove -b.',
    nullData: '-n keeps the data null. To set a value, remove it and type the value after the path.',
    tooLong: 'This value is too long for the prompt. Type a new one to replace it.',
    inexpressible: 'The prompt can’t express this znode’s path.',
    missing: 'No server has this znode now.',
    subtree: 'This also deletes every znode below it.',
  },
} as const;
