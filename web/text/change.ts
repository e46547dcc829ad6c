/** Text of the Hunt page's editor for a change to Zab. */

export const CHANGE_ID = 'my-change';
export const CHANGE_FILE = `${CHANGE_ID}.ts`;

export const CHANGE_TEXT = {
  editor: 'Your change to Zab',
  ideas: 'Try:',
  pick: 'Add a rule',
  rules: 'Rules of Zab',
  protects: (what: string): string => `Protects ${what}`,
  allRules: 'All rules',
  reset: 'Start over',
  undoReset: 'Restore my code',
  save: 'Save the code',
  servers: 'Servers',
  anyServers: 'Random',
  unchanged: "This is still ZooKeeper's version, so edit it first.",
  warning: (message: string): string => `Warning: ${message}`,
  atLine: (line: number, message: string): string => (line === 0 ? message : `Line ${line}: ${message}`),
} as const;

export const CHANGE_ERRORS = {
  misspelled: (field: string, meant: string): string =>
    `"${field}" may be a typo, which would make it undefined. Did you mean ${meant}?`,
  noExport: 'This code exports no rule. Add one from the menu, or put "export" before yours.',
  tooLarge: `This code is too large for a counterexample. Save it, and run "npx zablab hunt --bug ./${CHANGE_FILE}".`,
} as const;

export interface Idea {
  readonly title: string;
  /** Empty for a random ensemble in each run. */
  readonly servers: '' | '4';
  readonly code: string;
}

export const IDEAS: readonly Idea[] = [
  {
    title: 'One ack commits',
    servers: '',
    code: `// ZooKeeper commits a write once a quorum has acked it. What if one ack were enough?
export const commits = (isQuorum, acks) => acks.length >= 1;
`,
  },
  {
    title: 'Ack before fsync',
    servers: '',
    code: `// An fsync is slow. What if followers acked first, and only the leader waited for its disk?
export const followerFsyncsBeforeAck = false;
`,
  },
  {
    title: 'Highest ID leads',
    servers: '',
    code: `// ZooKeeper elects the server with the newest history. What if the highest ID always won?
export const voteBeats = (candidate, mine) => candidate.leader > mine.leader;
`,
  },
  {
    title: 'Flexible quorums',
    servers: '4',
    code: `// An election among four servers needs three, so it always includes one of any two.
// What if two acks committed a write? Then try it with five servers.
export const commits = (isQuorum, acks) => acks.length >= 2;
`,
  },
];
