/**
 * Performs script lines one at a time from outside the run, for the libraries and the control API. A test asserts
 * between its faults, so what one line leaves for the next, such as a name from `as`, lasts as long as the ensemble.
 */

import type { Action } from '../actions/action.ts';
import { isControlVerb } from '../actions/catalog.ts';
import { actionsForLine, affectedNodes, findUnresolvedRef } from '../actions/line.ts';
import type { ActionNote } from '../actions/note.ts';
import { resolveAllRefs, type NameBindings } from '../actions/server-ref.ts';
import { peek } from '../base/parts.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import { makeNameLookup } from '../ensemble/names.ts';
import { affirmed, type Condition } from '../scenario/condition.ts';
import type { ScriptLine } from '../scenario/parse-scenario.ts';
import { describeActionNote } from '../text/narration/ensemble.ts';
import type { ConditionScope } from './conditions/evaluate-condition.ts';
import { leaderEpoch, oldEpochAfter } from './conditions/new-leader.ts';
import { listStaleBeliefs, type WaitScope } from './conditions/stale-beliefs.ts';
import { nodesInCondition, scriptStateOf } from './driver.ts';
import { noTargetError, parseScriptLine } from './parse-line.ts';

export interface LiveScriptHost {
  readonly ensemble: () => Ensemble;
  readonly act: (action: Action, line?: ScriptLine) => readonly ActionNote[];
}

export interface LineEffect {
  readonly did: readonly string[];
  readonly applied: boolean;
  readonly already: boolean;
}

/** Enters a whole line instead of its actions, so that a saved run shows it as it was written. */
type EnterLine = (line: ScriptLine) => readonly ActionNote[];

export class LiveScript implements ConditionScope {
  bindings: NameBindings;
  oldEpoch: number | null;
  /** What the latest line did. */
  lastActed: readonly ActionNote[] = [];
  readonly #host: LiveScriptHost;

  constructor(host: LiveScriptHost, earlier?: ConditionScope) {
    this.#host = host;
    this.bindings = earlier?.bindings ?? [];
    this.oldEpoch = earlier?.oldEpoch ?? null;
  }

  get #ensemble(): Ensemble {
    return this.#host.ensemble();
  }

  act(action: Action): readonly ActionNote[] {
    this.oldEpoch = oldEpochAfter(this.#ensemble, action, this.oldEpoch);
    return this.#host.act(action);
  }

  /** Parses and performs a line that doesn't wait. Throws InputError if it's invalid or has no target. */
  run(text: string, file: string): LineEffect {
    const line = parseScriptLine(this.#ensemble, text, file, this.bindings);
    const done = line === null ? null : this.perform(line);
    if (done === null) throw noTargetError(this.#ensemble, { line, text, file }, this.bindings);
    return done;
  }

  /**
   * Performs a line that doesn't wait. Returns null if it has no target. A whole line acts on whichever of its targets
   * exist, as a click does.
   */
  perform(line: ScriptLine, enterLine?: EnterLine): LineEffect | null {
    const ensemble = this.#ensemble;
    const names = makeNameLookup(ensemble);
    this.lastActed = [];

    // A saved run doesn't have the names from `as`.
    const isWhole = enterLine !== undefined && !isControlVerb(line.verb) && !this.#usesBoundName(line);
    if (!isWhole && findUnresolvedRef(ensemble, line, this.bindings) !== null) return null;
    if (line.verb === 'say') return effectOf([line.value], []);

    if (line.verb === 'pick') {
      const picked = resolveAllRefs(ensemble, line.value, this.bindings);
      this.#bind(line, picked);
      return effectOf([`${line.as} is ${picked.map(names.node).join(', ')}`], []);
    }

    const actions = actionsForLine(ensemble, line, this.bindings, ensemble.world.events + 1);
    if (actions.length === 0) return null;

    for (const action of actions) this.oldEpoch = oldEpochAfter(ensemble, action, this.oldEpoch);
    const acted = isWhole ? enterLine(line) : actions.flatMap((action) => this.#host.act(action, line));
    this.lastActed = acted;
    this.#bind(line, affectedNodes(ensemble, actions));
    return effectOf(
      acted.map((each) => describeActionNote(each, names)),
      acted,
    );
  }

  /** Returns the scope of a wait or a check that begins now. */
  scopeFor(verb: 'until' | 'check', condition: Condition): WaitScope {
    if (affirmed(condition).is === 'new-leader') this.oldEpoch = this.#epochToExceed();

    const { bindings, oldEpoch } = this;
    const staleBeliefs = verb === 'check' ? [] : listStaleBeliefs(this.#ensemble, condition, bindings);
    return { bindings, oldEpoch, staleBeliefs };
  }

  /** Gives the name in the line's `as` to the servers that its condition is about. */
  bindCondition(line: ScriptLine, condition: Condition): void {
    this.#bind(line, nodesInCondition(this.#ensemble, condition, this.bindings));
  }

  /** The scenario's own script may have caused the fault, or may still be waiting for its first leader. */
  #epochToExceed(): number {
    const { world } = this.#ensemble;
    const isScriptRunning = peek(world.parts, world.driver).dueAt !== Infinity;
    const known = [this.oldEpoch, scriptStateOf(world).oldEpoch].filter((epoch) => epoch !== null);
    return known.length > 0 ? Math.max(...known) : Math.max(leaderEpoch(this.#ensemble), isScriptRunning ? 1 : 0);
  }

  #usesBoundName({ text }: ScriptLine): boolean {
    return this.bindings.some(([name]) => new RegExp(`\\b${name}(?!\\w)`).test(text));
  }

  #bind({ as, verb }: ScriptLine, nodes: readonly number[]): void {
    if (as !== undefined && verb !== 'operation') {
      this.bindings = [...this.bindings.filter(([name]) => name !== as), [as, nodes]];
    }
  }
}

function effectOf(did: readonly string[], acted: readonly ActionNote[]): LineEffect {
  const applied = acted.some((each) => each.applied);
  return { did, applied, already: acted.every(({ upshot }) => upshot === 'already') };
}
