/** Explanations of rejected reconfigurations, with advice on what to change. */

import type { ErrorCode } from '../zookeeper/server/protocol.ts';

const REJECTION_ADVICE: Readonly<Partial<Record<ErrorCode, string>>> = {
  RECONFIGDISABLED:
    'Dynamic reconfiguration is disabled by default, so the membership comes from zoo.cfg. Run the ensemble with reconfigEnabled: true.',
  NOAUTH:
    'Only a superuser can change the membership. Authenticate with addauth, or run the ensemble with skipACL: true.',
  NEWCONFIGNOQUORUM:
    'A quorum of the new voters must be in sync with the leader. Start them, let them catch up, and try again.',
  RECONFIGINPROGRESS: 'Another reconfiguration is in progress. Try again when it finishes.',
  BADVERSION: 'The membership has changed since that version. Check the current configuration and try again.',
  BADARGUMENTS:
    'The new configuration is invalid. It needs at least two voters, and each server needs its own address.',
  MARSHALLINGERROR: `The leader couldn't parse the request. Identify servers by their numeric IDs, as in "reconfig -remove 3".`,
  UNIMPLEMENTED: "A standalone server can't be reconfigured. Start with at least two servers.",
  CONNECTIONLOSS: "The client was disconnected before the reply arrived. Check each server's current configuration.",
  SESSIONEXPIRED: "The client's session has expired. Open a new session and try again.",
};

/** Returns the title of a rejected reconfiguration, and advice. */
export function describeReconfigError(error: ErrorCode): { readonly title: string; readonly text: string } {
  const title = error === 'CONNECTIONLOSS' ? 'The reconfiguration may have succeeded' : 'The reconfiguration failed';
  return { title, text: REJECTION_ADVICE[error] ?? `The ensemble returned ${error}.` };
}

/** Whether the scenario's settings caused the rejection, so that other settings would allow the reconfiguration. */
export function isRefusedBySettings(error: ErrorCode): boolean {
  return error === 'RECONFIGDISABLED' || error === 'NOAUTH';
}
