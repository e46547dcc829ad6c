import { appendFileSync, cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { XMLParser, XMLValidator } from 'fast-xml-parser';
import { strFromU8, unzipSync } from 'fflate';
import { afterEach, expect, test, vi } from 'vitest';
import { generateProblem } from '../../src/practice/generate.ts';
import { PROBLEM_KINDS } from '../../src/scenario/problem-kinds.ts';
import { zablab } from '../support/command-line.ts';
import { newFolder, savedAs } from '../support/folder.ts';
import { sampleWhere, SEED } from '../support/sample.ts';

type Xml = ReturnType<XMLParser['parse']>;

const NASTY = '<i>&amp;]]>';

const OWN = `name: A/B <i>quiz</i>
problem: reads
vary: { reader: [alice, bob] }
clients: [alice, bob]
script:
  - alice: create /a "${NASTY}"
  - $reader: get /a
`;

/** The percentages in Moodle's question_bank::fraction_options that divide 100. */
const MOODLE_SHARES = [100, 50, 33.33333, 25, 20, 16.66667, 14.28571, 12.5, 11.11111, 10, 5];

afterEach(() => void vi.unstubAllEnvs());

async function makeSheet(...argv: string[]) {
  const out = newFolder();
  const ran = await zablab(['lab', 'sheet', ...argv, '--out', out]);
  expect([ran.code, ran.err]).toEqual([0, '']);
  return { ...ran, out, printed: ran.out, read: (name: string) => readFileSync(join(out, name), 'utf8') };
}

function parseXml(text: string) {
  expect(XMLValidator.validate(text)).toBe(true);
  const lists = [
    'question',
    'answer',
    'section',
    'item',
    'response_label',
    'respcondition',
    'varequal',
    'not',
    'itemfeedback',
  ];
  return new XMLParser({
    ignoreAttributes: false,
    attributeNamePrefix: '',
    parseTagValue: false,
    processEntities: { enabled: true, maxTotalExpansions: Infinity },
    isArray: (name) => lists.includes(name),
  }).parse(text);
}

const keyOf = (kind: 'winners' | 'reads', seed: number) =>
  generateProblem(kind, seed).choices.flatMap(({ label, can }) => (can ? [label] : []));

test("a student's copy has a page for each seed, and no answer or link", async () => {
  const { read, out } = await makeSheet('winners', 'reads', '--public', '--seeds', '5..7');
  expect(read('sheet.html').match(/<h1>.*?</g)).toEqual(['<h1>Variant 5<', '<h1>Variant 6<', '<h1>Variant 7<']);
  expect(read('sheet.html')).not.toMatch(/href|Can\.|Can't|vote beats/);
  expect(read('key.html')).toContain(`>6</a></th><td>${keyOf('winners', 6).join(', ')}</td>`);
  expect(readdirSync(join(out, 'figures'))).toHaveLength(6);

  const [, link = ''] = /href="(http[^"]+)">Watch/.exec(read('key.html')) ?? [];
  const run = JSON.parse((await zablab(['run', link.replaceAll('&amp;', '&'), '--json'])).out);
  expect(run).toMatchObject({ ok: true, scenario: `A run that ${keyOf('winners', 5)[0]} wins` });
});

test('a sheet gets a new secret, which only its key has, and which makes it again', async () => {
  const make = (...argv: string[]) => makeSheet('winners', '--seeds', '1..4', ...argv);
  const [open, first, second] = [await make('--public'), await make(), await make()];
  expect(new Set([open, first, second].map(({ read }) => read('sheet.html'))).size).toBe(3);

  const [, secret = ''] = /Secret: <code>(\w+)</.exec(first.read('key.html')) ?? [];
  expect(first.read('sheet.html') + first.read('moodle.xml') + first.printed).not.toContain(secret);
  expect((await make('--secret', secret)).read('key.html')).toBe(first.read('key.html'));
});

test("Moodle's pool has the key, with shares that Moodle accepts, and ticking everything earns nothing", async () => {
  const log = Array.from({ length: 13 }, (_, i) => `1.${i + 1}`).join(', ');
  const long = savedAs(
    'long.yaml',
    `problem: entries\nensemble: { servers: [{ name: s1, log: [${log}] }, { name: s2, log: [1.1] }] }`,
  );
  const out = newFolder();
  await zablab(['lab', 'sheet', 'winners', 'reads', long, '--public', '--seeds', '1..4', '--out', out]);

  const { question: questions } = parseXml(readFileSync(join(out, 'moodle.xml'), 'utf8')).quiz;
  expect(questions.map(({ type }: Xml) => type[0]).join('')).toBe('cmmmmcmmmmcm');

  const rightOf = ({ answer }: Xml) => answer.filter(({ fraction }: Xml) => fraction > 0);
  expect(new Set(rightOf(questions[7]).map(({ text }: Xml) => text))).toEqual(new Set(keyOf('reads', 2)));
  for (const question of questions.filter(({ type }: Xml) => type === 'multichoice')) {
    const sum = (answers: Xml[]) => answers.reduce((total, { fraction }) => total + Number(fraction), 0);
    expect(sum(rightOf(question))).toBeCloseTo(100);
    expect(sum(question.answer)).toBeCloseTo(question === questions.at(-1) ? 100 : 0);
    expect(question.answer.filter(({ fraction }: Xml) => !MOODLE_SHARES.includes(Math.abs(fraction)))).toEqual([]);
    expect(question.answer.filter(({ feedback }: Xml) => feedback.text === '')).toEqual([]);
    expect(question.questiontext.text).toContain('<table');
  }
});

const GUESSED_KINDS = sampleWhere(PROBLEM_KINDS, (kind) => kind === 'entries' || kind === 'history');

test.for(GUESSED_KINDS)('in 300 variants of %s, no fixed pattern of ticks earns over 30 percent', async (kind) => {
  const { read } = await makeSheet(kind, '--seeds', '1..300', '--secret', `guess ${SEED}`);
  const questions: number[][] = parseXml(read('moodle.xml'))
    .quiz.question.slice(1)
    .map(({ answer }: Xml) => answer.map(({ fraction }: Xml) => Number(fraction)));

  // Moodle never gives less than nothing.
  const earn = (shares: number[], pattern: number) =>
    Math.max(
      0,
      shares.reduce((sum, share, i) => sum + share * ((pattern >> i) & 1), 0),
    );
  const patterns = Array.from({ length: 2 ** 7 }, (_, pattern) => pattern);
  const averages = [questions, questions.map((shares) => shares.toReversed())].flatMap((each) =>
    patterns.map((pattern) => each.reduce((sum, shares) => sum + earn(shares, pattern), 0) / 300),
  );

  expect(Math.max(...averages)).toBeLessThanOrEqual(30);
  expect(read('moodle.xml')).not.toContain('None of these');
});

test("each variant has its own title, and a question that's too long for Canvas is refused", async () => {
  const { read } = await makeSheet(
    savedAs('own.yaml', OWN.replace(/name: .*/, 'name: For $reader')),
    '--seeds',
    '1..2',
  );
  const titles = read('sheet.html')
    .match(/For \w+|What can \w+/g)!
    .join()
    .toLowerCase();
  expect(titles).toMatch(/^(for (alice|bob),what can \2,?){2}$/);
  expect(read('moodle.xml')).toMatch(/For alice \(variant/);
  expect(read('moodle.xml')).toMatch(/For bob \(variant/);

  const clients = ['alice', 'bob', 'carol', 'dave', 'erin'];
  const long = (value: string) => {
    const writes = Array.from({ length: 37 }, (_, i) => `${clients[i % 5]}: set /b ${value}`);
    const script = ['alice: create /a 0', 'alice: create /b 0', ...writes, 'bob: get /a'];
    return savedAs('long.yaml', `problem: reads\nclients: [${clients.join()}]\nscript: [${script.join(', ')}]`);
  };

  const fitting = await makeSheet(long('1'), '--seeds', '1..1');
  expect(parseXml(fitting.read('moodle.xml')).quiz.question[1].questiontext.text.length).toBeLessThan(16_384);
  expect((await zablab(['lab', 'sheet', long('x'.repeat(300)), '--out', newFolder()])).err).toContain('too long');
});

test("Canvas's pool picks one variant from each group, and only the exact ticks score", async () => {
  const { out } = await makeSheet('winners', 'reads', '--public', '--seeds', '1..3');
  const files = unzipSync(readFileSync(join(out, 'qti.zip')));
  const { href } = parseXml(strFromU8(files['imsmanifest.xml']!)).manifest.resources.resource.file;
  const groups = parseXml(strFromU8(files[href]!)).questestinterop.assessment.section[0].section;
  expect(groups.map((group: Xml) => [group.selection_ordering.selection.selection_number, group.item.length])).toEqual([
    ['1', 3],
    ['1', 3],
  ]);

  const { presentation, resprocessing, itemfeedback } = groups[0].item[1];
  const labels = presentation.response_lid.render_choice.response_label;
  const textOf = ({ '#text': id }: Xml) => labels.find(({ ident }: Xml) => ident === id).material.mattext['#text'];
  const { varequal, not } = resprocessing.respcondition.at(-1).conditionvar.and;
  expect(varequal.map(textOf).toSorted()).toEqual(keyOf('winners', 2));
  expect(varequal.length + not.length).toBe(labels.length);

  const shown = resprocessing.respcondition.flatMap(({ displayfeedback }: Xml) => displayfeedback?.linkrefid ?? []);
  expect(shown).toEqual(itemfeedback.map(({ ident }: Xml) => ident));
  expect(shown).toHaveLength(labels.length + 1);
});

test("the pools link to runs only on the course's own site", async () => {
  expect((await makeSheet('winners', '--seeds', '1..1')).read('moodle.xml')).not.toContain('href');

  vi.stubEnv('ZABLAB_PAGE', 'https://example.org/zablab/');
  expect((await makeSheet('winners', '--seeds', '1..1')).read('moodle.xml')).toContain('https://example.org/zablab/#');
});

test("an own problem's variants take turns, and its names and values stay text", async () => {
  const { read, printed } = await makeSheet(savedAs('own.yaml', OWN), '--public', '--seeds', '1..3');
  expect(read('sheet.html').match(/What can \w+/g)).toEqual(['What can Alice', 'What can Bob', 'What can Alice']);
  expect(printed).toContain('has only 2 variants');
  expect(read('sheet.html') + read('key.html')).not.toContain('<i>');

  const [category, first] = parseXml(read('moodle.xml')).quiz.question;
  expect(category.category.text).toBe('$course$/top/Zablab/1. A//B <i>quiz<//i>');
  expect(first.answer.map(({ text }: Xml) => text)).toContain('&lt;i&gt;&amp;amp;]]&gt;');
  expect(JSON.stringify(parseXml(read('figures/1-own-1.svg')))).toContain(NASTY);
});

test('a sheet replaces only an unedited one with the same secret and problems', async () => {
  const { out, read } = await makeSheet('winners', '--seeds', '1..2', '--secret', `--> ${NASTY}\u2028`);
  const again = (...argv: string[]) => zablab(['lab', 'sheet', '--seeds', '1..2', '--out', out, ...argv]);
  const key = read('key.html');

  expect((await again('winners', '--seeds', '1..1')).out).toContain('1 older figure, such as 1-winners-2.svg');
  expect((await again('winners')).code).toBe(0);
  expect((await again('reads')).err).toContain('has other problems (winners)');
  expect((await again('winners', '--secret', 'final')).err).toContain('has another secret');
  expect((await again('winners', '--public')).err).toContain('has another secret');
  expect(read('key.html')).toBe(key);

  for (const name of ['sheet.html', 'key.html', 'moodle.xml', 'qti.zip', 'figures/1-winners-2.svg']) {
    const original = readFileSync(join(out, name));
    appendFileSync(join(out, name), 'mine');
    expect(await again('winners')).toMatchObject({ code: 2, err: expect.stringContaining(`${name} has been edited`) });
    writeFileSync(join(out, name), original);
  }
});

test('a kept sheet still gives its secret, and is still protected', async () => {
  const out = newFolder();
  cpSync('test/kept/sheet-1', out, { recursive: true });
  const again = (...argv: string[]) => zablab(['lab', 'sheet', '--seeds', '1..1', '--out', out, ...argv]);

  expect((await again('winners')).err).toContain('has other problems (reads)');
  expect((await again('reads', '--secret', 'summer')).err).toContain('has another secret');
  expect((await again('reads')).code).toBe(0);
  expect(readFileSync(join(out, 'key.html'), 'utf8')).toContain('"secret":"winter"');
});

test('nothing is written beside a foreign file', async () => {
  const other = newFolder();
  writeFileSync(join(other, 'moodle.xml'), '<quiz>mine</quiz>');
  expect((await zablab(['lab', 'sheet', 'reads', '--out', other])).err).toContain("won't replace");
  expect(existsSync(join(other, 'sheet.html'))).toBe(false);
});

test.for([
  [['winner'], 'The kinds are winners'],
  [['scenarios/basics/watch.yaml'], 'has no "problem"'],
  [['winners', '--seeds', '30'], 'write --seeds 1..30.'],
  [['winners', '--seeds', '1..5000'], 'at most 1,000'],
  [['winners', '--secret', ''], 'is empty'],
  [['winners', '--secret', 'x', '--public'], "can't be combined"],
] as const)('refuses %j', async ([argv, message]) => {
  const { code, err } = await zablab(['lab', 'sheet', ...argv, '--out', newFolder()]);
  expect([code, err]).toEqual([2, expect.stringContaining(message)]);
});
