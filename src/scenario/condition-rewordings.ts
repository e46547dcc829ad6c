/**
 * Other ways to say a condition. Each rewording keeps the meaning, where spelling alone would take "disconnected" for
 * "connected".
 */

type Rewording = readonly [RegExp, string];

const NAME_LIST: Rewording = [/(?<=^[\w, -]+| on [\w, -]+)(?<=(?:^|, | on )[\w-]+) and (?=[\w-]+(?: |$))/, ', '];

const STATES: readonly Rewording[] = [
  [/ (?:not exists?|does not exist|deleted|gone|absent)(?= |$)/, ' missing'],
  [/ missing on any$| exists on (?:none|no server)$/, ' missing on all'],
  [/ (?:created|present)(?= |$)/, ' exists'],
  [/(?<! not) (?:dis|un)connected$/, ' not connected'],
  [/(?<! not) (?:up|running|alive)$/, ' not down'],
  [/ (?:dead|stopped|killed|crashed)$/, ' down'],
  [/(?: an?|(?<= is| is not)) follower$/i, ' FOLLOWING'],
  [/(?: an?|(?<= is| is not)) observer$/i, ' OBSERVING'],
  [/^((?:exactly|at most) [01]) leaders?$/, '$1 of all are LEADING'],
  [/^((?:exactly |at most |at least )?\d+) (?:servers?|nodes?) (?:is |are )?/, '$1 of all are '],
  [/ leads$/, ' LEADING'],
  [/ follows$/, ' FOLLOWING'],
  [/ serves$/, ' serving'],
  [/ >(?= \d)/, ' above'],
  [/ <(?= \d)/, ' below'],
  [/^(?:there is |has )?(?:a )?quorum(?: exists| restored)?$/, 'leader elected'],
  [/^(?:no quorum|quorum (?:is )?lost|no leader elected|leader not elected)$/, 'no leader'],
  [/^(?:new leader (?:is )?elected|leader change[ds])$/, 'new leader'],
  [/^([\w-]+) (.+) (?:and|&&) ([\w-]+) \2$/, '$1, $3 $2'],
  NAME_LIST,
];

const SESSIONS: readonly Rewording[] = [
  [/^(\S+?)(?:'s)? session /, 'session of $1 '],
  [/^(?:session of )?(?!no )(\S+) (?:(?:is|has|was|did) )?(not )?(?:been )?expire[ds]?$/, 'session of $1 $2expired'],
  [/^(session of \S+) (?:is )?(?:alive|valid)$/, '$1 not expired'],
];

const WATCH_EVENTS: readonly Rewording[] = [
  [/^(\S+) (?:(?:has|did|does) )?(?:not|never) (?:received?|got|get|saw|seen?) (?:any |an? )?/, '$1 received no '],
  [/^(\S+) (?:has )?(?:received|receives|got|gets|saw|sees) /, '$1 received '],
  [/(?<= received (?:exactly |at most |at least |only )?)one /, '1 '],
  [/(?<= received )nothing$/, 'no events'],
  [/(?<= received .*)(?:watch )?(?:event|notification)s?$/, 'events'],
  [/(?<= received .*)(?:watch )?(?:event|notification)s? (?:on|for) (?=[/$])/, 'events for '],
  [/(?<= received (?:.* )?Node\w+)(?: events?)?(?: on| for)?(?= [/$])/, ''],
  [/(?<= received (?:.* )?Node\w+)(?: events)?(?= \d|$)/, ' /*'],
  [/(?<= received .*)\bonly /, 'exactly '],
  [/(?<= received .*)(?<!exactly|most|least) (?=once$|twice$)/, ' exactly '],
  [/(?<= received .* )once$/, '1 times'],
  [/(?<= received .* )twice$/, '2 times'],
  [/(?<= received )no (Node\w+ \S+)$/, '$1 0 times'],
  [/(?<= received )(?=\d+ (?:events|Node))/, 'exactly '],
  [/(?<= received )((?:exactly|at most|at least) \d+) (Node\w+ \S+)$/, '$2 $1 times'],
  [/(?<= received )(?:an?|any) events$/, 'at least 1 events'],
];

const ZNODES: readonly Rewording[] = [
  [/(?<= has (?:exactly |at most |at least )?)one (?=child)/, '1 '],
  [/^(version|children) of (\S+) (?:is|are) /, '$2 has $1 '],
  [/^([/$]\S*) (?:is at |is )?(version|children) (?:is |are )?/, '$1 has $2 '],
  [/ has children (\d{1,9})(?= on |$)/, ' has $1 children'],
  [/ has children (?:none|\[\])(?= on |$)/, ' has no children'],
  [/ has children \[(.+)\]/, ' has children $1'],
  [/ has children(?= on |$)/, ' has at least 1 children'],
  [/^([/$]\S*) does not have (?:any )?children/, '$1 has no children'],
  [/^([/$]\S*) has no child (?!on )/, 'not $1 has child '],
  [/^([/$]\S*) has no owner/, 'owner of $1 is nobody'],
  [/^([/$]\S*) (?:is )?(not )?owned by /, 'owner of $1 is $2'],
  [/^([/$]\S*) (?:has )?owner (?:is )?/, 'owner of $1 is '],
  [/^(\S+) (?:owns|is (?:the )?owner of) (\S+)/, 'owner of $2 is $1'],
  [/^(\S+) does not own (\S+)/, 'not owner of $2 is $1'],
  [/^([/$]\S*) (?:is )?(?:held|locked) by (\S+)/, '$2 holds $1'],
  [/^(?:holder|leader|winner) of ([/$]\S*) is (?!not )(\S+)/, '$2 holds $1'],
  [/^(\S+) (?:does )?not (hold|lead)s? /, 'not $1 $2s '],
  [/ (?:holds|has|acquired) (?:the )?lock (?:on )?(?=[/$])/, ' holds '],
  [/ (?:won|wins|is (?:the )?leader of|is elected)(?: (?:the )?election)?(?: on| in)? (?=[/$])/, ' leads '],
];

const CONTRACTION = / (is|are|has|does|did)n't(?= )/;

/** What follows these is the user's data, which mustn't be reworded. */
const COMPARISONS: readonly Rewording[] = [
  [/^version of (\S+) ==? |^([/$]\S*) (?:has )?version ==? /, '$1$2 has version '],
  [/^owner of (\S+) ==? /, 'owner of $1 is '],
  [/^((?:not )?[/$]\S*?) *(?:!==?|<>|(?:does not|doesn't) equal|not =) */, '$1 != '],
  [/^((?:not )?[/$]\S*?)(?: *==?| equals| has (?:data|value)) */, '$1 = '],
  [/^(?:data|value) of (\S+) (?:==?|is(?! not)) /, '$1 = '],
];

/** As in zkCli, quotes only show where the data ends. */
function withoutQuotes(comparison: string): string {
  return comparison.replace(
    /= (["'])(.+)\1( on .+)?$/,
    (_, __, data: string, on = ' on all') => `= ${data}${String(on)}`,
  );
}

export function reword(text: string): string {
  const comparison = COMPARISONS.find(([from]) => from.test(text));
  if (comparison !== undefined) {
    return withoutQuotes(text.replace(...comparison)).replace(/ on (?!.* on ).*$/, (servers) =>
      servers.replace(...NAME_LIST),
    );
  }
  const rewordings = [...SESSIONS, ...WATCH_EVENTS, ...ZNODES, ...STATES];
  return rewordings.reduce((sofar, [from, to]) => sofar.replace(from, to), text.replace(CONTRACTION, ' $1 not'));
}
