import { intParam } from '@quorum/sim';
import { STANDARD_WORKFLOW_LIMITS } from '@quorum/sim/aws/step-functions';
import { defineComponentKind } from '../kind.ts';
import { RateLimitGate } from '../mechanisms/gates.ts';
import { defineServiceTimeSetting } from './shared.ts';

export default defineComponentKind({
  id: 'workflow',
  title: 'Step Functions workflow',
  description: 'Runs steps in order, tracks their progress durably and retries failed steps.',
  aliases: ['step functions', 'state machine', 'orchestrator', 'temporal', 'airflow'],
  settings: {
    steps: {
      param: intParam({
        description: 'the number of state transitions per execution, in addition to its calls',
        unit: 'steps',
        default: 2,
        min: 1,
        max: STANDARD_WORKFLOW_LIMITS.history.value,
      }),
      phrase: '# steps',
    },
    processingTime: defineServiceTimeSetting('exp:25'),
  },
  getBilledUsage: (_, month) => [['steps.transitions', month.transitions ?? 0]],
  station: (settings) => ({
    isManaged: true,
    serviceTime: settings.processingTime,
    createGate: () =>
      new RateLimitGate(STANDARD_WORKFLOW_LIMITS.startRate.value, STANDARD_WORKFLOW_LIMITS.startBurst.value),
    // These are the defaults of Retry in the Amazon States Language (specification, "Errors").
    retries: { maxRetries: 3, backoff: 1000 },
    transitions: settings.steps,
  }),
});
