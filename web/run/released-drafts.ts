/** Moves the drafts that 0.5 and 0.6 kept in the tab into the user's work. */
import { hashString } from '../../src/base/hash.ts';
import { replaceClicksSection } from '../../src/scenario/click.ts';
import { readHeaderField } from '../../src/scenario/header.ts';
import { hasPrograms } from '../../src/scenario/programs/embed.ts';
import { isRecord } from '../../src/scenario/yaml-text.ts';
import { readTabValue, writeTabValue } from '../browser/tab-storage.ts';
import { applyFileDrafts, type FileDrafts } from '../store/file-drafts.ts';
import {
  detachDraft,
  experimentKey,
  readDraft,
  saveDraft,
  scenarioKey,
  setReopensEditor,
} from '../store/saved-draft.ts';
import { loadLibrary } from './load-library.ts';
import { findScenario, libraryScenarios } from './scenarios.ts';

interface ReleasedDraft {
  /** The scenario or experiment that was edited. */
  readonly key: string;
  readonly text: string;
  readonly isInEditor?: boolean;
}

/** A value that can't be read stays where it is. */
export async function migrateReleasedDrafts(storageKeys: readonly string[]): Promise<void> {
  await loadLibrary();
  // The editor's draft is the latest, so it goes last.
  for (const storageKey of storageKeys.toSorted((a, b) => Number(/\d-draft$/.test(a)) - Number(/\d-draft$/.test(b)))) {
    const drafts = readReleasedDrafts(storageKey);
    for (const { key, text, isInEditor } of drafts) {
      if (readDraft(key)?.text !== text) detachDraft(key);
      saveDraft(key, findScenario(key)?.text ?? '', text, { isEdited: true, hasOwnClicks: isInEditor === true });
      if (isInEditor === true) setReopensEditor(true);
    }
    if (drafts.length > 0 || sessionStorage.getItem(storageKey) === 'null') writeTabValue(storageKey, null);
  }
}

function readReleasedDrafts(storageKey: string): ReleasedDraft[] {
  const value = readTabValue(storageKey);
  const hash = /application-draft-(.+)$/.exec(storageKey)?.[1];
  if (hash !== undefined) return typeof value === 'string' ? [{ key: findKey(hash, value), text: value }] : [];
  if (!isRecord(value)) return [];

  if (storageKey.endsWith('program-drafts')) {
    return readFileDrafts(value, readTabValue(storageKey.replace('program-drafts', 'run')));
  }

  const { id, scenario, text } = value;
  if (typeof text !== 'string') return [];
  if (typeof id === 'string') return [{ key: experimentKey(id), text }];
  return [
    {
      key: typeof scenario === 'string' ? findKey(String(hashString(scenario)), scenario) : '',
      text,
      isInEditor: true,
    },
  ];
}

/** A built-in scenario may have changed since, so the open one is also recognized by its title. */
function findKey(hash: string, text: string): string {
  const open = findScenario(new URLSearchParams(location.hash.slice(1)).get('s') ?? '');
  const same = libraryScenarios().find((each) => String(hashString(replaceClicksSection(each.text, []))) === hash);
  return same?.id ?? (open?.title === readHeaderField(text, 'name') ? open.id : hash);
}

/**
 * The open run goes first, because the applications shared one file of helpers. A file that fits none gets a scenario
 * of its own.
 */
function readFileDrafts(all: FileDrafts, run: unknown): ReleasedDraft[] {
  const { id, text: runText } = isRecord(run) ? run : {};
  const open =
    typeof id === 'string' ? findScenario(id) : typeof runText === 'string' ? { id: null, text: runText } : null;
  const drafts: ReleasedDraft[] = [];
  let rest = all;
  for (const scenario of [...(open === null ? [] : [open]), ...libraryScenarios()].filter(({ text }) =>
    hasPrograms(text),
  )) {
    const applied = applyFileDrafts(scenario.text, rest);
    if (Object.keys(applied.rest).length < Object.keys(rest).length) {
      drafts.push({ key: scenarioKey(scenario), text: applied.text });
    }
    ({ rest } = applied);
  }

  const strays = Object.entries(rest).flatMap(([key, source]) => {
    const file = JSON.stringify(key.replace(/ \S+$/, ''));
    return typeof source === 'string'
      ? { key, text: `name: ${file}\nprogram:\n  ${file}: |2\n${source.replace(/^(?=.)/gm, '    ')}` }
      : [];
  });

  return [...drafts, ...strays];
}
