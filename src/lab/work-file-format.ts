/** Recognizes a file of saved work without loading its reader. */

export const WORK_FILE_FORMAT = 'zablab-work';
export const WORK_FILE_NAME = `${WORK_FILE_FORMAT}.json`;

export function isWorkFile(name: string, beginning: string): boolean {
  return (name.startsWith(WORK_FILE_FORMAT) && name.endsWith('.json')) || beginning.includes(`"${WORK_FILE_FORMAT}"`);
}
