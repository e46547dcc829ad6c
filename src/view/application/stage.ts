/**
 * An application's picture at one moment: its processes, its znodes, and the lines between them. It knows no particular
 * application.
 */

import type { Ensemble } from '../../ensemble/ensemble.ts';
import { findWorkingQuorum, isQuorumPossible } from '../../ensemble/health.ts';
import { processStatus } from '../../ensemble/views.ts';
import type { EventLog } from '../record/event-log.ts';
import { hasApplication, hasPrograms } from './history.ts';
import { listCalls, type ApplicationCall } from './picture/calls.ts';
import { seatColumn, type ApplicationCard } from './picture/cards.ts';
import type { PictureMoment } from './picture/moment.ts';
import { listProcesses } from './picture/processes.ts';
import type { PictureStep } from './picture/step.ts';
import { attachTies, listPulses, standingTies, stepTies, writeTies, type Pulse, type Tie } from './picture/ties.ts';
import { seatZnodes, type ZnodeSeats } from './picture/tree.ts';
import { indexZnodes } from './picture/znode-index.ts';
import { bestInformedServer } from './roles.ts';

/** no-leader: enough servers can reach each other to elect one. down: no server has the tree in memory. */
export type ServiceState = 'working' | 'no-leader' | 'no-quorum' | 'down';

export interface ApplicationStage {
  readonly hasPrograms: boolean;
  readonly service: ServiceState;
  readonly cards: readonly ApplicationCard[];
  readonly znodes: ZnodeSeats;
  readonly ties: readonly Tie[];
  readonly pulses: readonly Pulse[];
  readonly calls: readonly ApplicationCall[];
}

/** `harmed` has the znodes of the item that a failure's steps follow. Other work then stays in the background. */
export function applicationStage(
  ensemble: Ensemble,
  eventLog: EventLog,
  time: number,
  step: PictureStep | null,
  harmed: readonly string[] = [],
): ApplicationStage | null {
  return hasApplication(ensemble, eventLog.live.application)
    ? drawApplication(makeMoment(ensemble, eventLog, time), step, harmed)
    : null;
}

/** Returns the picture of any run's clients, even if they follow no program or recipe. */
export function drawApplication(
  moment: PictureMoment,
  step: PictureStep | null,
  harmed: readonly string[] = [],
): ApplicationStage {
  const processes = listProcesses(moment);
  const near = processes.filter(({ isNear }) => isNear);
  const far = processes.filter(({ isNear }) => !isNear);
  const actor = step?.node ?? null;
  const nearCards = seatColumn(near, actor);
  const cards = [...seatColumn(far, actor), ...nearCards];

  const ofStep = step === null ? [] : stepTies(step);
  const znodes = seatZnodes(moment, {
    ofStep: ofStep[0]?.paths ?? [],
    harmed,
    urgent: near.flatMap(({ ownerships }) =>
      ownerships.flatMap(({ countdown, paths }) => (countdown === null ? [] : paths)),
    ),
    watched: near.flatMap(({ watched }) => watched),
  });

  const written = ofStep.flatMap(({ facts, paths }) => (facts.kind === 'step' && !facts.isInbound ? paths : []));
  const lastWriters = harmed.length > 0 ? [] : writeTies(moment, znodes, written);
  const ties = [...ofStep, ...near.flatMap((process) => standingTies(moment, process)), ...lastWriters];
  return {
    hasPrograms: hasPrograms(moment.ensemble),
    service: findServiceState(moment),
    cards,
    znodes,
    ties: nearCards.flatMap((card) => attachTies(card, ties, znodes)),
    pulses: nearCards.flatMap((card) => listPulses(moment, card, znodes)),
    calls: listCalls(moment, cards),
  };
}

export function makeMoment(ensemble: Ensemble, eventLog: EventLog, time: number): PictureMoment {
  const quorum = findWorkingQuorum(ensemble);
  const up = ensemble.servers.filter(({ node }) => processStatus(ensemble.world, node) === 'up');
  const server = quorum?.leader ?? bestInformedServer(ensemble, up) ?? null;
  return { ensemble, eventLog, time, quorum, server, index: indexZnodes(eventLog.commits) };
}

export function findServiceState({ ensemble, quorum, server }: PictureMoment): ServiceState {
  if (quorum !== null) return 'working';
  if (server === null) return 'down';
  return isQuorumPossible(ensemble) ? 'no-leader' : 'no-quorum';
}
