/** Saves files from the page as downloads. Nothing is sent over the network. */
import { readHeaderField } from '../../../src/scenario/header.ts';
import { SESSION_FILE } from '../../protocol/export-files.ts';
import { sendQuery } from '../../run/connection.ts';
import { getState } from '../../store/store.ts';

/** File name derived from the scenario's name. */
export function scenarioFileName(ending: string, name = getState().run?.name ?? ''): string {
  const plain = name
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{M}\p{N}]+/gu, '-')
    .replaceAll(/^-|-$/g, '');
  return `${plain === '' ? 'scenario' : plain.slice(0, 60)}${ending}`;
}

/** Downloads the recorded session, including the clicks made on the page. */
export async function downloadSession(): Promise<void> {
  const text = await sendQuery('exportFile', { name: SESSION_FILE });
  if (text !== undefined) downloadBlob(new Blob([text], { type: 'application/x-ndjson' }), scenarioFileName('.ndjson'));
}

/** Downloads the text under its own name, with the seed that Run would use. */
export async function downloadScenario(text: string): Promise<void> {
  const [{ withSeed }, { editedRun }] = await Promise.all([
    import('../../../src/scenario/edit-entry.ts'),
    import('./chosen-text.ts'),
  ]);

  const { seed } = editedRun(text);
  const file = scenarioFileName('.yaml', readHeaderField(text, 'name') || undefined);
  downloadBlob(new Blob([seed === null ? text : withSeed(text, seed)], { type: 'application/yaml' }), file);
}

export function downloadBlob(blob: Blob, name: string): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(blob);
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 1000);
}
