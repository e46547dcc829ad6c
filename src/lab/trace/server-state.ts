/** Works out each server's state at an event from the actions in a trace. */

import { findLogLayout, type LogLayout } from './log-layout.ts';
import type { LabTrace, TraceAction, TraceEvent } from './schema.ts';

export interface ServerState {
  readonly name: string;
  /** Where the program keeps its log; null if that's unknown. */
  readonly layout: LogLayout | null;
  isUp: boolean;
  isIsolated: boolean;
  /** The last epoch in which it became leader since it started. Programs don't report when they step down. */
  epoch: number | null;
  /** The highest epoch that it has ever led. */
  highestEpoch: number;
  applied: number;
  /** The actions that applied each index since it started, and their events. */
  readonly entries: Map<number, { readonly action: Extract<TraceAction, { do: 'apply' }>; readonly event: number }>;
  /** The last index of the snapshot that it has loaded since it started. */
  snapshot: number;
  /** The servers to which its link is cut. */
  readonly cutLinks: Set<string>;
  /** Pending timers, each with the event that set it. */
  readonly timers: Map<string, number>;
  /** The last event in which a timer fired or was canceled, or else the start. */
  timerEnded: number;
  /** Each key's value, and the event that wrote or recovered it. */
  disk: Map<string, { readonly value: unknown; readonly event: number }>;
  /** The variables that the program has reported since it started, and the event that last changed each one. */
  readonly variables: Map<string, { readonly value: unknown; readonly event: number }>;
}

export const initialState = (name: string, layout: LogLayout | null): ServerState => ({
  name,
  layout,
  isUp: false,
  isIsolated: false,
  epoch: null,
  highestEpoch: -Infinity,
  applied: 0,
  entries: new Map(),
  snapshot: 0,
  cutLinks: new Set(),
  timers: new Map(),
  timerEnded: 0,
  disk: new Map(),
  variables: new Map(),
});

export function serverStatesAfter({ servers, events }: LabTrace, last: number): ServerState[] {
  const layout = findLogLayout(events);
  const states = new Map(servers.map((name) => [name, initialState(name, layout)]));
  for (const [i, event] of events.slice(0, last).entries()) {
    if (event.type === 'network') for (const state of states.values()) applyNetwork(state, event);
    const state = event.type === 'network' ? undefined : states.get(event.node);
    if (state === undefined) continue;

    applyEvent(state, event, i + 1);
    for (const [name, value] of event.state) state.variables.set(name, { value, event: i + 1 });
    for (const action of event.actions) applyAction(state, action, i + 1);
  }
  return [...states.values()];
}

/** The running server that has won the highest epoch. Programs don't report when they step down. */
export function latestLeader(states: readonly ServerState[]): ServerState | undefined {
  return states.find(({ epoch }) => epoch !== null && states.every(({ highestEpoch }) => highestEpoch <= epoch));
}

function applyNetwork(state: ServerState, { isolated, link }: Extract<TraceEvent, { type: 'network' }>): void {
  state.isIsolated = isolated.includes(state.name);
  if (link?.ends.includes(state.name) !== true) return;
  for (const other of link.ends) {
    if (link.isCut && other !== state.name) state.cutLinks.add(other);
    else state.cutLinks.delete(other);
  }
}

export function applyEvent(state: ServerState, event: TraceEvent, number: number): void {
  if (event.type === 'timer') endTimer(state, event.name, number);
  if (event.type !== 'start' && event.type !== 'crash') return;

  Object.assign(state, { isUp: event.type === 'start', epoch: null, applied: 0, snapshot: 0, timerEnded: number });
  state.entries.clear();
  state.timers.clear();
  state.variables.clear();

  // A crash can lose the write that was in progress, so the disk at startup overrides what was persisted.
  if (event.type === 'start') state.disk = new Map(event.disk.map(([key, value]) => [key, { value, event: number }]));
}

function endTimer(state: ServerState, name: string, event: number): void {
  if (state.timers.delete(name)) state.timerEnded = event;
}

export function applyAction(state: ServerState, action: TraceAction, event: number): void {
  if (action.do === 'apply') state.entries.set(action.index, { action, event });
  if (action.do === 'snapshot') state.snapshot = action.index;
  if (action.do === 'lead') state.highestEpoch = Math.max(state.highestEpoch, action.epoch ?? -Infinity);
  if (action.do === 'lead') state.epoch = action.epoch;
  else if (action.do === 'apply' || action.do === 'snapshot') state.applied = action.index;
  else if (action.do === 'timer' && action.after === null) endTimer(state, action.name, event);
  else if (action.do === 'timer') state.timers.set(action.name, event);
  else if (action.do === 'persist') {
    for (const [key, value] of action.values) {
      if (value === null) state.disk.delete(key);
      else state.disk.set(key, { value, event });
    }
  }
}
