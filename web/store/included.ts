/** The scenarios and labs that `zablab page --include` has put into this site's HTML. */

/** The scenarios' folder in the library. */
export const INCLUDED_FOLDER = 'own';

/** Enough to list a lab without loading it. */
export interface LabSummary {
  readonly name: string;
  readonly number: number;
  readonly title: string;
  readonly about: string;
}

function readEntries(id: string): [string, unknown][] {
  if (typeof document === 'undefined') return [];
  const data: unknown = JSON.parse(document.querySelector(`#${id}`)?.textContent ?? '{}');
  return Object.entries(data ?? {});
}

/** Returns their texts by path, like those that come with the page. */
export function readIncludedScenarios(): Readonly<Record<string, string>> {
  const texts = readEntries('zablab-scenarios').filter(
    (entry): entry is [string, string] => typeof entry[1] === 'string',
  );
  return Object.fromEntries(texts.map(([name, text]) => [`scenarios/${INCLUDED_FOLDER}/${name}.yaml`, text]));
}

export function readIncludedLabs(): LabSummary[] {
  return readEntries('zablab-lab-summaries').flatMap(([name, summary]) => {
    const { number, title, about }: Partial<Record<string, unknown>> = { ...(typeof summary === 'object' && summary) };
    return typeof number === 'number' && typeof title === 'string' && typeof about === 'string'
      ? [{ name, number, title, about }]
      : [];
  });
}
