/**
 * Warnings about a rehearsal that edits the members by hand. With reconfigEnabled, the servers agree on them by
 * themselves.
 */

import { isUp } from '../../actions/server-ref.ts';
import { joinFirstFew, joinWithAnd } from '../../base/english.ts';
import type { Ensemble } from '../../ensemble/ensemble.ts';
import { makeNameLookup } from '../../ensemble/names.ts';
import { serverProgramOf, voterIdsOf } from '../../ensemble/server-program.ts';
import { fixingReleasesAfter, isInReleases, isRelease } from '../../mutations/releases.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import { EDITED_MEMBERS_BUG } from '../../text/bugs/warned-bugs.ts';
import { editsVoters } from '../scenario-members.ts';
import type { RunWarning } from './warning.ts';

function runningServers(ensemble: Ensemble) {
  if (ensemble.spec.zoo.reconfigEnabled) return [];
  return ensemble.world.nodes.flatMap((node) => {
    const program = serverProgramOf(node);
    if (program === null || !isUp(ensemble, node.index)) return [];
    return {
      ...program.server,
      preset: program.preset,
      isAdded: node.index >= ensemble.world.founders,
      voters: [...new Set(voterIdsOf(program.known))],
    };
  });
}

/**
 * New servers that list each other may elect a leader without any data, so a rehearsal in which they don't can miss
 * that.
 */
export function strangersWarning({ lines }: Scenario, ensemble: Ensemble): RunWarning | null {
  if (ensemble.world.nodes.length < ensemble.world.founders + 2) return null;
  const added = runningServers(ensemble).filter(({ isAdded, sid, voters }) => isAdded && voters.includes(sid));
  const names = added
    .filter((a) => added.some((b) => !a.voters.includes(b.sid) && !b.voters.includes(a.sid)))
    .map(({ name }) => name);
  const line = lines.find((each) => each.verb === 'add' && each.value.server.some((name) => names.includes(name)));
  if (line === undefined) return null;

  const text = `${joinWithAnd(names)} don't list each other, because each got the old members plus itself. To give them one zoo.cfg, write "add: { server: [${names.join(', ')}], voters: all }"`;
  return { kind: 'members', text, place: line.place };
}

export function unmodeledBugWarning({ lines }: Scenario, ensemble: Ensemble): RunWarning | null {
  const { issue, versions } = EDITED_MEMBERS_BUG;
  const line = lines.find(editsVoters);
  const affected = runningServers(ensemble).find(
    ({ preset }) => isRelease(preset) && isInReleases(versions, preset),
  )?.preset;
  if (line === undefined || affected === undefined) return null;

  const text = `after the members are edited, a real ${affected} leader may be unable to commit (ZOOKEEPER-${issue}), which isn't modeled. Upgrade to ${fixingReleasesAfter(versions, affected)[0]} first`;
  return { kind: 'not-modeled', text, place: line.place };
}

export function differingListsWarnings({ lines }: Scenario, ensemble: Ensemble): RunWarning[] {
  const line = lines.findLast(editsVoters);
  if (line === undefined) return [];

  const { servers } = makeNameLookup(ensemble);
  const byList = new Map<string, string[]>();
  for (const { name, voters } of runningServers(ensemble)) {
    byList.set(servers(voters), [...(byList.get(servers(voters)) ?? []), name]);
  }

  if (byList.size < 2) return [];
  const lists = [...byList]
    .slice(0, 2)
    .map(([list, names]) => `${joinFirstFew(names)} ${names.length === 1 ? 'lists' : 'list'} ${list}`);
  const text = `the run ended with different lists of voters: ${lists.join(', but ')}. Finish the change with "restart: { server: NAME, voters: all }", or remove the servers that left`;
  return [{ kind: 'members', text, place: line.place }];
}
