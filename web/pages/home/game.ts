/** State of the home page's game. Each action goes to the worker, and its consequences are animated step by step. */
import { applyOptimistically, type HomeAction } from '../../../src/view/home/actions.ts';
import { buildAnimationSteps, firstVerdictStep, type HomeAnimationStep } from '../../../src/view/home/animation.ts';
import type { DataLossAttempt } from '../../../src/view/home/verdict.ts';
import { createStore } from '../../browser/create-store.ts';
import { startWorkerClient, type WorkerClient } from '../../run/worker-client.ts';
import { prefersReducedMotion } from '../../run/clock.ts';
import { saveSetting } from '../../store/saved-settings.ts';
import { BUG_FILMSTRIP_TEXT } from '../../text/home.ts';
import { parseChallengeLink } from './challenge-link.ts';
import { DEFAULT_NOTE, sanitizeNote, type HomeResult, type HomeRequest } from '../../protocol/home.ts';
import { FILMSTRIP_FRAMES, OPENING_STATES } from './precomputed.ts';
import { loadSavedGame, saveGame } from './saved-game.ts';

/**
 * Phases of the home page's game.
 * before: the default note is stored, and nothing has happened yet.
 * write: the visitor is typing a note.
 * way: the visitor's note is being replicated to the servers.
 * armed: the visitor's note is stored.
 * play: the visitor has acted on the servers.
 * bug: the filmstrip of a real ZooKeeper bug is showing.
 */
export type GamePhase = 'before' | 'write' | 'way' | 'armed' | 'play' | 'bug';

export interface HomeGame {
  readonly phase: GamePhase;
  readonly note: string;
  readonly attempts: readonly DataLossAttempt[];
  /** Animation steps of the last attempt, or just the initial state if there's been no attempt. */
  readonly steps: readonly HomeAnimationStep[];
  readonly at: number;
  /** Index of the first animation step at which the verdict on the last attempt is true, and so can be shown. */
  readonly truth: number;
  readonly frame: number;
  /** Whether the filmstrip advances automatically. */
  readonly isRunning: boolean;
  /** Another visitor's attempts, from the shared link that was opened. */
  readonly friend: readonly DataLossAttempt[];
  /** Whether the worker has failed. */
  readonly isBroken: boolean;
}

/** Durations of a step with reduced motion, of a new note's flight, and of the wait until Alice gets her reply. */
const REDUCED_MOTION_STEP_MS = 1300;
const FLIGHT_MS = 2600;
const REPLICATION_MS = 6000;
/** How long a filmstrip frame is shown: a fixed time to look at it, plus reading time for each letter of its text. */
const FRAME_MS = { look: 1500, letter: 50 } as const;

const [UNCOMMITTED_STATE, COMMITTED_STATE] = OPENING_STATES;

const game = createStore<HomeGame>({
  ...initialState('before'),
  note: DEFAULT_NOTE,
  friend: [],
  isBroken: false,
});
let timer = 0;
/** Counts the visitor's actions and resets, so that the reply to an outdated request can be dropped. */
let generation = 0;
/** The visitor's actions that the worker hasn't replied to yet. */
let pendingActions: readonly HomeAction[] = [];
let engine: WorkerClient | null = null;

export const useGame = game.use;

function updateGame(next: Partial<HomeGame>): void {
  clearTimeout(timer);
  game.set(next);
  if (pendingActions.length === 0) saveGame(game.get());
  const then = nextAutomaticUpdate();
  if (then !== null) timer = window.setTimeout(then.does, then.ms);
}

/** Next automatic change and its delay in milliseconds; null for none. */
function nextAutomaticUpdate(): { readonly does: () => void; readonly ms: number } | null {
  const { phase, steps, at, frame, isRunning } = game.get();
  if (phase === 'way') return { does: () => updateGame(initialState('armed')), ms: REPLICATION_MS };

  if (phase === 'bug') {
    return !isRunning || frame === FILMSTRIP_FRAMES.length - 1
      ? null
      : {
          does: () => updateGame({ frame: frame + 1 }),
          ms: FRAME_MS.look + FRAME_MS.letter * (BUG_FILMSTRIP_TEXT.frames[frame]?.length ?? 0),
        };
  }

  const ms = steps[at]?.ms ?? 0;
  return at + 1 < steps.length
    ? { does: () => updateGame({ at: at + 1 }), ms: prefersReducedMotion() ? REDUCED_MOTION_STEP_MS : ms }
    : null;
}

type InitialState = Pick<HomeGame, 'phase' | 'attempts' | 'steps' | 'at' | 'truth' | 'frame' | 'isRunning'>;

function initialState(phase: GamePhase): InitialState {
  const isOnWay = phase === 'way';
  const flights = isOnWay ? [{ from: 's3', to: 's2' }] : [];
  const moment =
    phase === 'write'
      ? {
          ...UNCOMMITTED_STATE,
          servers: UNCOMMITTED_STATE.servers.map((server) => ({ ...server, note: 'none' as const })),
        }
      : COMMITTED_STATE;
  return {
    phase,
    attempts: [],
    steps: [{ moment: isOnWay ? UNCOMMITTED_STATE : moment, flights, ms: FLIGHT_MS }],
    at: 0,
    truth: 0,
    frame: 0,
    isRunning: false,
  };
}

/**
 * Resumes the visitor's saved game, or reads the note and attempts from the URL. Also starts the worker in the
 * background.
 */
export async function openGame(): Promise<void> {
  const saved = loadSavedGame(location.hash);
  if (saved !== null) {
    updateGame(saved);
    await afterFirstPaint();
    await fetchOutcome(requested());
    return;
  }

  const challenge = parseChallengeLink(location.hash);
  const note = sanitizeNote(challenge?.note ?? '') || DEFAULT_NOTE;
  const acts = challenge?.acts ?? [];
  updateGame({ ...initialState('before'), note, friend: [] });
  await afterFirstPaint();
  const result = await fetchOutcome({ note, isEarly: false, acts });
  if (result !== null && acts.length > 0) updateGame({ friend: result.attempts });
}

/** Resolves after the next frame. Loading the worker earlier would delay the first paint on a slow computer. */
function afterFirstPaint(): Promise<void> {
  return new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
}

export function closeHomePage(): void {
  clearTimeout(timer);
  engine?.end();
  engine = null;
}

async function fetchOutcome(requested: HomeRequest): Promise<HomeResult | null> {
  engine ??= startWorkerClient({ onProgress: () => undefined, onDeath: () => (engine = null) });
  const reply = await engine.request({ type: 'acts', ...requested });
  updateGame({ isBroken: reply.type !== 'acts' });
  return reply.type === 'acts' ? reply : null;
}

function requested(more: readonly HomeAction[] = []): HomeRequest {
  const { note, phase, attempts } = game.get();
  const isEarly = phase === 'way' || attempts[0]?.before.isConfirmed === false;
  return { note, isEarly, acts: [...attempts.map(({ choice }) => choice), ...more] };
}

/** Performs the visitor's action. In the simulation, it starts once the previous action has fully played out. */
export async function performHomeAction(choice: HomeAction): Promise<void> {
  const mine = ++generation;
  saveSetting('warm-up', 'done');
  pendingActions = [...pendingActions, choice];
  const request = requested(pendingActions);
  const last = game.get().steps.at(-1);
  if (last !== undefined) {
    updateGame({ steps: [{ moment: applyOptimistically(choice, last.moment), flights: [], ms: 0 }], at: 0, truth: 1 });
  }

  clearTimeout(timer);
  const result = await fetchOutcome(request);
  if (mine !== generation) return;

  pendingActions = [];
  if (result !== null) showAttempts(result.attempts);
}

function showAttempts(attempts: readonly DataLossAttempt[]): void {
  const last = attempts.at(-1);
  if (last !== undefined) {
    updateGame({
      phase: 'play',
      attempts,
      steps: buildAnimationSteps(last),
      at: 0,
      truth: firstVerdictStep(attempts),
      frame: 0,
    });
  }
}

function dropReplies(): void {
  generation += 1;
  pendingActions = [];
}

export function resetGame(phase: 'before' | 'write'): void {
  dropReplies();
  updateGame(initialState(phase));
}

export function submitNote(note: string): void {
  dropReplies();
  updateGame({ ...initialState('way'), note: sanitizeNote(note) || DEFAULT_NOTE, friend: [] });
}

/** Stops automatic changes until the visitor's next action. */
export function pauseAutoplay(): void {
  clearTimeout(timer);
}

/** Continues from the attempts in the opened link as if they were the visitor's own. */
export function continueSharedGame(): void {
  showAttempts(game.get().friend);
}

export function showFilmstripFrame(frame: number, isRunning = false): void {
  dropReplies();
  updateGame({ phase: 'bug', frame, isRunning });
}

/** Returns the current run in the form that a link contains; null if the worker has failed. */
export async function currentRun(): Promise<HomeResult['run'] | null> {
  return (await fetchOutcome(requested()))?.run ?? null;
}
