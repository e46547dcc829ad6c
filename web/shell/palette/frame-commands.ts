/** Palette commands for pages, panes, and everything in the run bar. */
import { canRedo, chooseBranch, redo, undo, undoHint } from '../../run/branches.ts';
import { setSelection } from '../../run/select.ts';
import type { PaletteCommand } from '../../run/command.ts';
import { changeSeed, randomSeed } from '../../run/compare.ts';
import { goTo, step } from '../../run/controller.ts';
import { stepNarration } from '../../run/next-step.ts';
import { copyLink } from '../../run/copy-link.ts';
import {
  closeEditor,
  maximize,
  showEvents,
  showInvariants,
  showPage,
  openEditor,
  showPane,
  showPopup,
  showPrompt,
  togglePresentation,
} from '../../run/navigate.ts';
import { openWorkbench } from '../../run/open-run.ts';
import { changeSpeed, togglePlay } from '../../run/play.ts';
import { hasBugsEnabled, setBugsEnabled } from '../../run/bug-toggle.ts';
import { chooseTheme, THEMES } from '../../site/theme.ts';
import { PANE_NAMES, PANES } from '../../store/panes.ts';
import { isRunPlaying } from '../../store/playback.ts';
import { paneExists } from '../../store/visible-panes.ts';
import type { State } from '../../store/state.ts';
import { BRANCH_TEXT, branchTitle } from '../../text/branches.ts';
import { HELP_TEXT } from '../../text/help.ts';
import { WORKBENCH_TEXT, SITE_TEXT, THEME_TEXT } from '../../text/page.ts';
import { COMMAND_LABELS, COMMAND_SUBJECTS } from '../../text/palette.ts';
import { RUN_BAR_TEXT } from '../../text/run-bar.ts';
import { describeBugSwitch, firstScenarioBug, showAboutBug } from '../run-bar/BugSwitch.tsx';

const PAGES = ['learn', 'zab', 'labs', 'experiments', 'bugs', 'hunt', 'incident', 'docs'] as const;

const when = (condition: boolean, command: PaletteCommand): PaletteCommand[] => (condition ? [command] : []);

/** These work on every page. */
export const SITE_COMMANDS: readonly PaletteCommand[] = [
  { group: 'open', icon: 'arrow', label: SITE_TEXT.workbench, hint: COMMAND_LABELS.page, run: openWorkbench },
  ...PAGES.map((page): PaletteCommand => ({
    group: 'open',
    icon: 'arrow',
    label: SITE_TEXT[page],
    hint: COMMAND_LABELS.page,
    run: () => showPage(page),
  })),
  {
    group: 'open',
    icon: 'help',
    label: HELP_TEXT.title,
    hint: HELP_TEXT.contents,
    keywords: COMMAND_SUBJECTS.help,
    keys: '?',
    run: () => showPopup('help'),
  },
  ...THEMES.map((theme): PaletteCommand => ({
    group: 'view',
    icon: 'moon',
    label: COMMAND_LABELS.theme(THEME_TEXT[theme]),
    keywords: COMMAND_SUBJECTS.theme,
    run: () => chooseTheme(theme),
  })),
];

export function playbackCommands(state: State): PaletteCommand[] {
  const isPlaying = isRunPlaying(state);
  const first = state.verdict.violation;
  return [
    {
      group: 'go',
      icon: isPlaying ? 'pause' : 'play',
      label: isPlaying ? COMMAND_LABELS.pause : COMMAND_LABELS.play,
      keywords: COMMAND_SUBJECTS.play,
      keys: COMMAND_LABELS.space,
      run: togglePlay,
    },
    { group: 'go', icon: 'nextKeyEvent', label: COMMAND_LABELS.nextStep, keys: 'N', run: () => stepNarration(1) },
    {
      group: 'go',
      icon: 'previousKeyEvent',
      label: COMMAND_LABELS.previousStep,
      keys: 'P',
      run: () => stepNarration(-1),
    },
    { group: 'go', icon: 'next', label: COMMAND_LABELS.next, keys: '→', run: () => step(1) },
    { group: 'go', icon: 'previous', label: COMMAND_LABELS.previous, keys: '←', run: () => step(-1) },
    { group: 'go', icon: 'start', label: COMMAND_LABELS.start, keywords: COMMAND_SUBJECTS.start, run: () => goTo(0) },
    ...when(first !== null, {
      group: 'go',
      icon: 'bad',
      label: COMMAND_LABELS.violation,
      run: () => goTo(first?.event ?? 0),
    }),
    {
      group: 'go',
      icon: 'plus',
      label: COMMAND_LABELS.faster,
      keywords: COMMAND_SUBJECTS.faster,
      keys: ']',
      run: () => changeSpeed(1),
    },
    {
      group: 'go',
      icon: 'minus',
      label: COMMAND_LABELS.slower,
      keywords: COMMAND_SUBJECTS.slower,
      keys: '[',
      run: () => changeSpeed(-1),
    },
  ];
}

export function runBarCommands(state: State): PaletteCommand[] {
  const { run, branches } = state;
  const last = undoHint(state);
  const isScenario = run?.recorded === null;
  const hasBug = hasBugsEnabled(state);
  return [
    { group: 'run', icon: 'code', label: RUN_BAR_TEXT.edit, keywords: COMMAND_SUBJECTS.edit, run: openEditor },
    ...when(last !== undefined, {
      group: 'run',
      icon: 'undo',
      label: BRANCH_TEXT.undo,
      hint: last ?? '',
      keywords: COMMAND_SUBJECTS.undo,
      keys: BRANCH_TEXT.undoKeys,
      run: undo,
    }),
    ...when(canRedo(state), {
      group: 'run',
      icon: 'redo',
      label: BRANCH_TEXT.redo,
      keys: BRANCH_TEXT.redoKeys,
      run: redo,
    }),
    ...when(firstScenarioBug(state) !== undefined, {
      group: 'run',
      icon: 'again',
      label: hasBug ? COMMAND_LABELS.withFix : COMMAND_LABELS.withBug,
      run: () => setBugsEnabled(!hasBug),
    }),
    ...when(firstScenarioBug(state) !== undefined, {
      group: 'run',
      icon: 'out',
      label: describeBugSwitch(state).about,
      run: showAboutBug,
    }),
    ...when(isScenario, {
      group: 'run',
      icon: 'flag',
      label: COMMAND_LABELS.release,
      keywords: COMMAND_SUBJECTS.release,
      run: () => showPopup('release'),
    }),
    ...when(isScenario, { group: 'run', icon: 'dice', label: COMMAND_LABELS.seed, run: () => showPopup('seed') }),
    ...when(isScenario, {
      group: 'run',
      icon: 'dice',
      label: RUN_BAR_TEXT.randomSeed,
      run: () => changeSeed(randomSeed()),
    }),
    {
      group: 'run',
      icon: 'branch',
      label: BRANCH_TEXT.title,
      hint: COMMAND_LABELS.branchesHint,
      keys: 'B',
      run: () => showPopup('branches'),
    },
    ...branches.branches.flatMap((branch, i) =>
      when(i !== branches.active, {
        group: 'run',
        icon: 'branch',
        label: COMMAND_LABELS.branch(branchTitle(i, branch)),
        run: () => chooseBranch(branch.id),
      }),
    ),
    { group: 'run', icon: 'branch', label: BRANCH_TEXT.compare, keys: 'C', run: () => showPage('compare') },
    {
      group: 'run',
      icon: 'link',
      label: RUN_BAR_TEXT.share,
      hint: COMMAND_LABELS.shareHint,
      keywords: COMMAND_SUBJECTS.share,
      run: () => showPopup('share'),
    },
    { group: 'run', icon: 'link', label: COMMAND_LABELS.copyLink, keys: 'G', run: () => void copyLink() },
  ];
}

export function paneCommands(state: State): PaletteCommand[] {
  const panes = PANE_NAMES.filter((pane) => pane !== 'editor' && pane !== 'timeline' && paneExists(state, pane));
  const nodes = (state.run?.nodes ?? []).flatMap(({ kind, node, name }) =>
    kind === 'server' || kind === 'client' ? [{ kind, node, name }] : [],
  );
  return [
    {
      group: 'view',
      icon: 'projector',
      label: RUN_BAR_TEXT.present,
      keywords: COMMAND_SUBJECTS.present,
      keys: 'F',
      run: togglePresentation,
    },
    ...panes.map((pane): PaletteCommand => ({
      group: 'view',
      icon: 'eye',
      label: COMMAND_LABELS.show(PANES[pane].title),
      run: () => showPane(pane),
    })),
    { group: 'view', icon: 'eye', label: COMMAND_LABELS.show(PANES.events.title), run: () => showEvents() },
    { group: 'view', icon: 'eye', label: COMMAND_LABELS.show(PANES.invariants.title), run: showInvariants },
    {
      group: 'view',
      icon: 'code',
      label: COMMAND_LABELS.prompt,
      keywords: COMMAND_SUBJECTS.prompt,
      keys: 'K',
      run: showPrompt,
    },
    ...panes.map((pane): PaletteCommand => ({
      group: 'view',
      icon: 'max',
      label: WORKBENCH_TEXT.maximize(PANES[pane].title),
      run: () => maximize(pane),
    })),
    ...when(state.maximized !== null, {
      group: 'view',
      icon: 'min',
      label: WORKBENCH_TEXT.restore,
      keys: 'Esc',
      run: () => maximize(null),
    }),
    ...when(state.isEditing, { group: 'view', icon: 'x', label: WORKBENCH_TEXT.closeEditor, run: closeEditor }),
    ...nodes.map(({ kind, node, name }): PaletteCommand => {
      const run = (): void => {
        setSelection({ kind, node });
        showPane('inspect');
      };
      return { group: 'view', icon: 'find', label: COMMAND_LABELS.inspect(name), run };
    }),
  ];
}
