/** Makes the table of ZooKeeper's settings available under a scenario's `ensemble`. */

import * as z from 'zod/mini';
import { assert } from '../../base/assert.ts';
import { SYSTEM_PROPERTY_TEXT, ZOO_CFG_SETTING_TEXT, type SettingText } from '../../text/settings.ts';
import { optionalSchema, withSchemaMetadata } from '../scalars.ts';
import { InvalidSettingError, makeSettingsDraft, type SettingHandler, type SettingsDraft } from './setting-handlers.ts';
import { matchesKey, settingName, ZOOKEEPER_SETTINGS } from './setting-table.ts';

/** What one setting changes. It's worked out while parsing, so the code that builds an ensemble doesn't load the table. */
export type ConfigChange = Pick<SettingsDraft, 'zoo' | 'server'>;

type WorkingHandler = Extract<SettingHandler, { use: 'works' }>;

const TEXTS: Readonly<Record<string, SettingText>> = { ...ZOO_CFG_SETTING_TEXT, ...SYSTEM_PROPERTY_TEXT };

interface TableSetting {
  readonly name: string;
  readonly handler: WorkingHandler;
  readonly text: SettingText | undefined;
}

/** Lists the settings that a scenario can have although `own` has no key for them. */
export function tableOnlySettings(own: object): TableSetting[] {
  return ZOOKEEPER_SETTINGS.flatMap((row) => {
    const name = settingName(row);
    if (row.meaning.use !== 'works' || row.meaning.isServeOnly === true || name in own) return [];
    return [{ name, handler: row.meaning, text: TEXTS[row.property ?? row.key] }];
  });
}

/** Adds each modeled setting that `own` lacks. The added keys have no static types, and their values are ConfigChanges. */
export function withTableSettings<Shape extends object>(own: Shape): Shape {
  const added = tableOnlySettings(own).map(
    ({ name, handler, text }) =>
      [name, optionalSchema(settingSchema(name, handler), `As in ZooKeeper: ${text?.does}.`)] as const,
  );
  return { ...own, ...Object.fromEntries(added) };
}

/** Returns the schema that the table gives this setting under `ensemble`. */
export function tableSettingSchema(name: string): z.ZodMiniType {
  const handler = ZOOKEEPER_SETTINGS.find((row) => settingName(row) === name)?.meaning;
  assert(handler?.use === 'works', 'the setting is modeled');
  return settingSchema(name, handler);
}

function settingSchema(key: string, handler: WorkingHandler) {
  const parse = z.transform((found: string, ctx) => {
    try {
      return parseChange(key, found, handler);
    } catch (error) {
      if (!(error instanceof InvalidSettingError)) throw error;
      ctx.issues.push({
        code: 'custom',
        message: error.message,
        input: found,
        params: { example: handler.words?.[0] ?? '3' },
      });
      return z.NEVER;
    }
  });
  return withSchemaMetadata(z.pipe(z.string(), parse), { type: ['string', 'number', 'boolean'] });
}

/** Where ZooKeeper would silently use its default, a scenario gets an error. */
function parseChange(key: string, found: string, { apply, words }: WorkingHandler): ConfigChange {
  if (words !== undefined && !/^(true|yes|false|no)$/i.test(found)) throw new InvalidSettingError(words.join(' or '));
  const value = words?.[/^(true|yes)$/i.test(found) ? 0 : 1] ?? found;
  const draft = makeSettingsDraft();
  const warning = apply(draft, value, { key, value, place: { file: key, line: 0, column: 0 } });
  if (typeof warning === 'string') throw new InvalidSettingError('a whole number');
  return { zoo: draft.zoo, server: draft.server };
}

/** Says why a scenario can't have this ZooKeeper setting; null if there's no such setting. */
export function describeUnusableSetting(key: string): string | null {
  const bare = key.replace(/^zookeeper\./, '');
  const row = ZOOKEEPER_SETTINGS.find((each) => matchesKey(settingName(each), bare) || each.key === bare);
  if (row === undefined) return null;

  const name = settingName(row);
  if (row.meaning.use !== 'works') {
    return `"${key}" is a ZooKeeper setting that isn't modeled: ${row.meaning.use === 'refused' ? 'Zablab has ' : ''}${row.meaning.reason}. Remove it`;
  }

  if (/^(group|weight)\./.test(name)) return `write "${key}" with a number, as in "${name.replace('*', '1')}"`;
  if (row.meaning.isServeOnly === true) {
    return `"${key}" is a ZooKeeper setting that only zablab serve supports. Move it to a zoo.cfg`;
  }

  return `write "${key}" as "${name}"`;
}
