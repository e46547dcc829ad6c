/**
 * The editor's text includes the shown branch's release, bugs, and seed, as it does its actions. The run keeps those
 * apart from its scenario, so that it can switch between branches, and so that a built-in scenario keeps its short
 * link.
 */
import { repeatChoices, withChoices } from '../../../src/scenario/choices.ts';
import { editAroundClicks, replaceClicksSection } from '../../../src/scenario/click.ts';
import { topLevelKeys } from '../../../src/scenario/header.ts';
import { isRecordingFile } from '../../../src/scenario/recording-format.ts';
import { readPlainOrNull } from '../../../src/scenario/yaml-text.ts';
import type { EditedRun } from '../../protocol/assist.ts';
import { findRevision } from '../../run/revisions.ts';
import type { State } from '../../store/state.ts';
import { getState } from '../../store/store.ts';

export interface ChosenText {
  readonly text: string;
  /** The scenario with the run's choices. */
  readonly chosen: string;
}

/** A control adds these keys, so it may also remove them. */
const CONTROLLED_KEYS = ['ensemble', 'stagger'];

/** The runs that this tab's texts were written from. Undo can bring any of those texts back. */
const sources = new Map<string, EditedRun>();

/** A lesson switches its own bugs, and a recording has no keys to edit. */
function takesChoices(text: string): boolean {
  return !isRecordingFile(text) && !topLevelKeys(text).includes('beats');
}

/** Returns the open scenario with the shown branch's choices, and without its actions. */
export function writeChosenText({ scenario, run }: Pick<State, 'scenario' | 'run'> = getState()): string {
  const { text, overrides } = scenario;
  if (run === null || !takesChoices(text)) return text;

  const chosen = withChoices(text, { ...overrides, seed: run.seed === run.ownSeed ? undefined : run.seed });
  if (chosen !== text) sources.set(chosen, { text, seed: run.seed, overrides });
  return chosen;
}

/** Carries a change of choices into a text with edits that weren't run. One that isn't valid YAML stays as it is. */
export function carryChoices(edited: string, before: string, after: string): string {
  return editAroundClicks(edited, (bare) => {
    if (bare === before) return after;
    return readPlainOrNull(bare) === null ? bare : repeatChoices(bare, before, after);
  });
}

/**
 * Carries a control's rewrite of the open scenario into its text, which may have edits that weren't run. Returns null
 * if there was no such rewrite, or if it would lose something that the user wrote.
 */
export function carryRevision(edited: string, before: ChosenText, after: ChosenText): string | null {
  const revision = findRevision(before.text, after.text);
  if (revision === null) return null;

  const bare = replaceClicksSection(edited, []);
  if (readPlainOrNull(bare) === null) return null;

  const revised = bare === before.chosen ? after.chosen : revision.repeat(bare);
  if (revised === null) return null;

  const kept = [...topLevelKeys(revised), ...CONTROLLED_KEYS];
  return topLevelKeys(bare).every((key) => kept.includes(key)) ? editAroundClicks(edited, () => revised) : null;
}

/** Returns the run that a text describes. The open run's seed applies to it, unless an edit has changed `seed`. */
export function editedRun(text: string): EditedRun {
  const { run, scenario } = getState();
  const hasSameSeed = seedLine(text) === seedLine(writeChosenText());
  const keepsOverrides = !takesChoices(text) && !takesChoices(scenario.text);
  return { text, seed: hasSameSeed ? (run?.seed ?? null) : null, overrides: keepsOverrides ? scenario.overrides : {} };
}

/** Like `editedRun`, but a text that only choices have changed is still the open scenario. */
export function runToOpen(text: string): EditedRun {
  const source = sources.get(replaceClicksSection(text, []));
  if (source?.text !== getState().scenario.text) return editedRun(text);
  return { ...source, text: editAroundClicks(text, () => source.text) };
}

function seedLine(text: string): string {
  return /^seed:.*$/m.exec(text)?.[0] ?? '';
}
