/** The student's code, with the line behind Story's present row. In a live run, it edits the lab's program. */
import { useEffect, useEffectEvent, useMemo, type ReactElement } from 'react';
import type { StoryRow } from '../../../src/lab/trace/story/rows.ts';
import type { SourceLine } from '../../../src/programs/program.ts';
import { CodeEditor } from '../../panes/code/code-editor.ts';
import { CodeView, FileMenu, useFocusedFile } from '../../panes/code/CodeView.tsx';
import { followLine } from '../../panes/code/line-marks.ts';
import type { TracedRun } from '../../run/lab-trace/indexed-trace.ts';
import { liveStore, pause, replayWithEdits } from '../../run/lab-trace/live.ts';
import { traceViewerStore } from '../../run/lab-trace/store.ts';
import { presentRow } from '../../run/lab-trace/story-level.ts';
import { countProgramSwitches, readProgram, saveProgram } from '../../store/saved-program.ts';
import { workStore } from '../../store/saved-work.ts';
import { CODE_TEXT } from '../../text/code.ts';
import { LABS_TEXT } from '../../text/labs.ts';
import { actionText, TRACE_TEXT } from '../../text/trace.ts';
import { CitedLines } from './CitedLines.tsx';

type LabeledLine = SourceLine & { readonly label: string };

/** A saved trace's code, another lab's, or another version's must stay out of the undo history of the student's own. */
const editors = new Map<string, CodeEditor>();

export function TraceCode({ run }: { readonly run: TracedRun }): ReactElement {
  const { event, playhead, focus, isPlaying } = traceViewerStore.use();
  const { setup, message, problem } = liveStore.use();
  workStore.use();
  const lab = setup?.lab ?? null;
  const editor = editorFor(lab);
  const present = useMemo(
    () => (isPlaying ? null : presentRow(run, { event, playhead })),
    [run, event, playhead, isPlaying],
  );

  const lines = useMemo(() => (present === null ? [] : linesOfRow(run, present)), [run, present]);
  const citation = present?.citation ?? null;
  const showsCitation = citation !== null && (focus === null || focus.label === citation.deed);
  const error = lineInError(problem);
  const chosen = error ?? focus;
  const [wanted, chooseFile] = useFocusedFile(chosen ?? lines.at(-1) ?? null);
  const { sources = [] } = run;
  const [name = '', original = ''] = sources.find(([each]) => each === wanted) ?? sources[0] ?? [];
  const source = (lab === null ? null : readProgram(lab)) ?? original;
  const file = useMemo(
    () => ({ name, source, onChange: lab === null ? null : (text: string) => edit(lab, source, text) }),
    [name, source, lab],
  );

  const currentLine = (place: SourceLine | null): number => {
    if (place?.file !== name) return 0;
    return error !== null ? place.line : followLine(original.split('\n'), source.split('\n'), place.line);
  };

  const marked = chosen === null ? lines : [chosen];
  const marks = marked.map((each) => ({
    line: currentLine(each),
    label: '',
    title: each.label,
    isBad: each === error,
  }));

  // Typing moves the lines, and mustn't scroll the editor.
  const reveal = useEffectEvent((place: SourceLine | null) => editor.reveal(currentLine(place)));
  useEffect(() => reveal(focus ?? lines.at(-1) ?? null), [focus, lines]);
  useEffect(() => reveal(lineInError(problem)), [problem]);
  return (
    <div className="code-pane">
      {sources.length > 1 && (
        <div className="code-tools">
          <FileMenu names={sources.map(([each]) => each)} file={name} onChoose={chooseFile} />
        </div>
      )}
      {showsCitation ? (
        <CitedLines run={run} citation={citation} />
      ) : (
        <div className="code-waiting">
          {focus === null && lines.length === 0 && TRACE_TEXT.noLines}
          {(focus === null || lines.includes(focus) ? lines : [focus]).map((each) => (
            <button
              key={`${each.file}:${each.line}`}
              type="button"
              onClick={() => traceViewerStore.set({ focus: each })}
            >
              {CODE_TEXT.waitsAt(each.label, each.file === name ? currentLine(each) : each.line)}
            </button>
          ))}
        </div>
      )}
      <CodeView
        {...{ editor, file, marks, problem, message }}
        isEdited={source !== original}
        onDiscard={() => file.onChange?.(original)}
      />
    </div>
  );
}

function editorFor(lab: string | null): CodeEditor {
  const key = lab === null ? '' : `${lab} ${countProgramSwitches()}`;
  const editor = editors.get(key) ?? new CodeEditor(replayWithEdits, () => null, LABS_TEXT.editor);
  editors.set(key, editor);
  return editor;
}

function edit(lab: string, before: string, source: string): void {
  if (source === before) return;
  pause();
  saveProgram(lab, source);
  liveStore.set({ message: '', problem: '' });
}

/** Returns the line that the row cites, or else those of its event's actions. */
function linesOfRow({ events, violation, steps }: TracedRun, { event, citation }: StoryRow): LabeledLine[] {
  if (citation !== null) return [{ ...citation.line, label: citation.deed }];

  const thrown = event === steps.at(-1) && violation?.rule === 'I/O protocol' ? lineInError(violation.text) : null;
  if (thrown !== null) return [thrown];

  // Timers come first, because the pane scrolls to the last line, and they rarely matter.
  const actions =
    events[event - 1]?.actions.toSorted((a, b) => Number(b.do === 'timer') - Number(a.do === 'timer')) ?? [];
  const lines = actions.flatMap(
    (action) => action.lines?.slice(0, 1).map((place) => ({ ...place, label: actionText(action) })) ?? [],
  );
  return [...new Map(lines.map((each) => [`${each.file}:${each.line}`, each])).values()];
}

function lineInError(text: string): LabeledLine | null {
  const [, file, line] = /\b(\w+\.[jt]s):(\d+)/.exec(text) ?? [];
  return file === undefined ? null : { file, line: Number(line), label: TRACE_TEXT.error };
}
