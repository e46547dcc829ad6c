import { expect, test } from 'vitest';
import { makeKey, streamOf } from '../../../src/base/random.ts';
import { BUG_FREE_DECISIONS } from '../../../src/ensemble/spec.ts';
import { SETTING_SCHEMAS } from '../../../src/scenario/document.ts';
import { openPlanEnsemble } from '../../../src/search/hunt/hunt-run.ts';
import {
  drawWorkload,
  drawGeneratedOperation,
  OPERATION_NAMES,
} from '../../../src/search/strategies/generated-operations.ts';
import { EXCLUDED_SETTINGS } from '../../../src/search/strategies/generated-settings.ts';
import { makeRandomInt } from '../../../src/search/strategies/plan.ts';
import { DEFAULT_STRATEGY, makeHuntPlan } from '../../../src/search/strategies/strategy.ts';
import { formatOperation } from '../../../src/zookeeper/client/zkcli-print.ts';
import { makeServerConfig } from '../../../src/zookeeper/server/config/config.ts';
import { CREATE_MODES } from '../../../src/zookeeper/server/protocol.ts';
import { parseOperation } from '../../support/parse-operation.ts';

const seeds = (count: number): string[] => Array.from({ length: count }, (_, i) => String(i + 1));
const plans = seeds(80).map((seed) => makeHuntPlan('generated', seed));
const heads = plans.map(({ head }) => head);

test('every setting of a scenario is either generated or excused', () => {
  const drawn = {
    ensemble: heads.map(({ ensemble }) => ensemble),
    network: heads.map(({ network }) => network),
    client: heads.flatMap(({ clients }) => clients.slice(0, 1)),
  };
  const constant = (['ensemble', 'network', 'client'] as const).flatMap((section) =>
    Object.keys(SETTING_SCHEMAS[section].shape)
      .filter((name) => new Set(drawn[section].map((values) => values[name])).size < 2)
      .map((name) => `${section}.${name}`),
  );
  expect(constant.toSorted(), 'Add a range or an excuse to generated-settings.ts.').toEqual(
    Object.keys(EXCLUDED_SETTINGS).toSorted(),
  );
});

/**
 * Fields that no run varies. A scenario can't set most of them, and a counterexample is a scenario, so a hunt couldn't
 * save a run that depends on one.
 */
const NOT_IN_SCENARIOS = `
  minNotificationIntervalMs finalizeWaitMs leaderConnectDelayMs observerElectionDelayMs maxBatchSize trustsEmptySnapshot
  leaderServes commitWorkers sessionlessCnxnTimeoutMs maxCnxns enforceAuthSchemes allowSaslFailedClients saslSuperUsers
  x509SuperUser version clientPorts secureClientPorts hasPrometheus preset matchesRelease dataDir dataLogDir serverLines
  initialConfig requestThrottleMaxRequests requestThrottleStallTimeMs requestThrottleDropStale requestStaleConnectionCheck
  requestStaleLatencyCheck throttledOpWaitTimeMs digestHash juteMaxBuffer authProviders enableEagerACLCheck
  electionPortBindRetry quorumListenOnAllIPs forceSync
`;

test("every field of the servers' configuration is either generated or excused", () => {
  const configs = plans.map((plan): Readonly<Record<string, unknown>> => {
    const { zoo, server } = openPlanEnsemble(plan, BUG_FREE_DECISIONS).ensemble.spec;
    return { ...zoo, ...makeServerConfig(1000), ...server };
  });
  const constant = Object.keys(configs[0] ?? {}).filter(
    (field) => new Set(configs.map((each) => JSON.stringify(each[field]))).size < 2,
  );
  expect(constant.toSorted(), 'Add a new field to the scenario schema, or to NOT_IN_SCENARIOS.').toEqual(
    [...NOT_IN_SCENARIOS.trim().split(/\s+/), 'fourLetterWhitelist'].toSorted(),
  );
});

test('generated requests cover every operation and create mode, and a script can express each of them', () => {
  const below = makeRandomInt(makeKey('1'), streamOf('test'));
  const operations = seeds(60).flatMap(() => {
    const workload = drawWorkload(below, 3);
    return Array.from({ length: 30 }, (_, step) => drawGeneratedOperation(workload, below, step));
  });

  expect(new Set(operations.map(({ op }) => op))).toEqual(new Set(OPERATION_NAMES));
  expect(new Set(operations.flatMap((each) => ('acl' in each && 'mode' in each ? each.mode : [])))).toEqual(
    new Set(CREATE_MODES),
  );

  expect(operations.map((each) => parseOperation(formatOperation(each)))).toEqual(operations);
});

test('the default strategy includes dense and generated runs, and probes some of the others', () => {
  const kinds = new Set(
    seeds(120)
      .map((seed) => makeHuntPlan(DEFAULT_STRATEGY, seed))
      .map(({ strategy, isProbed }) => (isProbed === true ? `${strategy}, probed` : strategy)),
  );
  expect([...kinds]).toEqual(
    expect.arrayContaining(['dense, probed', 'generated', 'episodes', 'episodes, probed', 'themes', 'members']),
  );
});
