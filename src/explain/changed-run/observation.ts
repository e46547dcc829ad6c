/** Records a run as plain data, so that it can be compared with a run that has other rules, or that another build made. */

import { notesOf, type EventNote } from '../../actions/note.ts';
import { traceEventOf } from '../../actions/trace-event.ts';
import { forkEnsemble, type Ensemble } from '../../ensemble/ensemble.ts';
import { makeNameLookup } from '../../ensemble/names.ts';
import { rollEvent } from '../../kernel/trace-hash.ts';
import { InputError } from '../../scenario/input-error.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import { CLIENT_RESULTS } from '../../search/effect/run-hash.ts';
import { EVENTS_MAX } from '../../search/hunt/observations.ts';
import { buildRunResult } from '../../simulation/result.ts';
import { openRun, type RunOptions } from '../../simulation/run-scenario.ts';
import { advanceSimulation, openSimulation } from '../../simulation/simulation.ts';
import { describeNote } from '../../text/narration/narrate.ts';
import { eventDetails } from '../../view/inspector/event-details.ts';
import { eventSentence } from '../divergence/report.ts';

/** A result, a watch event, or a change of state that a client's application gets to see. */
export interface Sighting {
  readonly client: string;
  readonly atUs: number;
  /** A sentence without its subject. */
  readonly text: string;
  /** Two sightings with the same gist differ only in details, such as a stat or the server that answered. */
  readonly gist: string;
  readonly note: object;
}

export interface EventDescription {
  readonly text: string;
  /** Its input and effect, with the fields that the sentence leaves out. */
  readonly details: object;
}

/** Another checkout returns these too (cli/explain/against/probe.ts), so fields may be added but never changed. */
export interface RunObservation {
  /** The trace's hash after each event. */
  readonly hashes: readonly number[];
  readonly timesUs: readonly number[];
  readonly sightings: readonly Sighting[];
  readonly endUs: number;
  readonly violated: readonly string[];
  /** Number of failed lines and expectations. */
  readonly failures: number;
  /** Whether the run ended with an internal error. Its violations are then unknown. */
  readonly isCrashed: boolean;
  /** Says what happens in one of the run's events, which takes another run. */
  readonly describeEvent: (event: number) => EventDescription;
}

/** Throws InputError for a mistake in the scenario or in the user's rules. */
export function observeScenario(scenario: Scenario, options: RunOptions = {}): RunObservation {
  const run = openRun(scenario, options);
  const { world } = run.ensemble;
  const hash = { lo: 0, hi: 0 };
  const hashes: number[] = [];
  const timesUs: number[] = [];
  const sightings: Sighting[] = [];
  world.hashed = false;
  const simulation = openSimulation(run, (ensemble) => {
    rollEvent(hash, world.record);
    hashes.push(hash.lo);
    timesUs.push(world.now);
    for (const note of notesOf(world.record)) {
      if (CLIENT_RESULTS.has(note.type)) sightings.push(toSighting(note, ensemble));
    }
  });

  const observed = {
    hashes,
    timesUs,
    sightings,
    describeEvent: (event: number) => describeEventAt(scenario, options, event),
  };

  try {
    const stop = advanceSimulation(simulation, { events: EVENTS_MAX });
    const { properties, expectations } = buildRunResult(run, simulation);
    return {
      ...observed,
      endUs: stop === 'time' ? Math.max(world.now, run.monitor.endsAt(false)) : world.now,
      violated: properties.flatMap(({ id, status }) => (status === 'violated' ? [id] : [])),
      failures: expectations.filter(({ ok, isUnfired }) => !ok && isUnfired !== true).length,
      isCrashed: false,
    };
  } catch (error) {
    if (error instanceof InputError) throw error;
    return { ...observed, endUs: world.now, violated: [], failures: 0, isCrashed: true };
  }
}

function toSighting(note: EventNote, ensemble: Ensemble): Sighting {
  const { record, now } = ensemble.world;
  const names = makeNameLookup(ensemble);
  const text = describeNote(note, names);
  const gist = note.type === 'client-state' ? note.state : withoutCallNumbers(text, ensemble);
  return { client: names.node(record.node), atUs: now, text, gist, note };
}

/** A recipe names its znodes after the client and the call, whose number shifts with every added event. */
function withoutCallNumbers(text: string, { clients }: Ensemble): string {
  return text.replaceAll(/-\d+/g, (number: string, at: number) =>
    clients.some(({ name }) => text.endsWith(name, at)) ? '' : number,
  );
}

function describeEventAt(scenario: Scenario, options: RunOptions, event: number): EventDescription {
  const run = openRun(scenario, { ...options, traced: true });
  const simulation = openSimulation(run);
  advanceSimulation(simulation, { events: event - 1 });
  const before = forkEnsemble(run.ensemble);
  advanceSimulation(simulation, { events: 1 });

  const happened = traceEventOf(run.ensemble.world.record);
  const text = eventSentence(happened, eventDetails(happened, before, makeNameLookup(run.ensemble), []));
  return { text, details: { input: happened.input, effect: happened.effect } };
}
