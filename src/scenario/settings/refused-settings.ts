/** Errors for settings in a `restart` or `add` line that doesn't take them. */

import { SETTING_SHAPES } from '../../actions/restart-settings.ts';
import { joinWithAnd } from '../../base/english.ts';
import { SETTING_SCHEMAS } from '../document.ts';
import { describeUnusableSetting, tableOnlySettings } from './ensemble-keys.ts';

/**
 * Says why the verb doesn't take this setting; null if the key isn't a setting, or the verb isn't about a server's
 * configuration.
 */
export function describeRefusedSetting(verb: string, key: string): string | null {
  if ((verb !== 'restart' && verb !== 'add') || key === 'servers' || key === 'observers') return null;

  const name = key.replace(/^zookeeper\./, '');
  if (Object.hasOwn(SETTING_SHAPES, name)) {
    if (verb === 'restart') return `write "${key}" as "${name}"`;
    return `"add" doesn't take ${key}, because a new server gets the settings under "ensemble". Change it with a "restart" on the next line`;
  }

  const { shape } = SETTING_SCHEMAS.ensemble;
  const isModeled = Object.hasOwn(shape, name) || tableOnlySettings(shape).some((each) => each.name === name);
  if (!isModeled) return describeUnusableSetting(key);

  const changeable = joinWithAnd(Object.keys(SETTING_SHAPES).filter((each) => !each.startsWith('autopurge.')));
  return `"${verb}" can't change ${key}, because Zablab's checks assume that it's the same on all servers for the whole run. Set it under "ensemble", and compare values with "vary". A restart can change ${changeable}`;
}
