/** The messages that a run of the rules sends from one server to another. */
import { zxidText } from '../../../src/base/zxid.ts';
import { RULES, type RuleName, type Step } from '../../../src/spec/step.ts';

export interface SentMessage {
  /** The step that sends it, counted from 1. */
  readonly position: number;
  readonly from: number;
  readonly to: readonly number[];
  readonly rule: RuleName;
  /** Its zxid, or else its epoch. */
  readonly about: string;
}

const WITH_A_PEER: ReadonlySet<RuleName> = new Set(['reportEpoch', 'promise', 'sendHistory', 'admit']);
const ABOUT_A_ZXID: ReadonlySet<RuleName> = new Set(['propose', 'ack', 'commit']);

export function listSentMessages(steps: readonly Step[]): SentMessage[] {
  return steps.flatMap((step, i) => {
    const { rule, server, zxid = 0, epoch } = step;
    if (RULES[rule].message === undefined) return [];

    const to = [...new Set(receiversOf(step, steps.slice(0, i)))].filter((each) => each !== server);
    const about = ABOUT_A_ZXID.has(rule) ? zxidText(zxid) : String(epoch);
    return to.length === 0 ? [] : [{ position: i + 1, from: server, to, rule, about }];
  });
}

/** The rules have no network, so a step without a peer addresses the servers that earlier steps connected it to. */
function receiversOf({ rule, server, peer, epoch }: Step, earlier: readonly Step[]): number[] {
  if (peer !== undefined && WITH_A_PEER.has(rule)) return [peer];
  if (rule === 'proposeEpoch') {
    return earlier.filter((each) => each.rule === 'reportEpoch' && each.peer === server).map((each) => each.server);
  }

  const inEpoch = (wanted: RuleName): Step[] => earlier.filter((each) => each.rule === wanted && each.epoch === epoch);
  if (rule === 'ack' || rule === 'ackNewLeader') {
    return inEpoch('chooseHistory')
      .slice(-1)
      .map((each) => each.server);
  }

  return inEpoch('sendHistory').flatMap((each) => each.peer ?? []);
}
