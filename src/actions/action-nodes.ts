/** The nodes in an action. */
import type { Action } from './action.ts';

/** Returns all nodes that an action refers to, so that the caller can check that they exist. */
export function nodesInAction(action: Action): number[] {
  const fields: Readonly<Record<string, unknown>> = { ...action };
  const single = ['node', 'endpoint', 'server', 'from', 'to', 'a', 'b'].map((name) => fields[name]);
  const client = 'client' in action && 'node' in action.client ? [action.client.node] : [];
  const grouped = action.type === 'partition' ? action.groups.flat() : [];
  return [...single.filter((each) => typeof each === 'number'), ...grouped, ...client];
}
