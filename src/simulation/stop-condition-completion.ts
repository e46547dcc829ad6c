/** Autocompletes a stop condition with the names, states, and note types that are valid at that position. */

import type { Ensemble } from '../ensemble/ensemble.ts';
import { PROPERTY_IDS } from '../properties/catalog.ts';
import { listNextWords, listWordForms } from '../scenario/condition-words.ts';
import { CONDITION_SEPARATOR } from '../scenario/condition.ts';
import { CLIENT_FIELDS, SERVER_FIELDS } from './stop-condition.ts';

const OPTIONS_MAX = 60;
const OTHER_FORMS = ['SERVER changed', 'FIELD changed', 'any invariant violated', 'PROPERTY violated'];

/** Returns texts that extend the input by its next word, in the order of the condition forms. */
export function completeStopCondition(ensemble: Ensemble, text: string): string[] {
  const servers = ensemble.servers.map(({ name }) => name);
  const clients = ensemble.clients.map(({ name }) => name);
  const fields = [
    ...[...servers, 'leader'].flatMap((name) => SERVER_FIELDS.map((field) => `${name}.${field}`)),
    ...clients.flatMap((name) => CLIENT_FIELDS.map((field) => `${name}.${field}`)),
  ];

  const forms = listWordForms(
    { servers, clients, paths: [] },
    { forms: OTHER_FORMS, words: { FIELD: fields, PROPERTY: PROPERTY_IDS } },
  );

  const partial = text.split(/\s/).at(-1) ?? '';
  const before = text.slice(0, text.length - partial.length);
  return listNextWords(forms, before.split(CONDITION_SEPARATOR).at(-1) ?? '')
    .filter((word) => word !== partial && word.toLowerCase().startsWith(partial.toLowerCase()))
    .slice(0, OPTIONS_MAX)
    .map((word) => before + word);
}
