/**
 * Verb `chaos`: injects one random fault after another, until `calm`. The script's driver chooses them when its timer
 * rings.
 */

import * as z from 'zod/mini';
import { formatDuration } from '../../base/duration.ts';
import { own } from '../../base/parts.ts';
import type { Item } from '../../base/step.ts';
import type { DriverTimer } from '../../kernel/driver.ts';
import type { VerbLine } from '../catalog.ts';
import { COUNT_SCHEMA } from '../fields.ts';
import { choiceShape, DURATION_SHAPE, integerShape, optionalField } from '../value-shape.ts';
import { defineActionVerb, type RawScriptLine } from '../verb.ts';

/** Faults of the servers. */
export const CHAOS_KINDS = ['crash', 'partition', 'power', 'loss', 'pause', 'disk'] as const;

const CLIENT_CHAOS_KINDS = ['disconnect', 'cut-off', 'expire', 'lose-reply'] as const;
/** The default with real clients. Recordings and seeds rely on this list, so later kinds must be asked for. */
export const SERVED_CHAOS_KINDS = [...CHAOS_KINDS, ...CLIENT_CHAOS_KINDS] as const;
export const ALL_CHAOS_KINDS = [...SERVED_CHAOS_KINDS, 'lose-request'] as const;

const SEED_MAX = 1_000_000_000;
const FAULTS_PER_SEED = 1_000_003;
const EVERY_MIN_US = 100_000;

/** A script line as a user would write it, and as the parser would return it. */
export interface FaultLine {
  readonly written: RawScriptLine;
  readonly parsed: VerbLine;
}

/** State of the driver's timer. Immutable. */
export interface ChaosState extends Item {
  readonly type: 'chaos';
  readonly kinds: readonly (typeof ALL_CHAOS_KINDS)[number][];
  readonly everyUs: number;
  readonly nextFaultAt: number;
  /** Script line that ends the current fault; null between faults. */
  readonly repair: FaultLine | null;
  /** Number of the next fault; null if faults are numbered by their time. */
  readonly nth: number | null;
  /** How long a restarted server takes to begin its election. */
  readonly warmUpUs: number;
  /** The line that the timer's latest event performed; null if there was none. */
  readonly performed: RawScriptLine | null;
}

export function chaosStateOf(timer: DriverTimer | null | undefined): ChaosState | null {
  const isChaos = (state: Item): state is ChaosState => state.type === 'chaos';
  return timer !== null && timer !== undefined && isChaos(timer.state) ? timer.state : null;
}

export const chaosVerb = defineActionVerb({
  type: 'chaos',
  description: 'Injects a random fault at each interval, and ends it before the next one. `calm: all` stops it.',
  example: '{ every: 4s, faults: [crash, expire], seed: 7 }',
  valueShape: {
    is: 'map',
    fields: {
      every: DURATION_SHAPE,
      faults: optionalField(
        { is: 'list', of: choiceShape(...ALL_CHAOS_KINDS) },
        'The kinds of faults to choose from. Default: the first six, the first ten with real clients, and all with programs, which crash and pause also hit.',
      ),
      seed: optionalField(
        integerShape(0, SEED_MAX),
        'Picks another series of faults, which is the same whenever the line runs.',
      ),
    },
  },
  fields: {
    kinds: z.array(z.enum(ALL_CHAOS_KINDS)),
    everyUs: z.int().check(z.minimum(EVERY_MIN_US)),
    seed: z.exactOptional(COUNT_SCHEMA.check(z.maximum(SEED_MAX))),
    warmUpUs: z.exactOptional(COUNT_SCHEMA),
  },
  // Starting chaos isn't a fault itself: each injected fault is a separate action.
  effect: null,
  isListedAsFault: true,
  damagesDisk: false,
  affectsSessions: false,
  validate: ({ every }) => (every < EVERY_MIN_US ? `"every" must be at least ${formatDuration(EVERY_MIN_US)}` : null),
  // With real clients, the time at which a line runs differs from run to run, so it mustn't choose the faults.
  actions: ({ every: everyUs, faults, seed }, { ensemble: { outside, spec } }) =>
    outside === null
      ? [
          {
            kinds:
              faults ?? (spec.clients.some(({ program }) => program !== undefined) ? ALL_CHAOS_KINDS : CHAOS_KINDS),
            everyUs,
            ...(seed === undefined ? {} : { seed }),
          },
        ]
      : [{ kinds: faults ?? SERVED_CHAOS_KINDS, everyUs, seed: seed ?? 0 }],
  toScriptValue: ({ kinds, everyUs, seed }) => ({
    every: formatDuration(everyUs),
    faults: kinds,
    ...(seed === undefined ? {} : { seed: String(seed) }),
  }),
  act: (world, { kinds, everyUs, seed, warmUpUs = 0 }) => {
    const driver = own(world.parts, world.driver);
    const repair = chaosStateOf(driver.timer)?.repair ?? null;
    const nth = seed === undefined ? null : seed * FAULTS_PER_SEED;
    const state: ChaosState = {
      type: 'chaos',
      kinds,
      everyUs,
      nextFaultAt: world.now,
      repair,
      nth,
      warmUpUs,
      performed: null,
    };

    driver.timer = { at: world.now, state };
    return 'done';
  },
  sentence: ({ kinds, everyUs }) =>
    `chaos begins, with a random fault every ${formatDuration(everyUs)} (${kinds.join(', ')})`,
});
