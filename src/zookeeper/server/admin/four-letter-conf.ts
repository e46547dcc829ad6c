/** Four-letter words about a server's configuration and environment: conf, envi and dirs (ADM-17, ADM-23). */

import { isParticipant } from '../../zab/quorum-config.ts';
import { hasFeature, hasNewMonitoringNames } from '../config/features.ts';
import type { ServerContext } from '../context.ts';
import {
  addressOf,
  clientPortOf,
  directorySizes,
  membershipText,
  secureClientPortOf,
  versionOf,
} from './server-view.ts';

export function confText(ctx: ServerContext): string {
  const lines = inRelease(ctx, confFields(ctx)).map(([key, value]) => `${key}=${value}\n`);
  return lines.join('') + (ctx.config.standalone ? '' : quorumText(ctx));
}

const LATER_FIELD = /^(secureClientPort|dataDirSize|dataLogSize|clientPortListenBacklog|os\.memory\.\w+)$/;

/** Filters out the `conf` and `envi` fields that the server's ZooKeeper release doesn't have yet. */
function inRelease<T>({ config }: ServerContext, fields: Readonly<Record<string, T>>): [string, T][] {
  return Object.entries(fields).filter(([key]) => hasFeature(config, 'longConf') || !LATER_FIELD.test(key));
}

export function dirsText(ctx: ServerContext): string {
  const { data, log } = directorySizes(ctx);
  return `datadir_size: ${data}\nlogdir_size: ${log}\n`;
}

function confFields(ctx: ServerContext): Readonly<Record<string, string | number>> {
  const { dataDir, dataLogDir, tickUs, maxClientCnxns, minSessionTimeoutMs, maxSessionTimeoutMs } = ctx.config;
  const { data, log } = directorySizes(ctx);
  return {
    clientPort: clientPortOf(ctx),
    secureClientPort: secureClientPortOf(ctx),
    dataDir: `${dataDir}/version-2`,
    dataDirSize: data,
    dataLogDir: `${dataLogDir ?? dataDir}/version-2`,
    dataLogSize: log,
    tickTime: Math.floor(tickUs / 1000),
    maxClientCnxns,
    minSessionTimeout: minSessionTimeoutMs,
    maxSessionTimeout: maxSessionTimeoutMs,
    clientPortListenBacklog: -1,
    serverId: ctx.config.standalone ? 0 : ctx.config.sid,
  };
}

/** QuorumZooKeeperServer.dumpConf. The last line has no newline. */
function quorumText(ctx: ServerContext): string {
  const { sid, initLimit, syncLimit } = ctx.config;
  const { electionPort, quorumPort } = addressOf(ctx, sid);
  return [
    `initLimit=${initLimit}`,
    `syncLimit=${syncLimit}`,
    'electionAlg=3',
    `electionPort=${electionPort}`,
    `quorumPort=${quorumPort}`,
    `peerType=${isParticipant(ctx) ? 0 : 1}`,
    ...(hasFeature(ctx.config, 'longConf') ? ['membership: ', membershipText(ctx)] : ['']),
  ].join('\n');
}

/** Environment.list. The values are fixed, because a simulated server has no Java and must not read the real machine. */
export function environmentOf(ctx: ServerContext): Readonly<Record<string, string>> {
  const memory = hasNewMonitoringNames(ctx.config) ? 'jvm.memory' : 'os.memory';
  return {
    'zookeeper.version': versionOf(ctx),
    'host.name': 'localhost',
    'java.version': '<NA>',
    'java.vendor': '<NA>',
    'java.home': '<NA>',
    'java.class.path': '<NA>',
    'java.library.path': '<NA>',
    'java.io.tmpdir': '/tmp',
    'java.compiler': '<NA>',
    'os.name': 'zablab',
    'os.arch': '<NA>',
    'os.version': '<NA>',
    'user.name': 'zablab',
    'user.home': '/',
    'user.dir': '/',
    [`${memory}.free`]: '256MB',
    [`${memory}.max`]: '256MB',
    [`${memory}.total`]: '256MB',
  };
}

export function enviText(ctx: ServerContext): string {
  const lines = inRelease(ctx, environmentOf(ctx)).map(([key, value]) => `${key}=${value}\n`);
  return `Environment:\n${lines.join('')}`;
}
