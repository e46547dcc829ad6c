/** Edits an experiment's scenario, with the completions of the workbench's editor. */
import { isolateHistory } from '@codemirror/commands';
import { yaml } from '@codemirror/lang-yaml';
import { EditorState } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { useCallback, useEffect, useRef, type ReactElement } from 'react';
import { Button } from '../../browser/ui/Button.tsx';
import { COMPLETION_EXTENSION } from '../../panes/editor/completion.ts';
import { downloadBlob } from '../../panes/editor/download.ts';
import { baseExtensions, replaceEditorState } from '../../panes/editor/editor-base.ts';
import { EditorContainer } from '../../panes/editor/Editor.tsx';
import { findTextChange } from '../../panes/editor/text-change.ts';
import { addressOf } from '../../store/route.ts';
import { EXPERIMENT_TEXT } from '../../text/what-if.ts';
import { readExperimentDraft, saveExperimentDraft } from './draft.ts';
import { connectEditor, runEditedText } from './run-experiment.ts';

interface Props {
  readonly id: string;
  readonly text: string;
  readonly error: string | null;
  /** Called once the edited text runs. */
  readonly onRun: () => void;
}

/** Marks a change that a chip or another control made. */
const CONTROL_EVENT = 'control';

export function ExperimentEditor({ id, text, error, onRun }: Props): ReactElement {
  const view = useRef<EditorView | null>(null);
  const latest = useRef({ id, text, onRun });
  /** The text that last went from this editor to a run. */
  const submitted = useRef<string | null>(null);
  useEffect(() => void (latest.current = { id, text, onRun }));

  const run = useCallback(async (): Promise<void> => {
    submitted.current = view.current?.state.doc.toString() ?? null;
    if (submitted.current !== null && (await runEditedText(submitted.current))) latest.current.onRun();
  }, []);

  const createState = useCallback(
    (doc: string): EditorState => {
      const keepDraft = EditorView.updateListener.of(({ transactions, state }) => {
        const isTyped = transactions.some((each) => each.docChanged && !each.isUserEvent(CONTROL_EVENT));
        if (isTyped) saveExperimentDraft(latest.current.id, latest.current.text, state.doc.toString());
      });
      const base = baseExtensions(EXPERIMENT_TEXT.editor, () => void run());
      return EditorState.create({ doc, extensions: [COMPLETION_EXTENSION, base, yaml(), keepDraft] });
    },
    [run],
  );

  const mount = useCallback(
    (root: ShadowRoot) => {
      const doc = readExperimentDraft(latest.current.id) ?? latest.current.text;
      const made = new EditorView({ state: createState(doc), root, parent: root });
      view.current = made;

      const disconnect = connectEditor({
        read: () => made.state.doc.toString(),
        write: (edited) => {
          submitted.current = edited;
          const changes = findTextChange(made.state.doc.toString(), edited);
          made.dispatch({ changes, userEvent: CONTROL_EVENT, annotations: isolateHistory.of('full') });
        },
      });

      return () => {
        disconnect();
        made.destroy();
      };
    },
    [createState],
  );

  // Its own text runs under a new address, and keeps its undo history. Any other address replaces both.
  useEffect(() => {
    const isOwnRun = text === submitted.current;
    submitted.current = null;
    if (view.current === null || isOwnRun) return;

    replaceEditorState(view.current, createState(readExperimentDraft(id) ?? text));
  }, [id, text, createState]);

  const save = (): void =>
    downloadBlob(
      new Blob([view.current?.state.doc.toString() ?? text], { type: 'application/yaml' }),
      'experiment.yaml',
    );

  return (
    <div className="experiment-card experiment-editor">
      <EditorContainer mount={mount} />
      {error !== null && (
        <p className="error experiment-error" role="alert">
          {error}
        </p>
      )}
      <div className="actions">
        <Button variant="primary" onPress={() => void run()}>
          {EXPERIMENT_TEXT.run}
        </Button>
        <Button onPress={save}>{EXPERIMENT_TEXT.save}</Button>
        <p className="muted">
          {EXPERIMENT_TEXT.editorHelp}{' '}
          <a className="link" href={addressOf('docs', 'experiments#write-your-own')}>
            {EXPERIMENT_TEXT.manual}
          </a>
        </p>
      </div>
    </div>
  );
}
