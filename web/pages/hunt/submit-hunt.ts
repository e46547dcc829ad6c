/** Turns the form into a hunt or a sweep. */
import { joinWithAnd } from '../../../src/base/english.ts';
import { withEnablingBugs } from '../../../src/search/effect/suggest-scenario.ts';
import { isCustomMutation } from '../../../src/mutations/custom-mutations.ts';
import { presetMutations } from '../../../src/mutations/presets.ts';
import type { HuntSettings } from '../../../src/search/hunt/campaign.ts';
import { OWN_CHANGE_SEEDS } from '../../../src/search/hunt/own-change.ts';
import { showedNoHarm } from '../../../src/search/hunt/refinement-text.ts';
import { DEFAULT_STRATEGY, strategyAimedAt } from '../../../src/search/strategies/strategy.ts';
import type { RunInfo } from '../../protocol/protocol.ts';
import { runJobInput } from '../../run/job-input.ts';
import { loadLibrary } from '../../run/load-library.ts';
import { findScenario } from '../../run/scenarios.ts';
import { getState } from '../../store/store.ts';
import { changeName, HUNT_TEXT, presetName, scenarioName } from '../../text/hunt.ts';
import type { JobClient } from '../../worker/jobs/job-client.ts';
import { readChange } from './change-texts.ts';
import {
  chooseTarget,
  huntFormStore,
  methodFor,
  seedRangeOf,
  validateHuntForm,
  wantsSweep,
  type HuntFormValues,
  type HuntTarget,
} from './form-values.ts';
import { huntStore, IDLE_HUNT, isSearching, type HuntSubject, type HuntViewState } from './hunt-store.ts';
import { discardRefining, stopRefining } from './refine-cards.ts';
import { stopReplays } from './replay-change.ts';
import { endHunt, prepareHunt, startHunt } from './run-hunt.ts';
import { startSweep, stopSweep } from './run-sweep.ts';

interface PreparedHunt {
  readonly settings: Pick<HuntSettings, 'preset' | 'mutations' | 'ensemble' | 'script'>;
  readonly subject: HuntSubject;
}

/** Starts a hunt or a sweep. Resolves to an error message if the settings are invalid, or else to ''. */
export async function submitHuntForm(): Promise<string> {
  const values = huntFormStore.get();
  const { target, property } = values;
  const properties = property === null ? [] : [property];
  const strategy = values.strategy === DEFAULT_STRATEGY ? strategyAimedAt(properties) : values.strategy;
  const { run } = getState();
  const isSweep = run !== null && wantsSweep(values, run);
  if (target === 'scenario' && run === null) return HUNT_TEXT.noScenario;

  const isFromScript = target === 'scenario' && run !== null && methodFor(values, run) === 'script';
  if (isFromScript && strategy === 'walks') return HUNT_TEXT.noWalksFromScript;

  const problem = isSweep ? '' : validateHuntForm(values);
  if (problem !== '') return problem;

  restart({ target });
  if (isSweep) {
    startSweep(run.name, openRunInput());
    return '';
  }

  const prepared = await prepareHunt(async (helper) => prepare(values, run, helper));
  if (prepared === null) return '';

  const { settings, subject } = prepared;
  huntStore.set({ subject });
  startHunt({
    settings: { ...settings, without: [], strategy, properties },
    ...seedRangeOf(values),
    shard: { index: 1, of: 1 },
    // With a single mutation, the hunt stops at the first counterexample. Several mutations, or a release, have more
    // than one bug to find.
    goesOn: settings.preset !== 'fixed' || settings.mutations.length > 1,
    // Everyone who tries the same change, or the same seeds, gets the same counterexample.
    inSeedOrder: target === 'change' || values.last.trim() !== '',
  });

  return '';
}

/**
 * Stops the search for violations, whose counterexamples are still minimized. After that, it stops all other work, and
 * keeps each counterexample as it is.
 */
export function stopHunt(): void {
  if (huntStore.get().phase !== 'running') {
    stopRefining();
    return stopReplays();
  }

  huntStore.set({ isStopped: true });
  stopSweep();
  endHunt();
}

/** The page shows only the chosen target's search, so another one mustn't keep running. */
export function switchTarget(target: HuntTarget, values: Partial<HuntFormValues> = {}): void {
  if (isSearching(huntStore.get())) stopHunt();
  chooseTarget(target, values);
}

/** Repeats the last hunt with as many seeds again, whatever the form says now. */
export function searchLonger(): void {
  const { target, subject, order, codeNotes, cards, nextSeed } = huntStore.get();
  if (order === null) return;

  // Only a search for harm that ran to its end has tried the seeds after its own.
  const untried = cards.map(({ found, refined }) => found.seed + 1 + (showedNoHarm(refined) ? OWN_CHANGE_SEEDS : 0));
  // A hunt that ends at a counterexample drops the later seeds that its workers were given.
  const first = cards.length > 0 && !order.goesOn ? Math.max(...untried) : Math.max(nextSeed, ...untried);
  restart({ target, subject, codeNotes: { ...codeNotes, notes: codeNotes.notes.filter(({ isError }) => !isError) } });
  startHunt({ ...order, first, last: first + order.last - order.first });
}

/** Repeats the last hunt from the script of a built-in scenario, whose own bugs are replaced. */
export async function huntFromScenario(id: string): Promise<void> {
  const { target, subject, order, codeNotes } = huntStore.get();
  if (order === null || subject === null) return;

  restart({ target, codeNotes });
  const setup = await prepareHunt(async (helper) => {
    await loadLibrary();
    const text = findScenario(id)?.text;
    // loadLibrary has told the user if it failed.
    return text === undefined
      ? null
      : helper.run('huntSetup', { text, seed: null, overrides: {}, clicks: [], fromScript: true });
  });
  if (setup === null) return;

  const mutations = withEnablingBugs(order.settings.mutations);
  const name = target === 'change' ? changeName(subject.rules, '') : joinWithAnd(mutations);
  huntStore.set({ subject: { ...subject, name: HUNT_TEXT.afterScript(name, id) } });
  startHunt({ ...order, settings: { ...order.settings, ...setup, mutations } });
}

function restart(state: Partial<HuntViewState>): void {
  stopSweep();
  endHunt();
  discardRefining();
  stopReplays();
  huntStore.set({ ...IDLE_HUNT, ...state, phase: 'running' });
}

const openRunInput = (): ReturnType<typeof runJobInput> => runJobInput(getState(), getState().cursor.event);

async function prepare(values: HuntFormValues, run: RunInfo | null, helper: JobClient): Promise<PreparedHunt | null> {
  const { target, mutations, release } = values;
  if (target === 'change') return prepareChange(values, helper);
  if (target === 'scenario' && run !== null) return prepareScenario(values, run, helper);

  const [preset, bugs, name] =
    target === 'release' ? [release, [], presetName(release)] : ['fixed', mutations, joinWithAnd(mutations)];
  return { settings: { preset, mutations: bugs, ensemble: null }, subject: { name, codeText: '', rules: [] } };
}

async function prepareScenario(values: HuntFormValues, run: RunInfo, helper: JobClient): Promise<PreparedHunt> {
  const { preset } = run;
  const input = openRunInput();
  const mutations = run.mutations.filter((id) => presetMutations(preset)?.some((each) => each.id === id) !== true);
  const setup = await helper.run('huntSetup', { ...input, fromScript: methodFor(values, run) === 'script' });
  const codeText = mutations.some(isCustomMutation) ? input.text : '';
  return {
    settings: { preset, mutations, ...setup },
    subject: { name: scenarioName(run.name, preset, mutations), codeText, rules: [] },
  };
}

/** Null if the code has an error. */
async function prepareChange({ servers }: HuntFormValues, helper: JobClient): Promise<PreparedHunt | null> {
  const source = readChange();
  const { notes, change } = await helper.run('checkChange', {
    source,
    servers: servers === '' ? null : Number(servers),
  });

  huntStore.set({ codeNotes: { source, notes } });
  if (change === null) return null;

  const { mutation, rules, ensemble, text } = change;
  return {
    settings: { preset: 'fixed', mutations: [mutation], ensemble },
    subject: { name: changeName(rules, servers), codeText: text, rules },
  };
}
