/** Why a lesson refuses an action. This loads with the workbench, unlike the rest of a lesson's text. */
import { joinWithAnd } from '../../src/base/english.ts';
import { personName } from './robots.ts';

export const OBJECTION_TEXT = {
  undoFirst: 'This attempt is over. Choose Undo or Reset to try again.',
  solutionIsPlaying: 'The solution is playing. Choose Reset to try it yourself.',
  beforeChallenge: 'This moment is before the challenge. Move forward on the timeline first.',
} as const;

/** Says what a step's `allow` lets the reader do. An entry is a verb, a client, or a client and a command. */
export function describeStepLimits(allow: readonly string[], clients: readonly string[]): string {
  const quote = (words: readonly string[]): string => joinWithAnd(words.map((word) => `“${word}”`));
  const ofClients = clients.flatMap((client) => {
    if (allow.includes(client)) return [`run any command as ${personName(client)}`];
    const commands = allow.flatMap((entry) => (entry.startsWith(`${client} `) ? [entry.slice(client.length + 1)] : []));
    return commands.length === 0 ? [] : [`run ${quote(commands)} as ${personName(client)}`];
  });
  const verbs = allow.filter((entry) => !clients.some((client) => `${entry} `.startsWith(`${client} `)));
  return `This step only lets you ${joinWithAnd(['read', ...ofClients, ...(verbs.length === 0 ? [] : [`use ${quote(verbs)}`])])}.`;
}
