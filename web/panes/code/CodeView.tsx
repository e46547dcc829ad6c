/**
 * The parts of the Code pane that applications and lab 7 share: the editor with its marks, the file menu, and the
 * replay buttons.
 */
import { useEffect, useState, type ReactElement, type ReactNode } from 'react';
import { MenuTrigger } from 'react-aria-components';
import type { SourceLine } from '../../../src/programs/program.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { Menu, MenuItem } from '../../browser/ui/Menu.tsx';
import { CODE_TEXT } from '../../text/code.ts';
import { EditorContainer } from '../editor/Editor.tsx';
import type { CodeEditor, LineMark, ShownFile } from './code-editor.ts';
import './code-pane.css';

interface Props {
  readonly editor: CodeEditor;
  readonly file: ShownFile;
  readonly marks: readonly LineMark[];
  readonly message: string;
  /** Replaces the message, unless it's empty. */
  readonly problem: string;
  readonly isEdited: boolean;
  readonly onDiscard: () => void;
}

export function CodeView({ editor, file, marks, message, problem, isEdited, onDiscard }: Props): ReactElement {
  useEffect(() => editor.show(file), [editor, file]);
  useEffect(() => editor.mark(marks), [editor, marks]);
  return (
    <>
      <EditorContainer mount={editor.mount} />
      <output className="code-status" data-bad={problem !== ''}>
        {problem || message}
      </output>
      {isEdited && (
        <div className="code-tools">
          <Button variant="primary" icon="play" onPress={editor.replay}>
            {CODE_TEXT.replay}
          </Button>
          <Button variant="plain" onPress={onDiscard}>
            {CODE_TEXT.revert}
          </Button>
        </div>
      )}
    </>
  );
}

/** The reader's choice of file holds until another line comes into focus. */
export function useFocusedFile(focus: SourceLine | null): readonly [string, (file: string) => void] {
  const key = focus === null ? '' : `${focus.file}:${focus.line}`;
  const [chosen, setChosen] = useState({ key: '', file: '' });
  if (chosen.key !== key) setChosen({ key, file: focus?.file ?? chosen.file });
  return [chosen.file, (file) => setChosen({ key, file })];
}

interface FileMenuProps {
  readonly names: readonly string[];
  readonly file: string;
  readonly onChoose: (file: string) => void;
  /** More items. */
  readonly children?: ReactNode;
}

export function FileMenu({ names, file, onChoose, children }: FileMenuProps): ReactElement {
  return (
    <MenuTrigger>
      <Button variant="plain" className="code-file" hasMenu>
        <span>{file}</span>
      </Button>
      <Menu title={CODE_TEXT.files}>
        {names.map((name) => (
          <MenuItem key={name} label={name} isChecked={name === file} onAction={() => onChoose(name)} />
        ))}
        {children}
      </Menu>
    </MenuTrigger>
  );
}
