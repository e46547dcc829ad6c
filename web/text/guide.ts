/** Labels and messages around a lesson's steps. The steps themselves are the `beats` in the lesson's scenario file. */
import { joinWithAnd } from '../../src/base/english.ts';
import { personName } from './robots.ts';

export const GUIDE_TEXT = {
  title: 'Lesson',
  course: 'All lessons',
  numbered: (number: number): string => `Lesson ${number}`,
  place: (beat: number, count: number): string => `${beat + 1} of ${count}`,
  back: 'Back',
  next: 'Next',
  nextLesson: 'Next lesson',
  skipLab: 'Skip the lab',
  finish: 'Finish',
  ahead: 'Skip ahead',
  skipping: 'Playing the earlier steps…',
  guess: 'Just show me',
  doIt: 'Do it',
  watchAgain: 'Watch again',
  toWorkbench: 'Open in the workbench',
  yourAnswer: 'Your answer',
  correct: '(correct)',
  right: 'That’s right.',
  wrong: 'Not quite.',
  revealed: 'Here’s why.',
  astray: 'Your run went differently, so this didn’t happen.',
  again: 'Restart this step',
  oneWay: 'Show me a solution',
  hint: 'Give me a hint',
  reset: 'Reset',
  clock: 'Clock',
  hold: 'Pause',
  release: 'Run the clock',
  wait: (ms: number): string => (ms < 1000 ? `Wait ${ms} ms` : `Wait ${ms / 1000} s`),
  elapsed: (us: number): string => `${(us / 1e6).toFixed(2)} s`,
  share: 'Share',
  shareLink: 'Link to this lesson',
  shareFromStep: (step: number): string => `Start at step ${step}`,
  shareHint: 'The link opens the lesson without your answers or actions.',
  own: 'More lessons',
  ownLabs: 'More labs',
  openExperiment: 'Change the settings and run it yourself',
  noExperiment: (name: string): string => `This step shows the experiment “${name}”, but this site has none with that name.`,
  solved: (actions: number): string => `You solved it in ${actions} ${actions === 1 ? 'action' : 'actions'}.`,
  par: (actions: number): string => `It can be done in ${actions}.`,
  shown: 'That’s one solution.',
  tryYourself: 'The challenge counts once you’ve solved it yourself.',
  tryIt: 'Try it yourself',
  notYet: 'Not there yet.',
  tryMore: 'Waiting won’t check off the rest of the list. Try something else, or reset the challenge.',
  goal: 'Goal',
  goalStates: { open: ' (not yet)', met: ' (done)', failed: ' (failed)' },
  stopped: 'The clock is stopped. Elections and timeouts need you to wait.',
  lost: 'That didn’t work.',
  broken: 'A fault breaks your answer.',
  showFailure: 'Show that run',
  stepBack: 'Undo',
  undoFirst: 'This attempt is over. Choose Undo or Reset to try again.',
  solutionIsPlaying: 'The solution is playing. Choose Reset to try it yourself.',
  beforeChallenge: 'This moment is before the challenge. Move forward on the timeline first.',
  lab: 'You’re ready for a lab',
  application: 'See it in a live application',
  tries: 'Now break it yourself',
  related: 'Related',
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
