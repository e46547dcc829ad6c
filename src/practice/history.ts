/** "If this history is linearizable, what can the read return?" `findOrder` decides. */

import { capitalize, joinWithAnd } from '../base/english.ts';
import { compareText } from '../base/text.ts';
import { findOrder, type HistoryCall } from '../properties/history/linearizability.ts';
import { blankCells, cell, type Cell, type Grid } from './grid.ts';
import { allowsSomeResult, type Choice, type Misconception, type Problem } from './problem.ts';

export interface Request {
  readonly client: string;
  readonly op: 'set' | 'get';
  /** '' for the read that the question asks about. */
  readonly value: string;
  readonly from: number;
  /** A request that begins at this time comes after it. */
  readonly to: number;
}

export interface HistoryQuestion {
  readonly path: string;
  readonly initial: string;
  /** No client's own requests overlap. */
  readonly known: readonly Request[];
  readonly asked: Request;
}

interface WrongValues extends Omit<Misconception, 'ticks'> {
  readonly allows: (question: HistoryQuestion, value: string) => boolean;
}

export const WRONG_VALUES: readonly WrongValues[] = [
  {
    rule: 'last-finished',
    title: 'A request can take effect at any time in its bar.',
    text: 'Your answer would be right if a write took effect only at its reply, and a read at its start. But requests that overlap can come in either order.',
    allows: isLastFinished,
  },
  {
    rule: 'other-reads-are-irrelevant',
    title: 'The other reads count too.',
    text: 'Your answer would be right without the other reads. But one order has to explain all of them, and each shows which write had taken effect by then.',
    allows: (question, value) => orderWith({ ...question, known: listWrites(question) }, value) !== null,
  },
  {
    rule: 'last-or-overlapping',
    title: 'Look for one order of all the requests.',
    text: 'Your answer would be right if a read could return just the last write to finish, or any that overlaps it. But earlier writes that overlap each other can swap, and other reads can rule a value out.',
    allows: (question, value) =>
      isLastFinished(question, value) ||
      listWrites(question).some((write) => write.value === value && overlaps(write, question.asked)),
  },
];

export function poseHistory(question: HistoryQuestion): Problem {
  const { path, initial, asked } = question;
  const written = listWrites(question).map(({ value }) => value);
  const values = [...new Set([initial, ...written.sort(compareText)])];
  const figure = drawBars(question, []);

  return {
    kind: 'history',
    heading: 'This history is linearizable.',
    setup: `At first, ${path} holds ${initial}. Each bar runs from a request to its reply, and bars that share a column overlap.`,
    question: `What can ${capitalize(asked.client)}'s read marked "?" return?`,
    figure,
    solvedFigure: figure,
    rule: "Each request takes effect at one moment within its bar, and a read returns the latest write before that moment. A value is possible if one such order explains every read. ZooKeeper's own reads don't promise this.",
    choices: values.map((value) => judgeValue(question, value)),
    misconceptions: WRONG_VALUES.map(({ allows, ...words }) => ({
      ...words,
      ticks: values.map((value) => allows(question, value)),
    })).filter(allowsSomeResult),
  };
}

/** Returns an order of the requests in which the asked read returns this value; null if there's none. */
function orderWith({ initial, known, asked }: HistoryQuestion, value: string): Request[] | null {
  const requests = [...known, asked];
  const calls = requests.map((request, i) => ({
    ...toCall(request, request === asked ? value : request.value, i),
    request,
  }));
  const first = toCall({ client: '', op: 'set', value: initial, from: -2, to: -1 }, initial, -1);

  const order = findOrder<HistoryCall & { readonly request?: Request }>([first, ...calls]);
  return order?.flatMap(({ request }) => request ?? []) ?? null;
}

/** Each request gets a lane of its own. To the checker, requests overlap if they touch, so each ends a little early. */
function toCall({ op, from, to }: Request, value: string, client: number): HistoryCall {
  const isRead = op === 'get';
  return { client, op: isRead ? 'get' : 'put', key: '', value, from, to: to - 0.5, answer: isRead ? value : null };
}

function listWrites({ known }: HistoryQuestion): Request[] {
  return known.filter(({ op }) => op === 'set');
}

function overlaps(a: Request, b: Request): boolean {
  return a.from < b.to && b.from < a.to;
}

function isLastFinished(question: HistoryQuestion, value: string): boolean {
  const finished = listWrites(question).filter(({ to }) => to <= question.asked.from);
  const last = finished.filter(({ to }) => finished.every((other) => other.to <= to));
  return last.length === 0 ? value === question.initial : last.some((write) => write.value === value);
}

function judgeValue(question: HistoryQuestion, value: string): Choice {
  const order = orderWith(question, value);
  if (order === null) return { label: value, can: false, why: explainImpossible(question, value) };

  const names = order.map((request) => (request === question.asked ? `this get → ${value}` : labelOf(request)));
  return { label: value, can: true, why: `One order is ${names.join(', ')}.`, order: drawBars(question, order) };
}

function explainImpossible(question: HistoryQuestion, value: string): string {
  const { initial, known, asked } = question;
  const writes = listWrites(question).filter((write) => write.value === value);
  if (value !== initial && writes.every(({ from }) => from >= asked.to)) {
    return `The read ends before anyone sends set ${value}.`;
  }

  const earlier = known.filter((request) => request.value !== value && request.to <= asked.from);
  if (writes.length === 0 && earlier[0] !== undefined) {
    return `${nameRequest(earlier[0])} ends before the read begins, so ${value} is gone by then.`;
  }

  const isWrittenOnce = writes.length === 1 && value !== initial;
  for (const sign of isWrittenOnce ? known.filter((request) => request.value === value) : []) {
    const between = earlier.find(({ from }) => from >= sign.to);
    if (between !== undefined) {
      return `${nameRequest(between)} comes after ${nameRequest(sign)} and before the read, so ${value} is gone by then.`;
    }
  }

  const reads = listConflictingReads(question, value);
  if (reads.length === 0) return `In every order, another write comes between ${value} and the read.`;
  return `No order explains that together with ${joinWithAnd(reads.map(nameRequest))}.`;
}

/** Returns given reads that rule the value out together, and none that isn't needed for that. */
function listConflictingReads(question: HistoryQuestion, value: string): Request[] {
  let { known } = question;
  for (const read of question.known.filter(({ op }) => op === 'get')) {
    const without = known.filter((request) => request !== read);
    if (orderWith({ ...question, known: without }, value) === null) known = without;
  }
  return known.filter(({ op }) => op === 'get');
}

function labelOf({ op, value }: Request): string {
  return op === 'set' ? `set ${value}` : `get → ${value || '?'}`;
}

function nameRequest(request: Request): string {
  return `${capitalize(request.client)}'s ${labelOf(request)}`;
}

/** A column is the time between two consecutive calls or replies. The requests in `order` get their numbers. */
function drawBars({ path, known, asked }: HistoryQuestion, order: readonly Request[]): Grid {
  const requests = [...known, asked].sort((a, b) => a.from - b.from);
  const times = [...new Set(requests.flatMap(({ from, to }) => [from, to]))].sort((a, b) => a - b);

  const drawRow = (client: string): Cell[] => {
    const cells: Cell[] = [];
    let column = 0;
    for (const request of requests.filter((each) => each.client === client)) {
      const [first, end] = [times.indexOf(request.from), times.indexOf(request.to)];
      const number = order.includes(request) ? `(${order.indexOf(request) + 1}) ` : '';
      cells.push(
        ...blankCells(first - column),
        cell(number + labelOf(request), request === asked ? 'strong' : 'box', end - first),
      );
      column = end;
    }
    return [...cells, ...blankCells(times.length - 1 - column)];
  };

  const clients = [...new Set(requests.map(({ client }) => client))].sort(compareText);
  return {
    caption: order.length === 0 ? `The requests to ${path}` : `The requests to ${path}, numbered as they take effect`,
    head: { name: 'Time', cells: times.slice(1).map((_, i) => cell(`${i + 1}`)) },
    rows: clients.map((client) => ({ name: capitalize(client), cells: drawRow(client) })),
  };
}
