/** Shows the files that the starter and its scenarios use. They can't be edited, because grading uses the lab's own copies. */
import { useEffect, useRef, useState, type ReactElement } from 'react';
import { assert } from '../../../src/base/assert.ts';
import { renameStarter } from '../../../src/lab/application/files.ts';
import type { LoadedLab } from '../../../src/lab/directory/load.ts';
import type { ApplicationLab } from '../../../src/lab/lab.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { CodeEditor } from '../../panes/code/code-editor.ts';
import { EditorContainer } from '../../panes/editor/Editor.tsx';
import { LABS_TEXT } from '../../text/labs.ts';
import { closeGivenFile, givenFileNames, showGivenFile, useGivenPlace, type GivenPlace } from './given-files.ts';
import { gradeProgram } from './grading.ts';

interface Props {
  readonly lab: LoadedLab & ApplicationLab;
}

export function GivenFiles({ lab }: Props): ReactElement | null {
  const open = useGivenPlace(lab);
  const names = givenFileNames(lab);
  if (names.length === 0) return null;

  return (
    <>
      <p className="actions">
        <span className="muted">{LABS_TEXT.givenFiles}</span>
        {names.map((name) => (
          <Button
            key={name}
            icon="file"
            isOn={name === open?.file}
            onPress={() => (name === open?.file ? closeGivenFile() : showGivenFile(lab, name))}
          >
            {name}
          </Button>
        ))}
      </p>
      {open !== null && <FileViewer key={open.file} lab={lab} place={open} />}
    </>
  );
}

function FileViewer({ lab, place }: Props & { readonly place: GivenPlace }): ReactElement {
  const [editor] = useState(
    () =>
      new CodeEditor(
        () => void gradeProgram(lab),
        () => null,
        place.file,
      ),
  );
  const box = useRef<HTMLDivElement>(null);

  useEffect(() => {
    const { file, line } = place;
    const source = lab.files[file];
    assert(source !== undefined, 'only a file of the lab can be opened');

    editor.show({ name: file, source: renameStarter(lab, source), onChange: null });
    editor.mark([{ line, label: '', title: '', isBad: true }]);
    box.current?.scrollIntoView({ block: 'nearest' });
    editor.reveal(line);
  }, [editor, lab, place]);

  return (
    <div className="lab-given-file" ref={box}>
      <EditorContainer mount={editor.mount} />
    </div>
  );
}
