/** Where the reader left the course for a pitfall. The tab keeps it, so it survives a reload and further pitfalls. */
import { lessonNumber } from '../../../src/lab/course.ts';
import { isPitfall } from '../../../src/scenario/pitfall.ts';
import { writeFragment } from '../../../src/scenario/share/fragment.ts';
import { readTabStorage, writeTabStorage } from '../../browser/tab-storage.ts';
import { currentLink } from '../../run/current-link.ts';
import { addressOf } from '../../store/route.ts';
import { currentCourse } from '../../store/site-course.ts';
import { getState } from '../../store/store.ts';
import { GUIDE_TEXT } from '../../text/guide.ts';

interface PitfallOrigin {
  readonly address: string;
  readonly label: string;
}

const STORAGE_NAME = 'pitfall-origin';

/** Returns the way back from a pitfall. It's the list of lessons for a reader who came from elsewhere. */
export function readPitfallOrigin(): PitfallOrigin {
  return readTabStorage(STORAGE_NAME, { address: addressOf('learn'), label: GUIDE_TEXT.course });
}

export function leaveRecapAt(place: string): void {
  writeTabStorage(STORAGE_NAME, { address: addressOf('recap', place), label: GUIDE_TEXT.backToRecap });
}

/** Saves the shown step with the reader's answers and actions. The address bar may not have them yet. */
export async function leaveStep(): Promise<void> {
  const { scenario, lessonProgress } = getState();
  if (lessonProgress === null || isPitfall(scenario.id)) return;

  const label = GUIDE_TEXT.backToStep(lessonNumber(currentCourse(), scenario.id), lessonProgress.beat + 1);
  writeTabStorage(STORAGE_NAME, { address: await writeFragment(currentLink()), label });
}
