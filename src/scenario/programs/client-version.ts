/** A saved run's `traceVersion` selects its programs' client, Curator's rule, and TCP's backoff, so that it replays as it ran. */
import { hasLegacyClient, hasLegacyCurator, VERSION } from '../../base/version.ts';
import { setEntry } from '../edit-entry.ts';
import { readYaml, valueAt } from '../yaml-text.ts';
import { hasPrograms } from './embed.ts';
import { InputError } from '../input-error.ts';

/** A link keeps its version outside the scenario. */
export function withClientsOfVersion(text: string, version: string): string {
  if (hasLegacyClient(version) && hasPrograms(text)) return isLegacy(text) ? text : setEntry(text, 'traceVersion', '0.5.0', 'name');
  return hasLegacyCurator(version) && hasUnversionedCurator(text) ? setEntry(text, 'traceVersion', '0.6.0', 'name') : text;
}

/** A draft that isn't valid YAML stays as it is. */
export function withoutBackoff(text: string): string {
  try {
    const { plain } = readYaml(text, 'scenario');
    const isSimple = (valueAt(plain, ['timing']) ?? 'simple') === 'simple';
    return isSimple || valueAt(plain, ['traceVersion']) !== undefined ? text : setEntry(text, 'traceVersion', '0.8.0', 'name');
  } catch (error) {
    if (error instanceof InputError) return text;
    throw error;
  }
}

function hasUnversionedCurator(text: string): boolean {
  if (!text.includes('curator')) return false;
  const { plain } = readYaml(text, 'scenario');
  const clients = valueAt(plain, ['clients']);
  const hasCurator = Array.isArray(clients) && clients.some((client) => (valueAt(client, ['curator']) ?? 'false') !== 'false');
  return hasCurator && valueAt(plain, ['traceVersion']) === undefined;
}

/** Changed code is no longer the saved run. */
export function withCurrentClient(text: string): string {
  return hasPrograms(text) && isLegacy(text) ? setEntry(text, 'traceVersion', VERSION) : text;
}

function isLegacy(text: string): boolean {
  return hasLegacyClient(String(valueAt(readYaml(text, 'scenario').plain, ['traceVersion'])));
}
