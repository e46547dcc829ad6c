/** Edits an experiment's scenario, with the completions of the workbench's editor. */
import { yaml } from '@codemirror/lang-yaml';
import { EditorState } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { useCallback, useEffect, useRef, type ReactElement } from 'react';
import { Button } from '../../browser/ui/Button.tsx';
import { COMPLETION_EXTENSION } from '../../panes/editor/completion.ts';
import { downloadBlob } from '../../panes/editor/download.ts';
import { baseExtensions } from '../../panes/editor/editor-base.ts';
import { EditorContainer } from '../../panes/editor/Editor.tsx';
import { addressOf } from '../../store/route.ts';
import { EXPERIMENT_TEXT } from '../../text/what-if.ts';
import { markExperimentAsRun, readExperimentDraft, saveExperimentDraft } from './draft.ts';
import { changeExperiment } from './run-experiment.ts';

interface Props {
  readonly id: string;
  readonly text: string;
  readonly error: string | null;
  /** Called once the edited text runs. */
  readonly onRun: () => void;
}

export function ExperimentEditor({ id, text, error, onRun }: Props): ReactElement {
  const view = useRef<EditorView | null>(null);
  const afterRun = useRef(onRun);
  useEffect(() => void (afterRun.current = onRun));
  const run = useCallback(async (): Promise<void> => {
    const edited = view.current?.state.doc.toString();
    if (edited === undefined || !(await changeExperiment(edited))) return;
    await markExperimentAsRun(id, edited);
    afterRun.current();
  }, [id]);

  const mount = useCallback(
    (root: ShadowRoot) => {
      const keepDraft = EditorView.updateListener.of(({ docChanged, state }) => {
        if (docChanged) saveExperimentDraft(id, text, state.doc.toString());
      });
      const extensions = [
        COMPLETION_EXTENSION,
        baseExtensions(EXPERIMENT_TEXT.editor, () => void run()),
        yaml(),
        keepDraft,
      ];

      const made = new EditorView({
        state: EditorState.create({ doc: readExperimentDraft(id) ?? text, extensions }),
        root,
        parent: root,
      });

      view.current = made;
      return () => made.destroy();
    },
    [id, text, run],
  );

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
