/** Schema of `zablab list --json`: one object with all lists, or with the requested one. */

import { z } from 'zod';
import { ruleJson } from './rules.ts';

export const listJson = z.strictObject({
  formatVersion: z.literal(1),
  /** Search results for --search, the best first. `why` maps words of the search to the matching words of the entry. */
  hits: z
    .array(
      z.strictObject({
        id: z.string(),
        title: z.string(),
        why: z.array(z.strictObject({ said: z.string(), here: z.string() })),
      }),
    )
    .optional(),
  /** What the search text means, if it's a known log message. */
  meaning: z.strictObject({ title: z.string(), advice: z.string() }).optional(),
  /** Present if no entry matches the whole search, so `hits` has only the closest ones. */
  partial: z.literal(true).optional(),
  scenarios: z.array(z.strictObject({ id: z.string(), name: z.string(), about: z.string() })).optional(),
  /**
   * The verbs of a script. `keys` go inside a verb's braces, and `modifiers` beside it. Each of the `examples` is a
   * whole line.
   */
  verbs: z
    .array(
      z.strictObject({
        name: z.string(),
        description: z.string(),
        isFault: z.boolean(),
        examples: z.array(z.string()),
        keys: z.array(z.strictObject({ name: z.string(), description: z.string() })),
        modifiers: z.array(z.string()),
      }),
    )
    .optional(),
  presets: z.array(z.strictObject({ id: z.string(), mutations: z.array(z.string()) })).optional(),
  mutations: z
    .array(
      z.strictObject({
        id: z.string(),
        slug: z.string(),
        /** Numbers of further issues about the same bug. */
        issues: z.array(z.number()),
        title: z.string(),
        /** Visible effect of the bug. */
        symptom: z.string(),
        /** Properties that the mutation violates, the most likely first. */
        breaks: z.array(z.string()),
        /** Releases with this bug; empty for a bug invented for teaching. */
        versions: z.string(),
        /** Whether those releases are said to have the bug although only the model has shown it. */
        modelOnly: z.boolean(),
        /** Rarity of the runs that show the bug, from 1 (common) to 4 (very specific). */
        difficulty: z.number(),
      }),
    )
    .optional(),
  /** Bug catalog entries that no mutation reproduces, with the reason. Listed together with the mutations. */
  notModelled: z
    .array(z.strictObject({ slug: z.string(), issues: z.array(z.number()), reason: z.string() }))
    .optional(),
  properties: z
    .array(z.strictObject({ id: z.string(), name: z.string(), title: z.string(), demands: z.string() }))
    .optional(),
  /** The decisions that a custom bug can replace. */
  rules: z.array(ruleJson).optional(),
  /**
   * Settings that `zablab serve` supports: zoo.cfg keys, and system properties (-D). `default` is empty if there is
   * none, or if it depends on other settings.
   */
  settings: z
    .array(
      z.strictObject({
        name: z.string(),
        kind: z.enum(['zoo.cfg', 'property']),
        does: z.string(),
        default: z.string(),
      }),
    )
    .optional(),
  /** Settings that `zablab serve` refuses or ignores, with the reason. Listed together with the settings. */
  idleSettings: z
    .array(z.strictObject({ name: z.string(), use: z.enum(['refused', 'ignored']), reason: z.string() }))
    .optional(),
});

export type ListJson = z.output<typeof listJson>;
