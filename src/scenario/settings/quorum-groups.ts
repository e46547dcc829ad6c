/**
 * The settings `group.N` and `weight.N`, which make quorums hierarchical, in a zoo.cfg or under a scenario's
 * `ensemble`.
 */

import * as z from 'zod/mini';
import { isWellGrouped, makeVerifier } from '../../zookeeper/zab/quorum-verifier.ts';
import { InputError } from '../input-error.ts';
import { withSchemaMetadata } from '../scalars.ts';
import type { RawSetting } from './setting-handlers.ts';

const GROUP_KEY = /^(group|weight)\.\d+$/;

/** A strict object that also has the numbered keys. `parseQuorumGroups` checks their values. */
export function withQuorumGroups<Shape extends z.core.$ZodShape>(shape: Shape): z.ZodMiniObject<Shape, z.core.$strict> {
  const schema = z.looseObject(shape).check(({ value, issues }) => {
    const keys = Object.keys(value).filter((key) => !Object.hasOwn(shape, key) && !GROUP_KEY.test(key));
    if (keys.length > 0) issues.push({ code: 'unrecognized_keys', keys, input: value });
  });
  const description = 'The server IDs of a quorum group, such as 1:2:3, or the weight of a server.';
  return withSchemaMetadata(schema, {
    additionalProperties: false,
    patternProperties: { [GROUP_KEY.source]: { type: ['string', 'integer'], description } },
  });
}

export function groupSettingsOf(ensemble: object = {}): Omit<RawSetting, 'place'>[] {
  return Object.entries(ensemble).flatMap(([key, value]) =>
    GROUP_KEY.test(key) ? { key, value: typeof value === 'string' ? value : JSON.stringify(value) } : [],
  );
}

/** Returns their lines for the configuration. Throws InputError. */
export function parseQuorumGroups(settings: readonly RawSetting[], voters: readonly number[]): string[] {
  const grouped = settings.filter(({ key }) => /^(group|weight)/.test(key));
  const [first] = grouped;
  if (first === undefined) return [];

  for (const { key, value, place } of grouped) {
    const isRight = key.startsWith('group') ? /^group\.\d+=\d+(:\d+)*$/ : /^weight\.\d+=\d+$/;
    if (!isRight.test(`${key}=${value}`)) {
      throw new InputError(
        place,
        `${key}=${value} isn't a valid group or weight. For example: group.1=1:2:3 or weight.1=1`,
      );
    }
  }

  const lines = grouped.map(({ key, value }) => `${key}=${value}`);
  const verifier = makeVerifier(voters, lines.join('\n'));
  if (verifier.groups === undefined || !isWellGrouped(verifier)) {
    throw new InputError(first.place, 'the groups omit or repeat a voter. Put each voter in exactly one group.');
  }

  return lines;
}
