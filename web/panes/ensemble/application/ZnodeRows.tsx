/** The znodes inside ZooKeeper's panel. */
import type { ReactElement } from 'react';
import { shortenMiddle } from '../../../../src/base/text.ts';
import type { ViolationMark } from '../../../../src/explain/steps/explanation.ts';
import type { ZnodeRow, ZnodeSeats } from '../../../../src/view/application/picture/tree.ts';
import { boxStyle } from '../../../robots/geometry.ts';
import { describeRow, fitRowName, rowNote } from '../../../text/application-picture.ts';
import { classNames } from '../scene/context.tsx';
import { leftOf } from './layout.ts';
import { boxAt, type Places } from './routes.ts';

interface RowLabel {
  /** Without one, the row shows as much of its own name as fits. */
  readonly name?: string;
  readonly note: string;
  /** Follows the value. */
  readonly suffix?: string;
}

export type RowLabeler = (row: ZnodeRow) => RowLabel;

const usualLabel: RowLabeler = (row) => ({ note: rowNote(row) });

interface Props {
  readonly labelRow: RowLabeler | undefined;
  readonly znodes: ZnodeSeats;
  readonly places: Places;
  readonly marks: readonly ViolationMark[];
  readonly selectedPath: string | null;
  readonly onPress: ((path: string) => void) | undefined;
}

const NAME = { padding: 34, character: 7.9, slimPadding: 24, slimCharacter: 6.7, share: 0.6 } as const;

export function ZnodeRows({
  znodes,
  places,
  marks,
  selectedPath,
  onPress,
  labelRow = usualLabel,
}: Props): ReactElement {
  const { layout } = places;
  const rows = znodes.flatMap((row) => (row === null ? [] : { row, box: boxAt(places.rows, row.key) }));
  const branches = rows.map(({ row, box }, i) => {
    const parent = rows.slice(0, i).findLast((other) => other.row.depth < row.depth)?.box;
    return parent === undefined ? '' : `M${leftOf(box) - (layout.isSlim ? 4 : 8)} ${parent.y}V${box.y}H${leftOf(box)}`;
  });

  return (
    <>
      <svg className="app-lines" width={layout.width} height={layout.height} aria-hidden="true">
        <path className="app-branch" d={branches.join('')} />
      </svg>
      {rows.map(({ row, box }) => {
        const wrong = marks.find((mark) => mark.on === 'znode' && mark.path === row.key)?.label;
        const label = labelRow(row);
        const look = {
          className: classNames(
            'app-znode',
            `is-${row.kind}`,
            wrong !== undefined && 'is-wrong',
            row.key === selectedPath && 'is-chosen',
          ),
          style: boxStyle(box),
          title: wrong === undefined ? describeRow(row) : `${describeRow(row)}, ${wrong}`,
          children: (
            <RowContent
              row={row}
              {...label}
              wrong={wrong}
              nameLength={countNameCharacters(row, label, box.width, layout.isSlim)}
            />
          ),
        };
        if (onPress === undefined || row.kind === 'others') return <div key={row.key} {...look} />;
        return (
          <button key={row.key} type="button" aria-label={look.title} onClick={() => onPress(row.path)} {...look} />
        );
      })}
    </>
  );
}

/**
 * Siblings often differ only at the end, so a long name loses its middle. It shares its line with the value, except on
 * a phone.
 */
function countNameCharacters(row: ZnodeRow, { note, suffix = '' }: RowLabel, width: number, isSlim: boolean): number {
  if (isSlim) return Math.floor((width - NAME.slimPadding) / NAME.slimCharacter);

  const total = Math.floor((width - NAME.padding) / NAME.character);
  const beside = note.length + suffix.length + (row.kind === 'znode' ? row.value.length : 0);
  return Math.max(total - beside - 2, Math.floor(total * NAME.share));
}

interface ContentProps extends RowLabel {
  readonly row: ZnodeRow;
  readonly wrong: string | undefined;
  readonly nameLength: number;
}

function RowContent({ row, name, note, suffix, wrong, nameLength }: ContentProps): ReactElement {
  if ('count' in row) return <small>{note}</small>;
  const znode = row.kind === 'znode' ? row : null;
  return (
    <>
      <span className="app-znode-name">
        <i className={znode?.isEphemeral === true ? 'is-ephemeral' : undefined} />
        <span translate="no">{name === undefined ? fitRowName(row, nameLength) : shortenMiddle(name, nameLength)}</span>
      </span>{' '}
      <span className="app-znode-value">
        {note !== '' && <small>{note}</small>}{' '}
        {znode !== null && znode.oldValue !== null && <s translate="no">{znode.oldValue}</s>}{' '}
        {znode !== null && znode.value !== '' && (
          <b className={znode.isFresh ? 'is-fresh' : undefined} translate="no">
            {znode.value}
          </b>
        )}
        {suffix !== undefined && <small> {suffix}</small>}
      </span>
      {wrong !== undefined && <strong>{wrong}</strong>}
    </>
  );
}
