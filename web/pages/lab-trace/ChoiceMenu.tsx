/** A menu in a pane's header that chooses how much the pane shows. */
import type { ReactElement } from 'react';
import { MenuTrigger } from 'react-aria-components';
import { Button } from '../../browser/ui/Button.tsx';
import { Menu, MenuItem } from '../../browser/ui/Menu.tsx';

interface Props<Id extends string> {
  readonly title: string;
  readonly choices: readonly Id[];
  readonly labels: Readonly<Record<Id, string>>;
  readonly value: Id;
  readonly onChange: (id: Id) => void;
}

export function ChoiceMenu<Id extends string>({ title, choices, labels, value, onChange }: Props<Id>): ReactElement {
  return (
    <MenuTrigger>
      <Button variant="plain" className="trace-choice" aria-label={`${title}: ${labels[value]}`} hasMenu>
        {labels[value]}
      </Button>
      <Menu title={title} placement="bottom end">
        {choices.map((id) => (
          <MenuItem key={id} label={labels[id]} isChecked={id === value} onAction={() => onChange(id)} />
        ))}
      </Menu>
    </MenuTrigger>
  );
}
