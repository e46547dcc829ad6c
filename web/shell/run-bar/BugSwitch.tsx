/** Switches a scenario's bugs on and off, at the same moment of the run. */
import type { ReactElement } from 'react';
import { MenuItem, MenuSeparator } from '../../browser/ui/Menu.tsx';
import { SegmentedControl } from '../../browser/ui/Segmented.tsx';
import { huntRequestStore } from '../../run/hunt-request.ts';
import { findLabRun, useLabOfRun } from '../../run/lab-run.ts';
import { showPage } from '../../run/navigate.ts';
import { hasBugsEnabled, setBugsEnabled } from '../../run/bug-toggle.ts';
import { addressOf } from '../../store/route.ts';
import type { State } from '../../store/state.ts';
import { getState, useStore } from '../../store/store.ts';
import { CHANGE_RUN_TEXT, LAB_RUN_TEXT, RUN_BAR_TEXT } from '../../text/run-bar.ts';

/** The first bug that the scenario names. The bugs of a release don't count, because the Release menu switches those. */
export function firstScenarioBug({ run }: Pick<State, 'run'>): string | undefined {
  return run?.release === '' ? run.bugs[0] : undefined;
}

/** The lab whose code the scenario carries. Such code runs as a bug with a name such as `vote@1f6ab03c`. */
function carriedLab(state: Pick<State, 'run' | 'scenario'>): string | undefined {
  return /\bcode["']?\s*:/.test(state.scenario.text) ? /^(.+)@/.exec(firstScenarioBug(state) ?? '')?.[1] : undefined;
}

/** The switch's labels, and the page that explains the bug. In lab 6, the code is a hidden bug and not the student's. */
export function describeBugSwitch(state: Pick<State, 'run' | 'scenario'>) {
  if (typeof state.run?.change === 'string') return { ...CHANGE_RUN_TEXT, page: 'hunt', id: 'change' } as const;
  const lab = carriedLab(state);
  const { withBug, withFix } = lab === undefined || lab === 'find' ? RUN_BAR_TEXT : LAB_RUN_TEXT;
  if (lab === undefined) {
    return { withBug, withFix, about: RUN_BAR_TEXT.aboutBug, page: 'bug', id: firstScenarioBug(state) } as const;
  }

  return {
    withBug,
    withFix,
    about: LAB_RUN_TEXT.back,
    page: 'labs',
    id: findLabRun(state.scenario.text)?.lab ?? lab,
  } as const;
}

export function showAboutBug(): void {
  const { page, id } = describeBugSwitch(getState());
  offerChange();
  showPage(page, id);
}

/** The Hunt page puts the run's change in its editor. */
function offerChange(): void {
  huntRequestStore.set({ change: getState().run?.change ?? null });
}

function useBugSwitch(): ReturnType<typeof describeBugSwitch> {
  return describeBugSwitch({ run: useStore((state) => state.run), scenario: useStore((state) => state.scenario) });
}

/** Until a new run has its address, the link leads to the current one, and the browser would ignore it. */
function returnToLab(lab: string): void {
  if (location.hash === addressOf('labs', lab)) showPage('labs', lab);
}

export function BugSwitch(): ReactElement | null {
  const { withBug, withFix, about, page, id: bug } = useBugSwitch();
  const hasBug = useStore(hasBugsEnabled);
  const lab = useLabOfRun();
  if (bug === undefined) {
    return lab === null ? null : (
      <a className="link" href={addressOf('labs', lab)} onClick={() => returnToLab(lab)}>
        {LAB_RUN_TEXT.back}
      </a>
    );
  }

  const options = [
    { id: 'bug', label: withBug },
    { id: 'fix', label: withFix },
  ];

  return (
    <>
      <SegmentedControl
        label={RUN_BAR_TEXT.version}
        options={options}
        value={hasBug ? 'bug' : 'fix'}
        onChange={(id) => setBugsEnabled(id === 'bug')}
      />
      <a className="link" href={addressOf(page, bug)} onClick={page === 'labs' ? () => returnToLab(bug) : offerChange}>
        {about}
      </a>
    </>
  );
}

/** The same controls as menu items, for phones. */
export function BugMenuItems(): ReactElement | null {
  const { withBug, withFix, about, id: bug } = useBugSwitch();
  const hasBug = useStore(hasBugsEnabled);
  const lab = useLabOfRun();
  if (bug === undefined) {
    return lab === null ? null : (
      <MenuItem icon="out" label={LAB_RUN_TEXT.back} onAction={() => showPage('labs', lab)} />
    );
  }

  return (
    <>
      <MenuSeparator />
      <MenuItem label={withBug} isChecked={hasBug} onAction={() => setBugsEnabled(true)} />
      <MenuItem label={withFix} isChecked={!hasBug} onAction={() => setBugsEnabled(false)} />
      <MenuItem icon="out" label={about} onAction={showAboutBug} />
    </>
  );
}
