/** One side's outcome in each of the ten runs, because a single run can't show "sometimes". */
import type { ReactElement } from 'react';
import { RAFT_TEXT, type RaftStep } from '../../text/raft.ts';
import { judgeRun, type Recording, type Side } from './recording.ts';
import type { Playback } from './use-playback.ts';

interface Props {
  readonly step: RaftStep;
  readonly side: Side;
  readonly recording: Recording;
  readonly playback: Playback;
}

export function RunChoices({ step, side, recording, playback }: Props): ReactElement {
  const [shown, counted] = step.tally;
  const outcomes = recording.runs.map((run) => judgeRun(step.id, run[side]));
  const count = outcomes.filter(({ isCounted }) => isCounted).length;

  return (
    <fieldset className="raft-runs">
      <legend>
        <span className="hidden">{RAFT_TEXT[side].name}: </span>
        <span>{RAFT_TEXT.tallyTitle(shown)}</span> <b>{RAFT_TEXT.tally(counted, count)}</b>
      </legend>
      {outcomes.map(({ label, isCounted }, i) => {
        const number = i + 1;
        return (
          <label key={number} data-counted={isCounted || undefined}>
            <input
              type="radio"
              name={side}
              aria-label={RAFT_TEXT.run(number, label)}
              checked={number === playback.runNumber}
              onChange={() => playback.chooseRun(number)}
            />
            {label ?? '–'}
          </label>
        );
      })}
    </fieldset>
  );
}
