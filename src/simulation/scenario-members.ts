/** What a scenario says about the members of its ensemble. */

import { voterIdsOf } from '../ensemble/server-program.ts';
import { InputError } from '../scenario/input-error.ts';
import type { Scenario, ScriptLine } from '../scenario/parse-scenario.ts';
import { groupSettingsOf, parseQuorumGroups } from '../scenario/settings/quorum-groups.ts';
import { scenarioServers } from './ensemble-spec.ts';

/** Whether the line starts a server with a new list of voters in its zoo.cfg. */
export function editsVoters(line: ScriptLine): boolean {
  if (line.verb === 'add') return line.value.observer !== true || line.value.voters !== undefined;
  return line.verb === 'restart' && line.value.voters !== undefined;
}

/** Throws InputError. */
export function checkQuorumGroups({ document, lines, placeOf }: Scenario): void {
  const settings = groupSettingsOf(document.ensemble).map((each) => ({
    ...each,
    place: placeOf(['ensemble', each.key]),
  }));
  if (settings.length === 0) return;

  const voters = voterIdsOf({ servers: scenarioServers(document) });
  parseQuorumGroups(settings, voters);
  for (const { key, value, place } of settings) {
    const stranger = (key.startsWith('group') ? value.split(':') : key.split('.').slice(1)).find(
      (sid) => !voters.includes(Number(sid)),
    );
    if (stranger !== undefined) {
      throw new InputError(place, `${key} refers to ${stranger}, but the voters' IDs are ${voters.join(', ')}`);
    }
  }

  const edit = lines.find(editsVoters);
  if (edit !== undefined) {
    throw new InputError(
      edit.place,
      `new voters would need new quorum groups, which "${edit.verb}" can't set. Remove the line or the groups`,
    );
  }
}
