// The first and last slide of every built-in scenario that has them.

import { expect, test } from 'vitest';
import { outlineOfRun } from '../../src/simulation/outline.ts';
import { guideSlideWords, PRESENTATION_TEXT } from '../../web/text/present.ts';
import { runInfo } from '../../web/worker/frame.ts';
import { openSession } from '../../web/worker/perform-action.ts';
import { activeBranch, reopenRun } from '../../web/worker/session.ts';
import { SHIPPED } from '../support/shipped-scenarios.ts';

test.for(SHIPPED.filter(([, text]) => /^(watch|ask|answer):/m.test(text)))(
  "%s: the slides name their servers, and keep each point's subject",
  ([file, text]) => {
    const session = openSession({ text, file });
    const [run, outline] = [runInfo(session), outlineOfRun(reopenRun(session, activeBranch(session)))];

    for (const slide of ['question', 'answers'] as const) {
      const { heading, points } = guideSlideWords(slide, run, outline);
      const texts = [heading, ...points.flatMap((point) => [point.subject, point.text])];
      expect(texts.filter((each) => /[{}]|^\s|^$/.test(each) || each === PRESENTATION_TEXT.notSeen)).toEqual([]);
      expect(points.map(({ subject }) => subject)).toEqual(run.points.map(({ title }) => title));
    }
  },
);
