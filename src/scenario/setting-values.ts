/** Reads the values that a setting allows from its definition in the schema. */

import * as z from 'zod/mini';
import { SETTING_SCHEMAS } from './document.ts';

export type SettingSection = keyof typeof SETTING_SCHEMAS;

/** Returns null for a setting that is neither a flag nor a whole number. */
export function allowedSettingValues(
  section: SettingSection,
  name: string,
): 'flag' | { readonly minimum: number; readonly maximum: number } | null {
  const shape: Readonly<Record<string, z.ZodMiniType>> = SETTING_SCHEMAS[section].shape;
  const schema = shape[name];
  const { type, minimum, maximum } =
    (schema instanceof z.ZodMiniOptional ? z.globalRegistry.get(schema.def.innerType) : undefined) ?? {};
  if ([type].flat()[0] === 'boolean') return 'flag';
  return typeof minimum === 'number' && typeof maximum === 'number' ? { minimum, maximum } : null;
}
