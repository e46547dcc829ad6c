/** Chooses the bugs that a hunt adds, from a searchable list. */
import { useState, type ReactElement } from 'react';
import { ComboBox, Input, Label, ListBox, ListBoxItem, Popover } from 'react-aria-components';
import { MUTATIONS } from '../../../src/mutations/catalog.ts';
import { Chip } from '../../browser/ui/Chip.tsx';
import { HUNT_TEXT } from '../../text/hunt.ts';
import { bugTitle } from './bug-title.ts';

interface Props {
  readonly selected: readonly string[];
  readonly onChange: (ids: readonly string[]) => void;
}

export function MutationPicker({ selected, onChange }: Props): ReactElement {
  const [text, setText] = useState('');
  // A combo box without a value stays open after a choice, so we count choices and remount it after each one.
  const [choices, setChoices] = useState(0);
  const words = text.toLowerCase().split(/\s+/);
  const bugs = MUTATIONS.map(({ id }) => ({ id, title: bugTitle(id) }));
  const items = bugs.filter(
    ({ id, title }) => !selected.includes(id) && words.every((word) => title.toLowerCase().includes(word)),
  );
  const add = (id: string | number | null): void => {
    if (id === null) return;
    onChange([...selected, String(id)]);
    setText('');
    setChoices(choices + 1);
  };

  return (
    <div className="hunt-field">
      <ComboBox
        key={choices}
        autoFocus={choices > 0}
        className="hunt-field"
        items={items}
        inputValue={text}
        onInputChange={setText}
        value={null}
        onChange={add}
      >
        <Label>{HUNT_TEXT.mutation}</Label>
        <Input placeholder={HUNT_TEXT.mutationExample} />
        <Popover className="ui-pop" placement="bottom start" maxHeight={320}>
          <ListBox<(typeof items)[number]> className="ui-menu">
            {({ title }) => (
              <ListBoxItem className="ui-item" textValue={title}>
                <>{title}</>
              </ListBoxItem>
            )}
          </ListBox>
        </Popover>
      </ComboBox>
      <div className="actions">
        {selected.map((id) => (
          <Chip
            key={id}
            removeLabel={HUNT_TEXT.remove(id)}
            onRemove={() => onChange(selected.filter((other) => other !== id))}
          >
            {id}
          </Chip>
        ))}
      </div>
    </div>
  );
}
