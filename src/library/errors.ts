/** The error that users of the library catch for a violated invariant. */

/** A violated property, with the event and time of the violation. */
export interface ViolationRecord {
  readonly property: string;
  readonly sentence: string;
  readonly event: number;
  /** Virtual milliseconds. */
  readonly at: number;
  /** Error of the program that failed; absent if a property was violated. */
  readonly cause?: unknown;
  /** Why a wait timed out. It replaces the causes of the last event, which have nothing to do with that. */
  readonly why?: string;
}

/** Material that lets a user reproduce a violation. */
export interface ViolationEvidence {
  /** Sentences about the events that led to the violation, with their times, oldest first. */
  readonly ledTo: readonly string[];
  /** Sentences about the last answers that programs received, with their times, oldest first. */
  readonly answers: readonly string[];
  readonly seed: string;
  readonly link: string;
  readonly scenario: string;
  /** Why `scenario` and `link` can't be opened, if the run is beyond a scenario's limits. */
  readonly refusal?: string;
}

/** URL at which `npx zablab page` serves the web UI by default. */
export const LOCAL_WEB_UI_URL = 'http://127.0.0.1:4173/';

const LINES_SHOWN = 40;

export class Violation extends Error {
  override readonly name = 'Violation';
  readonly property: string;
  readonly event: number;
  readonly at: number;
  readonly ledTo: readonly string[];
  readonly answers: readonly string[];
  readonly seed: string;
  readonly link: string;
  readonly scenario: string;

  constructor(
    { property, sentence, event, at, why = '' }: ViolationRecord,
    { ledTo, answers, seed, link, scenario, refusal }: ViolationEvidence,
    options?: ErrorOptions,
  ) {
    const parts = [
      `${sentence}\n${describeMoment({ at, event }, seed)}`,
      ...(why === '' ? paragraph('Events leading up to it', ledTo) : [why]),
      ...paragraph('Most recent replies', answers),
      ...(refusal === undefined
        ? [describeLink(link), `Scenario to reproduce it:\n\n${abbreviateScenario(scenario)}`]
        : [`This run can't be opened as a scenario: ${refusal}. To repeat it, run the program with seed ${seed}.`]),
    ];

    super(parts.join('\n\n'), options);
    this.ledTo = ledTo;
    this.answers = answers;
    this.property = property;
    this.event = event;
    this.at = at;
    this.seed = seed;
    this.link = link;
    this.scenario = scenario;
  }
}

export function describeMoment({ at, event }: Pick<ViolationRecord, 'at' | 'event'>, seed: string): string {
  return `Failed at ${Math.round(at * 1000) / 1e6} s (event ${event}, seed ${seed})`;
}

export function describeLink(link: string): string {
  return `Open it in the web UI${link.startsWith(LOCAL_WEB_UI_URL) ? ' (start it with `npx zablab page`)' : ''}: ${link}`;
}

/**
 * Gives an error a `cause` whose text is made when it's first read. That takes a replay, which a test that expects the
 * error shouldn't pay for.
 */
export function addLazyCause(error: Error, name: string, describe: () => string): void {
  const cause = new Error();
  // V8 reads the message when the stack is replaced, so the stack goes first.
  defineLazily(cause, 'stack', () => `${name}: ${cause.message}`);
  defineLazily(cause, 'name', () => name);
  defineLazily(cause, 'message', describe);

  Object.defineProperty(error, 'cause', { value: cause, writable: true, configurable: true });
}

/** Test runners may overwrite the text. */
function defineLazily(error: Error, key: keyof Error, make: () => string): void {
  let text: string | undefined;
  const set = (value: unknown): unknown =>
    Object.defineProperty(error, key, { value, writable: true, configurable: true });
  Object.defineProperty(error, key, { get: () => (text ??= make()), set, configurable: true });
}

function paragraph(title: string, lines: readonly string[]): string[] {
  return lines.length === 0 ? [] : [`${title}:\n${lines.map((line) => `  ${line}`).join('\n')}`];
}

/**
 * Shortens the scenario for the error message, which test runners print more than once. Recorded sessions are left out,
 * because they are unreadable.
 */
function abbreviateScenario(scenario: string): string {
  if (scenario.startsWith('{')) {
    return "Save the error's `scenario` property (a recorded session) to a file and run `npx zablab run FILE`.";
  }
  const lines = scenario.split('\n');
  if (lines.length <= LINES_SHOWN) return scenario;
  return [
    ...lines.slice(0, LINES_SHOWN),
    `# … ${lines.length - LINES_SHOWN} more lines (the error's \`scenario\` property has the full text)`,
  ].join('\n');
}
