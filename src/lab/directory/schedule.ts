/** Reads an instructor's fault schedule for lab 7, and translates it to the commands of a scripted run. */

import { unreachable } from '../../base/assert.ts';
import { parseDuration } from '../../base/duration.ts';
import type { YamlPath } from '../../scenario/yaml-text.ts';
import type { FaultSchedule } from '../lab.ts';
import {
  A,
  B,
  C,
  crash,
  crashPermanently,
  D,
  E,
  favorAsCandidates,
  partition,
  replayMessages,
  restart,
  sendAppend,
  wait,
  waitUntil,
  type ScriptRole,
} from '../replicated-log/script-commands.ts';
import {
  awaitFirstLeader,
  C1,
  C2,
  C3,
  heal,
  read,
  roundTrip,
  write,
  type Commands,
} from '../replicated-log/script-steps.ts';
import { LOG_LAB_STEPS } from '../replicated-log/steps.ts';
import { openFields, type FieldReader } from './fields.ts';

const ROLES = [A, B, C, D, E] as const;
const ROLE_NAMES = ['A', 'B', 'C', 'D', 'E'];
const VERBS = [
  'write',
  'read',
  'send',
  'crash',
  'restart',
  'retire',
  'partition',
  'heal',
  'favor',
  'replay',
  'wait',
  'until',
] as const;
const MOMENTS = { leads: 'lead', persists: 'write', sends: 'send', acks: 'ack', commits: 'commit' } as const;
const WAIT_MS_MAX = 10_000;

interface ScheduleState {
  readonly fields: FieldReader;
  readonly servers: number;
  readonly hasClients: boolean;
  readonly retired: Set<ScriptRole>;
  /** Number of `send` lines so far. They alternate between two clients, which leaves the third for `write` and `read`. */
  sends: number;
}

export function readSchedule(text: string, file: string): FaultSchedule {
  const fields = openFields(text, file);
  fields.keys([], '"step: 6"', ['step', 'about', 'servers', 'script']);
  const step = fields.number(['step'], 1, LOG_LAB_STEPS.length);
  const { servers: sizes = [], ops = 0 } = LOG_LAB_STEPS[step - 1] ?? {};
  const [least, most] = sizes.includes(1) ? [1, 1] : [3, ROLES.length];
  const servers = fields.has('servers') ? fields.number(['servers'], least, most) : least;
  const about = fields.text(['about'], '"a follower crashes as it acks"').replace(/\.$/, '');
  const state: ScheduleState = { fields, servers, hasClients: ops > 0, retired: new Set(), sends: 0 };
  const cues = fields.items(['script'], '[{ crash: A }]').flatMap((path) => readLine(state, path));
  return { step, script: { about, servers, cues: [...(servers === 1 ? [] : awaitFirstLeader()), ...cues] } };
}

function readLine(state: ScheduleState, line: YamlPath): Commands {
  const { fields } = state;
  const keys = fields.keys(line, '"crash: A"', VERBS);
  const verb = VERBS.find((each) => each === keys[0]);
  if (verb === undefined || keys.length > 1) {
    throw fields.error(line, 'each line must have exactly one verb, such as "crash: A".');
  }

  const path = [...line, verb];
  const value = fields.isList(...path)
    ? fields
        .items(path, '[A, B]')
        .map((item) => fields.text(item, 'A'))
        .join(',')
    : fields.text(path, verb === 'heal' ? 'all' : 'A');

  const roles = (names = value): ScriptRole[] => names.split(',').map((name) => readRole(state, path, name));
  switch (verb) {
    case 'write':
    case 'read':
    case 'send': {
      if (!state.hasClients) {
        throw fields.error(path, `this step has no clients, so it can't "${verb}". Use step 4 or later.`);
      }
      const at = value === 'leader' ? value : readRole(state, path, value);
      if (verb === 'send') return [sendAppend(state.sends++ % 2 === 0 ? C1 : C2, at)];
      return (verb === 'write' ? write : read)(C3, at);
    }
    case 'crash':
      return [crash(...roles())];
    case 'restart':
      return [restart(...roles())];
    case 'retire':
      for (const role of roles()) state.retired.add(role);
      if (state.retired.size * 2 >= state.servers) {
        throw fields.error(path, 'a majority must stay available. Use "crash" instead.');
      }
      return [crashPermanently(...roles())];
    case 'partition':
      return [partition(...value.split('|').map(roles))];
    case 'heal':
      fields.oneOf(path, 'value', ['all']);
      return [heal];
    case 'favor':
      return [favorAsCandidates(...roles())];
    case 'replay': {
      const [from, to, ...more] = value.split('>').map((name) => readRole(state, path, name));
      if (from === undefined || to === undefined || more.length > 0) {
        throw fields.error(path, '"replay" needs a sender and a receiver, such as A > B.');
      }
      return [replayMessages(from, to), roundTrip];
    }
    case 'wait': {
      const ms = Math.ceil((parseDuration(value) ?? Infinity) / 1000);
      if (ms > WAIT_MS_MAX) {
        throw fields.error(path, `"wait" must be a duration of up to ${WAIT_MS_MAX / 1000}s, such as 100ms.`);
      }
      return [wait(ms)];
    }
    case 'until': {
      const [, who = '', does] = /^(\w+) +(\w+)$/.exec(value) ?? [];
      const [, moment] = Object.entries(MOMENTS).find(([name]) => name === does) ?? [];
      if (moment === undefined) {
        throw fields.error(
          path,
          `"until" needs a server or "any", and one of ${Object.keys(MOMENTS).join(', ')}. For example: until: B acks`,
        );
      }
      return [waitUntil(moment, ...(who === 'any' ? [] : roles(who)))];
    }
    default:
      return unreachable(verb);
  }
}

function readRole({ fields, servers }: ScheduleState, path: YamlPath, name: string): ScriptRole {
  const known = ROLE_NAMES.slice(0, servers);
  const role = ROLES[known.indexOf(name.trim())];
  if (role === undefined) {
    throw fields.error(path, `unknown server "${name.trim()}". Use ${known.join(', ')}, where A is the first leader.`);
  }
  return role;
}
