/** Narration for faults, client operations, and the scenario's script. */

import type { PacketAction } from '../../actions/act-on-packets.ts';
import type { Action } from '../../actions/action.ts';
import { withActionRecord, isVerbDefinedAction } from '../../actions/catalog.ts';
import { describeClient } from '../../actions/client-ref.ts';
import { EVERY_PACKET } from '../../actions/fault-settings.ts';
import type { ActionNote } from '../../actions/note.ts';
import { isMissing, type MissingTarget } from '../../base/action-result.ts';
import { unreachable } from '../../base/assert.ts';
import { thereIsNo } from '../../base/english.ts';
import type { NameLookup } from '../../ensemble/names.ts';
import type { EnsembleFact } from '../../ensemble/note.ts';
import type { RealServerAction } from '../../ensemble/real-action.ts';
import type { MessageMatch } from '../../kernel/network-state.ts';
import { assumedReleaseSuffix } from '../../mutations/releases.ts';
import { NO_SESSION, type ClientPacket, type ServerPacket } from '../../zookeeper/server/protocol.ts';
import { sessionHex } from '../../zookeeper/server/session-id.ts';
import { DISCONNECT_REASONS } from '../connection-loss.ts';
import { timeoutText, timeSpanText } from '../time.ts';
import { describeHandshake, describeSaslRequest } from './authentication.ts';
import { describeExit } from './exits.ts';
import { operationText, describeResult } from './operations.ts';
import { describeRemedy } from './remedy.ts';
import { type NarrationTable } from './zab.ts';

function describeMessageMatch(match: MessageMatch, w: NameLookup): string {
  const parts = [match.packet === 'OP' ? 'request' : (match.packet ?? 'packet')];
  if (match.zxid !== undefined) parts.push(w.zxid(match.zxid));
  if (match.from !== undefined) parts.push(`from ${w.node(match.from)}`);
  if (match.to !== undefined) parts.push(`to ${w.node(match.to)}`);
  const { client, op, path, result, write } = match.content ?? {};
  if (write !== undefined) parts.push(`about a write to ${write}`);
  if (client !== undefined) {
    parts.push(`${match.packet === 'OP' ? 'from' : match.packet === undefined ? 'of' : 'to'} ${w.app(client)}`);
  }

  if (op !== undefined || path !== undefined) {
    parts.push(`for ${[op === 'write' ? 'a write' : op, path].filter((each) => each !== undefined).join(' ')}`);
  }

  if (result !== undefined) parts.push(`with the result ${result}`);
  if (match.port !== undefined) parts.push(`on the ${match.port} port`);
  return parts.join(' ');
}

/** What the rule has the network do, such as `delay the next packet from s1`. */
export function describeMessageRule(rule: Extract<Action, { type: 'message-rule' }>, w: NameLookup): string {
  const { action, match } = rule;
  const which = isForEveryPacket(rule) ? 'every' : 'the next';
  const packet = describeMessageMatch(match, w);
  if (action !== 'reset') return `${action} ${which} ${packet}${describeRuleAmounts(rule)}`;

  const lost = packet.replace(/^\w+/, match.packet === 'OP' ? 'request' : 'reply');
  return `lose ${which} ${lost} and reset its connection${describeRuleAmounts(rule)}`;
}

function isForEveryPacket({ times, lastsUs }: Extract<Action, { type: 'message-rule' }>): boolean {
  return lastsUs !== undefined && times === EVERY_PACKET;
}

/** Returns a rule's `by`, `skip`, and `times` as the end of its sentence; empty if it has none. */
export function describeRuleAmounts(rule: Extract<Action, { type: 'message-rule' }>): string {
  const { action, delayUs, skip, times } = rule;
  const delay = action === 'delay' ? ` by ${timeSpanText(delayUs)}` : '';
  const counts = [
    ...(skip === 0 ? [] : [`after letting ${skip} through`]),
    ...(times === 1 || isForEveryPacket(rule) ? [] : [`${times} times`]),
  ];
  return counts.length === 0 ? delay : `${delay} (${counts.join(', ')})`;
}

function describeRuleEnd({ fault }: Extract<Action, { type: 'remove-rule' }>, w: NameLookup): string {
  if (fault === undefined) return 'a fault on packets ends';

  const { action, match } = fault;
  if (action !== 'reset') return `the \`${action}\` fault ends (${describeMessageMatch(match, w)})`;

  const lost = match.packet === 'OP' ? 'request' : 'reply';
  return `the \`lose-${lost}\` fault ends (${describeMessageMatch(match, w).replace(/^\w+/, lost)})`;
}

const PACKET_ACTION_TEXT = {
  lose: 'is lost, so TCP will retransmit it',
  drop: 'is dropped',
  hold: 'is held',
  release: 'is released',
  deliver: 'is delivered immediately',
  duplicate: 'is duplicated',
} as const;

function describePacketAction(action: PacketAction): string {
  return typeof action === 'string' ? PACKET_ACTION_TEXT[action] : `is delayed by ${action.delayUs / 1000} ms`;
}

/** Marks an action on a single message as impossible in a TCP network. */
export const markImpossibleOnTcp = (sentence: string): string =>
  `${sentence} (an injected fault that can't happen on a real TCP connection)`;

function describeRealAction({ node, input }: RealServerAction, w: NameLookup): string {
  const process = `${w.node(node)} (a real server)`;
  switch (input.type) {
    case 'dial':
      return `${process} connects to ${w.node(input.server)}`;
    case 'say':
      return `${process} sends ${input.packet.type}`;
    case 'hang-up':
      return `${process} closes a connection`;
    case 'fact':
      return `${process} reports ${input.fact.type}`;
    default:
      return unreachable(input);
  }
}

/** Returns the action as a clause. */
export function describeAction(action: Action, w: NameLookup): string {
  if (isVerbDefinedAction(action)) return withActionRecord(action, (record, own) => record.sentence(own, w));
  switch (action.type) {
    case 'message-rule':
      return `the network will ${describeMessageRule(action, w)}`;
    case 'app-process':
      return `${describeAction({ type: action.change, node: action.endpoint }, w)}${action.keepsRunning === true ? ' (its connections freeze, but its own timers keep running)' : ''}`;
    case 'move-session':
      return `${w.holder(action.session)} is made to reconnect to ${w.node(action.server)}`;
    case 'remove-rule':
      return describeRuleEnd(action, w);
    case 'packet':
    case 'packets':
      return `${action.type === 'packets' ? `the in-flight ${describeMessageMatch(action.match, w)}` : 'an in-flight packet'} ${describePacketAction(action.action)}`;
    case 'invoke':
      return `${w.node(action.node)} is asked to call ${operationText(action.operation)}`;
    case 'reset-stats':
      return `${w.node(action.node)} resets its ${action.of === 'server' ? 'server' : 'connection'} statistics`;
    case 'tcp-open':
      return `${action.app === undefined ? action.address : w.app(action.app)} connects to ${w.node(action.server)}`;
    case 'tcp-packet':
      return `${w.connection(action.connection)} ${describeClientPacket(action.packet)}`;
    case 'tcp-hold':
      return `${w.connection(action.connection)} stops reading`;
    case 'tcp-take':
      return `${w.connection(action.connection)} resumes reading`;
    case 'tcp-close':
      return `${w.connection(action.connection)} ${action.how === 'eof' ? 'closes' : 'resets'} its connection`;
    case 'real':
      return describeRealAction(action, w);
    default:
      return unreachable(action);
  }
}

/** Returns a real client's packet as a clause without its subject. */
function describeClientPacket(packet: ClientPacket): string {
  switch (packet.type) {
    case 'CONNECT':
      return packet.session === NO_SESSION
        ? 'requests a new session'
        : `asks to resume session ${sessionHex(packet.session)}`;
    case 'OP':
      return packet.operation.op === 'sasl'
        ? describeSaslRequest(packet.operation.outcome)
        : `calls ${operationText(packet.operation)}`;
    case 'TLS':
      return describeHandshake(packet);
    case 'FOUR-LETTER-WORD':
      return `sends the four-letter word ${packet.word}`;
    default:
      return `sends an invalid request: ${packet.why}`;
  }
}

/** Returns a packet to a real client as a clause without its subject, which is the client. */
function describeServerPacket(packet: ServerPacket): string {
  switch (packet.type) {
    case 'CONNECTED':
      return packet.session === NO_SESSION
        ? 'learns that its session has expired'
        : `is connected with session ${sessionHex(packet.session)} (timeout ${timeoutText(packet.timeoutMs)})`;
    case 'REPLY':
      return `${packet.result?.op === 'sasl' ? 'is' : 'receives a reply:'} ${describeResult(packet.error, packet.result)}`;
    case 'EVENT':
      return `receives watch event ${packet.event} ${packet.path}`;
    default:
      return `receives a reply: ${packet.text.split('\n', 1)[0] ?? ''}`;
  }
}

const CONNECTION_LOSS_TEXT = {
  refused: "can't connect (connection refused)",
  eof: `is disconnected because ${DISCONNECT_REASONS.eof}`,
  reset: 'is disconnected because the connection was reset',
} as const;

/** Follows the verb of a fault that ends by itself; empty for any other. */
export function lastingText({ lastsUs }: { readonly lastsUs?: number }): string {
  return lastsUs === undefined ? '' : ` for ${timeSpanText(lastsUs)}`;
}

/** Describes a performed action and its result. */
export function describeActionNote(
  { action, upshot: result, remedy, packets, isProlonging, sparesLinks, backoffUs }: ActionNote,
  w: NameLookup,
): string {
  if (remedy !== undefined) return `${isMissing(result) ? 'no effect' : 'no change'}: ${describeRemedy(remedy, w)}`;
  if (isMissing(result)) return `no effect: ${describeMissingTarget(action, result, w)}`;
  const words = `${describeAction(action, w)}${action.lastsUs === undefined ? '' : ` (for ${timeSpanText(action.lastsUs)})`}`;
  if (isProlonging === true) return `an earlier fault now lasts longer: ${words}`;

  if (result === 'already' && action.type === 'move-session') {
    return `no change: ${w.holder(action.session)} is already using ${w.node(action.server)}`;
  }

  const isRelease = (action.type === 'packet' || action.type === 'packets') && action.action === 'release';
  if (result === 'already' && isRelease) return "no change: there's nothing to release";

  if (result === 'already' && action.type !== 'recover') {
    return `no change: ${action.type === 'move-client' ? `${w.node(action.node)} is already using ${w.node(action.server)}` : words}`;
  }

  if (backoffUs !== undefined) {
    return `${words}, but TCP waits up to ${timeSpanText(backoffUs)} for its next retransmission`;
  }

  if (sparesLinks === true) return `${words}, except those that \`link\` has changed`;
  if (action.type === 'upgrade') return words + assumedReleaseSuffix(action.to);
  if (packets === undefined || action.type !== 'packets') return words;

  const some =
    action.times === 1
      ? ''
      : action.times === EVERY_PACKET
        ? ` (${packets.done} in all)`
        : ` (${packets.done} of up to ${action.times})`;

  return `${words}${some}${packets.held === 0 ? '' : `, but a partition still blocks ${packets.held === 1 ? 'it' : `${packets.held} of them`}`}`;
}

export function describeMissingTarget(action: Action, missing: MissingTarget, w: NameLookup): string {
  const own = isVerbDefinedAction(action)
    ? withActionRecord(action, (record, it) => record.missing?.(it, missing, w) ?? null)
    : null;
  return own ?? defaultMissingTargetText(action, missing, w);
}

function defaultMissingTargetText(action: Action, missing: MissingTarget, w: NameLookup): string {
  const packet = describeMessageMatch(action.type === 'packets' ? action.match : {}, w);
  const node =
    'node' in action
      ? w.node(action.node)
      : 'endpoint' in action
        ? w.node(action.endpoint)
        : 'client' in action
          ? describeClient(action.client, w)
          : '';
  switch (missing) {
    case 'not-running':
      return `${node} is not running`;
    case 'no-connection':
      return `${node} has no connection`;
    case 'no-session':
      return `no running server has a session for ${node}`;
    case 'no-leader':
      return `no serving leader knows ${node}'s session`;
    case 'no-packet':
      return `no ${packet} is in flight`;
    case 'partition':
      return `${packet} is still blocked by the partition`;
    case 'no-receiver':
      return `${packet} has no receiver`;
    case 'no-record':
      return `the file on ${node} has no records`;
    case 'running':
      return `${node} is still running, so kill it first`;
    case 'out-of-turn':
      return 'a client lists a server that the script has to add first';
    case 'gone':
      return `${node} was removed`;
    case 'taken':
      return 'that name is already taken';
    case 'no-release':
      return 'there is no such release';
    case 'no-workload':
      return 'there is no such workload';
    case 'no-znode':
      return 'there is no such znode';
    case 'no-counter':
      return "the znode can't take that number";
    case 'no-rule':
      return 'the rule has already been removed';
    default:
      return unreachable(missing);
  }
}

function describeScriptNote({ what, text, name }: Extract<EnsembleFact, { readonly type: 'script' }>): string {
  switch (what) {
    case 'timed-out':
      return `timed out: ${text}`;
    case 'nobody':
      return `skipped because ${thereIsNo(name)}: ${text}`;
    case 'down':
      return `skipped because ${name} is down: ${text}`;
    case 'nothing':
      return `no effect: ${text}`;
    case 'entered':
    case 'reached':
      return `${what}: ${text}`;
    case 'done':
      return 'the script ends';
    default:
      return unreachable(what);
  }
}

export const ENSEMBLE_NARRATION: NarrationTable<EnsembleFact | ActionNote> = {
  'node-up': () => 'starts',
  'node-added': (n, w) =>
    n.voters === undefined
      ? "isn't running yet"
      : `lists ${w.servers([...new Set(n.voters)])} as voters in its zoo.cfg`,
  'members-given': (n, w) => `now lists ${w.servers(n.voters)} as voters in its zoo.cfg`,
  'disk-wiped': () => 'loses all its data',
  'node-down': (n) =>
    n.how === 'exit'
      ? describeExit(n.why)
      : n.how === 'kill'
        ? `is killed${lastingText(n)} (unsynced data stays in the page cache)`
        : n.how === 'removed'
          ? 'is destroyed, along with its data'
          : `loses power${lastingText(n)} (unsynced data is lost)`,
  'node-paused': (n) => `is paused${lastingText(n)}`,
  'node-resumed': () => 'resumes',
  acted: describeActionNote,
  calm: () => 'all faults are cleared',
  script: (n) => describeScriptNote(n),
  'outside-heard': (n, w) => `${w.connection(n.connection)} ${describeServerPacket(n.packet)}`,
  'outside-lost': (n, w) => `${w.connection(n.connection)} ${CONNECTION_LOSS_TEXT[n.how]}`,
  said: (n) => n.text.trim().replace(/\s+/g, ' '),
};
