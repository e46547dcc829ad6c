/** The settings that a restart can change, and that may therefore differ between servers. */

import type { ServerConfig } from '../zookeeper/server/config/config.ts';
import type { EnsembleSpec, ZooConfig } from './spec.ts';

type TimeoutSetting = 'tickTimeMs' | 'initLimit' | 'syncLimit';
type StorageSetting = 'juteMaxBuffer' | 'snapCount' | 'snapRetainCount' | 'purgeIntervalMs' | 'trustsEmptySnapshot';
type ClientSetting = 'minSessionTimeoutMs' | 'maxSessionTimeoutMs' | 'maxClientCnxns';

export type ServerSettings = Partial<
  Pick<ZooConfig, TimeoutSetting | StorageSetting> & Pick<ServerConfig, ClientSetting>
>;

export function withServerSettings(spec: EnsembleSpec, settings: ServerSettings): EnsembleSpec {
  const { zoo, server } = splitServerSettings(settings);
  return { ...spec, zoo: { ...spec.zoo, ...zoo }, server: { ...spec.server, ...server } };
}

export function splitServerSettings(settings: ServerSettings) {
  const { minSessionTimeoutMs, maxSessionTimeoutMs, maxClientCnxns, ...zoo } = settings;
  const server = {
    ...(minSessionTimeoutMs !== undefined && { minSessionTimeoutMs }),
    ...(maxSessionTimeoutMs !== undefined && { maxSessionTimeoutMs }),
    ...(maxClientCnxns !== undefined && { maxClientCnxns }),
  };
  return { zoo, server };
}
