/** Shows a lab's public scenarios and source files. They can't be edited, because grading uses the lab's own copies. */
import { useEffect, useRef, useState, type ReactElement } from 'react';
import { MenuTrigger } from 'react-aria-components';
import { assert } from '../../../src/base/assert.ts';
import { renameStarter } from '../../../src/lab/application/files.ts';
import { scenarioFiles } from '../../../src/lab/directory/define.ts';
import type { LoadedLab } from '../../../src/lab/directory/load.ts';
import { isApplicationLab } from '../../../src/lab/lab.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { Menu, MenuItem } from '../../browser/ui/Menu.tsx';
import { CodeEditor } from '../../panes/code/code-editor.ts';
import { EditorContainer } from '../../panes/editor/Editor.tsx';
import { LABS_TEXT } from '../../text/labs.ts';
import { closeGivenFile, givenFileNames, showGivenFile, useGivenPlace, type GivenPlace } from './given-files.ts';
import { gradeProgram } from './grading.ts';

interface Props {
  readonly lab: LoadedLab;
}

export function GivenFiles({ lab }: Props): ReactElement | null {
  const open = useGivenPlace(lab);
  const sources = givenFileNames(lab);
  const scenarios = scenarioFiles(lab.files, 'public').map(({ file }) => file);
  if (sources.length + scenarios.length === 0) return null;

  // Scenarios have long names, so only the open one gets a button.
  const names = [...sources, ...scenarios.filter((name) => name === open?.file)];
  return (
    <>
      <p className="actions">
        <span className="muted">{LABS_TEXT.givenFiles}</span>
        {scenarios.length > 0 && (
          <MenuTrigger>
            <Button hasMenu>{LABS_TEXT.givenScenarios}</Button>
            <Menu title={LABS_TEXT.givenScenarios}>
              {scenarios.map((name) => (
                <MenuItem key={name} label={name} onAction={() => showGivenFile(lab, name)} />
              ))}
            </Menu>
          </MenuTrigger>
        )}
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

    editor.show({ name: file, source: isApplicationLab(lab) ? renameStarter(lab, source) : source, onChange: null });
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
