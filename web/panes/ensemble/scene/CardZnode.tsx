/** A server's copy of the znode that the steps are about. */
import type { ReactElement } from 'react';
import type { ZnodeCopy } from '../../../../src/view/lesson/server-data.ts';
import { Icon } from '../../../browser/icons.tsx';
import { copyRemarks, SERVER_CARD_TEXT, watchWordings } from '../../../text/ensemble.ts';
import { SERVER_TEXT } from '../../../text/robots.ts';
import { firstToFit, measureText, shortenToFit } from '../layout/text-fit.ts';
import { classNames } from './context.tsx';
import { fitValue } from './znode-text.ts';
import './subject.css';

interface Props {
  readonly znode: ZnodeCopy;
  /** The values that the servers have for it. */
  readonly values: readonly string[];
  readonly isRunning: boolean;
  /** How a rejoining server's log differs from the leader's; '' for any other server. */
  readonly gap: string;
  /** In pixels. */
  readonly room: number;
}

const PADDING = 12;
const GAP = 6;
const EYE_WIDTH = 14;
const LARGE_TYPE = 18;
const MEDIUM_TYPE = 13;

export const fitsOneLine = (value: string, room: number): boolean =>
  measureText(value.slice(0, room)) <= room - PADDING;

/** Without `hasPath`, it has one line, and a caption names the znode. */
export function CardZnode({ hasPath, ...props }: Props & { readonly hasPath: boolean }): ReactElement {
  const inner = { ...props, room: props.room - PADDING };
  return (
    <span className={classNames('subject-znode', hasPath && 'has-path')} data-look={lookOf(props)}>
      {hasPath ? <TwoLines {...inner} /> : <OneLine {...inner} />}
    </span>
  );
}

function lookOf({ znode: { value, isStale, isUncommitted }, isRunning }: Props): string {
  if (isUncommitted) return 'uncommitted';
  if (value === null) return 'missing';
  return isStale || !isRunning ? 'stale' : 'committed';
}

function OneLine(props: Props): ReactElement {
  const { value, watchers } = props.znode;
  const room = props.room - (watchers.length > 0 ? EYE_WIDTH : 0);
  return (
    <span>
      {watchers.length > 0 && <Icon name="eye" size={11} />}
      {value === '' ? SERVER_CARD_TEXT.exists : <Value {...props} room={room} fontSizes={[MEDIUM_TYPE]} />}
    </span>
  );
}

/** A short value is large, beside the path and its remarks. A longer one takes the second line. */
function TwoLines(props: Props): ReactElement {
  const { znode, isRunning, gap, room } = props;
  const { path, value, watchers } = znode;
  const remarks = copyRemarks(znode, isRunning, gap);
  const eyeWidth = watchers.length > 0 ? EYE_WIDTH + GAP : 0;
  const remarksWidth = measureText(remarks.at(-1) ?? '') + eyeWidth;

  const beside = value === null || value.length > room ? 0 : room - measureText(value, LARGE_TYPE) - GAP;
  if (value === '' || beside >= Math.max(measureText(path), remarksWidth)) {
    return (
      <>
        <b>{shortenToFit(path, beside)}</b>
        <Remarks remarks={remarks} watchers={watchers} room={beside} />
        {value !== '' && <Value {...props} fontSizes={[LARGE_TYPE]} />}
      </>
    );
  }

  // The remarks join whichever line is shorter.
  const valueWidth = measureText(value?.slice(0, room) ?? SERVER_TEXT.missing);
  const isAbove = measureText(path) < valueWidth;
  const remarksRoom = Math.max(
    Math.min(remarksWidth, 0.55 * room),
    room - GAP - (isAbove ? measureText(path) : valueWidth),
  );

  const rest = remarksWidth === 0 ? room : room - GAP - remarksRoom;
  const aside = <Remarks remarks={remarks} watchers={watchers} room={remarksRoom} />;
  return (
    <>
      <span>
        <b>{shortenToFit(path, isAbove ? rest : room)}</b> {isAbove && aside}
      </span>
      <span>
        <Value {...props} room={isAbove ? room : rest} fontSizes={[MEDIUM_TYPE]} /> {!isAbove && aside}
      </span>
    </>
  );
}

function Value({
  znode: { value },
  values,
  room,
  fontSizes,
}: Props & { readonly fontSizes: readonly number[] }): ReactElement {
  if (value === null) return <span>{firstToFit([SERVER_TEXT.missing, SERVER_CARD_TEXT.none], room)}</span>;
  const { text, fontSize } = fitValue(value, values, room, fontSizes);
  return (
    <span
      className={classNames('subject-value', fontSize === LARGE_TYPE && 'is-large')}
      style={{ fontSize }}
      translate="no"
    >
      {text}
    </span>
  );
}

interface RemarksProps extends Pick<ZnodeCopy, 'watchers'>, Pick<Props, 'room'> {
  readonly remarks: readonly string[];
}

function Remarks({ remarks, watchers, room }: RemarksProps): ReactElement | null {
  if (remarks.length + watchers.length === 0) return null;
  const textRoom = room - (watchers.length > 0 ? EYE_WIDTH + GAP : 0);
  const remark = firstToFit(remarks, textRoom);
  return (
    <small>
      {remark !== '' && <span>{remark}</span>}
      {watchers.length > 0 && (
        <b className="subject-watch">
          <Icon name="eye" size={11} />
          {firstToFit(watchWordings(watchers), textRoom - measureText(remark))}
        </b>
      )}
    </small>
  );
}
