/** Takes the reader's progress, lab code, and drafts to another browser. */
import type { ReactElement } from 'react';
import { hasWork } from '../../store/has-work.ts';
import { WORK_FILE_TEXT } from '../../text/work-file.ts';

export function WorkFileButtons(): ReactElement {
  return (
    <>
      {hasWork() && (
        <button type="button" className="link" onClick={() => void saveWorkFile()}>
          {WORK_FILE_TEXT.save}
        </button>
      )}
      <button type="button" className="link" onClick={() => void pickWorkFile()}>
        {WORK_FILE_TEXT.open}
      </button>
    </>
  );
}

async function saveWorkFile(): Promise<void> {
  (await import('../../panes/editor/carry-work.ts')).downloadWork();
}

async function pickWorkFile(): Promise<void> {
  (await import('../../panes/editor/open-file.ts')).pickWorkFile();
}
