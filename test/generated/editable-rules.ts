// The rules that the Hunt page offers, each as code for its editor. The page can't read them itself, because its bundle
// is minified.

import { readFileSync } from 'node:fs';
import { BUG_FREE_DECISIONS } from '../../src/ensemble/spec.ts';
import { solutionOf } from '../lab/solutions.ts';
import { FILES, protectionOf, RULES } from './rules.ts';

const PHASES = {
  Election: ['voteBeats', 'containsQuorum'],
  Discovery: ['raisesEpoch', 'epochNeedsQuorum', 'savesAcceptedEpoch', 'refusesOlderEpoch', 'refusesFollowerAhead'],
  Synchronization: ['planSync', 'newLeaderPlan', 'truncationKeeps', 'needsSnapshotAfter', 'proposesToSyncing'],
  Broadcast: ['commits', 'commitsInOrder', 'flushPlan', 'followerFsyncsBeforeAck', 'stepsDownWithoutQuorum'],
  Clients: ['leaderAppliesAt', 'refusesClientAhead'],
};

const read = (file: string): string => readFileSync(`src/zookeeper/zab/${file}.ts`, 'utf8');

export function editableRules(): object[] {
  return Object.entries(PHASES).map(([phase, names]) => ({ phase, rules: names.map(editableRule) }));
}

function editableRule(name: string): object {
  const { layer, description, type, fixed, steps } = RULES.find((rule) => rule.name === name)!;
  const protects = protectionOf(layer, name);
  const comments = [
    description,
    ...(steps === null ? [] : [`The steps run in order, and can be: ${steps.join(', ')}.`]),
    ...(type.startsWith("'") ? [`It can be ${type.replaceAll('|', 'or')}.`] : []),
    `It protects ${protects}`,
  ];

  const code = fixed === null ? functionText(name, type) : `export const ${name} = ${fixed};`;
  return {
    name,
    protects: protects.split(':')[0],
    code: `${comments.map((line) => `// ${line}\n`).join('')}${code}\n`,
  };
}

function functionText(name: string, type: string): string {
  // The real planSync needs the log on disk, which can't cross the sandbox's boundary.
  if (name === 'planSync') {
    const lab = solutionOf('sync');
    const helpers = [...lab.matchAll(/^export (const \w+ = .*)$/gm)].map(([, helper]) => withoutTypes(helper!));
    return [declarationOf(lab, name, name), ...helpers].join('\n');
  }

  const rule = Reflect.get(BUG_FREE_DECISIONS.zab, name) as () => unknown;
  const inline = new RegExp(`^  ${name}: \\(.*?\\) => (.*),$`, 'm').exec(
    FILES.zab.map((file) => readFileSync(file, 'utf8')).join(''),
  )?.[1];
  if (inline === undefined) return declarationOf(read('vote') + read('quorum-verifier'), rule.name, name);

  // The type names every parameter, also those that ZooKeeper's version doesn't need.
  return `export const ${name} = (${[...type.matchAll(/(\w+):/g)].map(([, parameter]) => parameter).join(', ')}) => ${inline};`;
}

function declarationOf(source: string, declared: string, name: string): string {
  const [, signature, body] = new RegExp(`^export function ${declared}(.*)([^]*?^\\})`, 'm').exec(source)!;
  return `export function ${name}${withoutTypes(signature!)}${body}`;
}

function withoutTypes(signature: string): string {
  return signature.replaceAll(/: (readonly )?\w+(\[\])?/g, '');
}
