/** Asks the worker about the editor's text. The answer is null if the worker fails. */
import type { LineHistory } from '../../../src/explain/line/explain-line.ts';
import type { EditorHint, SuggestionList } from '../../../src/scenario/completion.ts';
import type { EditorRequest, EditorResult, ScenarioCheckResult } from '../../protocol/assist.ts';
import { getWorkerClient } from '../../run/connection.ts';
import { libraryScenarios } from '../../run/scenarios.ts';
import { editedRun } from './chosen-text.ts';

export async function checkScenarioText(text: string, continues = false): Promise<ScenarioCheckResult | null> {
  const result = await requestAssistance({ kind: 'check', continues, ...editedRun(text) });
  return result?.kind === 'check' ? result : null;
}

export async function fetchLineWhy(text: string, line: number): Promise<LineHistory | null> {
  const result = await requestAssistance({ kind: 'why', line, ...editedRun(text) });
  return result?.kind === 'why' ? result.why : null;
}

export async function fetchSuggestions(text: string, offset: number): Promise<SuggestionList | null> {
  const result = await requestAssistance({
    kind: 'suggest',
    text,
    offset,
    scenarios: libraryScenarios().map(({ id }) => id),
  });
  return result?.kind === 'suggest' ? result.suggestions : null;
}

export async function fetchHoverHint(text: string, offset: number): Promise<EditorHint | null> {
  const result = await requestAssistance({ kind: 'hint', text, offset });
  return result?.kind === 'hint' ? result.hint : null;
}

async function requestAssistance(requested: EditorRequest): Promise<EditorResult | null> {
  const reply = await getWorkerClient().request({ type: 'assist', assist: requested });
  return reply.type === 'assisted' ? reply.assistance : null;
}
