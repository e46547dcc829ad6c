/** The requests and faults that a student can add to a live run. */
import { useMemo, type ReactElement } from 'react';
import { MenuTrigger } from 'react-aria-components';
import type { LiveCommand } from '../../../src/lab/replicated-log/live-run.ts';
import type { IconName } from '../../browser/icons.tsx';
import { Button } from '../../browser/ui/Button.tsx';
import { Menu, MenuItem, Submenu } from '../../browser/ui/Menu.tsx';
import { violationEvent, type TracedRun } from '../../run/lab-trace/indexed-trace.ts';
import { act, followsPlan, liveStore, type LiveSetup } from '../../run/lab-trace/live.ts';
import { goTo, traceViewerStore } from '../../run/lab-trace/store.ts';
import { LIVE_LOG_TEXT } from '../../text/live-log.ts';
import { latestLeader, serverStatesAfter, type ServerState } from '../../../src/lab/trace/server-state.ts';

/** Says why the run can't continue from the cursor; empty if it can. */
function useObstacle(run: TracedRun): string {
  const { event } = traceViewerStore.use();
  if (liveStore.use().end === 'too long' && event === run.events.length) return LIVE_LOG_TEXT.tooLong;
  return event >= (violationEvent(run) ?? Infinity) ? LIVE_LOG_TEXT.rewind : '';
}

export function LiveActions({ run, setup }: { readonly run: TracedRun; readonly setup: LiveSetup }): ReactElement {
  const { event } = traceViewerStore.use();
  const obstacle = useObstacle(run);
  const states = useMemo(() => serverStatesAfter(run, event), [run, event]);
  const leader = run.servers.indexOf(latestLeader(states)?.name ?? '');
  const server = leader === -1 ? states.findIndex(({ isUp }) => isUp) : leader;
  const down = states.flatMap(({ isUp }, node) => (isUp ? [] : [node]));
  const isCut = states.some(({ isIsolated, cutLinks }) => isIsolated || cutLinks.size > 0);
  const hasClients = setup.plan.clients.length > 0;
  const button = (label: string, icon: IconName, isPossible: boolean, command: LiveCommand): ReactElement => (
    <Button icon={icon} isDisabled={obstacle !== '' || !isPossible} onPress={() => act(command)}>
      {label}
    </Button>
  );

  return (
    <fieldset className="trace-actions" aria-label={LIVE_LOG_TEXT.actions}>
      {followsPlan(setup) && (
        <Button icon="branch" onPress={() => takeOver(run, event)}>
          {LIVE_LOG_TEXT.takeOver}
        </Button>
      )}
      {button(LIVE_LOG_TEXT.write, 'pen', hasClients, { do: 'request', op: 'append', server })}
      {button(LIVE_LOG_TEXT.read, 'eye', hasClients, { do: 'request', op: 'get', server })}
      {button(LIVE_LOG_TEXT.crashLeader, 'bolt', leader !== -1, { do: 'crash', servers: [leader] })}
      {button(LIVE_LOG_TEXT.isolateLeader, 'cut', leader !== -1 && states.length > 1, {
        do: 'partition',
        servers: [leader],
      })}
      {button(LIVE_LOG_TEXT.restart, 'again', down.length > 0, { do: 'restart', servers: down })}
      {button(LIVE_LOG_TEXT.heal, 'plug', isCut, { do: 'heal' })}
      <p className="muted" data-urgent={obstacle !== ''}>
        {obstacle || (followsPlan(setup) ? LIVE_LOG_TEXT.planned : LIVE_LOG_TEXT.more)}
      </p>
    </fieldset>
  );
}

/** A run ends at its violation, so the latest point to take over is just before it. */
function takeOver(run: TracedRun, event: number): void {
  goTo(Math.min(event, (violationEvent(run) ?? Infinity) - 1));
  act({ do: 'take-over' });
}

/** In a saved trace, this is only the server's name. */
export function ServerMenu({
  run,
  server: { name, isUp, cutLinks },
}: {
  readonly run: TracedRun;
  readonly server: ServerState;
}): ReactElement {
  const { setup } = liveStore.use();
  const obstacle = useObstacle(run);
  if (setup === null || obstacle !== '') return <b>{name}</b>;

  const node = run.servers.indexOf(name);
  const others = [...run.servers.entries()].filter(([other]) => other !== node);
  const ops = setup.plan.clients.length > 0 ? (['append', 'put', 'get'] as const) : [];
  const item = (label: string, command: LiveCommand): ReactElement => (
    <MenuItem key={label} label={label} onAction={() => act(command)} />
  );
  return (
    <MenuTrigger>
      <Button variant="plain" hasMenu>
        <b>{name}</b>
      </Button>
      <Menu title={name}>
        {item(isUp ? LIVE_LOG_TEXT.crash : LIVE_LOG_TEXT.restart, { do: isUp ? 'crash' : 'restart', servers: [node] })}
        {ops.map((op) => item(LIVE_LOG_TEXT.request(op), { do: 'request', op, server: node }))}
        {others.length > 0 && item(LIVE_LOG_TEXT.isolate, { do: 'partition', servers: [node] })}
        {others.length > 2 && (
          <Submenu label={LIVE_LOG_TEXT.isolateWith}>
            {others.map(([other, peer]) => item(peer, { do: 'partition', servers: [node, other] }))}
          </Submenu>
        )}
        {others.map(([other, peer]) =>
          item(LIVE_LOG_TEXT.link(cutLinks.has(peer), peer), {
            do: 'link',
            ends: [node, other],
            isCut: !cutLinks.has(peer),
          }),
        )}
      </Menu>
    </MenuTrigger>
  );
}
