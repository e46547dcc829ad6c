/** The captions beside the servers: one names the picture's subject, and the other has its only count. */
import type { ReactElement } from 'react';
import { ensembleSize } from '../../../../src/view/stage/sizes.ts';
import type { StageViewModel } from '../../../../src/view/stage/stage.ts';
import { boxStyle, type Box } from '../../../robots/geometry.ts';
import { replacesServerCode } from '../../../store/run-status.ts';
import { useStore } from '../../../store/store.ts';
import { ELECTION_TEXT, electionCaption, loneVoterCaption } from '../../../text/election.ts';
import { moreClientsText, SERVER_CARD_TEXT } from '../../../text/ensemble.ts';
import { CAPTION_LINE_HEIGHT } from '../layout/caption-rooms.ts';
import { measureText, shortenToFit } from '../layout/text-fit.ts';
import { classNames, type SceneView } from './context.tsx';
import { findCount, type Count } from './count.ts';
import './captions.css';

const FONT_SIZE = 12;
const METER_WIDTH_MAX = 64;
const CELL_WIDTH = 13;

export function SceneCaptions({ view }: { readonly view: SceneView }): ReactElement {
  const { stage, layout } = view;
  const { subject: box } = layout.rooms;
  const count = findCount(stage);
  // ZooKeeper's rule needn't hold for other code, and it's the answer to lab 1.
  const rules = useStore(replacesServerCode) ? [] : [ELECTION_TEXT.legend];
  const lines = listSubjects(view, rules).slice(0, box.height / CAPTION_LINE_HEIGHT);
  const { voters } = ensembleSize(stage);
  return (
    <>
      <p className="scene-subject" style={boxStyle(box)}>
        {lines.map((line) => (
          <span key={line}>{shortenToFit(line, box.width, FONT_SIZE)} </span>
        ))}
      </p>
      {count !== null && <Tally {...count} voters={voters} box={layout.rooms.count} />}
    </>
  );
}

/** The most important comes first. A znode is named here if the cards have no room for its path. */
function listSubjects({ stage, layout }: SceneView, rules: readonly string[]): string[] {
  const path = layout.card.hasDetails
    ? undefined
    : stage.subject?.servers.find(({ znode }) => znode !== null)?.znode?.path;
  const write = stage.subject?.servers[0]?.write ?? null;
  const hidden = stage.moreClients + stage.clients.filter(({ node }) => !layout.boxes.has(node)).length;
  const fits = (text: string): boolean => measureText(text, FONT_SIZE) <= layout.rooms.subject.width;
  return [
    ...(hidden > 0 ? [moreClientsText(hidden)] : []),
    ...(path === undefined ? [] : [[SERVER_CARD_TEXT.copiesOf(path)].find(fits) ?? path]),
    ...(write === null ? [] : [SERVER_CARD_TEXT.write(write.zxid)]),
    ...(stage.election.ballots.length > 0 ? [describeElection(stage), ...rules.filter(fits)] : []),
  ];
}

/** A server that votes alone, such as an isolated one, doesn't put a working ensemble into an election. */
function describeElection({ servers, election: { ballots } }: StageViewModel): string {
  const [first, ...others] = ballots;
  const isLed = servers.some(({ role, serving }) => role === 'leading' && serving);
  if (isLed && first !== undefined && others.length === 0) return loneVoterCaption(first.name);
  return electionCaption(Math.max(...ballots.map(({ round }) => round)));
}

function Tally({
  name,
  count,
  needed,
  text,
  voters,
  box,
}: Count & { readonly voters: number; readonly box: Box }): ReactElement {
  const isOneLine = box.height <= CAPTION_LINE_HEIGHT;
  const room = box.width - (isOneLine ? measureText(text) : 0) - 6;
  const width = Math.min(METER_WIDTH_MAX, CELL_WIDTH * voters, 0.6 * room);
  return (
    <p
      className={classNames(
        'scene-tally',
        isOneLine && 'is-one-line',
        needed !== null && count >= needed && 'is-reached',
      )}
      style={boxStyle(box)}
    >
      <b>{shortenToFit(name, room - width, FONT_SIZE)}</b>{' '}
      <span className={classNames('scene-meter', voters > 6 && 'is-dense')} style={{ width }}>
        {Array.from({ length: voters }, (_, i) => (
          <i key={i} className={classNames(i < count && 'is-on', i + 1 === needed && 'is-quorum')} />
        ))}
      </span>
      <span>{text}</span>
    </p>
  );
}
