/** Records what one server does in a simulated run, as the steps that a real server is then taken through (lockstep.ts). */

import { notesOf, type EventNote } from '../actions/note.ts';
import { peek } from '../base/parts.ts';
import { kindOf, type Effect, type HostInput, type Item, type LinkId } from '../base/step.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import { serverAt, serverContextOf, serverView } from '../ensemble/views.ts';
import type { EventRecord, World } from '../kernel/world.ts';
import { CONTAINER_MANAGER } from '../zookeeper/server/thread-kinds.ts';
import { isEpochRecord } from '../zookeeper/zab/epoch-file.ts';
import type { ElectionPacket } from '../zookeeper/zab/packet.ts';
import { QUORUM_PEER } from '../zookeeper/zab/thread-kinds.ts';
import type { LockstepGate } from './breakpoints.ts';
import { describeDisk } from './simulated-disk.ts';

/** The step label for closing a connection. All other labels describe packets. */
export const CLOSE_LABEL = 'close';

/** One thing that the server does or receives in the model. `at` is a virtual time in microseconds. */
export type LockstepStep = { at: number } & (
  | { readonly type: 'send' | 'receive'; readonly link: LinkId; readonly label: string }
  /** `link` is null if the attempt fails. */
  | { readonly type: 'connect'; readonly server: number; readonly port: string; link: LinkId | null }
  /** The server stops waiting for the connection that it tried to open in the step with this index. */
  | { readonly type: 'give-up'; readonly step: number }
  /** A new process starts, with the files that `disk` describes. */
  | { readonly type: 'start'; readonly disk: string }
  /** The script finishes waiting in the line with this index. */
  | { readonly type: 'reach'; readonly line: number }
  /**
   * One of the server's threads passes a gate, with a zxid, an epoch, or a state. `rollsLog`: it then starts a new log
   * file.
   */
  | { readonly type: 'pass'; readonly gate: LockstepGate; readonly value: number | string; readonly rollsLog?: boolean }
);

/** Returns a label for the packet. Two packets with the same label count as the same step. */
export function packetLabel(packet: Item): string {
  const vote = packet as ElectionPacket;
  return vote.type === 'NOTIFICATION' ? `${vote.type} ${vote.state} ${vote.leader} ${vote.electionEpoch}` : packet.type;
}

export class StepRecorder {
  readonly steps: LockstepStep[] = [];
  /** The virtual time of the script's latest event. */
  scriptAt = 0;
  readonly #node: number;
  /** The index of each unanswered `connect` step, by thread. */
  readonly #connecting = new Map<number, number>();
  /**
   * Zxids that the server has logged and that haven't yet been the last zxid of an fsync. Only an fsync with new data
   * counts as a step.
   */
  readonly #unsynced = new Set<number>();
  /** The server's state; '' until its first election, because nothing holds a real server back while it boots. */
  #state = '';
  /** Number of votes in the server's election queue (recvqueue) after its previous event. */
  #votes = 0;

  constructor(node: number) {
    this.#node = node;
  }

  observe(ensemble: Ensemble): void {
    const { world } = ensemble;
    const { record } = world;
    if (record.actor === 'driver') this.#onScript(record);
    if (notesOf(record).some((note) => this.#isStart(note))) {
      this.#restart(record.at, describeDisk(ensemble, this.#node));
    }

    // Record an fsync when the disk completes it, because a script that waits for it may act before the server's thread
    // resumes.
    if (record.node === this.#node && record.actor === 'disk') {
      this.#onSynced(record.at, serverView(ensemble, this.#node).lastSyncedZxid);
    }

    if (record.node !== this.#node || record.actor !== 'thread') return;
    if (record.input !== null && kindOf(record.thread) === QUORUM_PEER) this.#onElectionInput(record.at, record.input);
    this.#votes = peek(world.parts, serverAt(ensemble, this.#node).refs.election).recvqueue.length;
    if (record.input !== null) this.#onInput(world, record.input as HostInput);
    const hasClosedLog = peek(world.parts, serverAt(ensemble, this.#node).refs.sync).log.file === null;
    for (const note of notesOf(record)) this.#onNote(record.at, note, hasClosedLog);
    if (record.effect?.type === 'rename') this.#onRename(ensemble, record.effect.to);
    else if (record.effect !== null) this.#onEffect(world, record.effect);
  }

  #isStart(note: EventNote): boolean {
    return (
      note.type === 'acted' &&
      note.applied &&
      'node' in note.action &&
      note.action.node === this.#node &&
      note.action.type === 'start'
    );
  }

  #restart(at: number, disk: string): void {
    this.steps.push({ at, type: 'start', disk });
    this.#state = '';
    this.#connecting.clear();
  }

  /**
   * In lockstep, a step runs after all simulated events with the same time. So a step that preceded a timed script line
   * with the same time is moved one microsecond earlier.
   */
  #onScript(record: EventRecord): void {
    const { at } = record;
    const isTimed =
      at !== this.scriptAt && notesOf(record).some((note) => note.type === 'script' && note.what === 'entered');
    this.scriptAt = at;
    for (const note of notesOf(record)) {
      if (note.type === 'script' && note.what === 'reached') this.steps.push({ at, type: 'reach', line: note.line });
    }

    if (!isTimed) return;
    for (const step of this.steps.slice(this.steps.findLastIndex((each) => each.at < at) + 1)) step.at -= 1;
  }

  #onElectionInput(at: number, { type }: Item): void {
    const hasPolled = type === 'timeout' || (this.#votes > 0 && (type === 'signalled' || type === 'poll-recvqueue'));
    if (hasPolled && this.#state === 'LOOKING') this.#pass(at, 'vote', 0);
  }

  #onInput(world: World, input: HostInput): void {
    const { at, thread } = world.record;
    const index = this.#connecting.get(thread) ?? -1;
    const attempt = this.steps[index];
    this.#connecting.delete(thread);
    if (attempt?.type === 'connect') {
      if (input.type === 'connected') attempt.link = input.link;
      else if (input.type !== 'refused') this.steps.push({ at, type: 'give-up', step: index });
    } else if (input.type === 'packet') this.#onLink(world, 'receive', input.link, packetLabel(input.packet));
    else if (input.type === 'closed' && input.how !== 'local') this.#onLink(world, 'receive', input.link, CLOSE_LABEL);
    else if (input.type === 'timeout' && kindOf(thread) === CONTAINER_MANAGER) this.#pass(at, 'containers', 0);
  }

  /**
   * An epoch is saved once its file is in place. A server that's killed just then finds the new epoch, although it
   * never noted it.
   */
  #onRename(ensemble: Ensemble, file: string): void {
    if (this.#state === '' || (file !== 'acceptedEpoch' && file !== 'currentEpoch')) return;

    const record = serverContextOf(ensemble, this.#node).disk.record(file, 0);
    if (record === null || !isEpochRecord(record)) return;
    this.#pass(ensemble.world.record.at, file === 'acceptedEpoch' ? 'accepted-epoch' : 'current-epoch', record.epoch);
  }

  #onEffect(world: World, effect: Effect): void {
    const { at, thread } = world.record;
    if (effect.type === 'send') this.#onLink(world, 'send', effect.link, packetLabel(effect.packet));
    else if (effect.type === 'close') this.#onLink(world, 'send', effect.link, CLOSE_LABEL);
    else if (effect.type === 'connect') {
      this.#connecting.set(thread, this.steps.length);
      this.steps.push({ at, type: 'connect', server: effect.to, port: effect.port, link: null });
    }
  }

  #onLink(world: World, type: 'send' | 'receive', link: LinkId, label: string): void {
    this.steps.push({ at: world.record.at, type, link, label });
  }

  #onNote(at: number, note: EventNote, hasClosedLog: boolean): void {
    if (note.type === 'state' && note.state !== this.#state) {
      this.#state = note.state;
      this.#pass(at, 'state', note.state);
    } else if (note.type === 'refused-to-start' && this.#state === '') this.#pass(at, 'state', 'LOOKING');
    if (this.#state === '') return;
    if (note.type === 'logged') {
      this.#unsynced.add(note.zxid);
      this.steps.push({ at, type: 'pass', gate: note.type, value: note.zxid, rollsLog: hasClosedLog });
    } else if (note.type === 'log-synced') this.#onSynced(at, note.zxid);
    else if (note.type === 'delivered' && note.via === 'commit') this.#pass(at, 'delivered', note.zxid);
    else if (
      note.type === 'session-expired' ||
      note.type === 'established' ||
      (note.type === 'serving' && note.serving)
    ) {
      this.#pass(at, note.type, 0);
    }
  }

  #onSynced(at: number, zxid: number): void {
    if (this.#unsynced.delete(zxid)) this.#pass(at, 'log-synced', zxid);
  }

  #pass(at: number, gate: LockstepGate, value: number | string): void {
    this.steps.push({ at, type: 'pass', gate, value });
  }
}
