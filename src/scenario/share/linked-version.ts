/** A link keeps its version outside the scenario. Where a later version corrected the model, the text gets a `traceVersion` that selects the old one. */
import { hasLegacyClient, hasLegacyCurator, predatesBackoff } from '../../base/version.ts';
import type { RunLink } from '../link.ts';

export async function withLinkedVersion(text: string, { engine, scenario, clicks }: RunLink): Promise<string> {
  const hasOldTiming = predatesBackoff(engine) && text.includes('realistic');
  const hasOldClients = hasLegacyClient(engine) || (hasLegacyCurator(engine) && text.includes('curator'));
  // In the built-in scenarios of those versions, only a click can make TCP back off.
  const mayDiffer = 'name' in scenario ? hasOldTiming && clicks.length > 0 : hasOldTiming || hasOldClients;
  if (engine === null || !mayDiffer) return text;

  // Few links need the YAML parser here.
  const { withClientsOfVersion, withoutBackoff } = await import('../programs/client-version.ts');
  const withClients = withClientsOfVersion(text, engine);
  return hasOldTiming ? withoutBackoff(withClients) : withClients;
}
