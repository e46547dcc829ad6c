/** An application's code: where each process waits, and buttons that run it with the reader's edits. */
import { useEffect, useMemo, type ReactElement } from 'react';
import { mainFileOf } from '../../../src/programs/program.ts';
import { readProgramFiles } from '../../../src/scenario/programs/embed.ts';
import { listSwitches, withOption } from '../../../src/scenario/programs/options.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { Switch } from '../../browser/ui/Switch.tsx';
import { openedRunCount } from '../../run/controller.ts';
import { useQuery } from '../../run/use-query.ts';
import { useStore } from '../../store/store.ts';
import { CODE_TEXT } from '../../text/code.ts';
import { completeClient } from './client-completion.ts';
import { CodeEditor } from './code-editor.ts';
import { applyDrafts, discardDrafts, draftStore, saveProgramDraft } from './drafts.ts';
import { placeMarks } from './line-marks.ts';
import { findBug, replayWithEdits, showStatus, statusStore, stopSearching } from './run-edits.ts';
import type { CodeMark } from '../../worker/code-marks.ts';
import { CodeView, FileMenu, useFocusedFile } from './CodeView.tsx';

const editor = new CodeEditor(() => void replayWithEdits(), completeClient);

export function CodePane(): ReactElement {
  const text = useStore((state) => state.scenario.text);
  const { drafts } = draftStore.use();
  const files = useMemo(() => readProgramFiles(text), [text]);
  const edited = useMemo(() => applyDrafts(files, drafts), [files, drafts]);
  const { message, error } = useStatus();
  const marks = useQuery('codeMarks', null);
  const step = useStore(({ explanation, cursor }) => explanation?.steps.find(({ event }) => event === cursor.event)?.place);
  const focus = error ?? step ?? marks?.find(({ isViolation }) => isViolation) ?? null;
  const [wanted, chooseFile] = useFocusedFile(focus);
  const file = Object.hasOwn(files, wanted) ? wanted : mainFileOf(files);
  const [original = '', source = ''] = [files[file], edited[file]];
  const inFile = useMemo(() => (marks ?? []).filter((mark) => mark.file === file), [marks, file]);
  const focusedLine = focus?.file === file ? focus.line : 0;

  const shown = useMemo(() => {
    const onChange = (changed: string): void => {
      saveProgramDraft(file, original, changed);
      if (statusStore.get().error !== null) showStatus('');
    };
    return { name: file, source, onChange };
  }, [file, original, source]);
  const lineMarks = useMemo(
    () =>
      error?.file === file ? [{ line: error.line, label: '', title: error.message, isBad: true }] : placeMarks(inFile, original, source),
    [inFile, error, file, original, source],
  );
  useEffect(() => editor.reveal(focusedLine), [focusedLine]);

  const isEdited = Object.keys(files).some((name) => files[name] !== edited[name]);
  return (
    <div className="code-pane">
      <div className="code-tools">
        <FileMenu names={Object.keys(files)} file={file} onChoose={chooseFile} />
        <OptionSwitches text={text} />
        <FindBugButton />
      </div>
      <WaitingList marks={inFile} original={original} source={source} />
      <CodeView
        {...{ editor, message, isEdited }}
        file={shown}
        marks={lineMarks}
        problem={error === null ? '' : CODE_TEXT.error(error.file, error.line, error.message)}
        onDiscard={() => discardDrafts(files)}
      />
    </div>
  );
}

/** "No violation so far" stops being true when playback reaches one, and every message does when another run opens. */
function useStatus(): Pick<ReturnType<typeof statusStore.get>, 'message' | 'error'> {
  const status = statusStore.use();
  const isCurrent = useStore(({ light }) => status.run === openedRunCount() && status.isViolated === (light.first !== null));
  return isCurrent ? status : { message: '', error: null };
}

function OptionSwitches({ text }: { readonly text: string }): ReactElement[] {
  return useMemo(() => listSwitches(text), [text]).map(({ name, isOn }) => (
    <Switch key={name} className="btn" isSelected={isOn} onChange={(on) => void replayWithEdits(withOption(text, name, String(on)))}>
      {name}
    </Switch>
  ));
}

interface WaitingListProps {
  readonly marks: readonly CodeMark[];
  readonly original: string;
  readonly source: string;
}

/** Most marked lines are out of view, so each has a button that scrolls to it. */
function WaitingList({ marks, original, source }: WaitingListProps): ReactElement {
  const waiting = marks.filter(({ isViolation }) => !isViolation);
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

function FindBugButton(): ReactElement {
  const isSearching = statusStore.use().stopSearch !== null;
  return (
    <Button icon={isSearching ? 'x' : 'find'} onPress={() => (isSearching ? stopSearching() : void findBug())}>
      {isSearching ? CODE_TEXT.stop : CODE_TEXT.find}
    </Button>
  );
}
