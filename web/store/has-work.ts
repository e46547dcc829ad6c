/** Whether this browser has anything that a work file (work-file.ts) would keep. */
import { listBestScores } from './lab-scores.ts';
import { hasBegunCourse } from './lesson-address.ts';
import { readSetting, readSettingList } from './saved-settings.ts';
import { listAllWork } from './saved-work.ts';
import { listSolvedChallenges, readReachedSteps } from './stored-steps.ts';

export function hasWork(): boolean {
  const lists = [
    readSettingList('lessons'),
    readReachedSteps(),
    listSolvedChallenges(),
    listBestScores(),
    listAllWork(),
  ];
  return hasBegunCourse() || readSetting('warm-up') !== null || lists.some(({ length }) => length > 0);
}
