/** `zablab serve --real`: replaces one simulated server with a real ZooKeeper. */

import type { Gateway } from '../../gateway/gateway.ts';
import type { ServedEnsemble } from '../../gateway/start-serving.ts';
import { attachRealServer } from '../../real-server/attach.ts';
import { choosePorts, formatQuorumConfig } from '../../real-server/ports.ts';
import { detectRelease } from '../../real-server/release.ts';
import { assertSupportedOnRealServer } from '../../real-server/unsupported.ts';
import { parseScenario, type Scenario } from '../../scenario/parse-scenario.ts';
import { readScenarioYaml } from '../../scenario/variables.ts';
import { scenarioServers } from '../../simulation/ensemble-spec.ts';
import type { RecordingHeader } from '../../simulation/recording-file.ts';
import type { Terminal } from '../io/terminal.ts';
import { checkRealServerName, resolveClassPath, warnOfIgnoredJavaHome } from './real-flags.ts';

export interface PreparedRealServer {
  readonly head: RecordingHeader;
  /** Starts the real server and connects it to the ensemble. Resolves with a function that stops it. */
  readonly join: (
    gateway: Gateway,
    log: (line: string) => void,
    onBroken: (error: unknown) => void,
  ) => Promise<() => Promise<void>>;
  /** Returns the ensemble for scripts: it rejects lines that a real server cannot execute. */
  readonly guard: (serving: ServedEnsemble) => ServedEnsemble;
}

/** Checks that the real server can run. Throws InputError if not. */
export async function prepareRealServer(
  head: RecordingHeader,
  real: string,
  jar: string | undefined,
  terminal: Terminal,
): Promise<PreparedRealServer> {
  const scenario = parseScenario(head.scenario, head.file);
  checkRealServerName(real, scenario);
  assertSupportedOnRealServer(scenario, real);
  const classPath = resolveClassPath(jar);
  warnOfIgnoredJavaHome(terminal);
  detectRelease(classPath);

  const servers = scenarioServers(scenario.document);
  const ports = await choosePorts(servers);
  const config = formatQuorumConfig(servers, ports);
  return {
    head: { ...head, real, server: { ...head.server, quorumConfig: config } },
    join: (gateway, log, onBroken) => attachRealServer(gateway, { real, ports, config, classPath, log, onBroken }),
    guard: (serving) => ({
      ...serving,
      act: (line) => {
        assertSupportedOnRealServer(asScenario(line, scenario, 'control'), real);
        return serving.act(line);
      },
      play: (text, how) => {
        assertSupportedOnRealServer(asScenario(text, scenario, how?.file ?? 'control'), real);
        return serving.play(text, how);
      },
    }),
  };
}

/** Returns the scenario with the lines of `text` as its script. */
function asScenario(text: string, { document }: Scenario, file: string): Scenario {
  const { plain } = readScenarioYaml(text, file);
  const isFile = typeof plain === 'object' && plain !== null && 'script' in plain;
  const script = isFile ? plain.script : Array.isArray(plain) ? plain : [plain];
  return parseScenario(
    JSON.stringify({
      name: document.name,
      ensemble: { servers: scenarioServers(document).map(({ name }) => ({ name })) },
      script,
    }),
    file,
  );
}
