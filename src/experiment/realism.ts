/** Says which ZooKeeper an experiment's figures describe. */

import { joinWithAnd } from '../base/english.ts';
import { NEWEST_RELEASE } from '../mutations/releases.ts';
import type { Experiment } from './experiment.ts';

/** Such as `Preset 3.9.5 with realistic timing.` */
export function describePresets({ settings }: Experiment): string {
  const presets = [...new Set(settings.flatMap((setting) => setting.presets))];
  const timings = [...new Set(settings.map(({ timing }) => timing))];
  return `${presets.length === 1 ? 'Preset' : 'Presets'} ${joinWithAnd(presets)} with ${joinWithAnd(timings)} timing.`;
}

/** Also names a release to use if the experiment has none. */
export function describeRealism(experiment: Experiment): string {
  const lacksRelease = experiment.settings.every(({ presets }) => presets.includes('fixed'));
  const advice = lacksRelease ? ` To describe real servers, use "preset: ${NEWEST_RELEASE}".` : '';
  return describePresets(experiment) + advice;
}
