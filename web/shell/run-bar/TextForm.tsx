/** A form with one text field, for the run bar's popovers. */
import { useState, type ReactElement, type ReactNode } from 'react';
import { FieldError, Input, Label, TextField } from 'react-aria-components';
import { Button } from '../../browser/ui/Button.tsx';

interface Props {
  readonly label: string;
  readonly initial: string;
  readonly maxLength: number;
  readonly submit: string;
  /** Returns what's wrong with the text, or null. */
  readonly validate?: (text: string) => string | null;
  readonly onSubmit: (text: string) => void;
  readonly children?: ReactNode;
}

export function TextForm({
  label,
  initial,
  maxLength,
  submit,
  validate = () => null,
  onSubmit,
  children,
}: Props): ReactElement {
  const [text, setText] = useState(initial);
  return (
    <form
      className="run-form"
      onSubmit={(event) => {
        event.preventDefault();
        onSubmit(text.trim());
      }}
    >
      <TextField value={text} onChange={setText} maxLength={maxLength} validate={validate} autoFocus>
        <Label className="hidden">{label}</Label>
        <Input onFocus={(event) => event.target.select()} />
        <FieldError className="small" />
      </TextField>
      <Button type="submit" variant="primary" isDisabled={text.trim() === ''}>
        {submit}
      </Button>
      {children}
    </form>
  );
}
