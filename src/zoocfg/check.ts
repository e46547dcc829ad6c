/**
 * Decides whether a real server would start with a zoo.cfg or a Compose file, and names whatever that verdict doesn't
 * cover.
 */

import { joinWithAnd, pluralize } from '../base/english.ts';
import { describeAssumedReleases } from '../mutations/releases.ts';
import { InputError } from '../scenario/input-error.ts';
import type { RawSetting } from '../scenario/settings/setting-handlers.ts';
import { decodeLeniently } from '../scenario/share/decode-text.ts';
import { parseComposeFile, type ComposeService } from './compose-file.ts';
import { configFileKind, type ConfigFileKind } from './file-kind.ts';
import { chooseRelease, hasReconfig, ignoresKey, namesSecurePort, picksNettyForSecurePort } from './judged-release.ts';
import { findStartupError, formatStartupError } from './zoo-cfg-errors.ts';
import { parseSettings, unknownSettingWarnings } from './zoo-cfg-settings.ts';
import { findZooCfgWarnings, NO_CLIENT_PORT_WARNING, type ZooCfgTarget } from './zoo-cfg-warnings.ts';

export interface ConfigCheck {
  readonly name: string;
  /** `partial` means that no error was found, but that something wasn't checked. `summary` is about several services. */
  readonly outcome: 'starts' | 'partial' | 'refused' | 'unchecked' | 'skipped' | 'summary';
  /** The outcome in words, with its reason. */
  readonly verdict: string;
  /** The release that the verdict is about. Omitted if no server was judged. */
  readonly release?: string;
  readonly warnings: readonly string[];
}

export interface ConfigFile {
  readonly name: string;
  /** One character per byte, as Java reads it. */
  readonly text: string;
  /** Reads a file next to this one in the same way; null if there is none. */
  readonly readFile: (name: string) => string | null;
  /**
   * Whether a path, relative to this file, is a directory on this machine. Omitted if there's no way to look, as in a
   * browser.
   */
  readonly hasDirectory?: (path: string) => boolean;
}

const POD_ADVICE =
  "Copy the pod's zoo.cfg out, and check that. For example: kubectl exec POD -- cat /conf/zoo.cfg > zoo.cfg";
const CONTAINER_ADVICE =
  "To check a container's configuration, copy it out first. For example: docker exec NAME cat /conf/zoo.cfg > zoo.cfg";
const WRONG_KINDS: Readonly<Partial<Record<ConfigFileKind, string>>> = {
  kubernetes: `This is a Kubernetes manifest, not a zoo.cfg. ${POD_ADVICE}`,
  helm: `These are Helm values, not a zoo.cfg. ${POD_ADVICE} (in Bitnami's chart, the path is /opt/bitnami/zookeeper/conf/zoo.cfg)`,
  yaml: `This is YAML, but not a Compose file. If it holds Helm values, the chart decides what they mean. ${POD_ADVICE}`,
};

/** Returns the verdict, followed by the release that it's about. */
export function describeVerdict({ verdict, release }: ConfigCheck): string {
  return release === undefined ? verdict : `${verdict} [judged as ${release}]`;
}

/** Without a preset, an image's tag names the release. Otherwise it's the newest. */
export function checkConfigFile(file: ConfigFile, preset: string | null): ConfigCheck[] {
  const { name } = file;
  // A zoo.cfg in UTF-16 is still a zoo.cfg, although a real server can't read it.
  const text = decodeLeniently(Uint8Array.from(file.text, (char) => char.charCodeAt(0)));
  const kind = configFileKind(name, text);
  if (kind === 'compose') return checkCompose(text, name, preset);

  const mismatch = (kind === null ? undefined : WRONG_KINDS[kind]) ?? whyNoConfig(text, name);
  if (mismatch !== null) return [uncheckedResult(name, mismatch)];

  const settings = parseSettings(file.text, name);
  const release = chooseRelease(preset);
  const check = isDynamicFile(name, settings)
    ? checkDynamicFile(file, release)
    : checkZooCfg(file, settings, { release, sid: null }, []);
  return [{ ...check, release }];
}

/** A zoo.cfg that has nothing but servers is still a zoo.cfg, which a server would refuse. */
function isDynamicFile(name: string, settings: readonly RawSetting[]): boolean {
  const keys = settings.map(({ key }) => key);
  if (keys.includes('dataDir') || !keys.some((key) => key.startsWith('server.'))) return false;
  if (/dynamic[^\\/]*$/.test(name)) return true;
  return !/\.(?:cfg|properties)$/.test(name) && keys.every((key) => /^(?:server\.|group|weight|version$)/.test(key));
}

/** Stands in for the zoo.cfg that names a dynamic file. */
const ANY_STATIC_FILE = 'dataDir=data\ninitLimit=10\nsyncLimit=5\nstandaloneEnabled=false\ndynamicConfigFile=members';

function checkDynamicFile({ name, text }: ConfigFile, release: string): ConfigCheck {
  if (!hasReconfig(release)) return refusedResult(name, 'dynamic configuration files need 3.5 or later');

  // Only the file of a proposed configuration has its version inside.
  const members = name.endsWith('.next') ? text.replace(/^version=.*/m, '') : text;
  const refusal = findStartupError(ANY_STATIC_FILE, () => members, release);
  if (refusal !== null) return refusedResult(name, formatStartupError(refusal));

  const verdict =
    'no errors found in this dynamic configuration file. Whether a server starts also depends on its zoo.cfg';
  return { name, outcome: 'partial', verdict, warnings: [] };
}

function whyNoConfig(text: string, name: string): string | null {
  const settings = parseSettings(text.replaceAll('\\', '/'), name);
  if (settings.length === 0 || unknownSettingWarnings(settings).length < settings.length) return null;
  if (/^\s*(?:datadir|ticktime|clientport)\b/im.test(text)) return null;
  return "This isn't a ZooKeeper configuration, because it has no known setting such as dataDir or clientPort. Name a zoo.cfg or a Compose file.";
}

function uncheckedResult(name: string, verdict: string): ConfigCheck {
  return { name, outcome: 'unchecked', verdict, warnings: [] };
}

function refusedResult(name: string, reason: string): ConfigCheck {
  return { name, outcome: 'refused', verdict: `refused: ${reason}`, warnings: [] };
}

/** Stands in for a dynamic configuration file that isn't here, so that the rest can be checked. */
const ANY_MEMBERS = 'server.1=localhost:2888:3888';

function checkZooCfg(
  { name, text, readFile, hasDirectory }: ConfigFile,
  settings: readonly RawSetting[],
  target: ZooCfgTarget,
  alsoUnchecked: readonly string[],
): ConfigCheck {
  const read = settings.filter(({ key }) => !ignoresKey(target.release, key));
  const values = new Map(read.map(({ key, value }) => [key, value]));
  const dynamic = values.get('dynamicConfigFile');
  const lacksMembers =
    dynamic !== undefined && (readFile(dynamic) ?? readFile(dynamic.replace(/^.*[\\/]/, ''))) === null;

  // If even its directory is missing, the path is meant for another machine.
  const isElsewhere = lacksMembers && hasDirectory?.(dynamic.replace(/[^\\/]*$/, '')) !== true;
  const refusal = findStartupError(text, isElsewhere ? () => ANY_MEMBERS : readFile, target.release);
  const unknownKeys = unknownSettingWarnings(settings);
  if (refusal !== null) {
    const advice =
      lacksMembers && !isElsewhere
        ? [`${name}: if ${dynamic} exists on the server, put a copy next to the zoo.cfg.`]
        : [];
    return { ...refusedResult(name, formatStartupError(refusal)), warnings: [...unknownKeys, ...advice] };
  }

  const problems = findZooCfgWarnings(text, readFile, target).filter(
    (each) => !lacksMembers || !each.startsWith(NO_CLIENT_PORT_WARNING),
  );
  const warnings = [...unknownKeys, ...problems.map((problem) => `${name}: warning: ${problem}`)];
  const members = lacksMembers ? [`the members (${dynamic} isn't here, so put a copy next to the zoo.cfg)`] : [];
  const unchecked = [...members, ...findUncheckedSettings(values, target.release), ...alsoUnchecked];
  if (unchecked.length === 0) return { name, outcome: 'starts', verdict: 'starts', warnings };
  return {
    name,
    outcome: 'partial',
    verdict: `no errors found, but Zablab didn't check ${joinWithAnd(unchecked)}`,
    warnings,
  };
}

const FILE_KEY = /Store\.(?:location|passwordPath)$|^oraclePath$/;
const CLASS_KEY = /^(?:serverCnxnFactory|metricsProvider\.className|authProvider\..*|.*\.class|watchManagerName)$/;
const BUILT_IN_CLASS =
  /^org\.apache\.zookeeper\.(?:server\.(?:Netty|NIO)ServerCnxnFactory|server\.auth\.(?:SASL|X509|Digest|IP)AuthenticationProvider|metrics\.(?:prometheus\.Prometheus|impl\.Default|impl\.Null)MetricsProvider)$/;

/** Finds the settings that depend on something else on the server: a file, a class, or an option of the JVM. */
function findUncheckedSettings(values: ReadonlyMap<string, string>, release: string): string[] {
  const hasSecurePort =
    values.has('secureClientPort') || [...values].some(([key, value]) => namesSecurePort(key, value));
  const hasNetty = values.get('serverCnxnFactory')?.includes('Netty') ?? picksNettyForSecurePort(release);
  const lacksNetty = hasSecurePort && !hasNetty;
  return [
    ...[...values].flatMap(([key, value]) => {
      if (FILE_KEY.test(key)) return `the file in ${key}`;
      return CLASS_KEY.test(key) && !BUILT_IN_CLASS.test(value) ? `the class in ${key}` : [];
    }),
    ...(values.get('quorum.auth.enableSasl')?.toLowerCase() === 'true'
      ? ['the JAAS file that quorum.auth.enableSasl needs']
      : []),
    ...(lacksNetty ? ['whether the JVM selects NettyServerCnxnFactory, which secureClientPort needs'] : []),
  ];
}

function checkCompose(text: string, file: string, preset: string | null): ConfigCheck[] {
  let compose: ReturnType<typeof parseComposeFile>;
  try {
    compose = parseComposeFile(text, file);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return [
      uncheckedResult(
        file,
        error.place.line === 0 ? error.what : `line ${error.place.line}:${error.place.column}: ${error.what}`,
      ),
    ];
  }

  const { servers, skipped, hasIncludes } = compose;
  if (servers.length === 0) {
    return [
      uncheckedResult(file, `This Compose file has no ZooKeeper service that Zablab recognizes. ${CONTAINER_ADVICE}`),
    ];
  }

  const checks = servers.map((service, i) =>
    checkService(service, `${file} (${service.name})`, servers.slice(0, i), preset),
  );
  const notes = [
    ...(skipped.length === 0
      ? []
      : [`skipped ${joinWithAnd(skipped)}, which ${skipped.length === 1 ? "doesn't" : "don't"} run a ZooKeeper image`]),
    ...(hasIncludes
      ? ['skipped the files under "include". To cover them, check the output of `docker compose config`']
      : []),
  ];

  return [
    ...checks,
    ...(checks.some(({ outcome }) => outcome === 'refused') ? [] : summarizeServices(file, servers)),
    ...notes.map((verdict): ConfigCheck => ({ name: file, outcome: 'skipped', verdict, warnings: [] })),
  ];
}

/** Says what several services form. Empty if one of them can't be read or has a conflict, because then that isn't known. */
function summarizeServices(file: string, services: readonly ComposeService[]): ConfigCheck[] {
  const isUnclear = (service: ComposeService, i: number): boolean =>
    'unknown' in service.start ||
    service.start.lines.some((line) => line.startsWith('dynamicConfigFile')) ||
    findConflicts(service, services.slice(0, i)).length > 0;
  if (services.length < 2 || services.some(isUnclear)) return [];

  const namesOf = (some: readonly ComposeService[]): string => joinWithAnd(some.map(({ name }) => name));
  const alone = services.filter((service) => idsOf(service).length < 2);
  const ensembles: ComposeService[][] = [];
  for (const service of services.filter((each) => !alone.includes(each))) {
    const own = ensembles.find((members) => members.some((other) => arePeers(service, other)));
    if (own === undefined) ensembles.push([service]);
    else own.push(service);
  }

  const parts = ensembles.map((members) => {
    const size = Math.max(...members.map((each) => idsOf(each).length));
    const verb = members.length === size ? 'form' : `${members.length === 1 ? 'is' : 'are'} part of`;
    return `${namesOf(members)} ${verb} an ensemble of ${pluralize(size, 'server')}`;
  });

  const apart =
    alone.length === 0 ? [] : [`${namesOf(alone)} ${alone.length === 1 ? 'runs on its own' : 'each run on their own'}`];

  // Different IDs, or another service's list, show that they were meant to work together.
  const isMistake =
    new Set(alone.map(sidOf)).size > 1 || alone.some(({ name }) => ensembles.flat().flatMap(hostsOf).includes(name));
  const warning = `${file}: warning: ${namesOf(alone)} won't share any data. To form an ensemble, give every service the same list of servers in ZOO_SERVERS (ZOOKEEPER_SERVERS in Confluent's image).`;
  return [
    { name: file, outcome: 'summary', verdict: [...parts, ...apart].join('; '), warnings: isMistake ? [warning] : [] },
  ];
}

function checkService(
  service: ComposeService,
  name: string,
  earlier: readonly ComposeService[],
  preset: string | null,
): ConfigCheck {
  const { start, release, ignored, hasOwnNetwork } = service;
  if ('unknown' in start) return uncheckedResult(name, `Zablab can't check this service, because ${start.unknown}.`);

  const { sid, lines, refusals, unchecked } = start;
  const ids = idsOf(service);
  const text = `${lines.join('\n')}\n`;

  // Line numbers in the generated file would mean nothing to the reader.
  const settings = parseSettings(text, name).map(({ key, value }) => ({
    key,
    value,
    place: { file: name, line: 0, column: 0 },
  }));

  const isEnsemble = ids.length > 1 || (ids.length === 1 && lines.includes('standaloneEnabled=false'));
  const [refusal] = [
    ...earlier.flatMap((other) =>
      service.published.flatMap((port) =>
        other.published.includes(port) ? `${other.name} already publishes port ${port} on the host` : [],
      ),
    ),
    ...refusals,
    ...(sid === null || /^[+-]?\d+$/.test(sid) ? [] : [`serverid ${sid} is not a number`]),
    ...(sid !== null && isEnsemble && !ids.some((id) => Number(id) === Number(sid))
      ? [`My id ${sid} not in the peer list`]
      : []),
  ];

  const judged = chooseRelease(preset ?? release);
  const result =
    refusal === undefined
      ? checkZooCfg({ name, text, readFile: () => null }, settings, { release: judged, sid, hasOwnNetwork }, unchecked)
      : refusedResult(name, refusal);

  const isFirstOfRelease = preset === null && release !== null && earlier.every((other) => other.release !== release);
  const assumed = describeAssumedReleases(isFirstOfRelease ? [release] : []).map((note) => `${note}.`);
  const notes = [
    ...assumed,
    ...ignored.map((key) => `${key} has no effect, because this image doesn't read it.`),
    ...findConflicts(service, earlier),
  ];

  return {
    ...result,
    release: judged,
    warnings: [...result.warnings, ...notes.map((each) => `${name}: warning: ${each}`)],
  };
}

function membersOf({ start }: ComposeService): RegExpExecArray[] {
  return 'lines' in start ? [...start.lines.join('\n').matchAll(/^server\.(\d+)=([^:\n]*)/gm)] : [];
}

function sidOf({ start }: ComposeService): string | null {
  return 'sid' in start ? start.sid : null;
}

function idsOf(service: ComposeService): string[] {
  return membersOf(service)
    .map(([, id = '']) => id)
    .sort();
}

function hostsOf(service: ComposeService): string[] {
  return membersOf(service).flatMap(([, , host = '']) => (/^(?:0\.0\.0\.0|localhost)$/.test(host) ? [] : host));
}

/** Services are in one ensemble if they list each other, or one of the same hosts. */
function arePeers(a: ComposeService, b: ComposeService): boolean {
  return (
    hostsOf(a).some((host) => hostsOf(b).includes(host)) || (hostsOf(a).includes(b.name) && hostsOf(b).includes(a.name))
  );
}

function findConflicts(service: ComposeService, others: readonly ComposeService[]): string[] {
  const peers = others.filter((other) => arePeers(service, other));
  const namesake = peers.find((other) => sidOf(other) !== null && sidOf(other) === sidOf(service));
  const stranger = peers.find((other) => idsOf(other).join() !== idsOf(service).join());
  return [
    ...(namesake === undefined
      ? []
      : [`${namesake.name} also has the ID ${sidOf(service)}. Each server needs its own.`]),
    ...(stranger === undefined
      ? []
      : [`${stranger.name} has a different list of servers. All servers need the same one.`]),
  ];
}
