/** Says that the browser has other versions of a lab's code or of the change to Zab, and opens or deletes them. */
import type { ReactElement } from 'react';
import { MenuTrigger } from 'react-aria-components';
import { Button } from '../../browser/ui/Button.tsx';
import { Menu, MenuItem, MenuSeparator, Submenu } from '../../browser/ui/Menu.tsx';
import {
  deleteVersion,
  hasNewerVersion,
  listOtherVersions,
  loadProgram,
  type StoredProgram,
} from '../../store/saved-program.ts';
import { workStore, type Work } from '../../store/saved-work.ts';
import { VERSIONS_TEXT, WORK_TEXT } from '../../text/own-work.ts';
import { openVersion } from './stored-program.ts';
import './program-versions.css';

export function ProgramVersions({ program }: { readonly program: StoredProgram }): ReactElement | null {
  workStore.use();
  const versions = listOtherVersions(program);
  if (versions.length === 0) return null;

  const label = ({ text }: Work): string => VERSIONS_TEXT.label(text, loadProgram(program));
  const listItems = (onAction: (version: Work) => void): ReactElement[] =>
    versions.map((each) => (
      <MenuItem key={each.id} label={label(each)} hint={WORK_TEXT.hint(each)} onAction={() => onAction(each)} />
    ));

  const confirmAndDelete = (version: Work): void => {
    if (confirm(WORK_TEXT.confirmDeletion(label(version), WORK_TEXT.hint(version)))) {
      deleteVersion(program.name, version.text);
    }
  };

  return (
    <div className="program-versions">
      <output className="gap">
        {hasNewerVersion(program) ? <b>{VERSIONS_TEXT.newer}</b> : VERSIONS_TEXT.kept(versions.length)}
      </output>
      <MenuTrigger>
        <Button hasMenu>{VERSIONS_TEXT.title}</Button>
        <Menu title={VERSIONS_TEXT.title}>
          {listItems(({ text }) => openVersion(program, text))}
          <MenuSeparator />
          <Submenu label={WORK_TEXT.delete}>{listItems(confirmAndDelete)}</Submenu>
        </Menu>
      </MenuTrigger>
    </div>
  );
}
