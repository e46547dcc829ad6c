// Checks that every action field that names a node is known. A recorded session can then refer only to nodes of its
// run.

import { expect, test } from 'vitest';
import type { Action } from '../../src/actions/action.ts';
import { VERB_DEFINED_ACTION_TYPES, ACTION_RECORDS } from '../../src/actions/catalog.ts';
import { NODE_INDEX_SCHEMA } from '../../src/actions/fields.ts';
import { nodesInAction } from '../../src/simulation/recording-actions.ts';

test('nodesOf recognizes every record field that holds a node index', () => {
  const fields = VERB_DEFINED_ACTION_TYPES.flatMap((type) =>
    Object.entries(ACTION_RECORDS[type].fields).flatMap(([name, schema]) =>
      schema === NODE_INDEX_SCHEMA ? [{ type, name }] : [],
    ),
  );
  const unknown = fields.filter(
    ({ type, name }) => !nodesInAction({ type, [name]: 7 } as unknown as Action).includes(7),
  );
  expect([fields.length > 20, unknown]).toEqual([true, []]);
});
