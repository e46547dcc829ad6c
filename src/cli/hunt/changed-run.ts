/** Shows a run that the user's change altered without violating anything. */

import { join } from 'node:path';
import { escapeControlChars } from '../../base/text.ts';
import {
  CHANGE_LABELS,
  describeChangedRun,
  FIRST_EVENT_HEADLINE,
  NOT_REPRODUCED_TEXT,
} from '../../explain/changed-run/changed-run-text.ts';
import { findOwnChange } from '../../search/effect/effect.ts';
import { differenceLines } from '../explain/difference-lines.ts';
import { customMutationFlags, shellQuote } from '../io/run-options.ts';
import { wrapText, type Terminal } from '../io/terminal.ts';
import type { HuntJson } from './json.ts';
import { changedRunFileName, unusedOutFlag } from './output-directory.ts';
import { againstFlag, bugArguments, huntCommandText, sameRunsFlags, type HuntRequest } from './request.ts';

export function changedRunLines(json: HuntJson, request: HuntRequest, { columns }: Terminal): string[] {
  const { changedRun, changedRunFailure, found, aborted } = json;
  if (found.length + aborted.length > 0) return [];
  if (changedRunFailure !== undefined) return [wrapText(NOT_REPRODUCED_TEXT, columns, '')];

  if (changedRun === undefined) {
    const seed = request.merge === undefined ? findOwnChange(json)?.seeds[0] : undefined;
    return seed === undefined || request.quiet === true
      ? []
      : commandLines('To see a changed run:', savingCommand(json, seed, request));
  }

  const { firstEvent } = changedRun;
  const difference = differenceLines(changedRun.difference, CHANGE_LABELS);
  if (request.quiet === true) return difference;

  const origin = firstEvent === undefined ? [] : differenceLines(firstEvent, CHANGE_LABELS, FIRST_EVENT_HEADLINE);
  const nextStep =
    request.out === undefined
      ? commandLines('To save it for `zablab explain`:', savingCommand(json, changedRun.seed, request))
      : commandLines(
          'To see why the runs diverge:',
          explainCommand(json, changedRun, join(request.out, changedRunFileName(changedRun)), request),
        );

  return ['', ...difference, ...origin, wrapText(describeChangedRun(changedRun), columns, ''), ...nextStep, ''];
}

function commandLines(purpose: string, command: string): string[] {
  return [purpose, `  ${escapeControlChars(command)}`];
}

function savingCommand(json: HuntJson, seed: number, request: HuntRequest): string {
  const hunt =
    request.merge === undefined
      ? [huntCommandText(request), ...sameRunsFlags(json, request), `--seeds ${seed}..${seed}`]
      : ['zablab hunt --merge', ...request.merge.map(shellQuote)];
  return [...hunt, unusedOutFlag()].join(' ');
}

function explainCommand(
  { mutations }: HuntJson,
  run: NonNullable<HuntJson['changedRun']>,
  file: string,
  request: HuntRequest,
): string {
  const needsFiles = run.includesCode !== true && customMutationFlags(mutations) !== '';
  const bugs = needsFiles ? bugArguments(mutations).map(shellQuote) : [];
  return [
    'zablab explain',
    shellQuote(file),
    ...bugs,
    run.change === 'edit' ? againstFlag(request) : '--level detail',
  ].join(' ');
}
