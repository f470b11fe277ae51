import lessonScenario from '../../../scenarios/circuit-breaker/scenario.ts';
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
import { CIRCUIT_BREAKER_EXERCISE_RULES, CircuitBreakerRuleMonitor } from './audit.ts';

const faultModel = {
  roles: ['dependency'],
  service: { maxCallMs: 1600, silenceRate: 1, duplicateRate: 0.3 },
  presets: [],
} as const satisfies FaultModel;

const CHURN_PARAMS = {
  gap: ['uniform:20:100', 'exp:50', 'mix:0.8*uniform:0.1:5+0.2*uniform:100:400'],
  service: ['uniform:1:10', 'uniform:20:60', 'uniform:1:195'],
  // Some slow results just miss the timeout, and others arrive after the breaker has become half-open.
  slowService: ['uniform:150:260', `uniform:200:${faultModel.service.maxCallMs}`],
  errors: [0.2, 0.5, 1],
  hangs: [0, 0, 0.2, 0.2, 0.6, faultModel.service.silenceRate],
  slow: [0, 0.3, 1],
  invalid: [0, 0.2, 0.6],
  duplicates: [0, faultModel.service.duplicateRate],
};

export default defineRuleMonitorGrader({
  id: 'circuit-breaker',
  title: 'Circuit breaker',
  lesson: lessonScenario,
  params: { ...defineCallerParams(80, 'uniform:20:100'), ...downstreamServiceParams },
  presets: {
    hiccups: {
      title: 'Some calls hang',
      description: 'Some calls fail, hang, or return late, but there are too few calls to open the breaker.',
      settings: { requests: 9, hangs: 0.3, slow: 0.3, errors: 0.2, invalid: 0.1 },
    },
    calm: {
      title: 'No faults',
      description: 'Every call gets a response, although some arrive just before the timeout.',
      settings: { requests: 20, service: 'uniform:20:190' },
    },
    errors: {
      title: 'The service fails',
      description: 'Every call fails for two seconds.',
      settings: { errors: 1, sickFrom: 700, sickUntil: 2700 },
    },
    hangs: {
      title: 'The service hangs',
      description: 'For two seconds, results arrive late or not at all.',
      settings: { hangs: 0.5, slow: 1, sickFrom: 700, sickUntil: 2700 },
    },
    flaky: {
      title: 'Intermittent failures',
      description: 'About half of the calls fail, and they are mixed in with successful ones.',
      settings: { errors: 0.35, slow: 0.2, invalid: 0.2 },
    },
    'bad-requests': {
      title: 'Invalid requests',
      description: 'The service is healthy, but it rejects most requests as invalid.',
      settings: { requests: 30, invalid: 0.7 },
    },
    pileup: {
      title: 'Slow calls pile up',
      description:
        'Many calls are still in flight when the breaker opens, and their results arrive much later.',
      settings: {
        requests: 140,
        gap: 'uniform:8:16',
        slow: 1,
        slowService: `uniform:200:${faultModel.service.maxCallMs}`,
      },
    },
    'short-churn': {
      title: 'Random faults in a few calls',
      description: 'Results are lost, late, or duplicated, but there are too few calls to open the breaker.',
      settings: { requests: 9 },
    },
    churn: {
      title: 'Random outages',
      description: 'The service fails and recovers at random, and results are lost, late, or duplicated.',
    },
  },
  faultModel,
  churn: {
    'short-churn': createDependencyChurn(CHURN_PARAMS),
    churn: createDependencyChurn({ ...CHURN_PARAMS, flapping: [0, 300, 800, 1500] }),
  },
  roles: {
    dependency: downstreamServiceProtocol,
    callers: createOpenLoopCallers({
      createRequest: () => ({ f: 'call', key: 'payments', value: null }),
      getTimeoutMs: () => 800,
      isSuccess: (value) => value === 'ok' || value === 'invalid',
    }),
  },
  serviceRoles: ['dependency'],
  actors: () => [
    { id: 'breaker', role: 'server' },
    { id: 'payments', role: 'dependency' },
    { id: 'callers', role: 'callers' },
  ],
  durationMs: (p) => p.requests * p.gap.mean * 1.6 + 1000,
  network: createFixedLatencyNetwork,
  rules: CIRCUIT_BREAKER_EXERCISE_RULES,
  createAudit: (report) => new CircuitBreakerRuleMonitor(report),
  stages: {
    timeout: ['hiccups', 'calm', 'short-churn', 'short-churn'],
    open: ['errors', 'hangs', 'flaky', 'bad-requests', 'churn', 'churn', 'churn', 'churn'],
    'half-open': ['hangs', 'errors', 'flaky', 'pileup', 'churn', 'churn', 'churn', 'churn'],
  },
  presentation: {
    ...downstreamServicePresentation,
    states: {
      closed: { tone: 'strong' },
      open: { tone: 'warning' },
      'half-open': { tone: 'accent' },
      ...downstreamServicePresentation.states,
    },
  },
  getLookBackMs: () => 1200,
});
