/** A choice among a few options that are all visible. Assistive technology sees a radio group. */
import type { ReactElement, ReactNode } from 'react';
import { ToggleButton, ToggleButtonGroup } from 'react-aria-components';
import './ui.css';

interface Props<Id extends string | number> {
  readonly label: string;
  readonly options: readonly { readonly id: Id; readonly label: ReactNode }[];
  readonly value: Id | null;
  readonly isWide?: boolean;
  readonly isDisabled?: boolean;
  readonly onChange: (id: Id) => void;
}

export function SegmentedControl<Id extends string | number>({
  label,
  options,
  value,
  isWide = false,
  isDisabled = false,
  onChange,
}: Props<Id>): ReactElement {
  return (
    <ToggleButtonGroup
      className={`ui-segmented ${isWide ? 'ui-wide' : ''}`}
      aria-label={label}
      isDisabled={isDisabled}
      disallowEmptySelection
      selectedKeys={value === null ? [] : [value]}
      onSelectionChange={(keys) => {
        const option = options.find(({ id }) => keys.has(id));
        if (option !== undefined && option.id !== value) onChange(option.id);
      }}
    >
      {options.map((option) => (
        <ToggleButton key={option.id} id={option.id} className="ui-segment">
          <>{option.label}</>
        </ToggleButton>
      ))}
    </ToggleButtonGroup>
  );
}
