/** Shows and dismisses notices about the page and the run. */
import { castDraft } from 'immer';
import type { Notice } from '../store/state.ts';
import { update } from '../store/store.ts';
import { ACTION_FAILED_TITLE } from '../text/notices.ts';

export function notify(notice: Notice): void {
  update((draft) => {
    draft.notices = [
      ...draft.notices.filter(({ id, kind }) => id !== notice.id && kind !== 'confirmation'),
      castDraft(notice),
    ].slice(-4);
  });
}

export function dismiss(id: string): void {
  update((draft) => {
    draft.notices = draft.notices.filter((notice) => notice.id !== id);
  });
}

export function notifyActionFailed(text: string): void {
  notify({ id: 'act', of: 'branch', kind: 'info', title: ACTION_FAILED_TITLE, text, offers: [] });
}
