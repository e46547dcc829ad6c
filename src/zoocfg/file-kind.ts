/** Tells apart the kinds of files that configure a server. */

export type ConfigFileKind = 'zoo.cfg' | 'compose' | 'kubernetes' | 'helm' | 'yaml';

const HELM_KEY =
  /^\s*(?:replicaCount|fullnameOverride|nameOverride|podAnnotations|podSecurityContext|nodeSelector|pullPolicy):/m;
const SETTING_LINE = /^[ \t]*(?:tickTime|clientPort|dataDir|dynamicConfigFile|server\.\d+)[ \t]*=/m;
/** A line with a time of day that isn't a comment. Logs can quote a configuration. */
const LOG_LINE = /^[^#!\n]{0,200}\d\d:\d\d:\d\d/m;

/**
 * `text` may be only the start of the file. Returns null if nothing shows its kind, and 'yaml' for any other YAML, such
 * as a scenario.
 */
export function configFileKind(name: string, text: string): ConfigFileKind | null {
  if (!/\.(?:ya?ml|cfg|properties)$/.test(name) && LOG_LINE.test(text)) return null;
  if (/^(?:services|\s*"services"\s*):/m.test(text)) return 'compose';
  if (/^apiVersion:/m.test(text)) return 'kubernetes';
  if (/^(?:name|script):/m.test(text)) return 'yaml';
  if (HELM_KEY.test(text) || /values[\w.-]*\.ya?ml$/.test(name)) return 'helm';
  if (/^ +image: /m.test(text)) return 'compose';
  if (/\.ya?ml$/.test(name) && !/^dataDir=/m.test(text)) return 'yaml';
  return /\.(?:cfg|properties)$/.test(name) || SETTING_LINE.test(text) ? 'zoo.cfg' : null;
}
