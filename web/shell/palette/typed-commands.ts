/**
 * Commands made from the query itself: a zxid, a time, an event number, an ensemble size, a zkCli command, or a script
 * line.
 */
import { ensembleSize } from '../../../src/view/stage/sizes.ts';
import { COMMAND_NAMES } from '../../../src/zookeeper/client/zkcli.ts';
import { SERVERS_MAX, setEnsembleSize } from '../../panes/ensemble/actions.ts';
import { performLine } from '../../run/perform-action.ts';
import type { State } from '../../store/state.ts';
import { setSelection } from '../../run/select.ts';
import type { PaletteCommand } from '../../run/command.ts';
import { goTo, goToTime } from '../../run/controller.ts';
import { showPane } from '../../run/navigate.ts';
import { notify } from '../../run/notify.ts';
import { ACTION_FAILED_TITLE } from '../../text/notices.ts';
import { COMMAND_LABELS } from '../../text/palette.ts';

const CLIENTS_MAX = 3;

export function commandsFromQuery(query: string, state: State): PaletteCommand[] {
  const text = query.trim();
  const [, amount, unit] = /^(\d{1,6}(?:\.\d+)?) ?(ms|s)$/.exec(text) ?? [];
  const [, event] = /^(?:event |#)(\d{1,9})$/i.exec(text) ?? [];
  const [, verb, value = ''] = /^([a-z][\w-]*): +(\S.*)$/.exec(text) ?? [];
  if (/^\d+\.\d+$/.test(text)) {
    return [{ group: 'go', icon: 'find', label: COMMAND_LABELS.zxid(text), run: () => selectZxid(text) }];
  }

  if (amount !== undefined) {
    const time = Math.round(Number(amount) * (unit === 's' ? 1_000_000 : 1000));
    return [{ group: 'go', icon: 'arrow', label: COMMAND_LABELS.goTo(`${amount} ${unit}`), run: () => goToTime(time) }];
  }

  if (event !== undefined) {
    return [{ group: 'go', icon: 'arrow', label: COMMAND_LABELS.event(event), run: () => goTo(Number(event)) }];
  }

  if (verb !== undefined) {
    return [
      { group: 'fault', icon: 'code', label: text, hint: COMMAND_LABELS.line, run: () => void runLine(verb, value) },
    ];
  }

  return [...resizeCommands(text, state), ...requestCommands(text, state)];
}

function resizeCommands(text: string, { run, stage }: State): PaletteCommand[] {
  const [, digits, kind = ''] = /^(?:\w+ )?(\d{1,2}) ?(server|voter|node|observer)s?$/i.exec(text) ?? [];
  const current = ensembleSize(stage);
  const isObservers = kind.toLowerCase() === 'observer';
  const voters = isObservers ? current.voters : Number(digits);
  const observers = isObservers ? Number(digits) : current.observers;
  if (
    digits === undefined ||
    /^add /i.test(text) ||
    run?.recorded !== null ||
    voters < 1 ||
    voters + observers > SERVERS_MAX
  ) {
    return [];
  }

  return [
    {
      group: 'run',
      icon: 'plus',
      label: COMMAND_LABELS.resize(voters, observers),
      run: () => void setEnsembleSize(voters, observers),
    },
  ];
}

/** Offers a zkCli command to the client that it starts with, or else to each client, beginning with the console's. */
function requestCommands(text: string, { stage, consoleNode }: State): PaletteCommand[] {
  const all = stage.clients
    .filter(({ isReal }) => !isReal)
    .sort((a, b) => +(b.node === consoleNode) - +(a.node === consoleNode));
  const named = all.find(({ name }) => text.startsWith(`${name} `));
  const command = text.slice(named?.name.length ?? 0).trim();
  if (!COMMAND_NAMES.includes(command.split(' ')[0] ?? '') || !command.includes(' /')) return [];
  return (named === undefined ? all.slice(0, CLIENTS_MAX) : [named]).map(({ name }) => ({
    group: 'run',
    icon: 'code',
    label: `${name}: ${command}`,
    hint: COMMAND_LABELS.request,
    run: () => void performLine(name, command),
  }));
}

function selectZxid(zxid: string): void {
  setSelection({ kind: 'zxid', zxid });
  showPane('logs');
}

async function runLine(verb: string, yaml: string): Promise<void> {
  const { readYaml } = await import('../../../src/scenario/yaml-text.ts');
  try {
    await performLine(verb, readYaml(yaml, verb).plain);
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    notify({ id: 'act', of: 'branch', kind: 'info', title: ACTION_FAILED_TITLE, text: error.message, offers: [] });
  }
}
