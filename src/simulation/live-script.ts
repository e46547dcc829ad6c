/**
 * Performs script lines one at a time on an ensemble with real clients. A test asserts between its faults, so what one line leaves for the next,
 * such as a name from `as`, lasts as long as the ensemble.
 */
import type { Action } from '../actions/action.ts';
import { faultEffectOf } from '../actions/action-effect.ts';
import { actionsForLine, affectedNodes, findUnresolvedRef } from '../actions/line.ts';
import type { ActionNote } from '../actions/note.ts';
import { resolveAllRefs, type NameBindings } from '../actions/server-ref.ts';
import type { Ensemble } from '../ensemble/ensemble.ts';
import { makeNameLookup } from '../ensemble/names.ts';
import type { Condition } from '../scenario/condition.ts';
import type { ScriptLine } from '../scenario/parse-scenario.ts';
import { nodesInCondition } from './driver.ts';
import { conditionHolds } from './conditions/evaluate-condition.ts';
import { leaderEpoch } from './conditions/new-leader.ts';
import { noTargetError, parseScriptLine } from './parse-line.ts';
import { describeActionNote } from '../text/narration/ensemble.ts';
import type { Done } from '../gateway/library-types.d.ts';

export class LiveScript {
  bindings: NameBindings = [];
  readonly #ensemble: Ensemble;
  readonly #act: (action: Action) => ActionNote;
  /** The epoch that a `new leader` must exceed, as in a scenario's script. */
  #oldEpoch: number | null = null;

  constructor(ensemble: Ensemble, act: (action: Action) => ActionNote) {
    this.#ensemble = ensemble;
    this.#act = act;
  }

  act(action: Action): ActionNote {
    if (faultEffectOf(action) === 'fault') this.#oldEpoch = Math.max(this.#oldEpoch ?? 0, leaderEpoch(this.#ensemble));
    return this.#act(action);
  }

  /** Parses and performs a line that doesn't wait. Throws InputError if it's invalid or has no target. */
  run(text: string, file: string): Done {
    const line = parseScriptLine(this.#ensemble, text, file, this.bindings);
    const done = line === null ? null : this.perform(line);
    if (done === null) throw noTargetError(this.#ensemble, { line, text, file }, this.bindings);
    return done;
  }

  /** Performs a line that doesn't wait. Returns null if it has no target. */
  perform(line: ScriptLine): Done | null {
    const ensemble = this.#ensemble;
    const names = makeNameLookup(ensemble);
    if (findUnresolvedRef(ensemble, line, this.bindings) !== null) return null;
    if (line.verb === 'say') return doneOf([line.value], []);
    if (line.verb === 'pick') {
      const picked = resolveAllRefs(ensemble, line.value, this.bindings);
      this.#bind(line, picked);
      return doneOf([`${line.as} is ${picked.map(names.node).join(', ')}`], []);
    }
    const actions = actionsForLine(ensemble, line, this.bindings, ensemble.world.events + 1);
    if (actions.length === 0) return null;
    const acted = actions.map((action) => this.act(action));
    this.#bind(line, affectedNodes(actions));
    return doneOf(
      acted.map((each) => describeActionNote(each, names)),
      acted,
    );
  }

  /** Returns a function that tells whether the condition holds. */
  testOf(condition: Condition): () => boolean {
    const ensemble = this.#ensemble;
    if (condition.is !== 'new-leader') return () => conditionHolds(ensemble, condition, this.bindings);
    const oldEpoch = (this.#oldEpoch ??= leaderEpoch(ensemble));
    return () => leaderEpoch(ensemble) > oldEpoch;
  }

  /** Gives the name in the line's `as` to the servers that its condition is about. */
  bindCondition(line: ScriptLine, condition: Condition): void {
    this.#bind(line, nodesInCondition(this.#ensemble, condition, this.bindings));
  }

  #bind({ as }: ScriptLine, nodes: readonly number[]): void {
    if (as !== undefined) this.bindings = [...this.bindings.filter(([name]) => name !== as), [as, nodes]];
  }
}

function doneOf(did: readonly string[], acted: readonly ActionNote[]): Done {
  const applied = acted.some((each) => each.applied);
  return { did, applied, bit: applied, already: acted.every(({ upshot }) => upshot === 'already'), missed: [] };
}
