/** Formats results as JUnit XML for continuous integration servers. */

import { escapeXml } from '../../base/xml.ts';

export interface JUnitTestCase {
  readonly name: string;
  readonly property: string;
  /** Description of the failure. Null for a passed test. */
  readonly message: string | null;
  /** Why the test didn't run, if it didn't. */
  readonly skipped?: string;
  readonly seconds: number;
  /** The failure's text, such as a counterexample. Empty if there is none. */
  readonly repro: string;
  /** Its own warnings. Several CI servers don't read the suite's. */
  readonly warnings?: readonly string[];
}

export function interruptedTestCase(name: string, property: string): JUnitTestCase {
  return {
    name,
    property,
    message: null,
    skipped: 'The command was interrupted before this file had a result.',
    seconds: 0,
    repro: '',
  };
}

/** A remark on the whole suite, which changes none of its counts. */
export interface JUnitWarning {
  readonly subject: string;
  readonly text: string;
}

export function formatJUnitXml(results: readonly JUnitTestCase[], warnings: readonly JUnitWarning[] = []): string {
  const failures = results.filter(({ message }) => message !== null).length;
  const skipped = results.filter((each) => each.skipped !== undefined).length;
  const seconds = results.reduce((sum, each) => sum + each.seconds, 0);
  const output = warnings.map(({ subject, text }) => `${subject}: ${text}`);
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites name="zablab" tests="${results.length}" failures="${failures}" time="${seconds.toFixed(3)}">`,
    `  <testsuite name="zablab" tests="${results.length}" failures="${failures}" errors="0" skipped="${skipped}" time="${seconds.toFixed(3)}">`,
    ...propertyLines(warnings),
    ...results.flatMap(caseLines),
    ...outputLines(output, '    '),
    '  </testsuite>',
    '</testsuites>',
    '',
  ].join('\n');
}

function propertyLines(warnings: readonly JUnitWarning[]): string[] {
  const properties = warnings.map(
    ({ subject, text }) => `      <property name="${escapeXml(subject)}" value="${escapeXml(text)}"/>`,
  );
  return warnings.length === 0 ? [] : ['    <properties>', ...properties, '    </properties>'];
}

function outputLines(output: readonly string[], indent: string): string[] {
  const text = output.map((line) => escapeXml(line)).join('\n');
  return output.length === 0 ? [] : [`${indent}<system-out>${text}</system-out>`];
}

function caseLines(testCase: JUnitTestCase): string[] {
  const { name, property, seconds, warnings = [] } = testCase;
  const head = `    <testcase classname="${escapeXml(property)}" name="${escapeXml(name)}" time="${seconds.toFixed(3)}"`;
  const body = [...outcomeLines(testCase), ...outputLines(warnings, '      ')];
  return body.length === 0 ? [`${head}/>`] : [`${head}>`, ...body, '    </testcase>'];
}

function outcomeLines({ property, message, skipped, repro }: JUnitTestCase): string[] {
  if (skipped !== undefined) return [`      <skipped message="${escapeXml(skipped)}"/>`];
  if (message === null) return [];
  return [
    `      <failure type="${escapeXml(property)}" message="${escapeXml(message)}">${escapeXml(repro, '\n\t')}</failure>`,
  ];
}
