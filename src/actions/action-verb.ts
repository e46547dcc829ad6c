/** Names an action by what it does, since several verbs share one type of action. */

import type { Action } from './action.ts';

export function verbOfAction(action: Action) {
  if (action.type === 'message-rule') return action.action;
  if (action.type === 'app-process') return action.change;
  if (action.type === 'packets' || action.type === 'packet') {
    return typeof action.action === 'string' ? action.action : 'delay';
  }
  return action.type;
}
