import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { LABS } from '../../../src/lab/labs.ts';
import { MUTATIONS } from '../../../src/mutations/catalog.ts';
import { PROPERTIES } from '../../../src/properties/catalog.ts';
import { isSuperseded } from '../../../src/scenario/superseded.ts';
import { RULES } from '../../../src/spec/step.ts';
import { GLOSSARY } from '../../../src/text/glossary.ts';
import { chapterOf, docPages, registerDocPages } from '../../../web/pages/docs/pages.ts';
import { splitIntoPassages } from '../../../web/pages/docs/passages.ts';
import { listEntries } from '../../../web/pages/search/entries.ts';
import { searchSite } from '../../../web/pages/search/search.ts';
import { SUBJECTS } from '../../../web/pages/search/subjects.ts';
import { fillLibrary, findScenario, libraryScenarios } from '../../../web/run/scenarios.ts';
import { RECAP_SECTIONS } from '../../../web/text/recap.ts';
import { SERVICES } from '../../../web/text/services.ts';
import { everyNth } from '../../support/sample.ts';
import { SHIPPED, SHIPPED_EXPERIMENTS } from '../../support/shipped-scenarios.ts';

const PATHS = readdirSync('docs', { recursive: true, encoding: 'utf8' }).flatMap((path) =>
  path.endsWith('.md') ? `docs/${path}` : [],
);
registerDocPages(Object.fromEntries([...PATHS, 'CHANGELOG.md'].map((path) => [path, readFileSync(path, 'utf8')])));
fillLibrary(Object.fromEntries([...SHIPPED, ...SHIPPED_EXPERIMENTS]));

test.for([
  ['how do I simulate a network partition', 'reference/verbs#partition'],
  ['session expiration', 'basics/session-expiry'],
  ['test my Curator app', 'testing-applications#junit-5'],
  ['why did my scenario time out', 'troubleshooting#scenarios'],
  ['host the site for my students', 'teaching#host-the-site-for-your-students'],
  ['multiple datacenters', 'scenario-format#sites'],
  ['which versions are supported', 'concepts#bugs-and-presets'],
  ['does it work with a screen reader', 'teaching#accessibility'],
  ['instalation', 'installation'],
  ['does it run on Windows', 'limits#platforms'],
  ['how do I export grades to Moodle', 'grading#moodle'],
  ['change the port of the web UI', 'reference#zablab-page'],
  ['whole run', 'reference/workbench#whole-run'],
  ['what port does the web UI use', 'installation#the-web-uis-port'],
  ['which port does the web UI listen on', 'installation#the-web-uis-port'],
  ['how do I run the web UI on another port', 'installation#the-web-uis-port'],
  ['how many bugs does it find', 'benchmarks#how-many-bugs-hunts-find'],
  ['upgrade zablab', 'installation#upgrade-or-uninstall'],
  ['partial credit', 'reference/course#how-points-are-given'],
  ['figure 8', 'reference/course#what-lab-7s-grader-catches'],
  ['how long does grading take', 'grading#how-long-grading-takes'],
  ['plagiarism', 'grading'],
  ['undo a fault or go back in time', 'reference/workbench#branches'],
  ['slow down the animation', 'reference/workbench#follow-the-pace'],
  ['how do I get the value of a znode as a string', 'api#client'],
  ['how do I add my own invariant', 'reference/programs#check-and-measure-it'],
  ['architecture', 'architecture'],
  ['how do I contribute', 'contributing'],
  ['can I add my own scenario to the project', 'contributing#your-first-change'],
  ['how do I add a new verb to Zablab', 'contributing#add-a-verb-for-a-fault'],
  ['changelog', 'changelog'],
  ['how does a server that was offline catch up', 'Log repair with DIFF'],
  ['what happens if the leader dies before sending commit', 'An uncommitted write survives'],
  ['how is the leader chosen', 'Who becomes the leader?'],
  ['how is Zab different from Raft', 'Why not Paxos?'],
  ['how is this different from Raft', 'comparison#zab-and-raft'],
  ['how do I make the network drop 10% of packets', 'scenario-format#packet-loss'],
  ['lose 0.5 % of messages', 'scenario-format#packet-loss'],
  ['what is the difference between kill and power-loss', 'scenarios#choose-a-fault'],
  ['cut vs partition', 'scenarios#choose-a-fault'],
  ['single system image', 'recap#single-system-image'],
  ['Chubby', 'recap#chubby'],
  ['two-phase commit', 'recap#two-phase-commit'],
  ['Zab on one page', 'zab'],
  ['Know Raft?', 'raft'],
  ['pitfalls', 'learn#pitfalls'],
  ['practice problems', 'practice'],
  ['what consistency model does ZooKeeper provide', 'recap#what-clients-can-rely-on'],
  ['install on windows', 'limits#platforms'],
  ['same seed different result', 'Two runs of one seed differ'],
  ['what is a fuzzy snapshot', 'recap#fuzzy-snapshot'],
  ['does ZooKeeper choose consistency or availability', 'recap#cap'],
  ['a link that loses or delays packets', 'reference/workbench#legend'],
  ['the table by the window', 'Locks and fencing'],
  ['how big can a znode be', 'znode'],
  ['where is my lesson progress saved', 'reference/workbench#keep-your-work'],
  ['why did my watch fire only once', 'Watching for changes'],
] as const)('"%s" has %s among its first three results', { tags: ['release'] }, ([query, wanted]) => {
  const firstThree = searchSite(query).slice(0, 3);
  expect(firstThree.flatMap(({ key, title }) => [key, title])).toContain(wanted);
});

test.for([
  ['move my progress to another computer', 'reference/workbench#keep-your-work'],
  ['transfer my work to a new laptop', 'reference/workbench#keep-your-work'],
  ['back up my work', 'reference/workbench#keep-your-work'],
  ['how do I make a backup of my progress', 'reference/workbench#keep-your-work'],
  ['how do I change the port', 'installation#the-web-uis-port'],
] as const)('"%s" has %s as its first result', ([query, wanted]) => {
  expect(searchSite(query)[0]?.key).toBe(wanted);
});

test("finds the web UI's port and how to stop it, whatever people call it", () => {
  const questions = [
    'what port does # use',
    'which port is # on',
    '# port',
    'how do I stop #',
    'stop #',
    'how to shut down #',
    '# says EADDRINUSE',
  ];

  const names = ['the web UI', 'the site', 'the website', 'the web server'];
  const queries = [
    ...questions.flatMap((question) => names.map((name) => question.replace('#', name))),
    'EADDRINUSE',
    'Error: listen EADDRINUSE: address already in use 127.0.0.1:4173',
  ];

  const isFound = (query: string): boolean =>
    searchSite(query)
      .slice(0, 3)
      .some(({ key }) => key === 'installation#the-web-uis-port');

  expect(queries.filter((query) => !isFound(query))).toEqual([]);
});

test('any term or invariant gives its definition first', () => {
  const terms = [...GLOSSARY.map(({ word }) => word), ...PROPERTIES.map(({ id }) => id), 'seed'];
  const missed = everyNth(terms, 8).flatMap((term) =>
    [`what is a ${term}?`, `What does ${term} mean`].filter((query) => searchSite(query)[0]?.title !== term),
  );
  expect(missed).toEqual([]);
  expect(everyNth(PROPERTIES, 4).filter(({ id }) => searchSite(`what is ${id}`)[0]?.key.includes('excuse'))).toEqual(
    [],
  );

  expect(searchSite('what is a sequential node')[0]?.title).toBe('sequential');
});

test('a question that mentions an error code or another identifier gives its definition first', () => {
  const identifiers = GLOSSARY.map(({ word }) => word).filter((word) => /^\S+[A-Z]/.test(word));
  expect(identifiers).toContain('CONNECTIONLOSS');
  expect(identifiers.map((word) => searchSite(`why did my client get ${word}?`)[0]?.title)).toEqual(identifiers);
  expect(searchSite('why do I see a BadVersionException')[0]?.title).toBe('BADVERSION');
  expect(searchSite('how do I diff two runs')[0]?.title).not.toBe('DIFF');
  expect(searchSite('How is a new leader elected?')[0]?.title).not.toBe('NEWLEADER');
});

test('every scenario, lesson, and lab is the first result for its title, and every bug for its ID', () => {
  const current = libraryScenarios().filter(({ id }) => !isSuperseded(id));
  expect(current.length).toBeGreaterThan(150);
  expect(
    everyNth(current, 12)
      .filter(({ id, title }) => searchSite(title)[0]?.names.includes(id) !== true)
      .map(({ id }) => id),
  ).toEqual([]);

  expect(
    everyNth(MUTATIONS, 20)
      .map(({ id }) => id)
      .filter((id) => searchSite(id)[0]?.key !== id),
  ).toEqual([]);

  expect(LABS.map(({ title }) => searchSite(title)[0]?.key)).toEqual(LABS.map(({ id }) => id));
});

test.for([
  ['4643', 'ZOOKEEPER-4643'],
  ['3.6.2', ''],
  ['lost writes in 3.8.0', ''],
  ['java.io.IOException: No space left on device', ''],
  ['ephemeral node not deleted after session expired', ''],
] as const)('a bug leads for "%s"', ([query, key]) => {
  expect(searchSite(query)[0]).toMatchObject({ kind: 'bug', key: expect.stringContaining(key) });
});

test("each of the recap's terms and Zab's rules is among the first three results for its name", () => {
  const isFound = (title: string, page: string): boolean =>
    searchSite(title)
      .slice(0, 3)
      .some((hit) => hit.title === title && hit.key.startsWith(`${page}#`));
  const terms = everyNth(
    RECAP_SECTIONS.flatMap((section) => section.terms),
    4,
  ).map(([term]) => term);
  const rules = everyNth(Object.values(RULES), 4).map(({ title }) => title);
  expect([terms.filter((term) => !isFound(term, 'recap')), rules.filter((rule) => !isFound(rule, 'zab'))]).toEqual([
    [],
    [],
  ]);
});

test('no two places of an overview have the same address', () => {
  const keys = listEntries().flatMap(({ key }) => (/^(recap|zab)#/.test(key) ? key : []));
  expect(keys.filter((key, i) => keys.indexOf(key) !== i)).toEqual([]);
});

test('a row opens at that row, and an experiment at its own page', () => {
  expect(searchSite('what is I-FIFO')[0]?.opens).toEqual({ page: 'docs', id: 'reference/invariants#:i-fifo' });
  expect(searchSite('Do observers slow down writes?')[0]?.opens).toEqual({
    page: 'experiment',
    id: 'experiments/observers',
  });
});

test("a ticket that isn't modeled leads to the guides, and never to another bug", () => {
  for (const query of ['ZOOKEEPER-706', 'zookeeper 464', 'ZK-4644', 'ZOOKEEPER-46433']) {
    expect(
      searchSite(query).map(({ key }) => key),
      query,
    ).toEqual(['scenarios', 'own-bugs']);
  }
  expect(searchSite('ZOOKEEPER-1675')[0]?.key).toBe('failures/stale-sync');
  expect(searchSite('ZK-4643')[0]?.key).toBe('ZOOKEEPER-4643');
});

test('a title is found while it is being typed, and nonsense finds nothing', () => {
  expect(searchSite('leader in the mino')[0]?.title).toBe('Leader in the minority');
  expect(searchSite('xyzzy')).toEqual([]);
});

test("an excerpt keeps a table's cells apart", () => {
  const hit = searchSite('one-way partition').find(({ key }) => key === 'scenarios#choose-a-fault');
  expect(hit?.text).toContain('direction · cut: s1 > s2, then mend: s1 > s2');
});

test('every list of subjects belongs to a page, section, or scenario that exists', () => {
  const targets = new Set(listEntries().map(({ key }) => key));
  expect(Object.keys(SUBJECTS).filter((key) => !targets.has(key) && findScenario(key) === null)).toEqual([]);
});

test("no heading of a guide brings up a contributors' page or the changelog among the first three results", () => {
  const isProject = (key: string): boolean => /^(architecture|contributing|changelog)\b/.test(key);
  const guides = docPages().filter(({ id }) => ['learn', 'script', 'hunt'].includes(chapterOf(id) ?? ''));
  const headings = guides.flatMap((page) => splitIntoPassages(page).map(({ heading }) => heading));
  const questions = [...new Set(headings)]
    .filter((heading) => heading.includes(' '))
    .map((heading) => `how do I ${heading}`);
  const isMisled = (question: string): boolean =>
    searchSite(question)
      .slice(0, 3)
      .some(({ key }) => isProject(key));

  expect(questions.length).toBeGreaterThan(30);
  expect(everyNth(questions, 4).filter(isMisled)).toEqual([]);
});

test.for(SERVICES)('the name of the service $title finds it among the first three', ({ id, title }) => {
  expect(
    searchSite(title.toLowerCase())
      .slice(0, 3)
      .map(({ key }) => key),
  ).toContain(`learn#${id}`);
});
