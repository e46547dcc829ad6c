/** The header of every page. On a phone, one menu replaces its links and buttons, and those of the run bar. */
import type { ReactElement } from 'react';
import { MenuTrigger } from 'react-aria-components';
import { Button } from '../../browser/ui/Button.tsx';
import { Menu, MenuItem, MenuSection, MenuSeparator, Submenu } from '../../browser/ui/Menu.tsx';
import { showPage, openEditor, showPopup, togglePresentation } from '../../run/navigate.ts';
import { openWorkbench } from '../../run/open-run.ts';
import { SITE_SECTIONS, SiteNav } from '../../site/SiteNav.tsx';
import { chooseTheme, THEMES } from '../../site/theme.ts';
import { hasRunBar } from '../../store/visible-panes.ts';
import type { PageName } from '../../store/route.ts';
import { useStore } from '../../store/store.ts';
import { useTheme } from '../../store/use-theme.ts';
import { HELP_TEXT, PALETTE_SHORTCUT } from '../../text/help.ts';
import { SITE_TEXT, THEME_TEXT } from '../../text/page.ts';
import { PALETTE_TEXT } from '../../text/palette.ts';
import { RUN_BAR_TEXT } from '../../text/run-bar.ts';
import { BugMenuItems } from '../run-bar/BugSwitch.tsx';

const PARENTS: Partial<Record<PageName, PageName>> = {
  recap: 'learn',
  zab: 'learn',
  raft: 'learn',
  practice: 'learn',
  experiment: 'experiments',
  bug: 'bugs',
  compare: 'workbench',
  trace: 'labs',
};

export function SiteHeader(): ReactElement {
  const current = useStore(({ route: { page }, lessonProgress }) =>
    page === 'workbench' && lessonProgress !== null ? 'learn' : (PARENTS[page] ?? page),
  );
  const isNarrow = useStore((state) => state.isNarrow);
  const theme = useTheme();
  return (
    <div className="site-header">
      <SiteNav current={current} onWorkbench={openWorkbench} />
      {isNarrow ? (
        <PhoneMenu />
      ) : (
        <>
          <Button className="site-search" icon="find" onPress={() => showPopup('palette')}>
            {PALETTE_TEXT.prompt} <kbd>{PALETTE_SHORTCUT}</kbd>
          </Button>
          <MenuTrigger>
            <Button variant="plain" icon={theme === 'dark' ? 'sun' : 'moon'} label={THEME_TEXT.title} />
            <Menu title={THEME_TEXT.title} placement="bottom end">
              <ThemeItems />
            </Menu>
          </MenuTrigger>
          <Button variant="plain" icon="help" label={HELP_TEXT.title} keys="?" onPress={() => showPopup('help')} />
        </>
      )}
    </div>
  );
}

function ThemeItems(): ReactElement[] {
  const chosen = useStore((state) => state.theme);
  return THEMES.map((theme) => (
    <MenuItem key={theme} label={THEME_TEXT[theme]} isChecked={theme === chosen} onAction={() => chooseTheme(theme)} />
  ));
}

function PhoneMenu(): ReactElement {
  const hasRun = useStore((state) => hasRunBar(state) && state.run !== null);
  const isScenario = useStore((state) => state.run?.recorded === null);
  return (
    <MenuTrigger>
      <Button variant="plain" className="site-menu" icon="menu" aria-label={SITE_TEXT.menu} />
      <Menu title={SITE_TEXT.menu}>
        <MenuItem icon="find" label={PALETTE_TEXT.prompt} onAction={() => showPopup('palette')} />
        {hasRun && (
          <Submenu icon="play" label={RUN_BAR_TEXT.thisRun} hint={RUN_BAR_TEXT.thisRunHint}>
            <MenuItem icon="code" label={RUN_BAR_TEXT.edit} onAction={openEditor} />
            <MenuItem icon="link" label={RUN_BAR_TEXT.share} onAction={() => showPopup('share')} />
            <MenuItem icon="branch" label={RUN_BAR_TEXT.branches} onAction={() => showPopup('branches')} />
            {isScenario && <MenuItem icon="dice" label={RUN_BAR_TEXT.seed} onAction={() => showPopup('seed')} />}
            {isScenario && <MenuItem icon="flag" label={RUN_BAR_TEXT.release} onAction={() => showPopup('release')} />}
            <MenuItem icon="projector" label={RUN_BAR_TEXT.present} onAction={togglePresentation} />
            <BugMenuItems />
          </Submenu>
        )}
        <MenuSection title={SITE_TEXT.goTo}>
          {SITE_SECTIONS.map((page) => (
            <MenuItem
              key={page}
              label={SITE_TEXT[page]}
              onAction={() => (page === 'workbench' ? openWorkbench() : showPage(page))}
            />
          ))}
        </MenuSection>
        <MenuSeparator />
        <Submenu icon="moon" label={THEME_TEXT.title}>
          <ThemeItems />
        </Submenu>
        <MenuItem icon="help" label={HELP_TEXT.title} onAction={() => showPopup('help')} />
      </Menu>
    </MenuTrigger>
  );
}
