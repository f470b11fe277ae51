import { pickRandomElement } from '@quorum/sim';
import lessonScenario from '../../../scenarios/bulkhead/scenario.ts';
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
import { BULKHEAD_DEPENDENCY_NAMES, BULKHEAD_EXERCISE_RULES, BulkheadRuleMonitor } from './audit.ts';

const faultModel = {
  roles: ['dependency'],
  service: { maxCallMs: 900, silenceRate: 1, duplicateRate: 0.3 },
  presets: [],
} as const satisfies FaultModel;

/** Every call finishes within 300 ms, because timeouts are not required until the last stage. */
const CHURN_PARAMS = {
  gap: ['uniform:5:45', 'exp:15', 'exp:30', 'mix:0.9*uniform:0.1:4+0.1*uniform:100:300'],
  service: ['uniform:1:30', 'uniform:20:60', 'uniform:1:200'],
  slowService: ['uniform:90:130', 'uniform:100:290'],
  flapping: [100, 300, 600],
  errors: [0, 0.3, 1],
  slow: [0.3, 1],
};

export default defineRuleMonitorGrader({
  id: 'bulkhead',
  title: 'Bulkhead',
  lesson: lessonScenario,
  params: { ...defineCallerParams(60, 'uniform:5:45'), ...downstreamServiceParams },
  presets: {
    slow: {
      title: 'One service slows down',
      description: 'Calls to reviews take six times as long, while catalog stays healthy.',
      settings: { slow: 1, slowService: 'uniform:200:280', sickFrom: 150, sickUntil: 1100 },
    },
    errors: {
      title: 'One service fails',
      description: 'Most calls to reviews return an error.',
      settings: { errors: 0.7, sickFrom: 150, sickUntil: 900 },
    },
    bursts: {
      title: 'Bursty traffic',
      description: 'Both services are healthy, but bursts of requests briefly exceed their limits.',
      settings: { gap: 'mix:0.9*uniform:1:6+0.1*uniform:100:200', service: 'uniform:40:140' },
    },
    hangs: {
      title: 'One service hangs',
      description: 'The reviews service stops responding for a while.',
      settings: { hangs: 1, sickFrom: 150, sickUntil: 800 },
    },
    late: {
      title: 'Late results',
      description: 'The reviews service responds after the calls have timed out.',
      settings: { slow: 0.8, sickFrom: 150 },
    },
    churn: {
      title: 'Random slowdowns',
      description: 'Both services slow down, fail, and recover at random.',
    },
    'lossy-churn': {
      title: 'Random outages',
      description: 'Both services degrade at random, and their results are lost, late, or duplicated.',
    },
  },
  faultModel,
  churn: {
    churn: createDependencyChurn(CHURN_PARAMS),
    'lossy-churn': createDependencyChurn({
      ...CHURN_PARAMS,
      slowService: ['uniform:250:350', `uniform:100:${faultModel.service.maxCallMs}`],
      hangs: [0, 0.3, faultModel.service.silenceRate],
      duplicates: [0, faultModel.service.duplicateRate],
    }),
  },
  roles: {
    dependency: downstreamServiceProtocol,
    callers: createOpenLoopCallers({
      createRequest: (ctx) => ({
        f: 'call',
        key: pickRandomElement(ctx, BULKHEAD_DEPENDENCY_NAMES),
        value: null,
      }),
      getTimeoutMs: () => 800,
      isSuccess: (value) => value === 'ok',
    }),
  },
  serviceRoles: ['dependency'],
  actors: () => [
    { id: 'gateway', role: 'server' },
    ...BULKHEAD_DEPENDENCY_NAMES.map((id) => ({ id, role: 'dependency' })),
    { id: 'callers', role: 'callers' },
  ],
  durationMs: () => 3500,
  network: createFixedLatencyNetwork,
  rules: BULKHEAD_EXERCISE_RULES,
  createAudit: (report) => new BulkheadRuleMonitor(report),
  stages: {
    slots: ['slow', 'errors', 'bursts', 'churn', 'churn', 'churn'],
    queue: ['slow', 'bursts', 'churn', 'churn'],
    leaks: ['hangs', 'late', 'lossy-churn', 'lossy-churn'],
  },
  presentation: downstreamServicePresentation,
  getLookBackMs: () => 400,
});
