/** Fields for the map's sites and their servers. They edit its text. */
import { useState, type FormEvent, type ReactElement } from 'react';
import { NEW_LINK_DELAY, readLayout, withLayout, type SiteLayout } from '../../../../src/experiment/outages/layout.ts';
import type { OutageMap } from '../../../../src/experiment/outages/map.ts';
import { Button } from '../../../browser/ui/Button.tsx';
import { LAYOUT_TEXT as TEXT } from '../../../text/outages.ts';

export interface LayoutActions {
  /** Why the latest change can't be drawn. */
  readonly error: string | null;
  readonly onChange: (edit: (text: string) => string) => void;
  /** Opens the scenario in an editor. */
  readonly onEdit: () => void;
}

interface Row extends SiteLayout {
  readonly key: number;
}

const SERVERS_MAX = 9;

export function LayoutForm({
  map,
  error,
  onChange,
  onEdit,
}: LayoutActions & { readonly map: OutageMap }): ReactElement {
  const [rows, setRows] = useState(() => readLayout(map)?.map((site, key): Row => ({ ...site, key })) ?? null);
  const [emptySite, setEmptySite] = useState<string | null>(null);

  if (rows === null) {
    return (
      <div className="outage-layout">
        <h3>{TEXT.title}</h3>
        <p className="muted">{TEXT.onlyInText}</p>
      </div>
    );
  }

  const add = (): void => {
    const key = Math.max(...rows.map((row) => row.key)) + 1;
    setRows([...rows, { key, name: TEXT.newName(key + 1), voters: 1, observers: 0 }]);
  };

  const draw = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const fields = new FormData(event.currentTarget);
    const countOf = (kind: string, i: number): number => Number(fields.getAll(kind)[i]);
    const sites = rows.map(({ name }, i) => ({
      name,
      voters: countOf('voters', i),
      observers: countOf('observers', i),
    }));
    const empty = sites.find(({ voters, observers }) => voters + observers === 0);
    setEmptySite(empty?.name ?? null);
    if (empty === undefined) onChange((text) => withLayout(text, sites));
  };

  // The fields have no use for the error's place in the text, or for its example.
  const problem = emptySite === null ? error?.replace(/^scenario(?::\d+:\d+)?: |\n.*/gs, '') : TEXT.empty(emptySite);

  return (
    <form className="outage-layout" onSubmit={draw}>
      <h3>{TEXT.title}</h3>
      <div className="outage-sites">
        <span className="muted">{TEXT.site}</span>
        <span className="muted">{TEXT.voters}</span>
        <span className="muted outage-last-heading">{TEXT.observers}</span>
        {rows.map((row, i) => (
          <SiteFields
            key={row.key}
            row={row}
            number={i + 1}
            isRepeated={rows.slice(0, i).some(({ name }) => name === row.name)}
            onRename={(name) => setRows(rows.with(i, { ...row, name }))}
            onRemove={rows.length === 1 ? null : () => setRows(rows.toSpliced(i, 1))}
          />
        ))}
      </div>
      <div className="actions">
        <Button icon="plus" onPress={add}>
          {TEXT.add}
        </Button>
        <Button type="submit" variant="primary">
          {TEXT.draw}
        </Button>
      </div>
      {problem !== undefined && (
        <p className="error" role="alert">
          {problem}
        </p>
      )}
      <p className="muted">
        {TEXT.help(NEW_LINK_DELAY)}{' '}
        <button type="button" className="link" onClick={onEdit}>
          {TEXT.edit}
        </button>
      </p>
    </form>
  );
}

interface SiteProps {
  readonly row: Row;
  readonly number: number;
  readonly isRepeated: boolean;
  readonly onRename: (name: string) => void;
  readonly onRemove: (() => void) | null;
}

function SiteFields({
  row: { name, voters, observers },
  number,
  isRepeated,
  onRename,
  onRemove,
}: SiteProps): ReactElement {
  const count = { type: 'number', min: 0, max: SERVERS_MAX, required: true };

  return (
    <>
      <input
        ref={(input) => input?.setCustomValidity(isRepeated ? TEXT.nameRule : '')}
        aria-label={TEXT.nameOf(number)}
        title={TEXT.nameRule}
        pattern="[A-Za-z][\w\-]*"
        required
        value={name}
        onChange={(event) => onRename(event.target.value)}
      />
      <input {...count} name="voters" aria-label={TEXT.votersOf(name)} defaultValue={voters} />
      <input {...count} name="observers" aria-label={TEXT.observersOf(name)} defaultValue={observers} />
      <Button
        variant="plain"
        icon="close"
        label={TEXT.remove(name)}
        isDisabled={onRemove === null}
        onPress={() => onRemove?.()}
      />
    </>
  );
}
