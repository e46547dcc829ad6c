/** The outputs that commands write, and how to tell what an earlier file in an output's place is. */

import { isRecordingFile } from '../../scenario/recording-format.ts';

/** `start` is the beginning of the file, which may be all that an interrupted command left. */
type FileTest = (start: string, path: string) => boolean;

export interface OutputFormat {
  /** Completes "it isn't ...". */
  readonly name: string;
  /** Whether the file has Zablab's header or mark for this output, so that a command can make it again. */
  readonly isOwn: FileTest;
  /** Whether it's in this format, even if another program wrote it. Null if only Zablab writes the format. */
  readonly isInFormat: FileTest | null;
}

function matching(pattern: RegExp): FileTest {
  return (start) => pattern.test(start);
}

/** Returns a format in which every file is Zablab's own. */
export function ownFormat(name: string, isOwn: FileTest): OutputFormat & { readonly isInFormat: null } {
  return { name, isOwn, isInFormat: null };
}

/** People write and edit these files, so no header shows that one can be made again. */
function editableFormat(name: string, isInFormat: FileTest): OutputFormat {
  return { name, isOwn: () => false, isInFormat };
}

const CSV_HEADERS = {
  experiment: /^.*,passed,problems,/,
  grades: /^student,lab,points,/,
  moodle: /^Identifier,Full name,Grade,Last modified \(grade\),Feedback comments\r?\n/,
};

function csvFormat(header: RegExp): OutputFormat {
  return {
    name: 'a .csv file',
    isOwn: matching(header),
    isInFormat: (start, path) => /\.csv$/i.test(path) || Object.values(CSV_HEADERS).some((each) => each.test(start)),
  };
}

function jsonFormat(header: RegExp): OutputFormat {
  return { name: 'JSON', isOwn: matching(header), isInFormat: matching(/^\s*\{/) };
}

/** A drawing program keeps the mark when it saves the file, but not the first line. */
function svgFormat(mark: string): OutputFormat {
  return {
    name: 'SVG',
    isOwn: matching(new RegExp(`^<svg [^>\\n]* data-zablab="${mark}">`)),
    isInFormat: matching(/^\s*(<[?!][^>]*>\s*)*<svg/),
  };
}

/** Returns the format of the report's page that has this heading. */
export function reportPageFormat(heading: string): OutputFormat {
  return {
    name: 'Markdown',
    isOwn: (start) => start.split(/\r?\n/).includes(`## ${heading}`),
    isInFormat: (_, path) => path.endsWith('.md'),
  };
}

/** A scenario with a mistake is still a scenario, so it isn't parsed. */
const SCENARIO_KEY = /(^|[{,])[ \t]*["']?(script|ensemble|clients|preset|mutations|beats|vary)["']?[ \t]*:/m;

export const OUTPUT_FORMATS = {
  experimentCsv: csvFormat(CSV_HEADERS.experiment),
  gradesCsv: csvFormat(CSV_HEADERS.grades),
  moodleWorksheet: csvFormat(CSV_HEADERS.moodle),

  benchResults: jsonFormat(/^\s*\{[^]*"formatVersion"[^]*"machine"/),
  failureRecord: jsonFormat(/^\{"(title|step)":/),
  grade: jsonFormat(/^\{\s*"lab": "[^"]*",\s*"student":/),
  hunt: jsonFormat(/^\s*\{[^]*"formatVersion"/),
  labTrace: jsonFormat(/^\{\s*"format":\s*"zablab/),
  lastTest: jsonFormat(/^\{"isRerun":/),
  reportJson: jsonFormat(/^\{\s*"formatVersion": \d+,\s*"version": "[^"]*",\s*"complete":/),
  gradescope: {
    name: "Gradescope's results",
    isOwn: matching(/^\{\s*"score": \d+,\s*"execution_time":[^]*"test_name_format": "text"/),
    isInFormat: matching(/^\s*\{[^]*"(score|tests|output)"\s*:/),
  },

  onsetChart: svgFormat('onset'),
  plot: svgFormat('plot'),
  spaceTime: svgFormat('space-time'),

  junit: {
    name: 'JUnit XML',
    isOwn: matching(/^<\?xml[^>]*>\s*<testsuites name="zablab"/),
    isInFormat: matching(/^\s*(<[?!][^>]*>\s*)*<testsuite/),
  },
  shiviz: {
    name: 'a ShiViz log',
    isOwn: (start) => start.startsWith('(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n'),
    isInFormat: matching(/^\(\?<host>/),
  },

  page: ownFormat("Zablab's page", matching(/<title>Zablab<\/title>/)),
  recording: ownFormat('a recording', isRecordingFile),
  trace: ownFormat('a trace', matching(/^\{"formatVersion":\d+,"scenario":/)),
  writtenAnswers: ownFormat('a list of written answers', matching(/^# Written answers/)),
  /** For a name that the command has found to be free. */
  unused: ownFormat('empty', () => false),

  scenario: editableFormat('a scenario', matching(SCENARIO_KEY)),
  script: editableFormat('a script', matching(/^(- |\[\])/m)),
  sourceCode: editableFormat('source code', (_, path) => /\.(py|java)$/.test(path)),
} as const satisfies Record<string, OutputFormat>;
