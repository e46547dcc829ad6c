/**
 * The applications' picture of a lesson's clients. A lesson's clock barely moves, so marks can't fade with time. They
 * come with their events instead, and each step keeps its own.
 */

import { hasPrograms, latestAt } from '../application/history.ts';
import { listCalls } from '../application/picture/calls.ts';
import { seatColumn } from '../application/picture/cards.ts';
import { describeExchange, isWrite } from '../application/picture/exchanges.ts';
import { znodeAt, type PictureMoment } from '../application/picture/moment.ts';
import { listProcesses } from '../application/picture/processes.ts';
import { attachTies, standingTies, stepTies, type ProcessTie } from '../application/picture/ties.ts';
import { seatZnodes } from '../application/picture/tree.ts';
import { findServiceState, type ApplicationStage } from '../application/stage.ts';
import { entriesUpTo } from '../record/binary-search.ts';
import { recentHighlights, type LessonHighlight } from '../record/highlights.ts';
import { ongoingFaults, type OngoingFault } from '../record/lane-history.ts';

export interface LessonPicture {
  readonly application: ApplicationStage;
  /** The last change of each row and watched path. The version is null for a znode that doesn't exist. */
  readonly changes: readonly {
    readonly path: string;
    readonly event: number;
    readonly version: number | null;
    readonly endsSession: boolean;
  }[];
  /** The faults that are active from each event on. */
  readonly faults: readonly { readonly event: number; readonly active: readonly OngoingFault[] }[];
}

const FAULT_CHANGES_MAX = 20;

export function lessonPicture(moment: PictureMoment): LessonPicture {
  const { ensemble, eventLog, index } = moment;
  const { events } = ensemble.world;
  const processes = listProcesses(moment).map((process) => ({ ...process, isNear: true }));
  const cards = seatColumn(processes, null);

  const highlights = recentHighlights(eventLog.highlights, events);
  const arrows = processes.flatMap(({ client }) => latestArrow(highlights, client.node));
  const ties = [...arrows, ...processes.flatMap((process) => standingTies(moment, process))];
  const watched = processes.flatMap((process) => process.watched);
  const znodes = seatZnodes(moment, {
    ofStep: arrows.flatMap(({ paths }) => paths),
    harmed: [],
    urgent: [],
    watched,
    keepsChanges: true,
  }).filter((row) => row !== null);

  return {
    application: {
      hasPrograms: hasPrograms(ensemble),
      service: findServiceState(moment),
      cards,
      znodes,
      ties: cards.flatMap((card) => attachTies(card, ties, znodes)),
      pulses: [],
      calls: listCalls(moment, cards),
    },
    changes: [...new Set([...znodes.map(({ path }) => path), ...watched])].map((path) => ({
      path,
      event: latestAt(index.versions.get(path), events)?.event ?? 0,
      endsSession: latestAt(index.versions.get(path), events)?.endsSession === true,
      version: znodeAt(moment, path)?.version ?? null,
    })),
    faults: listFaults(moment),
  };
}

/** Returns the arrow of the client's last write or watch event. Its reads are among its replies. */
function latestArrow(highlights: readonly LessonHighlight[], node: number): ProcessTie[] {
  const exchanges = highlights.flatMap((each) =>
    each.node === node ? (describeExchange(each.note, each.event, each.at) ?? []) : [],
  );
  const exchange = exchanges.findLast((each) => each.verb === 'notify' || isWrite(each)) ?? null;
  return stepTies({ node, exchange, outdated: null });
}

/** Leaves out slow links, which lessons use to pace their messages. */
function listFaults({ eventLog, ensemble }: PictureMoment): LessonPicture['faults'] {
  const snapshots = entriesUpTo(eventLog.faultSnapshots, ensemble.world.events).slice(-FAULT_CHANGES_MAX);
  return snapshots.map((snapshot) => ({
    event: snapshot.event,
    active: ongoingFaults({ ...snapshot, active: snapshot.active.filter(({ kind }) => kind !== 'link') }),
  }));
}
