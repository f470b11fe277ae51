import lessonScenario from '../../../scenarios/timeout-retry/scenario.ts';
import type { FaultModel } from '../../../src/grader/fault-model.ts';
import { defineRuleMonitorGrader } from '../../../src/grader/patterns/audit.ts';
import { createOpenLoopCallers, defineCallerParams } from '../../../src/grader/patterns/callers.ts';
import {
  createDependencyChurn,
  downstreamServiceParams,
  downstreamServicePresentation,
  downstreamServiceProtocol,
} from '../../../src/grader/patterns/dependency.ts';
import { createFixedLatencyNetwork } from '../../../src/grader/patterns/request-tracker.ts';
import { RETRY_EXERCISE_RULES, RetryRuleMonitor } from './audit.ts';

const faultModel = {
  roles: ['dependency'],
  service: { maxCallMs: 68, silenceRate: 1 },
  presets: [],
} as const satisfies FaultModel;

/** A result does not say which attempt it belongs to, so results are never late or duplicated. */
const CHURN_PARAMS = {
  gap: ['uniform:15:65', 'exp:10', 'exp:40', 'mix:0.9*uniform:0.1:4+0.1*uniform:100:400'],
  service: ['uniform:1:5', 'uniform:20:60', `uniform:1:${faultModel.service.maxCallMs}`],
  errors: [0.2, 0.5, 1],
  hangs: [0, 0.3, faultModel.service.silenceRate],
  invalid: [0, 0.2, 0.6],
};

export default defineRuleMonitorGrader({
  id: 'timeout-retry',
  title: 'Timeouts and retries',
  lesson: lessonScenario,
  params: { ...defineCallerParams(13, 'uniform:15:65'), ...downstreamServiceParams },
  presets: {
    flaky: {
      title: 'Some calls fail',
      description: 'Some calls return errors, some hang, and some are invalid.',
      settings: { errors: 0.3, hangs: 0.25, invalid: 0.3 },
    },
    herd: {
      title: 'All requests fail at once',
      description: 'Thirteen requests arrive while the service is down.',
      settings: { errors: 1, gap: 'uniform:0.5:2', service: 'uniform:20:25' },
    },
    outage: {
      title: 'Outage after a healthy period',
      description: 'The service is healthy for two seconds and then fails every call.',
      settings: { requests: 80, errors: 1, hangs: 0.3, sickFrom: 2000 },
    },
    lasting: {
      title: 'Sustained partial failure',
      description: 'The run needs more retries than the bucket holds, so successful calls must refill it.',
      settings: { requests: 130, errors: 0.3 },
    },
    'short-churn': {
      title: 'Random faults in a few requests',
      description: 'Calls fail or hang at random, but there are too few requests to use up the retry budget.',
    },
    churn: {
      title: 'Random outages',
      description: 'The service fails and recovers at random, so the retry budget drains and refills.',
      settings: { requests: 100 },
    },
  },
  faultModel,
  churn: {
    'short-churn': createDependencyChurn({ ...CHURN_PARAMS, flapping: [0, 100, 300] }),
    churn: createDependencyChurn({ ...CHURN_PARAMS, flapping: [100, 400, 1200] }),
  },
  roles: {
    dependency: downstreamServiceProtocol,
    callers: createOpenLoopCallers({
      createRequest: () => ({ f: 'call', key: 'orders', value: null }),
      getTimeoutMs: () => 3000,
      isSuccess: (value) => value === 'ok' || value === 'invalid',
    }),
  },
  serviceRoles: ['dependency'],
  actors: () => [
    { id: 'sdk', role: 'server' },
    { id: 'orders', role: 'dependency' },
    { id: 'callers', role: 'callers' },
  ],
  durationMs: (p) => p.requests * 65 + 3100,
  network: createFixedLatencyNetwork,
  rules: RETRY_EXERCISE_RULES,
  createAudit: (report) => new RetryRuleMonitor(report),
  stages: {
    retry: ['flaky', 'herd', 'short-churn', 'short-churn'],
    jitter: ['herd', 'flaky', 'short-churn', 'short-churn'],
    budget: ['outage', 'lasting', 'churn', 'churn'],
  },
  presentation: downstreamServicePresentation,
  getLookBackMs: () => 1200,
});
