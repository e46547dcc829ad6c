/** Carries a place in a script over to an edited version of it. */
import { isFaultVerb } from '../../src/actions/catalog.ts';
import type { ScriptLine } from '../../src/scenario/parse-scenario.ts';
import { scriptStateOf } from '../../src/simulation/driver.ts';
import { runningLineOf } from '../../src/simulation/running-line.ts';
import { advanceSimulation, openSimulation } from '../../src/simulation/simulation.ts';
import type { ScenarioSimulation } from '../../src/simulation/scenario-checker.ts';
import { isGrouped } from '../../src/view/stage/sizes.ts';
import type { FixedDestination } from '../protocol/protocol.ts';
import { activeBranch, reopenRun, type Session } from './session.ts';

export interface ScriptPlace {
  /** The text of each of the script's lines. */
  readonly lines: readonly string[];
  /** The running line; -1 before the first. */
  readonly index: number;
  /** The virtual time, and how much of it has passed since that line began. */
  readonly time: number;
  readonly elapsedUs: number;
  /** Whether the line has just finished, which may take another time in the edited script. */
  readonly isFinished: boolean;
}

export interface FoundPlace {
  /** Null to stay where the run has opened. */
  readonly to: FixedDestination | null;
  /** Whether the script is another one, rather than an edit of the old one. */
  readonly isNew: boolean;
  /** Whether the place is in the script's last line, or after it. */
  readonly isLast: boolean;
}

type LinePlace = Omit<ScriptPlace, 'lines' | 'time'>;

/** A script that gets stuck mustn't keep the worker busy. */
const EVENTS_MAX = 500_000;
/** A script that keeps less than this share of the old one's lines is a new one. */
const KEPT_SHARE_MIN = 1 / 3;

export function currentScriptPlace(session: Session): ScriptPlace {
  const { scenario } = activeBranch(session).run;
  const { cursor, time } = session;
  const { world } = cursor.ensemble;
  const index = runningLineOf(scenario, world);
  const isAtScriptStep = world.record.actor === 'driver' && time === world.now;

  return {
    lines: scenario.lines.map(({ text }) => text),
    index,
    time,
    elapsedUs: time - cursor.monitor.outcome.enteredAt,
    isFinished:
      isAtScriptStep &&
      hasFinished(cursor, scenario.lines, index) &&
      world.events <= activeBranch(session).eventLog.live.scriptEnd,
  };
}

/**
 * Finds that place in the open run. A new script, or one without a place, begins at its first request or fault, unless
 * it says where.
 */
export function findScriptPlace(session: Session, place: ScriptPlace | null): FoundPlace {
  const { scenario, ensemble } = activeBranch(session).run;
  const { lines, document } = scenario;
  const texts = lines.map(({ text }) => text);
  const firstAction = lines.findIndex(({ verb }) => verb === 'operation' || verb === 'workload' || isFaultVerb(verb));

  // A large ensemble's election takes too long to play twice, where the user can't stop it.
  const isLarge = isGrouped(ensemble);

  if (place === null || isAnotherScript(place.lines, texts)) {
    const stays = (document.begin ?? document.mark) !== undefined || firstAction === -1 || isLarge;
    return { to: stays ? null : playToPlace(session, firstAction), isNew: true, isLast: false };
  }

  if (isLarge) return { to: { jumpTo: place.time }, isNew: false, isLast: false };

  const wanted = matchLine(place, texts);
  return { to: playToPlace(session, wanted), isNew: false, isLast: wanted.index === lines.length - 1 };
}

/** Nearly all scripts begin with the same line, so that one says nothing. */
function isAnotherScript(old: readonly string[], texts: readonly string[]): boolean {
  if (old.length === 0) return texts.length > 0;

  const known = new Set(texts);
  const telling = old.slice(1);
  return telling.length > 1 && telling.filter((text) => known.has(text)).length < telling.length * KEPT_SHARE_MIN;
}

/** If the line is gone, the first changed one takes its place. */
function matchLine(place: ScriptPlace, texts: readonly string[]): LinePlace {
  const { lines: old, index } = place;
  const firstChanged = old.findIndex((text, i) => text !== texts[i]);
  if (firstChanged === -1 || index < firstChanged) return place;

  const shift = texts.length - old.length;
  const isInSameTail =
    index + shift >= firstChanged && old.slice(index).every((text, i) => text === texts[index + shift + i]);
  if (isInSameTail) return { ...place, index: index + shift };

  const repeats = old.slice(firstChanged, index).filter((text) => text === old[index]).length;
  const same = texts.flatMap((text, i) => (i >= firstChanged && text === old[index] ? [i] : []));
  const moved = same[repeats] ?? same.at(-1);
  if (moved !== undefined) return { ...place, index: moved };

  const isEditedInPlace = index === firstChanged && shift >= 0;
  return isEditedInPlace ? place : { index: Math.min(firstChanged, texts.length - 1), elapsedUs: 0, isFinished: false };
}

/**
 * Uses a separate run, so that the run on the page doesn't get ahead of the place. A number is the line whose beginning
 * is wanted.
 */
function playToPlace(session: Session, place: LinePlace | number): FixedDestination {
  const run = reopenRun(session, activeBranch(session));
  const simulation = openSimulation(run);
  const { world } = simulation.ensemble;
  const { outcome } = simulation.monitor;
  const index = typeof place === 'number' ? place : place.index;
  const running = (): number => runningLineOf(run.scenario, world);

  if (index >= 0) advanceSimulation(simulation, { events: EVENTS_MAX, stops: () => running() >= index });
  if (typeof place === 'number' || running() < index) return { event: world.events };

  const time = outcome.enteredAt + place.elapsedUs;
  const isOver = (): boolean =>
    place.isFinished ? hasFinished(simulation, run.scenario.lines, index) : outcome.scriptDone;
  let last = { event: world.events, time };
  const stops = (): boolean => {
    if (running() === index) last = { event: world.events, time };
    return running() > index || isOver();
  };

  if (!isOver()) {
    advanceSimulation(simulation, { events: EVENTS_MAX, stops, ...(!place.isFinished && { until: time }) });
  }

  if (place.isFinished) return { event: last.event };
  return outcome.scriptDone && running() === index ? { jumpTo: time } : { rest: last };
}

/** A `wait` hands over to the next line as soon as it begins. */
function hasFinished(
  { ensemble }: Pick<ScenarioSimulation, 'ensemble'>,
  lines: readonly ScriptLine[],
  index: number,
): boolean {
  return scriptStateOf(ensemble.world).line > index && index >= 0 && lines[index]?.verb !== 'wait';
}
