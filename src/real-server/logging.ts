/**
 * Configures each logging library that ZooKeeper's jars may come with, because some failures of a real server show only
 * in its log.
 */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

/**
 * The layout of ZooKeeper's own configuration, which `zablab logs` reads. All three libraries print a stack trace after
 * it.
 */
const PATTERN = '%d{yyyy-MM-dd HH:mm:ss,SSS} [myid:%X{myid}] - %-5p [%t:%c{1}] - %m%n';

const CONFIGURATIONS: readonly (readonly [property: string, file: string, lines: readonly string[]])[] = [
  [
    'log4j.configuration',
    'log4j.properties',
    [
      'log4j.rootLogger=INFO, console',
      'log4j.appender.console=org.apache.log4j.ConsoleAppender',
      'log4j.appender.console.layout=org.apache.log4j.PatternLayout',
      `log4j.appender.console.layout.ConversionPattern=${PATTERN}`,
    ],
  ],
  [
    'log4j2.configurationFile',
    'log4j2.properties',
    [
      'rootLogger.level=INFO',
      'rootLogger.appenderRef.console.ref=console',
      'appender.console.type=Console',
      'appender.console.name=console',
      'appender.console.layout.type=PatternLayout',
      `appender.console.layout.pattern=${PATTERN}`,
    ],
  ],
  [
    'logback.configurationFile',
    'logback.xml',
    [
      '<configuration>',
      '  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">',
      // Logback would take what follows a comma for a time zone.
      `    <encoder><pattern>${PATTERN.replace(/\{(yyyy.*?)\}/, '{"$1"}')}</pattern></encoder>`,
      '  </appender>',
      '  <root level="INFO"><appender-ref ref="console"/></root>',
      '</configuration>',
    ],
  ],
];

/** Writes the configuration files to the directory, and returns the options of the `java` command that select them. */
export function configureLogging(directory: string): string[] {
  for (const [, file, lines] of CONFIGURATIONS) writeFileSync(join(directory, file), `${lines.join('\n')}\n`);
  return [
    ...CONFIGURATIONS.map(([property, file]) => `-D${property}=${pathToFileURL(join(directory, file)).href}`),
    '-Dorg.slf4j.simpleLogger.showDateTime=true',
    '-Dorg.slf4j.simpleLogger.dateTimeFormat=yyyy-MM-dd HH:mm:ss,SSS',
    // `zablab logs` and the workbench assume UTC for times without a zone.
    '-Duser.timezone=UTC',
  ];
}
