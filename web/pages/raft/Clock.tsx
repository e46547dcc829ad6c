/** The clock that both sides share, with each side's leaders over time. */
import type { KeyboardEvent, ReactElement } from 'react';
import { Button } from '../../browser/ui/Button.tsx';
import { RAFT_TEXT, type RaftStep } from '../../text/raft.ts';
import { BEFORE_START_MS, leaderOf, SIDES, type Frame } from './recording.ts';
import type { Playback } from './use-playback.ts';

/** The lanes begin this share of the run before the first fault, to show who led then. */
const LEAD_IN = 1 / 12;

interface Props {
  readonly marks: RaftStep['marks'];
  readonly endMs: number;
  readonly playback: Playback;
}

export function Clock({ marks, endMs, playback }: Props): ReactElement {
  const { phase, run, ms, isRevealed, previousMs = ms, nextMs = ms, play, seek } = playback;
  const fromMs = -Math.round(endMs * LEAD_IN);
  const percentAt = (at: number): number => (100 * (at - fromMs)) / (endMs - fromMs);
  const isPlaying = phase === 'showing' || phase === 'playing';
  // The lanes mustn't give the answer away.
  const knownMs = isRevealed ? endMs : ms;

  function stepByChange(event: KeyboardEvent): void {
    const to = { ArrowLeft: previousMs, ArrowDown: previousMs, ArrowRight: nextMs, ArrowUp: nextMs }[event.key];
    if (to === undefined || event.altKey || event.metaKey) return;
    event.preventDefault();
    seek(to);
  }

  return (
    <div className="raft-clock">
      <div className="raft-controls">
        <Button icon="previous" label={RAFT_TEXT.previous} isDisabled={!isRevealed} onPress={() => seek(previousMs)} />
        <Button
          icon={isPlaying ? 'pause' : 'play'}
          label={isPlaying ? RAFT_TEXT.pause : RAFT_TEXT.play}
          isDisabled={phase === 'asking'}
          onPress={isPlaying ? () => seek(ms) : play}
        />
        <Button icon="next" label={RAFT_TEXT.next} isDisabled={!isRevealed} onPress={() => seek(nextMs)} />
        <b>{RAFT_TEXT.time(ms)}</b>
      </div>
      <p aria-hidden="true">
        {SIDES.map((side) => (
          <span key={side}>{RAFT_TEXT[side].name}</span>
        ))}
      </p>
      <div className="raft-lanes">
        <div aria-hidden="true">
          <div className="raft-marks">
            {marks.map(([at, label], i) => (
              <b
                key={at}
                style={{ left: `${percentAt(at)}%`, right: `${100 - percentAt(marks[i + 1]?.[0] ?? endMs)}%` }}
              >
                {label}
              </b>
            ))}
          </div>
          {SIDES.map((side) => (
            <Lane key={side} frames={run[side]} knownMs={knownMs} percentAt={percentAt} />
          ))}
          <i style={{ left: `${percentAt(ms)}%` }} />
        </div>
        <input
          type="range"
          aria-label={RAFT_TEXT.clock}
          aria-valuetext={RAFT_TEXT.time(ms)}
          min={fromMs}
          max={endMs}
          value={ms}
          disabled={!isRevealed}
          onKeyDown={stepByChange}
          onChange={({ target }) => seek(Math.max(target.valueAsNumber, BEFORE_START_MS))}
        />
      </div>
    </div>
  );
}

interface LaneProps {
  readonly frames: readonly Frame[];
  readonly knownMs: number;
  readonly percentAt: (ms: number) => number;
}

function Lane({ frames, knownMs, percentAt }: LaneProps): ReactElement {
  const known = frames
    .filter(({ ms }) => ms <= knownMs)
    .map((frame) => ({ ms: frame.ms, name: leaderOf(frame)?.name }));
  const terms = known.filter(({ name }, i) => i === 0 || name !== known[i - 1]?.name);

  return (
    <div className="raft-lane">
      {terms.map(({ ms, name }, i) => (
        <span
          key={ms}
          data-led={name !== undefined || undefined}
          style={{ left: `${i === 0 ? 0 : percentAt(ms)}%`, right: `${100 - percentAt(terms[i + 1]?.ms ?? knownMs)}%` }}
        >
          <span>{name ?? RAFT_TEXT.noLeader}</span>
        </span>
      ))}
    </div>
  );
}
