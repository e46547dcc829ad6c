/** The scenario's name. Its menu opens another scenario, from the user's work, the library, or a file. */
import { useEffect, type ReactElement } from 'react';
import { MenuTrigger } from 'react-aria-components';
import { isSuperseded } from '../../../src/scenario/superseded.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { Menu, MenuItem, MenuSection, MenuSeparator, Submenu } from '../../browser/ui/Menu.tsx';
import { libraryScenarios } from '../../run/scenarios.ts';
import { showPopup } from '../../run/navigate.ts';
import { openFromLibrary } from '../../run/open-run.ts';
import { libraryStore, loadLibrary } from '../../run/load-library.ts';
import { useStore } from '../../store/store.ts';
import { PALETTE_SHORTCUT } from '../../text/help.ts';
import { FOLDERS, LIBRARY_TEXT, releaseName, RUN_BAR_TEXT, shortBugTitle } from '../../text/run-bar.ts';
import { FILE_COMMANDS } from '../palette/file-commands.ts';
import { firstScenarioBug } from './BugSwitch.tsx';
import { OwnWork } from './OwnWork.tsx';
import { usePopup } from '../../run/use-popup.ts';

export function TitleMenu(): ReactElement {
  const name = useStore((state) => state.run?.name ?? LIBRARY_TEXT.none);
  return (
    <h1>
      <MenuTrigger {...usePopup('library')}>
        <Button variant="plain" className="run-title" hasMenu>
          <span title={name}>{shortBugTitle(name)}</span>
        </Button>
        <Menu title={LIBRARY_TEXT.title}>
          <MenuItem
            icon="find"
            label={LIBRARY_TEXT.search}
            keys={PALETTE_SHORTCUT}
            onAction={() => showPopup('palette')}
          />
          {FILE_COMMANDS.map(({ label, hint, icon, run }) => (
            <MenuItem key={label} label={label} hint={hint} icon={icon} onAction={run} />
          ))}
          <MenuSeparator />
          <ReleaseItem />
          <OwnWork />
          <Directories />
        </Menu>
      </MenuTrigger>
    </h1>
  );
}

function ReleaseItem(): ReactElement | null {
  const run = useStore((state) => state.run);
  if (run?.recorded !== null) return null;

  // "All fixes" would contradict the switch of the scenario's own bug.
  const hint = firstScenarioBug({ run }) === undefined ? releaseName(run.preset) : undefined;
  return (
    <>
      <MenuItem icon="flag" label={RUN_BAR_TEXT.chooseRelease} hint={hint} onAction={() => showPopup('release')} />
      <MenuSeparator />
    </>
  );
}

function Directories(): ReactElement {
  libraryStore.use();
  useEffect(() => void loadLibrary(), []);
  const open = useStore((state) => state.scenario.id);
  const all = libraryScenarios().filter(({ id, folder }) => !isSuperseded(id) && folder !== 'lessons');
  const folders = [...new Set([...Object.keys(FOLDERS), ...all.map(({ folder }) => folder)])];
  return (
    <MenuSection title={LIBRARY_TEXT.builtIn}>
      {folders.map((folder) => {
        const scenarios = all
          .filter((each) => each.folder === folder)
          .toSorted((a, b) => a.title.localeCompare(b.title, 'en', { numeric: true }));
        return scenarios.length === 0 ? null : (
          <Submenu key={folder} label={FOLDERS[folder] ?? folder} hint={String(scenarios.length)}>
            {scenarios.map(({ id, title }) => (
              <MenuItem key={id} label={title} isChecked={id === open} onAction={() => openFromLibrary(id)} />
            ))}
          </Submenu>
        );
      })}
    </MenuSection>
  );
}
