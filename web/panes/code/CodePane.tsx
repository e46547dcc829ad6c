/** An application's code: where each process waits, and buttons that run it with the reader's edits. */
import { useEffect, useMemo, useState, type ReactElement } from 'react';
import { mainFileOf, type ProgramFiles } from '../../../src/programs/program.ts';
import { readProgramFiles, withEditedFiles } from '../../../src/scenario/programs/embed.ts';
import { Icon } from '../../browser/icons.tsx';
import { StartStopButtons } from '../../browser/ui/StartStopButtons.tsx';
import { useQuery } from '../../run/use-query.ts';
import { useStepLine } from './step-line.ts';
import { useStore } from '../../store/store.ts';
import { CODE_TEXT } from '../../text/code.ts';
import { completeClient } from './client-completion.ts';
import { CodeEditor } from './code-editor.ts';
import { editDraft, revertDraft, useDraft } from '../editor/draft.ts';
import { placeMarks, withStepMark } from './line-marks.ts';
import { findBug, replayWithEdits, showStatus, statusStore, verdictOf } from './run-edits.ts';
import type { CodeMark } from '../../worker/code-marks.ts';
import { CodeView, FileMenu, useFocusedFile } from './CodeView.tsx';
import { HELPERS_FILE, HELPERS_SOURCE } from '../../../src/library/sandbox/package-files.ts';
import { normalizeSource } from '../../../src/programs/files.ts';
import { MenuItem, MenuSeparator } from '../../browser/ui/Menu.tsx';
import { ScenarioSync } from '../editor/ScenarioSync.tsx';
import { NewFileForm } from './NewFileForm.tsx';

const editor = new CodeEditor(() => void replayWithEdits(), completeClient);

export function CodePane(): ReactElement {
  const { isEdited, files, edited, isReadable } = useFiles();
  const [isAdding, setAdding] = useState(false);
  const { message, error } = useStatus();
  const marks = useQuery('codeMarks', null);
  const step = useStore(
    ({ explanation, cursor }) => explanation?.steps.find(({ event }) => event === cursor.event)?.place,
  );
  const acted = useStepLine();
  const focus = error ?? step ?? marks?.find(({ isViolation }) => isViolation) ?? (isEdited ? null : acted);
  const [wanted, chooseFile] = useFocusedFile(focus);
  const file = Object.hasOwn(edited, wanted) ? wanted : mainFileOf(edited);
  const [original = '', source = ''] = [files[file], edited[file]];
  const inFile = useMemo(() => (marks ?? []).filter((mark) => mark.file === file), [marks, file]);
  const focusedLine = focus?.file === file ? focus.line : 0;
  const stepLine = focus === acted ? focusedLine : 0;

  const shown = useMemo(() => {
    const onChange = (changed: string): void => {
      editDraft((draft) => withEditedFiles(draft, { [file]: normalizeSource(changed) }));
    };
    return { name: file, source, onChange: isReadable && file !== HELPERS_FILE ? onChange : null };
  }, [file, isReadable, source]);

  const lineMarks = useMemo(
    () =>
      error?.file === file
        ? [{ line: error.line, label: '', title: error.message, isBad: true }]
        : withStepMark(placeMarks(inFile, original, source), stepLine),
    [inFile, error, file, original, source, stepLine],
  );

  useEffect(() => editor.reveal(focusedLine), [focusedLine]);

  const warning = marks?.find((mark) => mark.warning !== undefined)?.warning ?? '';
  const problem = isEdited && !isReadable ? CODE_TEXT.unreadable : '';
  const closeForm = (added: string | null): void => {
    setAdding(false);
    chooseFile(added ?? file);
  };

  return (
    <div className="code-pane">
      <div className="code-tools">
        <FileMenu names={Object.keys(edited)} file={file} onChoose={chooseFile}>
          <MenuSeparator />
          <MenuItem icon="plus" label={CODE_TEXT.addFile} onAction={() => setAdding(true)} />
        </FileMenu>
        <FindBugButtons />
      </div>
      {isAdding && <NewFileForm taken={Object.keys(edited)} onClose={closeForm} />}
      <WaitingList marks={inFile} original={original} source={source} />
      <CodeView
        {...{ editor, isEdited }}
        message={file === HELPERS_FILE ? CODE_TEXT.helpers : `${message} ${warning}`.trim()}
        file={shown}
        marks={lineMarks}
        problem={error === null ? problem : CODE_TEXT.error(error.file, error.line, error.message)}
        onDiscard={() => (revertDraft(), showStatus(''))}
      />
      <ScenarioSync />
    </div>
  );
}

/** The files that are running, and those in the draft. While the draft's YAML is broken, the running ones stand in. */
function useFiles() {
  const running = useStore((state) => state.scenario.text);
  const { text, ran } = useDraft();
  const files = useMemo(() => listFiles(running), [running]);
  const drafted = useMemo(() => listFiles(text), [text]);
  const isReadable = mainFileOf(drafted) !== HELPERS_FILE;
  return { files, isReadable, edited: isReadable ? drafted : files, isEdited: text !== ran };
}

function listFiles(text: string): ProgramFiles {
  return { ...readProgramFiles(text), [HELPERS_FILE]: HELPERS_SOURCE };
}

/**
 * "No violation so far" stops being true when playback reaches one, and every message does when another run opens. An
 * error may be fixed by any edit.
 */
function useStatus(): Pick<ReturnType<typeof statusStore.get>, 'message' | 'error'> {
  const status = statusStore.use();
  const isCurrent = useStore((state) => status.run === state.run && status.verdict === verdictOf(state));
  const { text } = useDraft();
  if (!isCurrent) return { message: '', error: null };

  return { message: status.message, error: status.draft === text ? status.error : null };
}

interface WaitingListProps {
  readonly marks: readonly CodeMark[];
  readonly original: string;
  readonly source: string;
}

/** Most marked lines are out of view, so each has a button that scrolls to it. */
function WaitingList({ marks, original, source }: WaitingListProps): ReactElement {
  const waiting = marks.filter(({ isViolation, warning }) => !isViolation && warning === undefined);
  return (
    <div className="code-waiting">
      {CODE_TEXT.waiting(waiting.length > 0)}
      {placeMarks(waiting, original, source).map(({ line, label }) => (
        <button key={label} type="button" disabled={line === 0} onClick={() => editor.reveal(line)}>
          {CODE_TEXT.waitsAt(label, line)}
        </button>
      ))}
    </div>
  );
}

function FindBugButtons(): ReactElement {
  const { search } = statusStore.use();
  return (
    <StartStopButtons isRunning={search !== null} onStart={() => void findBug()} onStop={() => search?.giveUp()}>
      <Icon name="find" />
      {CODE_TEXT.find}
    </StartStopButtons>
  );
}
