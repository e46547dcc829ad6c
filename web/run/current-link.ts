/** Describes the shown run as a link. */
import { topLevelKeys } from '../../src/scenario/header.ts';
import type { RunLink, LinkOverrides } from '../../src/scenario/link.ts';
import { isPitfall } from '../../src/scenario/pitfall.ts';
import type { Overrides } from '../protocol/protocol.ts';
import { isRunPlaying } from '../store/playback.ts';
import { clickOrigins, type State } from '../store/state.ts';
import { getState } from '../store/store.ts';
import { VERSION } from '../../src/base/version.ts';
import { formatLessonProgress } from './lesson-progress.ts';
import { findScenario } from './scenarios.ts';

/**
 * Returns the link to the shown moment. While a run plays outside a lesson, the link names no event, unless
 * `isOnTheWay` is false.
 */
export function currentLink(isOnTheWay = isRunPlaying(getState()) && getState().lessonProgress === null): RunLink {
  const { scenario, run, cursor, clicks, internalError, lessonProgress } = getState();
  const { id, text, overrides, isOwn } = scenario;

  // Without a moment, a pitfall's link would open its steps.
  const hasSteps = run !== null && (run.beats.length > 0 || (isPitfall(id) && isOnTheWay));
  return {
    scenario: id === null ? { text } : nameScenario(id, text),
    // The page starts with bugs off if a lesson introduces them later. The link records that, because the CLI would run
    // the file with them.
    choices: choicesOf(
      run?.beats.some(({ bugs }) => bugs === true) === true ? { mutations: [], ...overrides } : overrides,
      run?.seed,
    ),
    clicks,
    origins: clickOrigins(getState()),
    isOwn,
    event: isOnTheWay ? null : (internalError?.event ?? cursor.event),
    hash: isOnTheWay || internalError !== null ? null : cursor.hash,
    ...(!isOnTheWay && refineMoment(getState())),
    marks: [],
    lesson: hasSteps ? formatLessonProgress(lessonProgress) : null,
    engine: VERSION,
  };
}

/** A run that came from an earlier version's link keeps its timing when it's shared again. */
function nameScenario(name: string, text: string): RunLink['scenario'] {
  const namesTiming = (each: string): boolean => topLevelKeys(each).includes('timing');
  const isAdded = namesTiming(text) && !namesTiming(findScenario(name)?.text ?? text);
  return isAdded ? { name, hasSimpleTiming: true } : { name };
}

/**
 * What the event alone doesn't say: that the clock has moved on, or that the run has been to a failure or an end
 * further ahead.
 */
function refineMoment({ cursor, verdict, outlook, clicks }: State): Pick<RunLink, 'time' | 'head'> {
  const time = Math.floor(cursor.time);
  const failures = verdict.scope === 'whole' ? [] : [verdict.violation, verdict.failedLines];
  const unforeseen = [...failures, clicks.length > 0 ? outlook.end : null].map((moment) => moment?.event ?? 0);
  const head = Math.max(0, ...unforeseen.filter((event) => event <= cursor.head));

  return { ...(time > cursor.at && { time }), ...(head > cursor.event && { head }) };
}

function choicesOf({ preset, mutations, mode }: Overrides, seed: string | undefined): LinkOverrides {
  return {
    ...(seed === undefined ? {} : { seed }),
    ...(preset === undefined ? {} : { preset }),
    ...(mutations === undefined ? {} : { mutate: mutations.length === 0 ? ['none'] : mutations }),
    ...(mode === undefined ? {} : { mode }),
  };
}
