/** Records which settings, requests, messages, and faults runs have tested, and lists the ones that no run has. */

import { notesOf } from '../../actions/note.ts';
import { compareText } from '../../base/text.ts';
import type { World } from '../../kernel/world.ts';
import { SETTING_SCHEMAS } from '../../scenario/document.ts';
import { PACKET_NAMES } from '../../scenario/packet-names.ts';
import { isSequence } from '../../zookeeper/client/sequence.ts';
import { DRAWN_FAULTS, UNDRAWN_CONDITIONS, UNDRAWN_FAULTS, verbOfAction } from '../strategies/drawn-faults.ts';
import { describeMessageEvent } from '../strategies/episodes.ts';
import { OPERATION_NAMES } from '../strategies/generated-operations.ts';
import type { ScenarioHeader } from '../strategies/plan.ts';

export interface CoverageGaps {
  /** Settings that had the same value in every run. */
  readonly settings: readonly string[];
  /** Requests that no client sent. */
  readonly unsent: readonly string[];
  /** Requests that were sent but always failed. */
  readonly neverSucceeded: readonly string[];
  /** Types of messages that no server sent or received. */
  readonly messages: readonly string[];
  /**
   * Message sends and receipts, such as `sends ACK`, that occurred but were never followed directly by a fault on that
   * server.
   */
  readonly boundaries: readonly string[];
  /** Faults that strategies draw, but that had no effect in any run. Missing if the hunt didn't record them. */
  readonly faults?: readonly string[];
  /** What no strategy draws, so that more seeds won't test it. */
  readonly neverDrawn: { readonly faults: readonly string[]; readonly conditions: readonly string[] };
}

const SECTIONS = ['ensemble', 'network', 'client'] as const;
const SETTINGS = SECTIONS.flatMap((section) =>
  Object.keys(SETTING_SCHEMAS[section].shape)
    .filter((key) => key !== 'name')
    .map((key) => ({ section, key, name: section === 'ensemble' ? key : `${section} ${key}` })),
);

/** Only real clients send these. */
const NOT_SIMULATED: ReadonlySet<string> = new Set(['TLS', 'BAD-FRAME']);
/** Servers refuse these when a client sends them on their own. */
const ALWAYS_REFUSED: ReadonlySet<string> = new Set(['check', 'deleteContainer']);
const FAULTS: ReadonlySet<string> = new Set(['kill', 'stop', 'power-loss', 'pause', 'stall', 'break']);

/**
 * Number of characters recorded from a setting's value. That's enough to show that it varied, and keeps the coverage
 * data small.
 */
const VALUE_LENGTH = 4;

export function trackCoverage({ ensemble, network, clients }: ScenarioHeader) {
  const head = { ensemble: [ensemble], network: [network], client: clients };
  const facts = new Set(
    SETTINGS.flatMap(({ section, key, name }) =>
      head[section].map((values) => `setting ${name} = ${JSON.stringify(values[key] ?? null).slice(0, VALUE_LENGTH)}`),
    ),
  );

  /** For each server, the message of its latest event. */
  const latest: (string | null)[] = [];
  const onEvent = (world: World): void => {
    const { node, actor } = world.record;
    if (actor === 'thread' && world.nodes[node]?.id !== -1) {
      latest[node] = describeMessageEvent(world);
      if (latest[node] !== null) facts.add(`message ${latest[node]}`);
    }
    for (const note of notesOf(world.record)) {
      if (note.type === 'client-returned') {
        facts.add(`sent ${note.operation.op}`);
        if (note.error === 'OK') facts.add(`succeeded ${note.operation.op}`);
      }

      if (note.type !== 'acted' || !note.applied) continue;
      const { action } = note;
      if (action.type === 'invoke' && isSequence(action.operation)) facts.add(`started ${action.operation.op}`);
      const verb = verbOfAction(
        action,
        world.nodes.map(({ name }) => name),
      );

      if (verb !== null) facts.add(`verb ${verb}`);
      const hit = !FAULTS.has(action.type) ? null : latest[action.type === 'break' ? action.a : node];
      if (typeof hit === 'string') facts.add(`fault after ${hit}`);
    }
  };

  return { facts, onEvent };
}

/** Lists what no run has tested. Returns null if the coverage data comes from a Zablab version that didn't record this. */
export function findCoverageGaps(facts: ReadonlySet<string>): CoverageGaps | null {
  const after = (prefix: string): string[] =>
    [...facts].flatMap((fact) => (fact.startsWith(prefix) ? fact.slice(prefix.length) : []));
  if (after('setting ').length === 0) return null;
  const boundaries = after('message ').sort(compareText);
  return {
    settings: SETTINGS.map(({ name }) => name).filter((name) => after(`setting ${name} = `).length < 2),
    unsent: OPERATION_NAMES.filter((op) => !facts.has(`sent ${op}`) && !facts.has(`started ${op}`)),
    neverSucceeded: OPERATION_NAMES.filter(
      (op) => facts.has(`sent ${op}`) && !facts.has(`succeeded ${op}`) && !ALWAYS_REFUSED.has(op),
    ),
    messages: PACKET_NAMES.filter(
      (type) => !NOT_SIMULATED.has(type) && !boundaries.some((each) => each.endsWith(` ${type}`)),
    ),
    boundaries: boundaries.filter((each) => !facts.has(`fault after ${each}`)),
    // Every run starts its servers, so it records at least that verb.
    ...(facts.has('verb start') ? { faults: DRAWN_FAULTS.filter((verb) => !facts.has(`verb ${verb}`)) } : {}),
    neverDrawn: { faults: UNDRAWN_FAULTS, conditions: UNDRAWN_CONDITIONS },
  };
}
