/** The menu of releases, grouped by release line. */
import type { ReactElement } from 'react';
import { presetMutations, RELEASE_PRESETS } from '../../../src/mutations/presets.ts';
import { isRelease } from '../../../src/mutations/releases.ts';
import { Menu, MenuItem, MenuSeparator, Submenu } from '../../browser/ui/Menu.tsx';
import { changeRelease } from '../../run/bug-toggle.ts';
import { RUN_BAR_TEXT, bugCountText, releaseName } from '../../text/run-bar.ts';

const RELEASES = RELEASE_PRESETS.filter(isRelease).toReversed();
const lineOf = (release: string): string => release.replace(/\d+$/, 'x');

export function ReleaseMenuItems({ current }: { readonly current: string }): ReactElement {
  const item = (preset: string): ReactElement => (
    <MenuItem
      key={preset}
      label={releaseName(preset)}
      hint={bugCountText(presetMutations(preset)?.length ?? 0)}
      isChecked={preset === current}
      onAction={() => changeRelease(preset)}
    />
  );
  return (
    <Menu title={RUN_BAR_TEXT.release}>
      {RELEASE_PRESETS.filter((preset) => !RELEASES.includes(preset)).map(item)}
      <MenuSeparator />
      {[...new Set(RELEASES.map(lineOf))].map((line) => (
        <Submenu key={line} label={line} isChecked={line === lineOf(current)}>
          {RELEASES.filter((release) => lineOf(release) === line).map(item)}
        </Submenu>
      ))}
    </Menu>
  );
}
