/** Asks for the name of a file, and adds it to the application. */
import { useState, type ReactElement } from 'react';
import { Input, TextField } from 'react-aria-components';
import { normalizeFileName, SCRIPT_FILE } from '../../../src/programs/files.ts';
import { withAddedFile } from '../../../src/scenario/programs/embed.ts';
import { Button } from '../../browser/ui/Button.tsx';
import { CODE_TEXT } from '../../text/code.ts';
import { editDraft } from '../editor/draft.ts';

interface Props {
  readonly taken: readonly string[];
  /** Gets the new file's name, or null if the user canceled. */
  readonly onClose: (name: string | null) => void;
}

export function NewFileForm({ taken, onClose }: Props): ReactElement {
  const [typed, setTyped] = useState('');
  const [problem, setProblem] = useState('');
  const add = (): void => {
    const name = normalizeFileName(typed.includes('.') ? typed.trim() : `${typed.trim()}.js`);
    if (name === null || !/^\w[\w./-]*$/.test(name) || !SCRIPT_FILE.test(name)) return setProblem(CODE_TEXT.badName);
    if (taken.includes(name)) return setProblem(CODE_TEXT.takenName(name));

    editDraft((text) => withAddedFile(text, name, CODE_TEXT.newFile(name)));
    onClose(name);
  };
  return (
    <form
      className="code-tools"
      onSubmit={(event) => {
        event.preventDefault();
        add();
      }}
    >
      <TextField aria-label={CODE_TEXT.fileName} value={typed} onChange={setTyped} maxLength={80} autoFocus>
        <Input placeholder={CODE_TEXT.fileName} />
      </TextField>
      <Button type="submit" variant="primary">
        {CODE_TEXT.add}
      </Button>
      <Button variant="plain" onPress={() => onClose(null)}>
        {CODE_TEXT.cancel}
      </Button>
      <output>{problem}</output>
    </form>
  );
}
