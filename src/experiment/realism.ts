/** Says which ZooKeeper an experiment's figures describe. */

import { joinWithAnd } from '../base/english.ts';
import { NEWEST_RELEASE } from '../mutations/releases.ts';
import type { Experiment } from './experiment.ts';
import type { Summary } from './summary.ts';

/** Such as `Preset 3.9.5 with realistic timing.` */
export function describePresets({ settings }: Experiment): string {
  const presets = [...new Set(settings.flatMap((setting) => setting.presets))];
  const timings = [...new Set(settings.map(({ timing }) => timing))];
  return `${presets.length === 1 ? 'Preset' : 'Presets'} ${joinWithAnd(presets)} with ${joinWithAnd(timings)} timing.`;
}

/** Also says what the experiment lacks to describe real servers, unless it varies that. */
export function describeRealism(experiment: Experiment): string {
  const { settings } = experiment;
  const lacking = [
    ...(settings.every(({ presets }) => presets.includes('fixed')) ? [`"preset: ${NEWEST_RELEASE}"`] : []),
    ...(settings.every(({ timing }) => timing === 'simple') ? ['"timing: realistic"'] : []),
  ];
  return (
    describePresets(experiment) +
    (lacking.length === 0 ? '' : ` To describe real servers, use ${joinWithAnd(lacking)}.`)
  );
}

/** Returns what simple timing left out of the runs. An experiment that also has realistic timing shows that itself. */
export function listTimingCaveats({ experiment, runs }: Summary): string[] {
  if (experiment.settings.some(({ timing }) => timing === 'realistic')) return [];
  return [...new Set(runs.flatMap(({ timingCaveat }) => timingCaveat ?? []))];
}
