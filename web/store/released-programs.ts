/** Moves the code that 0.7 and earlier stored for labs, and for the change to Zab, into the user's work. */
import { listSettings, readSetting, removeSetting } from './saved-settings.ts';
import { listWork, makeWorkId, readWork, saveWork, UNDATED } from './saved-work.ts';

/**
 * `discarded-` is the code that Start over replaced. `given-` is the last code from a link, which only tells that from
 * the user's own.
 */
const RELEASED_SETTING = /^(discarded-)?lab-(.+)$/s;

/** A text that can't be migrated also stays where it is. */
export function migrateReleasedPrograms(): void {
  for (const setting of listSettings()) {
    const [, discarded, program] = RELEASED_SETTING.exec(setting) ?? [];
    const text = program === undefined ? null : readSetting(setting);
    if (program === undefined || text === null) continue;

    const isCurrent = discarded === undefined;
    const isGiven =
      isCurrent && text === readSetting(`given-lab-${program}`) && text !== readSetting(`discarded-lab-${program}`);
    const same = listWork(program).find((each) => each.text === text);
    const entry = same ?? { id: makeWorkId(), text, program, ...(isGiven && { isGiven }) };
    saveWork(entry, Math.max(same?.editedAt ?? -Infinity, isCurrent ? UNDATED : UNDATED - 1));
    if (readWork(entry.id)?.problem !== null) continue;

    removeSetting(setting);
    if (isCurrent) removeSetting(`given-lab-${program}`);
  }
}
