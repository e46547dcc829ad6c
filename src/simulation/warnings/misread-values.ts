/** Finds values that are valid, but probably don't mean what their author thinks. */

import { addedServerNames } from '../../actions/line.ts';
import { replacePathNames } from '../../actions/named-paths.ts';
import { joinWithAnd } from '../../base/english.ts';
import { closestMatch } from '../../base/text.ts';
import { expectedCondition } from '../../scenario/expected-condition.ts';
import { applyExperimentKeys, type ScenarioYaml } from '../../scenario/experiment-keys.ts';
import type { SourceLocation } from '../../scenario/input-error.ts';
import type { Scenario } from '../../scenario/parse-scenario.ts';
import { programFilesOf } from '../../scenario/programs/client-programs.ts';
import { adviseOnExpectedResult } from '../../scenario/result-match.ts';
import { isRecord, readYaml, siblingPath, valueAt, type ParsedYaml, type YamlPath } from '../../scenario/yaml-text.ts';
import type { RunWarning } from './warning.ts';

/** A number with commas, such as 1,000, where commas separate a list's entries. In `100,200,300`, they're meant to. */
const SPLIT_NUMBER = /(?<![\w.,"'])(?:\d{1,3}(?:,\d{3})*,0\d\d|\d,\d{3})(?:,\d{3})*(?!\d|,\d)|(?<=,)\d{1,3}(?:,000)+/;

const misread = (text: string, place: SourceLocation): RunWarning => ({ kind: 'misread', text, place });

export function misreadValues(scenario: Scenario): RunWarning[] {
  return [
    ...unreplacedVariables(scenario),
    ...misreadResults(scenario),
    ...misreadConditions(scenario),
    ...misreadText(scenario),
    ...unusedOptions(scenario),
    ...truthyOptions(scenario),
  ];
}

function unreplacedVariables({ lines, source }: Scenario): RunWarning[] {
  return lines.flatMap((line) => {
    if (line.verb !== 'workload' && line.verb !== 'operation') return [];
    const known = line.verb === 'workload' ? ['client', 'n'] : [];
    const text = line.verb === 'operation' ? replacePathNames(line.text, line.pathNames ?? [], () => '') : line.text;
    const references = [...text.matchAll(/\$(?:([A-Za-z_]\w*)|\{(\w+)\})/g)];
    const [reference, bare = ''] =
      references.find(
        ([whole, name, braced]) => !known.includes(name ?? braced ?? '') && !source.includes(`$${whole}`),
      ) ?? [];
    if (reference === undefined) return [];

    const prefix = known.find((name) => new RegExp(`^${name}[_\\d]`).test(bare));
    const near = closestMatch(bare, known);
    const guess =
      prefix === undefined ? near && `$${near}` : `"\${${prefix}}${bare.slice(prefix.length)}", in a quoted command`;
    return misread(
      `${reference} isn't a variable here, so it was sent as it is${guess === null ? '' : `. Did you mean ${guess}?`}`,
      line.place,
    );
  });
}

/**
 * An operation's `expect` is always data, even if it reads like a condition. It's meant as data if the script writes
 * it.
 */
function misreadResults({ lines, placeOf }: Scenario): RunWarning[] {
  return lines.flatMap((checked) =>
    (checked.expect ?? []).flatMap((text) => {
      const advice = adviseOnExpectedResult(text, checked.verb === 'operation' ? checked.operation : undefined);
      if (
        advice === null ||
        lines.some((line) => (line.verb === 'operation' || line.verb === 'workload') && line.text.includes(text))
      ) {
        return [];
      }
      return misread(
        `"expect: ${text}" was compared with the result as plain text. ${advice.text}`,
        placeOf(siblingPath(checked.path, 'expect')),
      );
    }),
  );
}

export function listWrittenConditions({
  lines,
  document,
  placeOf,
}: Scenario): { text: string; place: SourceLocation }[] {
  return [
    ...lines.flatMap((line) =>
      line.verb === 'until' || line.verb === 'check'
        ? [line.value].flat().map((text) => ({ text, place: placeOf(line.path) }))
        : [],
    ),
    ...(document.expect ?? []).map((each, i) => ({
      text: expectedCondition(each) ?? '',
      place: placeOf(['expect', i]),
    })),
    ...(['always', 'eventually'] as const).flatMap((key) =>
      (document[key] ?? []).map((text, i) => ({ text, place: placeOf([key, i]) })),
    ),
  ];
}

function misreadConditions(scenario: Scenario): RunWarning[] {
  const { lines } = scenario;
  return listWrittenConditions(scenario).flatMap(({ text, place }) => {
    const [, role] = /^(?:not )?[\w-]+ is (?:not )?(follower|observer)$/.exec(text) ?? [];
    if (role !== undefined) {
      return misread(
        `"${role}" is only the first ${role}. To ask for a server's role, write ${role === 'follower' ? 'FOLLOWING' : 'OBSERVING'}`,
        place,
      );
    }

    const [, quoted] = /^(?:not )?[/$]\S* = ("[^"]*"|'[^']*') on /.exec(text) ?? [];
    // zkCli removes one pair of quotes, so data that keeps them has another pair around them.
    if (
      quoted === undefined ||
      lines.some((line) => line.text.includes(`'${quoted}'`) || line.text.includes(`"${quoted}"`))
    ) {
      return [];
    }

    return misread(`the quotes in ${quoted} count as part of the data. Leave them out`, place);
  });
}

function unusedOptions({ document, keyPlaceOf }: Scenario): RunWarning[] {
  const sources = Object.values(programFilesOf(document));
  const unused = Object.keys(document.options ?? {}).filter((name) => !sources.some((source) => source.includes(name)));
  return unused.map((name) => misread(`no program mentions the option "${name}"`, keyPlaceOf(['options', name])));
}

/** A program that quotes the word compares with it, and so reads it as intended. */
function truthyOptions({ document, placeOf }: Scenario): RunWarning[] {
  const visit = (value: unknown, path: YamlPath): RunWarning[] => {
    if (isRecord(value)) return Object.entries(value).flatMap(([key, each]) => visit(each, [...path, key]));
    if (typeof value !== 'string' || !/^(?:off|no|n|disabled?|none|null|~)$/i.test(value)) return [];
    if (Object.values(programFilesOf(document)).some((source) => new RegExp(`['"\`]${value}['"\`]`).test(source))) {
      return [];
    }
    return [
      misread(
        `the option "${path.slice(1).join('.')}" is the string "${value}", which is truthy in JavaScript. To turn it off, write false`,
        placeOf(path),
      ),
    ];
  };
  return visit(document.options, ['options']);
}

/** The parsed scenario no longer shows how these values were written. Few files need the second reading. */
function misreadText({ source, file, lines }: Scenario): RunWarning[] {
  const added = addedServerNames(lines);
  if (!/\d,\d{3}/.test(source) && !(added.length > 0 && source.includes('repeat'))) return [];

  // Converting an earlier version's file affects neither warning, and would add the schema to the first download.
  const yaml = applyExperimentKeys(readYaml(source, file));
  const visit = (value: unknown, path: YamlPath): RunWarning[] => {
    if (path.at(-1) === 'repeat') {
      const earlier = addedServerNames(lines.filter((line) => Number(line.path[1]) < Number(path[1])));
      if (earlier.length === 0 || !/^(?:all|voters|observers)$/.test(String(value))) {
        return splitNumbers(source, yaml, path);
      }
      return [
        misread(
          `"repeat" goes through the servers that the run began with, so it skipped ${joinWithAnd(earlier)}. List the servers by name`,
          yaml.placeOf(path),
        ),
      ];
    }

    if (Array.isArray(value)) return value.flatMap((each, i) => visit(each, [...path, i]));
    if (isRecord(value)) {
      return Object.entries(value).flatMap(([key, each]) =>
        key === 'options' || key === 'program' ? [] : visit(each, [...path, key]),
      );
    }

    return [];
  };

  return [...misreadVariables(source, yaml), ...visit(yaml.plain, [])];
}

/** Each run of an experiment has only one value of each variable, so the experiment has to ask for these itself. */
export function misreadVariables(text: string, { variables, written }: ScenarioYaml): RunWarning[] {
  return variables.flatMap(({ name, values }) =>
    values.length > 1 ? splitNumbers(text, written, ['vary', name]) : [],
  );
}

function splitNumbers(text: string, yaml: ParsedYaml, path: YamlPath): RunWarning[] {
  const { from, to } = yaml.rangeOf(path);
  const value = valueAt(yaml.plain, path);
  const entry = typeof value === 'string' ? value : text.replace(/^\ufeff/, '').slice(from, to);
  const [number] = SPLIT_NUMBER.exec(entry) ?? [];
  if (number === undefined || (Array.isArray(value) && value.some((each) => String(each).includes(number)))) return [];

  const parts = joinWithAnd(number.split(',').map((part) => `"${part}"`));
  return [
    misread(
      `${number} was read as the separate values ${parts}. For one number, write ${number.replaceAll(',', '')}`,
      yaml.placeOf(path),
    ),
  ];
}
