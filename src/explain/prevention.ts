/**
 * Explains a violation without comparing versions of the rules. It looks for the smallest change of the run that
 * prevents the violation: leaving out a single line of the script, or delaying a single message between servers. Later
 * messages are tried first.
 */

import { isVerb } from '../actions/catalog.ts';
import { makeNameLookup } from '../ensemble/names.ts';
import { isServer } from '../ensemble/views.ts';
import { addRule } from '../kernel/message-rules.ts';
import type { Violation } from '../properties/catalog.ts';
import { formatInlineValue } from '../scenario/inline-value.ts';
import type { Scenario, ScriptLine } from '../scenario/parse-scenario.ts';
import { readScenarioYaml } from '../scenario/variables.ts';
import { valueAt } from '../scenario/yaml-text.ts';
import { isPlainMapping, normalizeVerbAliases } from '../search/shrink/document.ts';
import { clickToLine } from '../search/shrink/inline-clicks.ts';
import { runToEnd } from '../simulation/result.ts';
import { openRun, type RunOptions } from '../simulation/run-scenario.ts';
import type { ScenarioSimulation } from '../simulation/scenario-checker.ts';
import { advanceSimulation, applyInput, forkSimulation, openSimulation } from '../simulation/simulation.ts';
import { connectionPeer } from '../view/inspector/part-names.ts';
import { itemTitle } from '../view/timeline/event-row.ts';
import { isScriptLine } from './replay/replay.ts';
import { makeBudget, openReplayer, type Inquiry } from './replay/replayer.ts';
import { lineOfSuspect, listTurns } from './replay/suspects.ts';
import { inquireIntoViolation } from './replay/violation-faults.ts';
import { runToCompletion, violationToExplain } from './run-in-slices.ts';

export interface PreventingChanges {
  readonly violation: Violation;
  /** Lines of the script, including repairs and workloads. Leaving out any one of them prevents the violation. */
  readonly faults: readonly string[];
  /** Message whose delay prevents the violation. Null if none was found. */
  readonly message: PreventingMessage | null;
}

export interface PreventingMessage {
  /** Number of the event that sends the message. */
  readonly event: number;
  /** Virtual time of `event`, in microseconds. */
  readonly at: number;
  readonly from: string;
  readonly to: string;
  /** Description of the message, such as `PROPOSAL 1.3`. */
  readonly title: string;
  /** Delay that prevents the violation, in microseconds. */
  readonly laterUs: number;
}

/** Finds changes of the run that prevent the violation. Null if nothing is violated. */
export function findPreventingChanges(scenario: Scenario, options: RunOptions = {}): PreventingChanges | null {
  const violation = violationToExplain(scenario, runToEnd(openRun(scenario, options)));
  if (violation === null) return null;
  // A change that leads to another violation prevents nothing.
  const inquiry = { ...inquireIntoViolation(scenario, options, violation, () => true), budget: makeBudget(Infinity) };
  return {
    violation,
    faults: runToCompletion(findPreventingLines(inquiry)),
    message: findPreventingMessage(inquiry, violation),
  };
}

type ViolationInquiry = Inquiry<readonly Violation[]>;

function* findPreventingLines(inquiry: ViolationInquiry): Generator<void, string[]> {
  const replayer = yield* openReplayer(inquiry);
  if (typeof replayer === 'string') return [];

  const { scenario } = inquiry;
  const tried = new Set<ScriptLine>();
  const lines: string[] = [];
  for (const origin of replayer.log.acted.keys()) {
    const line = lineOfSuspect({ origins: [origin] });
    if (line === undefined || !isVerb(line.verb) || tried.has(line)) continue;

    const turns = isScriptLine(origin) ? listTurns(scenario.lines, origin) : [];
    for (const turn of turns) tried.add(turn);
    const changed = yield* replayer.replay({ without: [origin, ...turns] });
    if (typeof changed !== 'string' && !changed.hasSameHarm) lines.push(formatWholeLine(scenario, line));
  }

  return lines;
}

/** Includes the line's other keys, such as `at`, which tell two similar lines apart. */
function formatWholeLine({ source, file, lines, clicks }: Scenario, line: ScriptLine): string {
  const isClick = clicks.some((click) => click.line === line);
  const written = valueAt(normalizeVerbAliases(readScenarioYaml(source, file).plain), line.path.slice(0, -1));
  // A link's clicks aren't in the text.
  if (!isPlainMapping(written) || !(isClick || lines.includes(line))) return line.text;
  return Object.entries(isClick ? clickToLine(written) : written)
    .map(([key, value]) => `${key}: ${formatInlineValue(value)}`)
    .join(', ');
}

/** Maximum number of messages to delay. Each attempt repeats the run from that message on. */
const DELAYED_MESSAGES_MAX = 400;
/** Delays to try, in microseconds, the shortest first. */
const DELAYS_US = [5000, 50_000, 500_000] as const;

function findPreventingMessage(
  { scenario, options, play }: ViolationInquiry,
  violation: Violation,
): PreventingMessage | null {
  const sent = messagesSentUntil(scenario, options, violation.event).slice(-DELAYED_MESSAGES_MAX);
  const moments: { readonly before: ScenarioSimulation; readonly send: SentMessage }[] = [];
  const simulation = openSimulation(openRun(scenario, options));
  for (const send of sent) {
    advanceSimulation(simulation, { events: send.event - 1 - simulation.ensemble.world.events });
    moments.push({ before: forkSimulation(simulation), send });
  }

  const endsWithout = (changed: ScenarioSimulation, isHarm: (other: Violation) => boolean): boolean => {
    const violations = runToCompletion(play(changed, Infinity, []));
    return typeof violations !== 'string' && !violations.some(isHarm);
  };

  for (const laterUs of DELAYS_US) {
    for (const { before, send } of moments.toReversed()) {
      const rule = {
        match: { from: send.node, to: send.peer },
        action: 'delay',
        delayUs: laterUs,
        skip: 0,
        times: 1,
      } as const;

      const changed = forkSimulation(before);
      applyInput(changed, { type: 'message-rule', ...rule });
      if (!endsWithout(changed, () => true)) continue;

      // Some invariants excuse whatever follows a fault, so the harm must also be gone if they don't know of the delay.
      const unannounced = forkSimulation(before);
      addRule(unannounced.ensemble.world, rule);
      if (endsWithout(unannounced, ({ property }) => property === violation.property)) {
        return { ...send.message, laterUs };
      }
    }
  }

  return null;
}

interface SentMessage {
  readonly event: number;
  readonly node: number;
  readonly peer: number;
  readonly message: Omit<PreventingMessage, 'laterUs'>;
}

/** Returns the messages between servers up to event `last`. */
function messagesSentUntil(scenario: Scenario, options: RunOptions, last: number): SentMessage[] {
  const sends: SentMessage[] = [];
  const run = openRun(scenario, options);
  const simulation = openSimulation(run, (ensemble) => {
    const { id: event, at, node, effect } = ensemble.world.record;
    const peer = effect?.type === 'send' ? connectionPeer(ensemble, node, effect.link) : null;
    if (effect?.type !== 'send' || peer === null || ![node, peer].every((each) => isServer(ensemble, each))) return;

    const { node: nameOf } = makeNameLookup(ensemble);
    sends.push({
      event,
      node,
      peer,
      message: { event, at, from: nameOf(node), to: nameOf(peer), title: itemTitle(effect.packet) },
    });
  });

  advanceSimulation(simulation, { events: last });
  return sends;
}
