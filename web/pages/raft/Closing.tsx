/** The closing screen: the five differences in one table, what the runs can't show, and where to go next. */
import type { ReactElement } from 'react';
import { lessonAddress } from '../../store/lesson-address.ts';
import { addressOf } from '../../store/route.ts';
import { GUIDE_TEXT } from '../../text/guide.ts';
import { RAFT_STEPS, RAFT_TEXT } from '../../text/raft.ts';
import { LessonText } from '../learn/lesson/LessonText.tsx';
import { raftAddress, STEP_COUNT } from './address.ts';
import { SIDES } from './recording.ts';
import { StepText } from './StepText.tsx';

export function Closing(): ReactElement {
  const { say, caveat, table, situation, onward, lessons } = RAFT_TEXT.closing;
  const finish = (
    <a className="btn big primary" href={addressOf('learn')}>
      {GUIDE_TEXT.finish}
    </a>
  );

  return (
    <div className="lesson-page raft-page">
      <StepText step={STEP_COUNT} address={raftAddress(STEP_COUNT)} mainAction={finish}>
        <LessonText className="lesson-say" text={say} heading="h1" />
        <p className="lesson-feedback">{caveat}</p>
        <div className="lesson-end">
          <h2>{onward}</h2>
          {lessons.map((id) => (
            <a key={id} className="link" href={lessonAddress(id)}>
              {RAFT_TEXT.lesson(id)}
            </a>
          ))}
        </div>
      </StepText>
      <div className="lesson-stage raft-closing">
        <table className="raft-summary">
          <caption>{table}</caption>
          <thead>
            <tr>
              <th scope="col">{situation}</th>
              {SIDES.map((side) => (
                <th key={side} scope="col">
                  {RAFT_TEXT[side].name}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {RAFT_STEPS.map(({ id, summary }, i) => (
              <tr key={id}>
                <th scope="row">
                  <a className="link" href={raftAddress(i + 1)}>
                    {summary.topic}
                  </a>
                </th>
                {SIDES.map((side) => (
                  <td key={side}>{summary[side]}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </div>
  );
}
