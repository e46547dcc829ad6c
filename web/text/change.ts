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
  unstored: "This browser can't keep your code, so save it before you leave.",
  warning: (message: string): string => `Warning: ${message}`,
  atLine: (line: number, message: string): string => (line === 0 ? message : `Line ${line}: ${message}`),
} as const;

export const CHANGE_ERRORS = {
  noExport: 'This code exports no rule. Add one from the menu, or put "export" before yours.',
  tooLarge: `This code is too large for a counterexample. Save it, and run "npx zablab hunt --bug ./${CHANGE_FILE}".`,
} as const;
