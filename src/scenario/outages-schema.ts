/** Schema of the key `outages`, which makes a scenario a map. */

import * as z from 'zod/mini';
import { mapSchemaOutput, textSchema } from './scalars.ts';

/** In the order of the map's rows. */
export const OUTAGE_KINDS = ['cut', 'power', 'site', 'disk'] as const;

export type OutageKind = (typeof OUTAGE_KINDS)[number];

const kind = z.enum(['usual', ...OUTAGE_KINDS]);
const entry = z.union([kind, z.record(textSchema, z.unknown())]);

export const outagesSchema = z.union([
  mapSchemaOutput(kind, (one): z.output<typeof entry>[] => [one]),
  z.array(entry).check(z.minLength(1)),
]);
