/** Writes down the faults that `chaos` injects, as a script that repeats them without it. */

import { notesOf } from '../actions/note.ts';
import { chaosStateOf, type ChaosState } from '../actions/verbs/chaos.ts';
import { formatDuration } from '../base/duration.ts';
import { peek } from '../base/parts.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import { formatFlowYaml } from '../scenario/click.ts';

export class ChaosScript {
  readonly #ensemble: Ensemble;
  readonly #onChange: (line: string, script: ChaosScript) => void;
  readonly #lines: string[] = [];
  /** Applications that had connected before the first fault. */
  readonly #apps = new Set<string>();
  /** Virtual time that the script has reached with its last line, in milliseconds. */
  #reachedMs: number;
  #state: ChaosState | null = null;

  constructor(ensemble: Ensemble, onChange: (line: string, script: ChaosScript) => void) {
    this.#ensemble = ensemble;
    this.#onChange = onChange;
    this.#reachedMs = this.#nowMs;
  }

  get #nowMs(): number {
    return Math.round(this.#ensemble.world.now / 1000);
  }

  /** The script starts by waiting for the applications, because they won't take the same time to start again. */
  get text(): string {
    if (this.#lines.length === 0) return '[]\n';
    return [...[...this.#apps].map((app) => `until: ${app} is connected`), ...this.#lines]
      .map((line) => `- ${line}\n`)
      .join('');
  }

  /** Call this after every event. */
  observe(): void {
    const { parts, record, driver } = this.#ensemble.world;
    if (record.actor === 'thread' && this.#lines.length === 0) return this.#noteConnections();

    const state = chaosStateOf(peek(parts, driver).timer);
    if (state === this.#state) return;

    this.#state = state;
    const [entry] = Object.entries(state === null ? { calm: 'all' } : (state.performed ?? {}));
    if (entry === undefined) return;

    const line = `${entry[0]}: ${formatFlowYaml(entry[1])}`;
    const waitMs = this.#nowMs - this.#reachedMs;
    this.#lines.push(...(waitMs === 0 ? [] : [`wait: ${formatDuration(waitMs * 1000)}`]), line);
    this.#reachedMs += waitMs;
    this.#onChange(line, this);
  }

  #noteConnections(): void {
    const { world, outside } = this.#ensemble;
    for (const note of notesOf(world.record)) {
      if (note.type !== 'outside-heard' || note.packet.type !== 'CONNECTED' || outside === null) continue;
      const app = peek(world.parts, outside.outside).callers.get(note.connection)?.app ?? '';
      if (app === '' || this.#apps.has(app)) continue;

      this.#apps.add(app);
      this.#reachedMs = this.#nowMs;
    }
  }
}
