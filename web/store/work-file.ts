/** Writes everything that a student would miss in another browser to one file, and merges such a file. */
import { WORK_FILE_VERSION, type WorkFile } from '../../src/lab/work-file.ts';
import { WORK_FILE_FORMAT } from '../../src/lab/work-file-format.ts';
import { isValidStep } from './course.ts';
import { listBestScores, readBestScore, saveScore } from './lab-scores.ts';
import { requestPersistentStorage } from './persistent-storage.ts';
import { addToSetting, readSetting, readSettingList, saveSetting } from './saved-settings.ts';
import { listAllWork, listWork, makeWorkId, readWork, saveWork, UNDATED, workStore, type Work } from './saved-work.ts';
import {
  listSolvedChallenges,
  readBookmark,
  readReachedSteps,
  saveBookmark,
  saveChallenge,
  saveReachedStep,
} from './stored-steps.ts';

/** What a file had that this browser lacked. */
export interface AddedWork {
  readonly hasWarmUp: boolean;
  readonly lessons: number;
  readonly steps: number;
  readonly challenges: number;
  readonly scores: number;
  readonly programs: number;
  readonly drafts: number;
}

export function formatWorkFile(): string {
  const bookmark = readBookmark();
  const work: WorkFile = {
    format: WORK_FILE_FORMAT,
    formatVersion: WORK_FILE_VERSION,
    hasWarmedUp: readSetting('warm-up') !== null,
    finishedLessons: readSettingList('lessons'),
    bookmark: isValidStep(bookmark) ? bookmark : null,
    reachedSteps: readReachedSteps().filter(isValidStep),
    solvedChallenges: listSolvedChallenges().filter((each) => Number.isInteger(each.step) && each.step >= 1),
    scores: listBestScores(),
    entries: listAllWork().map(toFileEntry),
  };
  return `${JSON.stringify(work, null, 2)}\n`;
}

function toFileEntry(work: Work): WorkFile['entries'][number] {
  const { text, editedAt, program, isGiven } = work;
  return { id: work.id, text, editedAt: editedAt ?? UNDATED, program, isGiven };
}

/** Adds the file's work to the browser's. Nothing that's stored is replaced, except a score by a better one. */
export function mergeWorkFile(work: WorkFile): AddedWork {
  const before = countProgress();
  mergeProgress(work);
  const after = countProgress();

  const added = mergeEntries(work);
  const { scores, versions } = mergeScores(work);

  requestPersistentStorage();
  workStore.set({});

  const programs = added.filter(({ program }) => program !== undefined).length;
  return {
    hasWarmUp: after.hasWarmUp && !before.hasWarmUp,
    lessons: after.lessons - before.lessons,
    steps: after.steps - before.steps,
    challenges: after.challenges - before.challenges,
    scores,
    programs: programs + versions,
    drafts: added.length - programs,
  };
}

function countProgress(): Pick<AddedWork, 'hasWarmUp' | 'lessons' | 'steps' | 'challenges'> {
  const countDistinct = (steps: readonly { readonly id: string; readonly step: number }[]): number =>
    new Set(steps.map(({ id, step }) => `${id} ${step}`)).size;

  return {
    hasWarmUp: readSetting('warm-up') !== null,
    lessons: readSettingList('lessons').length,
    steps: countDistinct([...readReachedSteps(), readBookmark()].filter(isValidStep)),
    challenges: countDistinct(listSolvedChallenges()),
  };
}

function mergeProgress({ hasWarmedUp, finishedLessons, bookmark, reachedSteps, solvedChallenges }: WorkFile): void {
  for (const lesson of finishedLessons) addToSetting('lessons', lesson);
  for (const reached of reachedSteps) saveReachedStep(reached);
  for (const solved of solvedChallenges) saveChallenge(solved.id, solved.step);
  if (hasWarmedUp) saveSetting('warm-up', 'done');

  if (bookmark !== null) {
    saveReachedStep(bookmark);
    if (readSetting('bookmark') === null) saveBookmark(bookmark);
  }
}

/** Returns how many of the file's scores were better, and how many versions their code has added. */
function mergeScores(work: WorkFile): { readonly scores: number; readonly versions: number } {
  const added = { scores: 0, versions: 0 };
  for (const { lab, ...score } of work.scores) {
    const best = readBestScore(lab);

    // Only one score stays, and each may have the only copy of its code.
    if (best !== null && best.source !== score.source) {
      keepAsVersion(lab, best.source);
      if (keepAsVersion(lab, score.source)) added.versions += 1;
    }

    const { points, of } = score;
    if (points <= of && (best === null || points / of > best.points / best.of)) {
      saveScore(lab, score);
      added.scores += 1;
    }
  }
  return added;
}

/** Returns whether the version is new. It's undated, so that the lab still opens with the latest edit. */
function keepAsVersion(program: string, text: string): boolean {
  const isNew = !listWork(program).some((each) => each.text === text);
  if (isNew) saveWork({ id: makeWorkId(), text, program }, UNDATED);
  return isNew;
}

/** Returns the entries that were new. One that was edited in both browsers becomes two, each with its own time. */
function mergeEntries({ entries }: WorkFile): WorkFile['entries'] {
  const added: WorkFile['entries'] = [];
  for (const entry of entries) {
    const { text, editedAt, program, isGiven } = entry;
    const same = listWork(program).find((each) => each.text === text);
    if (same === undefined) {
      const free = readWork(entry.id) === null ? entry.id : makeWorkId();
      saveWork({ id: free, text, ...(program !== undefined && { program }), ...(isGiven && { isGiven }) }, editedAt);
      added.push(entry);
    } else if (editedAt > (same.editedAt ?? UNDATED)) {
      // The latest version is the one that opens.
      saveWork(same, editedAt);
    }
  }
  return added;
}
