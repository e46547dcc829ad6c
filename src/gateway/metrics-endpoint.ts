/** The Prometheus endpoint `/metrics` of each simulated server, modeled on PrometheusMetricsProvider. */

import { serverContextOf } from '../ensemble/views.ts';
import { metricsText } from '../zookeeper/server/admin/four-letter-mntr.ts';
import { hasFeature } from '../zookeeper/server/config/features.ts';
import type { Gateway } from './gateway.ts';
import type { HttpHandler } from './server-http.ts';

export function makeMetricsHandler({ ensemble }: Gateway): HttpHandler {
  const get: HttpHandler['get'] = (node, path) => {
    const ctx = serverContextOf(ensemble, node);
    if (!hasFeature(ctx.config, 'metrics')) return null;
    return path === '/metrics'
      ? { status: 200, type: 'text/plain; version=0.0.4', body: metricsText(ctx) }
      : { status: 404, type: 'text/plain', body: 'see /metrics\n' };
  };
  return { get };
}
