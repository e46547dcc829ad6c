/** Text of presentation mode. */
import { invariantLabel } from '../../src/properties/names.ts';
import { substituteNamesInText } from '../../src/scenario/lesson/beats.ts';
import type { Outline } from '../../src/simulation/outline.ts';
import type { RunInfo } from '../protocol/protocol.ts';

export const PRESENTATION_TEXT = {
  controls: 'Presentation controls',
  back: 'Back',
  next: 'Next',
  leave: 'Exit',
  answers: 'What happened',
  notSeen: "This didn't happen in this run.",
  violated: (invariant: string): string => `${invariantLabel(invariant)} is violated`,
} as const;

export interface SlideWords {
  readonly heading: string;
  /** A text may refer to its subject with a pronoun. Either may be empty. */
  readonly points: readonly { readonly subject: string; readonly text: string }[];
}

/** Returns the words of a guided scenario's first or last slide. */
export function guideSlideWords(slide: 'question' | 'answers', run: RunInfo, outline: Outline | null): SlideWords {
  const fill = (text: string): string => substituteNamesInText(text, outline?.names ?? {});
  if (slide === 'question') {
    return {
      heading: fill(run.ask ?? run.name),
      points: run.points.map(({ title, say }) => ({ subject: fill(title), text: fill(say) })),
    };
  }

  const points = run.points.map(({ title }, i) => {
    const seen = outline?.points[i];
    return {
      subject: fill(title),
      text: seen === undefined || seen.event === null ? PRESENTATION_TEXT.notSeen : seen.saw,
    };
  });
  return { heading: fill(run.answer ?? PRESENTATION_TEXT.answers), points };
}
