/** Text of the console, apart from zkCli's own output. */
export const CONSOLE_TEXT = {
  sender: 'Sender of the command',
  client: 'Client',
  server: 'Server',
  nowhere: 'disconnected',
  noClient: 'This scenario has no client. Choose Edit scenario and add the line "clients: [alice]".',
  log: (client: string): string => `${client}'s requests and replies`,
  command: (client: string): string => `Command for ${client}`,
  placeholder: 'create /path data',
  isOver: (client: string): string => `${client}'s session has ended.`,
  isFault: (verb: string): string =>
    `A client can’t run “${verb}”. To break or repair something, click a server in the picture, or use the buttons below it.`,
  isMissing: (word: string): string => `This prompt has no “${word}”. Up and Down recall earlier commands, and “help” lists examples.`,
  open: 'Open a new session',
  answer: 'Output of the command',
  silent: 'ok',
  spoken: (client: string, output: string): string => `${client}: ${output}`,
  stat: 'Stat',
  event: (event: number): string => `Jump to event ${event}`,
  completions: 'Completions',
  examples: 'Example commands',
} as const;
