// A target for client suites: three simulated servers behind the gateway.

import { startEnsemble } from '../../../src/gateway/library.ts';
import { savedAs } from '../../support/folder.ts';
import {
  configOfAll,
  jaas,
  propertiesOfAll,
  readOnlyConfig,
  wholeConfig,
  type Target,
  type TargetOptions,
} from './target.ts';

/** Whether to print the gateway's reports of misbehaving clients, which help to debug a failed test. */
const isLoud = (process.env['ZABLAB_CLIENTS_LOUD'] ?? '') !== '';

export async function startGateway({ isWhole = false, isReadOnlyMode = false }: TargetOptions): Promise<Target> {
  const ensemble = await startEnsemble({
    config: { ...configOfAll, ...(isWhole ? wholeConfig : {}), ...(isReadOnlyMode ? readOnlyConfig : {}) },
    properties: {
      ...propertiesOfAll,
      'readonlymode.enabled': String(isReadOnlyMode),
      ...(isWhole ? { 'java.security.auth.login.config': savedAs('jaas.conf', jaas) } : {}),
    },
    log: (line) => {
      if (isLoud || line.startsWith('a bug')) process.stderr.write(`${line}\n`);
    },
  });
  const servers = ensemble.status().servers.map(({ name, sid, host, port }) => ({ name, sid, host, port }));
  const nameOf = (sid: number): string => servers.find((server) => server.sid === sid)?.name ?? '';
  return {
    servers,
    leader: () => Promise.resolve(servers.find(({ name }) => name === ensemble.leader())?.sid ?? null),
    crash: async (sid) => void ensemble.crash(nameOf(sid)),
    restart: async (sid) => void ensemble.restart(nameOf(sid)),
    stop: ensemble.stop,
  };
}
