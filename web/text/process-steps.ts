/**
 * The sentences for what an application's processes do. Values, roles, and errors are the program's own words, so
 * they're only quoted.
 */
import { formatCount, joinFirstFew, joinWithAnd, pluralize } from '../../src/base/english.ts';
import { truncateText } from '../../src/base/text.ts';
import { describeProgramFailure } from '../../src/text/narration/programs.ts';
import { tenthsText, timeSpanText } from '../../src/text/time.ts';
import type {
  Act,
  Owner,
  PlacedAct,
  ProcessFacts,
  ReadAct,
  RequestName,
  WrittenChange,
} from '../../src/view/application/story/acts.ts';
import type { StepRow } from '../../src/view/live/progress.ts';
import { expiryText, quote, shortPath } from './application.ts';

type ActOf<Kind extends Act['kind']> = Extract<Act, { readonly kind: Kind }>;

/** A `predicate` follows the process's name, and can share a sentence with others. `after` ends that sentence. */
type Wording = { readonly predicate: string; readonly after?: string } | { readonly sentence: string };

const CHANGES_MAX = 4;
const VERBS = { create: 'creates', set: 'sets', delete: 'deletes', setAcl: 'sets the ACL of' } as const;
const WATCH_EVENTS: Readonly<Record<ActOf<'watch'>['change'], string>> = {
  NodeCreated: 'fires, because the znode was created',
  NodeDeleted: 'fires, because the znode was deleted',
  NodeDataChanged: 'fires, because its value changed',
  NodeChildrenChanged: 'fires, because its children changed',
  DataWatchRemoved: 'is removed',
  ChildWatchRemoved: 'is removed',
  PersistentWatchRemoved: 'is removed',
};

export function processStepText({ client, acts }: ProcessFacts): string {
  const sentences: string[] = [];
  let predicates: string[] = [];
  const endSentence = (): void => {
    const [first = '', second] = predicates;
    const needsComma = predicates.length === 2 && / and |, /.test(first);
    if (predicates.length > 0) {
      sentences.push(`${client} ${needsComma ? `${first}, and ${second}` : joinWithAnd(predicates)}`);
    }
    predicates = [];
  };

  for (const [i, act] of acts.entries()) {
    const wording = wordAct(client, act, acts[i - 1]);
    if ('predicate' in wording) predicates.push(wording.predicate);

    const sentence = 'sentence' in wording ? wording.sentence : wording.after;
    if (sentence === undefined) continue;

    endSentence();
    sentences.push(sentence);
  }

  endSentence();
  return `${sentences.join('. ')}.`;
}

/** Says what else the row stands for; '' for nothing. */
export function foldedText({ steps: [{ facts }], others, repeats }: StepRow): string {
  if (facts.kind !== 'process' && facts.kind !== 'registration') return '';

  // Rows are folded whatever their processes store, but the sentence quotes the first one's value.
  const acts = facts.kind === 'process' ? facts.acts : [];
  const changes = acts.flatMap((act) => (act.kind === 'write' ? act.changes : []));
  const quotesValue = changes.some(({ kind, value }) => kind === 'create' && value !== '' && value !== facts.client);
  const ownValues = others.length === 1 ? ', with its own value' : ', with their own values';

  const remarks = others.length === 0 ? [] : [`Likewise for ${joinFirstFew(others)}${quotesValue ? ownValues : ''}.`];
  if (repeats !== null) {
    remarks.push(`${formatCount(repeats.count)} more like this, the last at ${tenthsText(repeats.lastAt)}.`);
  }

  return remarks.join(' ');
}

export const printText = (client: string, text: string): string => `${client} prints “${text}”.`;

export const pathsText = (paths: readonly string[]): string => joinFirstFew(paths.map(shortPath));

function wordAct(client: string, act: PlacedAct, previous: Act | undefined): Wording {
  switch (act.kind) {
    case 'write':
      return { predicate: writeText(client, act.changes) };
    case 'read': {
      const predicate = readText(act, previous);
      if (act.outdated === null) return { predicate };
      return {
        predicate,
        after: `But ${shortPath(act.outdated.path)} has changed since it read ${quote(act.outdated.value)} there`,
      };
    }
    case 'rejected':
      return wordRejection(client, act);
    case 'watch':
      return {
        sentence: `${client}’s watch ${act.isPersistent ? 'that covers' : 'on'} ${shortPath(act.path)} ${WATCH_EVENTS[act.change]}`,
      };
    case 'strike':
      return { sentence: strikeText(client, act) };
    case 'unfrozen':
      return { predicate: 'wakes up from its freeze' };
    case 'disconnected':
      return { predicate: 'loses its connection to ZooKeeper' };
    case 'reconnected':
      return {
        predicate: `reconnects with the same session${act.owned.length === 0 ? '' : `, which still owns ${pathsText(act.owned)}`}`,
      };
    case 'new-session':
      return { predicate: 'connects with a new session' };
    case 'session-lost':
      return {
        predicate: act.isAssumed
          ? 'concludes from the silence that its session has expired'
          : 'is told that its session has expired',
      };
    case 'expiry': {
      const unnoticed = act.deleted.length === 0 || act.isWatched ? '' : '. Nobody is watching';
      return { sentence: expiryText(client, act.deleted, act.isOld ? 'replaced' : null) + unnoticed };
    }
    case 'closed':
      return { sentence: `${client} closes its session, so ZooKeeper deletes ${pathsText(act.deleted)}` };
    case 'call':
      if (act.outcome === 'refused') return { sentence: `${act.peer} refuses ${client}’s call: ${quote(act.error)}` };
      return {
        sentence: `${client}’s call to ${act.peer || quote('')} ${act.outcome === 'answered' ? 'now succeeds' : 'gets no answer'}`,
      };
    case 'report':
      return {
        predicate: `reports ${joinFirstFew(act.values.map(([name, value]) => quote(name === 'role' ? value : `${name} ${value}`)))}`,
      };
    case 'print':
      return {
        predicate: `prints ${act.count === 1 ? '' : `${formatCount(act.count)} lines, ending with `}“${act.text}”`,
      };
    default:
      return {
        sentence: `${client} ${describeProgramFailure(act.failure, truncateText(act.message, 100), act.place)}`,
      };
  }
}

function writeText(client: string, changes: ActOf<'write'>['changes']): string {
  const parts = changes.slice(0, CHANGES_MAX).map((change, i) => {
    const object = changeText(client, change);
    return change.kind === changes[i - 1]?.kind ? object : `${VERBS[change.kind]} ${object}`;
  });
  const rest = changes.length - parts.length;
  if (rest > 0) {
    parts.push(
      changes.every(({ kind }) => kind === changes[0].kind)
        ? `${formatCount(rest)} more`
        : `makes ${pluralize(rest, 'more change')}`,
    );
  }
  return `${joinWithAnd(parts)}${changes.length > 1 ? ' in one transaction' : ''}`;
}

function changeText(client: string, { kind, path, value, isEphemeral }: WrittenChange): string {
  if (kind === 'set') return `${shortPath(path)} to ${quote(value)}`;

  const data = value === '' || value === client ? '' : ` with ${quote(value)}`;
  return `${isEphemeral ? 'the ephemeral znode ' : ''}${shortPath(path)}${data}`;
}

function readText(
  { op, path, isMissing, value, children, childCount, owner, setsWatch }: ReadAct,
  previous: Act | undefined,
): string {
  const znode = shortPath(path);
  if (isMissing) return setsWatch ? `watches for ${znode} to be created` : `finds no ${znode}`;

  const watches = setsWatch ? ' and watches' : '';
  if (op === 'get') return `reads${watches} ${znode} → ${quote(value)}`;

  if (op === 'list') {
    const names = children.map(({ name, isOwn }) => `${shortPath(name)}${isOwn ? ' (its own)' : ''}`);
    if (childCount > names.length) names.push(`${formatCount(childCount - names.length)} more`);
    return `lists${watches} ${znode} → [${names.join(', ')}]`;
  }

  const isNamed = previous?.kind === 'rejected' && previous.path === path;
  return `${setsWatch ? 'watches' : 'finds'} ${isNamed ? 'it' : `${possessive(owner)}${znode}`}`;
}

function possessive(owner: Owner | null): string {
  if (owner === null) return '';
  return owner === 'itself' ? 'its own ' : `${ownerText(owner)}’s `;
}

function ownerText(owner: Owner): string {
  return typeof owner === 'string'
    ? { itself: 'its own session', 'old-session': 'its old session' }[owner]
    : owner.name;
}

function requestText({ op, path }: RequestName): string {
  if (path === '') return op === 'multi' ? 'transaction' : `${op} request`;
  return `request to ${{ get: 'read', exists: 'check', addWatch: 'watch' }[op] ?? op} ${shortPath(path)}`;
}

function wordRejection(client: string, act: ActOf<'rejected'>): Wording {
  const { path, error, owner, isUnknown } = act;
  if (error === 'NODEEXISTS' && path !== '') {
    return {
      predicate: `finds ${shortPath(path)} already ${owner === null ? 'there' : `taken by ${ownerText(owner)}`}`,
    };
  }

  if (isUnknown) return { sentence: `${client} can’t tell whether its ${requestText(act)} succeeded (${error})` };
  return { sentence: `${client}’s ${requestText(act)} fails with ${error}` };
}

function strikeText(client: string, act: ActOf<'strike'>): string {
  const message = {
    request: `${client}’s ${requestText(act)}`,
    reply: act.isApplied ? 'the reply' : `the reply to ${client}’s ${requestText(act)}`,
    event: `${client}’s watch event for ${shortPath(act.path)}`,
  }[act.leg];
  const subject = act.isApplied ? `${client}’s ${requestText(act)} succeeds, but the network` : 'The network';
  if (act.fate === 'delayed') return `${subject} delays ${message} by ${timeSpanText(act.delayUs)}`;
  return `${subject} ${act.fate === 'lost' ? 'loses' : 'holds back'} ${message}`;
}
