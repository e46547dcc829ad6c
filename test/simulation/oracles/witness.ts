// Remembers what has happened in a run, from its notes alone.

import { notesOf, type EventNote } from '../../../src/actions/note.ts';
import type { Ensemble } from '../../../src/ensemble/ensemble.ts';

type NoteOf<Type> = Extract<EventNote, { type: Type }>;
type Txn = NoteOf<'broadcast'>['txn'];

/** What one process has said about itself since it started. */
interface Process {
  isPaused: boolean;
  isServing: boolean;
  connection: NoteOf<'client-state'> | null;
  readonly events: NoteOf<'client-event'>[];
  readonly report: Map<string, string>;
  /** Its `lock` calls that haven't returned. */
  readonly locking: Set<number>;
}

export class Witness {
  readonly ensemble: Ensemble;
  /** The transactions that lead up to each zxid. */
  readonly histories = new Map<number, readonly Txn[]>([[0, []]]);
  committed: readonly Txn[] = [];
  /** The client that opened each session. */
  readonly owners = new Map<string, number>();
  readonly ends = new Map<string, 'closed' | 'expired'>();
  /** The sessions that a leader has decided to expire since the last election. */
  readonly #expiring = new Set<string>();
  readonly #processes = new Map<number, Process>();

  constructor(ensemble: Ensemble) {
    this.ensemble = ensemble;
  }

  process(node: number): Process {
    if (!this.#processes.has(node)) {
      this.#processes.set(node, {
        isPaused: false,
        isServing: false,
        connection: null,
        events: [],
        report: new Map(),
        locking: new Set(),
      });
    }
    return this.#processes.get(node)!;
  }

  observe(): void {
    const { record } = this.ensemble.world;
    for (const note of notesOf(record)) {
      this.#observeProcess(note, record.node);
      this.#observeHistory(note, record.node);
    }
    if (record.isExit) this.#processes.delete(record.node);
  }

  #observeProcess(note: EventNote, node: number): void {
    const own = this.process(node);

    if (note.type === 'node-down') this.#processes.delete(node);
    if (note.type === 'node-paused' || note.type === 'node-resumed') own.isPaused = note.type === 'node-paused';
    if (note.type === 'calm') for (const each of this.#processes.values()) each.isPaused = false;
    if (note.type === 'serving') own.isServing = note.serving;
    if (note.type === 'client-state') own.connection = note;
    if (note.type === 'client-event') own.events.push(note);
    if (note.type === 'client-sequence' && note.command.op === 'lock') own.locking.add(note.call);
    if (note.type === 'client-sequence-done') own.locking.delete(note.call);
    if (note.type === 'program-reported') for (const [name, value] of note.values) own.report.set(name, value);
  }

  #observeHistory(note: EventNote, node: number): void {
    const { histories } = this;

    if (note.type === 'broadcast') histories.set(note.txn.zxid, [...histories.get(note.txn.zxid - 1)!, note.txn]);
    if (note.type === 'committed' && note.zxid > (this.committed.at(-1)?.zxid ?? 0)) {
      this.committed = histories.get(note.zxid)!;
    }

    if (note.type === 'established') {
      this.committed = histories.get(note.history)!;
      histories.set(note.epoch * 2 ** 32, this.committed);
      for (const txn of this.committed) this.#observeCommit(txn);

      const lost = [...this.#expiring].filter((session) => !this.committed.some((txn) => txn.session === session));
      for (const session of lost) if (!this.ends.has(session)) this.ends.set(session, 'expired');
      this.#expiring.clear();
    }

    if (note.type === 'session-expired') this.#expiring.add(note.session);
    if (note.type === 'client-session') this.owners.set(note.session, node);
    if (note.type === 'client-expired' && !this.ends.has(note.session)) this.ends.set(note.session, 'expired');
    if (note.type === 'delivered' && this.process(node).isServing) this.#observeCommit(note.txn);
  }

  #observeCommit({ body, session, cxid }: Txn): void {
    if (body.type === 'closeSession' && !this.ends.has(session)) {
      this.ends.set(session, cxid === 0 ? 'expired' : 'closed');
    }
  }
}
