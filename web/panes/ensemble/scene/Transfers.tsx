/**
 * The progress of slow work on a large database: a bar in each server's card, and a card for the SNAP that matters
 * most.
 */
import { useMemo, useSyncExternalStore, type ReactElement } from 'react';
import type { Countdown } from '../../../../src/view/live/countdowns.ts';
import type { TransferViewModel } from '../../../../src/view/stage/transfers.ts';
import { boxStyle, type Box } from '../../../robots/geometry.ts';
import { TRANSFER_TEXT, transferAmountText, transferOutlookText, transferTitle } from '../../../text/sites.ts';
import { findFreeRoom } from '../layout/free-room.ts';
import type { SceneLayout } from '../layout/layout.ts';
import { longTransfers, nodeName } from '../lookups.ts';
import type { SceneView } from './context.tsx';
import { ServerBar } from './Countdowns.tsx';
import { ticksFor, type AnimationClock } from './Traffic.tsx';
import { tenthsText } from '../../../../src/text/time.ts';

const STEP_US = 100_000;
const CARD_SIZES = [
  { width: 290, height: 100 },
  { width: 214, height: 112 },
];

interface Props {
  readonly view: SceneView;
  readonly clock: AnimationClock;
  /** The room for the SNAP's card. */
  readonly box: Box | null;
}

export function Transfers({ view: { stage, layout }, clock, box }: Props): ReactElement {
  const transfers = longTransfers(stage);
  const time = useSyncExternalStore(ticksFor(transfers, clock), () =>
    transfers.length === 0 ? 0 : Math.round(clock.now() / STEP_US) * STEP_US,
  );
  const snap = findMainSnap(transfers);
  const [learner, leader] = [snap?.node ?? -1, snap?.from ?? -1];
  const since = ({ at }: TransferViewModel): number => Math.max(0, time - at);
  const waitsUs =
    snap === undefined || snap.leaderWaitsUs === null ? null : Math.max(0, snap.leaderWaitsUs - since(snap));
  return (
    <>
      {transfers.map((transfer) => {
        const { node, phase, doneBytes, totalBytes, lengthUs } = transfer;
        // A load is one event, so only the clock moves its bar.
        const part = Math.min(1, doneBytes / totalBytes + (phase === 'load' ? since(transfer) / lengthUs : 0));
        return (
          <ServerBar
            key={node}
            {...{ layout, node, part }}
            label={TRANSFER_TEXT[phase]}
            value={`${Math.floor(100 * part)}%`}
            isTransfer
          />
        );
      })}
      {snap !== undefined && waitsUs !== null && (
        <ServerBar
          layout={layout}
          node={leader}
          label={TRANSFER_TEXT.initLimit}
          part={waitsUs / snap.initLimitUs}
          value={tenthsText(waitsUs)}
        />
      )}
      {snap !== undefined && box !== null && (
        <SnapCard
          snap={snap}
          box={box}
          waitsUs={waitsUs}
          learner={nodeName(stage, learner)}
          leader={nodeName(stage, leader)}
        />
      )}
    </>
  );
}

/** Returns the countdowns of the servers whose cards don't have a transfer's bar in that place. */
export function withoutTransfers(countdowns: readonly Countdown[], stage: SceneView['stage']): Countdown[] {
  const transfers = longTransfers(stage);
  const snap = findMainSnap(transfers);
  const waitingLeader = snap?.leaderWaitsUs === null ? null : snap?.from;
  return countdowns.filter(({ node }) => node !== waitingLeader && !transfers.some((each) => each.node === node));
}

function findMainSnap(transfers: readonly TransferViewModel[]): TransferViewModel | undefined {
  return transfers.find(({ leaderWaitsUs }) => leaderWaitsUs !== null) ?? transfers.find(({ from }) => from !== null);
}

/** Returns the room for the SNAP's card, clear of these labels; null without a SNAP or without room. */
export function useSnapCardBox({ stage, layout }: SceneView, labels: readonly Box[]): Box | null {
  const snap = findMainSnap(longTransfers(stage));
  const [learner, leader] = [snap?.node ?? -1, snap?.from ?? -1];
  return useMemo(
    () => placeCard(layout, learner, leader, [...labels, ...layout.captions]),
    [layout, learner, leader, labels],
  );
}

function placeCard(layout: SceneLayout, learner: number, leader: number, reserved: readonly Box[]): Box | null {
  const near = layout.boxes.get(learner);
  if (near === undefined) return null;

  const ends = [
    ...layout.order.map((node) => [leader, node] as const),
    ...layout.groups.flatMap(({ nodes, home }) => [[nodes[0] ?? -1, home] as const]),
  ];

  const routes = [
    ...ends.flatMap(([from, to]) => layout.route(from, to) ?? []),
    ...layout.siteLinks.map(({ route }) => route),
  ];

  return CARD_SIZES.reduce<Box | null>(
    (found, size) => found ?? findFreeRoom(layout, size, near, routes, reserved),
    null,
  );
}

interface SnapCardProps {
  readonly snap: TransferViewModel;
  readonly box: Box;
  readonly waitsUs: number | null;
  readonly learner: string;
  readonly leader: string;
}

/** Both bars have the same scale of time, so the part of the work that comes too late sticks out. */
function SnapCard({ snap, box, waitsUs, learner, leader }: SnapCardProps): ReactElement {
  const doneUs = snap.lengthUs - snap.leftUs;
  const span = (fromUs: number, lengthUs: number): { left: string; width: string } => {
    const wholeUs = doneUs + Math.max(snap.leftUs, waitsUs ?? 0);
    return { left: `${(100 * fromUs) / wholeUs}%`, width: `${(100 * Math.max(0, lengthUs)) / wholeUs}%` };
  };
  return (
    <div className="scene-transfer" style={boxStyle(box)}>
      <p>
        <b>{transferTitle(leader, learner)}</b> <span>{transferAmountText(snap)}</span>
      </p>
      {TRANSFER_TEXT.snapshot}
      <i>
        <i className="is-done" style={span(0, doneUs)} />
        {waitsUs !== null && <i className="is-late" style={span(doneUs + waitsUs, snap.leftUs - waitsUs)} />}
      </i>
      {waitsUs !== null && (
        <>
          {TRANSFER_TEXT.initLimit}
          <i>
            <i style={span(doneUs, waitsUs)} />
          </i>
        </>
      )}
      <p>{transferOutlookText(snap.leftUs, waitsUs, leader)}</p>
    </div>
  );
}
