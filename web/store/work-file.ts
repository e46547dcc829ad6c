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
  readonly lessons: number;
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
  const lessons = mergeProgress(work);
  const scores = mergeScores(work);
  const added = mergeEntries(work);

  requestPersistentStorage();
  workStore.set({});

  const programs = added.filter(({ program }) => program !== undefined).length;
  return { lessons, scores, programs, drafts: added.length - programs };
}

/** Returns the number of newly finished lessons. */
function mergeProgress({ hasWarmedUp, finishedLessons, bookmark, reachedSteps, solvedChallenges }: WorkFile): number {
  const before = readSettingList('lessons').length;
  for (const lesson of finishedLessons) addToSetting('lessons', lesson);
  for (const reached of reachedSteps) saveReachedStep(reached);
  for (const solved of solvedChallenges) saveChallenge(solved.id, solved.step);
  if (hasWarmedUp) saveSetting('warm-up', 'done');

  if (bookmark !== null) {
    saveReachedStep(bookmark);
    if (readSetting('bookmark') === null) saveBookmark(bookmark);
  }

  return readSettingList('lessons').length - before;
}

function mergeScores({ scores }: WorkFile): number {
  const better = scores.filter(({ lab, points, of }) => {
    const best = readBestScore(lab);
    return points <= of && (best === null || points / of > best.points / best.of);
  });

  for (const { lab, ...score } of better) saveScore(lab, score);
  return better.length;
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
