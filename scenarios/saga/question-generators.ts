import type { QuestionGenerator, SimulationRun, TraceEventOfKind } from '@quorum/sim';
import { getTimeBeforeArrival } from '@quorum/sim';
import { formatUsAsMs } from '@quorum/util';
import type { SagaParams } from './params.ts';
import { formatSagaStepTitle, SAGA_STEPS } from './plan.ts';

const listSends = (run: SimulationRun<SagaParams>, type: string) =>
  run.events.filter((e): e is TraceEventOfKind<'send'> => e.kind === 'send' && e.type === type);

/** Asks what the orchestrator does after a service refuses a step. */
const afterRefusal: QuestionGenerator<SagaParams> = {
  id: 'saga-after-refusal',
  topic: 'patterns',
  level: 3,
  preset: 'orchestrated-compensate',
  generate(run) {
    const refused = listSends(run, 'Refused')[0];
    const undo = listSends(run, 'Undo')[0];
    if (!refused || !undo || undo.at < refused.at) return undefined;
    const refusedStep = SAGA_STEPS.findIndex((s) => s.service === refused.from && s.refusedEvent);
    if (refusedStep < 1) return undefined;
    const forwardOrder = SAGA_STEPS.slice(0, refusedStep).map((_, i) => formatSagaStepTitle(i, 'undo'));
    const completed = SAGA_STEPS.slice(0, refusedStep).map((_, i) => formatSagaStepTitle(i, 'do'));
    const reverseOrder = [...forwardOrder].reverse();
    return {
      until: getTimeBeforeArrival(run, refused.from, refused.at),
      prompt: `A saga has completed ${completed.join(', then ')}. At ${formatUsAsMs(refused.at)}, the ${refused.from} service rejects ${formatSagaStepTitle(refusedStep, 'do')}. What does the orchestrator send next, and in what order?`,
      choices: [
        {
          text: reverseOrder.join(', then '),
          isCorrect: true,
          explanation: `Compensations run in reverse order. The first one, ${reverseOrder[0]}, is sent at ${formatUsAsMs(undo.at)}.`,
        },
        {
          text: `${formatSagaStepTitle(refusedStep, 'undo')}, then ${reverseOrder.join(', then ')}`,
          isCorrect: false,
          explanation:
            'A rejected step had no effect, so it needs no compensation. A step with an unknown outcome would need one.',
        },
        ...(forwardOrder.length > 1
          ? [
              {
                text: forwardOrder.join(', then '),
                isCorrect: false,
                explanation: 'Later steps may depend on earlier ones, so they are compensated first.',
              },
            ]
          : []),
        {
          text: `${formatSagaStepTitle(refusedStep, 'do')} again, with exponential backoff`,
          isCorrect: false,
          explanation: 'A business rejection is not a transient failure, so retrying will not help.',
        },
      ],
      explanation:
        'A saga ends either as T1…Tn or as T1…Tj followed by Cj…C1. The rejected step never committed, so it needs no compensation. If it had timed out instead, it might have run, and it would be compensated too.',
    };
  },
};

/** Asks what the customer can be told when a compensation keeps failing. */
const whenStuck: QuestionGenerator<SagaParams> = {
  id: 'saga-stuck-answer',
  topic: 'patterns',
  level: 4,
  preset: 'stuck-compensation',
  generate(run) {
    const stuck = run.events.find((e) => e.kind === 'state' && e.state === 'stuck');
    if (!stuck) return undefined;
    const attempts = listSends(run, 'Undo').length;
    return {
      until: stuck.at - 1,
      prompt: `A saga charged a card, and then shipping rejected the order. The orchestrator has requested the refund ${attempts} times with no response, and has no retries left. What is the customer told?`,
      choices: [
        {
          text: 'The order is stuck and has been escalated',
          isCorrect: true,
          explanation:
            'The charge may still be in effect. The outcome is unknown, so an operator has to resolve it.',
        },
        {
          text: 'The order failed and was fully compensated',
          isCorrect: false,
          explanation: 'The card was charged, and the refund has not been confirmed.',
        },
        {
          text: 'The order committed and will be shipped',
          isCorrect: false,
          explanation: 'The shipping service rejected the order, so it will not be delivered.',
        },
        {
          text: 'Nothing, since the orchestrator rolls back the charge',
          isCorrect: false,
          explanation:
            'The charge is committed in the payment service’s database, and only that service can reverse it.',
        },
      ],
      explanation:
        'Compensations are retried until they succeed. If one keeps failing, the saga is stuck and must be escalated through an alarm or a dead-letter queue. It should never be reported as a success or as a clean failure.',
    };
  },
};

/** Asks how often a step takes effect when the network duplicates messages. */
const duplicates: QuestionGenerator<SagaParams> = {
  id: 'saga-duplicate-effects',
  topic: 'patterns',
  level: 2,
  preset: 'duplicate-message',
  generate(run) {
    const copies = run.events.filter(
      (e): e is TraceEventOfKind<'send'> => e.kind === 'send' && e.type === 'Do' && e.to === 'payment',
    );
    // The diagram goes on until every copy has arrived, so that the learner can count them.
    const lastArrival = run.events.findLast(
      (e) => e.kind === 'deliver' && copies.some(({ id }) => id === e.id),
    );
    if (!lastArrival || copies.length < 2) return undefined;
    return {
      until: lastArrival.at,
      prompt: `The “charge card” request for o1 has been sent ${copies.length} times, including network duplicates. Every step is idempotent. How many times is the card charged by the end of the run?`,
      choices: [
        {
          text: 'Once',
          isCorrect: true,
          explanation:
            'Each request carries an idempotency key (order, step). The service recognizes the key and returns the stored response without charging again.',
        },
        {
          text: `${copies.length} times`,
          isCorrect: false,
          explanation: 'That is what would happen without an idempotency key.',
        },
        {
          text: 'Not at all',
          isCorrect: false,
          explanation: 'The first request to arrive is executed. Only the duplicates are ignored.',
        },
      ],
      explanation:
        'Delivery is at-least-once, but the charge happens exactly once, because the idempotency key is stored in the same local transaction as the charge.',
    };
  },
};

export const questionGenerators = [afterRefusal, whenStuck, duplicates];
