/** Carries out what the user picks in the Ensemble pane. */
import { RING_SERVERS_MAX } from '../../../src/view/stage/sizes.ts';
import type { FaultEndingLine } from '../../../src/view/stage/faults.ts';
import { loadOtherRunAtPlace } from '../../run/keep-place.ts';
import { loadOtherRun } from '../../run/load-run.ts';
import { actOrNotify, enqueueActions } from '../../run/perform-action.ts';
import { resume } from '../../run/play.ts';
import { enqueue, type Turn } from '../../run/queue.ts';
import { recordRevision } from '../../run/revisions.ts';
import { setSelection } from '../../run/select.ts';
import { pause, halt, move, send } from '../../run/controller.ts';
import { showPopup, showPrompt } from '../../run/navigate.ts';
import { notify } from '../../run/notify.ts';
import { openRun } from '../../run/open-run.ts';
import { isChaosOn, type MenuTarget } from '../../store/state.ts';
import { isInChallenge } from '../../store/current-step.ts';
import { getState, update } from '../../store/store.ts';
import {
  actionsLeftOutNotice,
  MEMBERSHIP_UNCHANGED_TITLE,
  NO_CLIENT_ERROR,
  RECONFIG_NEEDS_CLIENT,
  SCENARIO_REPLACED_NOTICE,
} from '../../text/notices.ts';
import { buildReconfigRequest, findSender, type ReconfigRequest } from './members.ts';
import { addClientLines, isOnStage, isSending, planTraffic, trafficLines, type TrafficSetting } from './traffic.ts';

/** A zkCli command for a client to run. Without a command, the console opens for the user to type one. */
export interface ClientRequest {
  readonly by: string;
  readonly request: string | null;
}

export type EnsembleAction = FaultEndingLine | ReconfigRequest | ClientRequest;

export function performEnsembleActions(actions: readonly EnsembleAction[]): Promise<void> {
  return enqueueActions((turn) => perform(turn, actions));
}

async function perform(turn: Turn, actions: readonly EnsembleAction[]): Promise<void> {
  for (const action of actions) {
    if ('command' in action) await reconfigure(turn, action);
    else if ('by' in action) await request(turn, action);
    else await actOrNotify(turn, ...action);
  }
}

/** Starts playback too, as the console does, so that the reply can arrive. */
async function request(turn: Turn, { by, request: command }: ClientRequest): Promise<void> {
  update(
    (draft) => void (draft.consoleNode = draft.run?.nodes.find(({ name }) => name === by)?.node ?? draft.consoleNode),
  );
  if (command === null) return showPrompt();
  await actOrNotify(turn, by, command);
  if (!isInChallenge(getState())) resume(turn);
}

/** Lets virtual time pass between the steps of one action. */
async function waitFor(turn: Turn, spanUs: number): Promise<void> {
  const wasPlaying = await halt(turn);
  await move(turn, { jumpTo: getState().cursor.time + spanUs });
  if (wasPlaying) resume(turn);
}

/** Time for the setup's znodes to be committed. Only a client's first workload is sure to follow its own setup. */
const SETUP_US = 100_000;

export const setTraffic = (setting: TrafficSetting): Promise<void> =>
  enqueueActions((turn) => changeTraffic(turn, setting));

async function changeTraffic(turn: Turn, setting: TrafficSetting): Promise<void> {
  const clients = getState().live.clients.filter(isOnStage);
  const { setup, workloads } = planTraffic(clients, setting);
  await perform(turn, setup);
  if (setup.length > 0 && (setting.kind === 'lock' || clients.some(({ traffic }) => traffic !== null))) {
    await waitFor(turn, SETUP_US);
  }

  await perform(turn, workloads);
}

/** A running world can't get new clients, so a scenario without a spare one gets some and starts again. */
export function addClient(): Promise<void> {
  return enqueueActions(async (turn) => {
    if (getState().live.clients.every(isOnStage)) {
      const { addSpareClients } = await import('../../../src/scenario/resize.ts');
      const { scenario, run } = getState();
      const repeat = (text: string): string => addSpareClients(text, run?.nodes.map(({ name }) => name) ?? []);
      const text = repeat(scenario.text);
      recordRevision({ before: scenario.text, after: text, repeat });

      const options = { ...scenario, id: null, text, seed: run?.seed ?? null, event: null, clicks: [], plays: true };
      if (!(await loadOtherRun(turn, options))) return;
    }
    await perform(turn, addClientLines(getState().live));
  });
}

export function removeClient(): Promise<void> {
  return enqueueActions(async (turn) => {
    const client = getState().live.clients.findLast(({ spare }) => spare === 'added');
    if (client === undefined) return;
    await perform(turn, trafficLines([client], { rate: 0, kind: null }));
    await actOrNotify(turn, client.name, 'close');
  });
}

/** Starts playback too, because nothing changes until the command reaches the leader. */
async function reconfigure(turn: Turn, { client: sender, command }: ReconfigRequest): Promise<void> {
  const { ensureReconfigEnabled } = await import('../../run/enable-reconfig.ts');
  await ensureReconfigEnabled(turn);

  // The rerun gives a scenario without clients an operator.
  const client = sender ?? findSender(getState().stage.clients);
  if (client === null) {
    const { stage, run } = getState();
    const hasClients = stage.clients.some(({ isReal }) => !isReal);
    const offers = hasClients || run?.recorded !== null ? [] : (['reconfigure'] as const);
    notify({
      id: 'members',
      of: 'branch',
      kind: 'warning',
      title: MEMBERSHIP_UNCHANGED_TITLE,
      text: hasClients ? RECONFIG_NEEDS_CLIENT : NO_CLIENT_ERROR,
      offers,
    });

    return;
  }

  await actOrNotify(turn, client, command);
  if (!isInChallenge(getState())) resume(turn);
}

/**
 * The leader refuses a reconfig unless a quorum of the new members is in sync, so a new server first gets this long to
 * catch up.
 */
const CATCH_UP_US = 1_000_000;

export function addVoter(): Promise<void> {
  showPopup(null);
  return enqueueActions(async (turn) => {
    const { ensureReconfigEnabled } = await import('../../run/enable-reconfig.ts');
    await ensureReconfigEnabled(turn);

    const { freeName } = getState().stage;
    await actOrNotify(turn, 'add', freeName);
    await waitFor(turn, CATCH_UP_US);

    const { stage } = getState();
    const joins = stage.servers.find(({ name }) => name === freeName);
    if (joins !== undefined) await reconfigure(turn, buildReconfigRequest(stage, { joins }));
  });
}

/** Selects nodes for a joint action. Real clients are left out, because their processes run elsewhere. */
export function selectNodes(nodes: readonly number[]): void {
  const { servers, clients } = getState().stage;
  const own = [...servers, ...clients.filter(({ isReal }) => !isReal)].map(({ node }) => node);
  update((draft) => void (draft.markedNodes = own.filter((node) => nodes.includes(node))));
}

export function toggleNodeSelection(node: number): void {
  const { markedNodes } = getState();
  selectNodes(markedNodes.includes(node) ? markedNodes.filter((other) => other !== node) : [...markedNodes, node]);
}

/**
 * Highlights the subject in every pane and opens its menu. For a message, it also pauses playback, or the message would
 * arrive before the user picks an item.
 */
export function openMenu(subject: MenuTarget): void {
  const { servers, messages } = getState().stage;
  if ('a' in subject) setSelection({ kind: 'link', ...subject });
  else if ('node' in subject) {
    setSelection({ kind: servers.some(({ node }) => node === subject.node) ? 'server' : 'client', ...subject });
  } else if ('message' in subject) {
    const message = messages.find(({ key }) => key === subject.message);
    if (message === undefined) return;
    pause();
    setSelection({ kind: 'message', link: message.link, direction: message.direction, n: message.n });
  }
  showPopup(null);
  update((draft) => void (draft.menu = subject));
}

export const setChaosEnabled = (isOn: boolean): Promise<void> => enqueue((turn) => switchChaos(turn, isOn));

/**
 * Turning chaos on also starts playback and traffic, because its faults happen only as time advances, and only writes
 * can be lost.
 */
async function switchChaos(turn: Turn, isOn: boolean): Promise<void> {
  const wasPlaying = await halt(turn);
  const { live, chaosSettings } = getState();
  const isStarting = isOn && !isChaosOn(getState());
  const isIdle = live.application?.hasPrograms !== true && !live.clients.some(isSending);

  if (isStarting && isIdle) await changeTraffic(turn, { rate: 1, kind: 'write' });
  await send(turn, { type: 'chaos', chaos: isOn ? chaosSettings : null });
  if (wasPlaying || isStarting) resume(turn);
}

/** Cuts within a side stay. */
export function healPartition(): void {
  void enqueueActions((turn) => {
    const partition = getState().stage.faults.find(({ kind }) => kind === 'partition');
    return perform(turn, partition?.ends ?? [['heal', 'all']]);
  });
}

export function clearFaults(): Promise<void> {
  return enqueueActions(async (turn) => {
    if (isChaosOn(getState())) await switchChaos(turn, false);
    if (getState().stage.faults.length > 0) await actOrNotify(turn, 'calm', 'all');
  });
}

/** The largest ensemble that the scene is designed to show. */
export const SERVERS_MAX = 99;

export async function setEnsembleSize(voters: number, observers: number): Promise<void> {
  const { resizeEnsemble } = await import('../../../src/scenario/resize.ts');
  const { scenario, run, stage, clicks, isEditing } = getState();
  const names = stage.servers.map(({ name }) => name);
  const isStaggered = voters + observers > RING_SERVERS_MAX;
  const mayBeOwn = scenario.id === null;
  const resize = (text: string) => resizeEnsemble(text, names, voters, observers, { isStaggered, isOwn: mayBeOwn });
  const repeat = (edited: string): string | null => {
    const resized = resize(edited);
    return resized.isReplaced ? null : resized.text;
  };

  const { text, isReplaced } = resize(scenario.text);
  if (!isReplaced) recordRevision({ before: scenario.text, after: text, repeat });

  const options = {
    id: null,
    text,
    overrides: scenario.overrides,
    seed: run?.seed ?? null,
    event: null,
    clicks: [],
    plays: true,
  };

  // Beside the editor, a new size is one more edit of the script that the user is working on.
  const load = isEditing && mayBeOwn && !isReplaced && !isStaggered ? loadOtherRunAtPlace : loadOtherRun;
  const outcome = await openRun(
    { ...options, servers: voters + observers, isOwn: scenario.isOwn && !isReplaced },
    load,
  );
  if (outcome === 'overtaken' || !mayBeOwn || (!isReplaced && clicks.length === 0)) return;

  const loss = isReplaced ? SCENARIO_REPLACED_NOTICE : actionsLeftOutNotice(outcome === 'open');
  notify({ id: 'resize', of: 'run', kind: 'warning', ...loss, offers: [] });
}
