/** Plays a step's recordings. The clock jumps to the next change on either side. */
import { useEffect, useState } from 'react';
import { prefersReducedMotion } from '../../run/clock.ts';
import type { RaftStep } from '../../text/raft.ts';
import type { RaftPlace } from './address.ts';
import { BEFORE_START_MS, findTellingRun, listChanges, runOf, type RecordedRun, type Recording } from './recording.ts';

const CHANGE_MS_MAX = 600;
/** A run with many changes plays faster, to stay within this time. */
const PLAYBACK_MS_MAX = 10_000;

interface Position {
  /** asking: the question is open. showing: the first playback, before the answer. The other two follow the answer. */
  readonly phase: 'asking' | 'showing' | 'stopped' | 'playing';
  readonly runNumber: number;
  readonly ms: number;
}

export interface Playback extends Position {
  readonly run: RecordedRun;
  readonly isRevealed: boolean;
  /** The neighboring changes; undefined at either end. */
  readonly previousMs: number | undefined;
  readonly nextMs: number | undefined;
  readonly show: () => void;
  readonly reveal: () => void;
  readonly play: () => void;
  readonly seek: (ms: number) => void;
  readonly chooseRun: (runNumber: number) => void;
}

export function usePlayback(step: RaftStep, recording: Recording, place: RaftPlace): Playback {
  const { endMs } = recording;
  const restMs = step.restMs ?? endMs;
  const [position, setPosition] = useState<Position>(() => ({
    phase: place.ms === null ? 'asking' : 'stopped',
    runNumber: place.run ?? findTellingRun(step.id, recording),
    ms: Math.min(place.ms ?? BEFORE_START_MS, endMs),
  }));

  const { phase, runNumber, ms } = position;
  const run = runOf(recording, runNumber);
  const changes = listChanges(run, endMs);
  const nextMs = changes.find((each) => each > ms);
  const delayMs = Math.min(CHANGE_MS_MAX, PLAYBACK_MS_MAX / changes.length);

  useEffect(() => {
    if (phase !== 'showing' && phase !== 'playing') return undefined;

    const lastMs = phase === 'showing' ? restMs : endMs;
    const next: Position =
      nextMs === undefined ? { phase: 'stopped', runNumber, ms: lastMs } : { phase, runNumber, ms: nextMs };
    const timer = setTimeout(() => setPosition(next), delayMs);
    return () => clearTimeout(timer);
  }, [phase, runNumber, nextMs, delayMs, restMs, endMs]);

  const seek = (to: number): void => setPosition({ phase: 'stopped', runNumber, ms: to });
  return {
    ...position,
    run,
    isRevealed: phase === 'stopped' || phase === 'playing',
    previousMs: changes.findLast((each) => each < ms),
    nextMs,
    show: () => (prefersReducedMotion() ? seek(restMs) : setPosition({ ...position, phase: 'showing' })),
    reveal: () => seek(restMs),
    play: () => setPosition({ phase: 'playing', runNumber, ms: ms === restMs || ms === endMs ? BEFORE_START_MS : ms }),
    seek,
    chooseRun: (chosen) => setPosition({ ...position, runNumber: chosen }),
  };
}
