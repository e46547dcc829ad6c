/** Commands that start a run or open a file. The title menu and the palette both offer them. */
import type { PaletteCommand } from '../../run/command.ts';
import { showPage } from '../../run/navigate.ts';
import { restart } from '../../run/open-run.ts';
import { LIBRARY_TEXT } from '../../text/run-bar.ts';
import { openNewApplication } from '../../run/new-application.ts';

const openNew = (): void =>
  void import('../../panes/editor/new-scenario.ts').then(({ openTemplate }) => openTemplate());
const openFile = (): void => void import('../../panes/editor/open-file.ts').then(({ pickFile }) => pickFile());

export const FILE_COMMANDS: readonly PaletteCommand[] = [
  { group: 'run', icon: 'plus', label: LIBRARY_TEXT.newScenario, hint: LIBRARY_TEXT.newScenarioHint, run: openNew },
  {
    group: 'run',
    icon: 'code',
    label: LIBRARY_TEXT.application,
    hint: LIBRARY_TEXT.applicationHint,
    run: () => void openNewApplication(),
  },
  { group: 'run', icon: 'again', label: LIBRARY_TEXT.restart, hint: LIBRARY_TEXT.restartHint, run: restart },
  { group: 'open', icon: 'file', label: LIBRARY_TEXT.file, hint: LIBRARY_TEXT.fileHint, run: openFile },
  {
    group: 'open',
    icon: 'disk',
    label: LIBRARY_TEXT.logs,
    hint: LIBRARY_TEXT.logsHint,
    run: () => showPage('incident'),
  },
];
