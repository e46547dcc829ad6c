/** The functions that sandbox.ts calls. Each takes the untrusted module, the name of an export, and JSON. */
import { answerCall, client, unknownStatReads, waiting, wake, type Answer } from './client.ts';
import { parse, stringify } from './globals.ts';
import { journal } from './journal.ts';

type Module = Readonly<Record<string, unknown>>;
type Thrown = { code?: unknown; message?: unknown } | null | undefined;

const { apply, get: read } = Reflect as { apply: (...args: unknown[]) => unknown; get: (target: object, key: PropertyKey) => unknown };
const { keys } = Object;

let outcome: { is: 'done'; value: unknown } | { is: 'failed'; error: string } | { thrown: unknown } | null = null;
/** The member that the code last read, if the client lacks it. Only a call fails, so code can still test for a property or keep its own. */
let missing = '';
/** Once the session has expired, any error is a right way to fail. */
let hasExpired = false;

const withHints = (own: object): object =>
  new Proxy(own, {
    get: (target, key) => {
      missing = key in target ? '' : String(key);
      return read(target, key);
    },
  });

const explain = (error: Thrown): Thrown => {
  if (missing === '' || error?.message !== 'not a function') return error;
  const methods = keys(client);
  const [near] = methods.filter((each) => missing.toLowerCase().includes(each)).sort((a, b) => b.length - a.length);
  error.message = `Client has no method ${missing}. ${near ? `Did you mean ${near}?` : `It has ${methods.join(', ')}.`}`;
  return error;
};

/** Lists the fields that a call reads, but that its arguments lack. */
const probe = (code: Module, name: string, args: string): string => {
  const found: object[] = [];
  const get = (target: object, field: string | symbol): unknown => {
    const isUnknown = typeof field === 'string' && field !== 'toJSON' && !(field in target);
    if (isUnknown) found[found.length] = { caller: name, field, known: keys(target) };
    return read(target, field);
  };
  const observe = (_: string, value: unknown): unknown =>
    typeof value === 'object' && value !== null && !Array.isArray(value) ? new Proxy(value, { get }) : value;
  try {
    apply(code[name], undefined, parse(args, observe));
  } catch {
    // The real call has already reported the error.
  }
  return stringify(found);
};

/** A name such as `default/0/commits` stands for the function in an export's first edit. */
const functionNamed = (code: Module, name: string): unknown => {
  const [own = '', index] = name.split('/');
  return index === undefined ? code[name] : (code[own] as { edits: { to: unknown }[] }).edits[Number(index)]?.to;
};

export const entries = {
  read: (code: Module, name: string): string => stringify(code[name]),
  call: (code: Module, name: string, args: string): string => stringify(apply(functionNamed(code, name), undefined, parse(args))),
  probe,
  unknownStatReads: (): string => stringify(unknownStatReads),
  openJournal: (): void => {
    [journal.isOn, journal.turn, journal.entries] = [true, 0, []];
  },
  closeJournal: (): string => {
    journal.isOn = false;
    return stringify(journal.entries.splice(0));
  },
  start: (code: Module, name: string, args: string): void => {
    [waiting.calls, waiting.watches, waiting.sleeps, outcome, missing, hasExpired] = [[], [], [], null, '', false];
    const [who, ...rest] = parse(args) as unknown[];
    (async () => apply(code[name], undefined, [withHints({ ...client, name: who }), ...rest]))().then(
      (value) => void (outcome = { is: 'done', value }),
      (error: Thrown) => {
        const errorCode = error?.code ?? (hasExpired ? 'SESSIONEXPIRED' : null);
        outcome = typeof errorCode === 'string' ? { is: 'failed', error: errorCode } : { thrown: explain(error) };
      },
    );
  },
  answer: (_code: Module, _name: string, text: string): void => {
    const answer = parse(text) as Answer;
    journal.turn += 1;
    hasExpired ||= 'error' in answer && answer.error === 'SESSIONEXPIRED';
    const call = waiting.calls.shift();
    if (call === undefined) wake(answer);
    else answerCall(call, answer);
  },
  look: (): string => {
    if (outcome !== null && 'thrown' in outcome) throw outcome.thrown;
    if (outcome !== null) return stringify(outcome);
    const { calls, watches, sleeps } = waiting;
    if (calls[0] !== undefined) return stringify({ is: 'asking', method: calls[0].method, args: calls[0].args });
    if (watches.length + sleeps.length === 0) return stringify({ is: 'stuck' });
    const ms = sleeps.length === 0 ? null : Math.min(...sleeps.map((each) => each.ms));
    return stringify({ is: 'waiting', paths: [...new Set(watches.map(({ path }) => path))], ms });
  },
};
