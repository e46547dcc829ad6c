/** Text about the file in which a student takes their work along. */
import { joinWithAnd, pluralize } from '../../src/base/english.ts';

type Counted = 'lessons' | 'steps' | 'challenges' | 'scores' | 'programs' | 'drafts';
type Counts = Readonly<Record<Counted, number>> & { readonly hasWarmUp: boolean };
type Refusal = { readonly problem: 'not-json' | 'newer' } | { readonly problem: 'damaged'; readonly field: string };

export const WORK_FILE_TEXT = {
  save: 'Save your work to a file',
  open: 'Open saved work',
  opened: 'The file’s work is in this browser',
  added: ({ hasWarmUp, lessons, steps, challenges, scores, programs, drafts }: Counts): string => {
    const parts = [
      ...(hasWarmUp ? ['the finished warm-up'] : []),
      ...(lessons === 0 ? [] : [pluralize(lessons, 'finished lesson')]),
      ...(steps === 0 ? [] : [pluralize(steps, 'lesson step')]),
      ...(challenges === 0 ? [] : [pluralize(challenges, 'solved challenge')]),
      ...(scores === 0 ? [] : [pluralize(scores, 'best score')]),
      ...(programs === 0 ? [] : [`${pluralize(programs, 'version')} of your code`]),
      ...(drafts === 0 ? [] : [pluralize(drafts, 'draft')]),
    ];
    if (parts.length === 0) return 'It had no progress, score, code, or draft that wasn’t here already.';

    const versions =
      programs === 0 ? '' : ' If a lab still shows older code, open the newer code from its Other versions.';
    return `It added ${joinWithAnd(parts)}, and replaced no code or draft.${versions}`;
  },
  refused: (name: string, refusal: Refusal): string => {
    if (refusal.problem === 'newer') return `${name} is from a newer Zablab. Open it with that version.`;

    const flaw = refusal.problem === 'damaged' ? `has an invalid "${refusal.field}"` : 'is cut off or isn’t JSON';
    return `${name} ${flaw}, so nothing was added. Choose the zablab-work.json that Learn saved.`;
  },
} as const;
