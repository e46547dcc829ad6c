/** The ways into the course. The home page needs these, but not the rest of the course. */
import { readSetting } from './saved-settings.ts';

export const hasBegunCourse = (): boolean => readSetting('bookmark') !== null || readSetting('course-lab') !== null;

export function lessonAddress(id: string, step = 1): string {
  return step === 1 ? `#s=${id}` : `#s=${id}&step=${step}`;
}
