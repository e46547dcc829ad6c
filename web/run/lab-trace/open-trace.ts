/** Opens a trace on its page, or says what's wrong with it. */
import { readTrace } from '../../../src/lab/trace/read.ts';
import { InputError } from '../../../src/scenario/input-error.ts';
import { showPage } from '../navigate.ts';
import { dismiss, notify } from '../notify.ts';
import { FILE_ERROR_TEXT } from '../../text/editor.ts';
import { indexTrace } from './indexed-trace.ts';
import { showTracedRun } from './store.ts';
import { closeLiveRun } from './live.ts';

export function openTrace(text: string, file: string): void {
  try {
    showTracedRun(indexTrace(readTrace(text, file), file));
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return notify({
      id: 'file',
      of: 'page',
      kind: 'warning',
      title: FILE_ERROR_TEXT.title,
      text: error.message,
      offers: [],
    });
  }
  closeLiveRun();
  dismiss('file');
  showPage('trace');
}
