/** Saves the user's work to a file, and opens such a file. */
import { parseWorkFile } from '../../../src/lab/work-file.ts';
import { WORK_FILE_NAME } from '../../../src/lab/work-file-format.ts';
import { notify } from '../../run/notify.ts';
import { formatWorkFile, mergeWorkFile } from '../../store/work-file.ts';
import { FILE_ERROR_TEXT } from '../../text/editor.ts';
import { WORK_FILE_TEXT } from '../../text/work-file.ts';
import { downloadBlob } from './download.ts';

export function downloadWork(): void {
  downloadBlob(new Blob([formatWorkFile()], { type: 'application/json' }), WORK_FILE_NAME);
}

export function openWork(text: string, name: string): void {
  const notice = { id: 'file', of: 'page', offers: [] } as const;
  const parsed = parseWorkFile(text);
  if ('problem' in parsed) {
    return notify({
      ...notice,
      kind: 'warning',
      title: FILE_ERROR_TEXT.title,
      text: WORK_FILE_TEXT.refused(name, parsed),
    });
  }

  const added = mergeWorkFile(parsed.work);
  notify({ ...notice, kind: 'info', title: WORK_FILE_TEXT.opened, text: WORK_FILE_TEXT.added(added) });
}
