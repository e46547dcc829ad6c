/** Names a cataloged bug by its ID and its title. */
import { bugScenarioId } from '../../../src/text/bugs/entry.ts';
import { findScenario } from '../../run/scenarios.ts';

export function bugTitle(id: string): string {
  const name = findScenario(bugScenarioId({ id }))?.title ?? id;
  return name.startsWith(id) ? name : `${id}: ${name}`;
}
