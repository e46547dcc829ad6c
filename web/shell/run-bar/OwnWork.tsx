/** The title menu's list of the scenarios and applications that the user has edited. */
import type { ReactElement } from 'react';
import { MenuItem, MenuSection, MenuSeparator, Submenu } from '../../browser/ui/Menu.tsx';
import { confirmAndDeleteWork, openWork } from '../../run/own-work.ts';
import { listWork, workStore, type Work } from '../../store/saved-work.ts';
import { WORK_TEXT } from '../../text/own-work.ts';

/** More would push the built-in scenarios out of a laptop's window. */
const RECENT_MAX = 3;

export function OwnWork(): ReactElement | null {
  workStore.use();
  const all = listWork();
  if (all.length === 0) return null;

  const older = all.slice(RECENT_MAX);
  return (
    <>
      <MenuSection title={WORK_TEXT.title}>
        {listItems(all.slice(0, RECENT_MAX), open)}
        {older.length > 0 && (
          <Submenu label={WORK_TEXT.older} hint={String(older.length)}>
            {listItems(older, open)}
          </Submenu>
        )}
        <Submenu label={WORK_TEXT.delete}>{listItems(all, confirmAndDeleteWork)}</Submenu>
      </MenuSection>
      <MenuSeparator />
    </>
  );
}

function listItems(list: readonly Work[], onAction: (work: Work) => void): ReactElement[] {
  return list.map((work) => (
    <MenuItem key={work.id} label={WORK_TEXT.label(work)} hint={WORK_TEXT.hint(work)} onAction={() => onAction(work)} />
  ));
}

function open({ id, text, editedAt }: Work): void {
  if (editedAt !== null) void openWork(id);
  else {
    void import('../../panes/editor/download.ts').then(({ downloadBlob }) =>
      downloadBlob(new Blob([text]), WORK_TEXT.damagedFile),
    );
  }
}
