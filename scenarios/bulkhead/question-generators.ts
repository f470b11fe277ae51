import type { QuestionGenerator } from '@quorum/sim';
import { formatUsAsSeconds } from '@quorum/util';
import { findEvents } from './event-data.ts';
import type { BulkheadMetrics } from './metrics.ts';
import type { BulkheadParams } from './params.ts';

/** Asks what happens to a healthy dependency when another one in the same pool becomes slow. */
const sharedPoolQuestion: QuestionGenerator<BulkheadParams, BulkheadMetrics> = {
  id: 'bulkhead-who-suffers',
  topic: 'patterns',
  level: 3,
  preset: 'shared-pool-collapse',
  generate(run) {
    const [slow] = findEvents(run, 'slow down');
    const [firstRejection] = findEvents(run, 'start rejecting');
    const rejectedShare = run.metrics.rejected_share ?? 0;
    if (!slow || !firstRejection || rejectedShare === 0) return undefined;
    const params = run.params;
    const permits = params.servers + params.otherServers;
    const permitsNeeded = Math.round((params.otherRate * params.slowService.mean) / 1000);
    return {
      until: slow.at,
      prompt: `The reports service slows down at ${formatUsAsSeconds(slow.at)}. It gets ${params.otherRate} calls per second, and each now takes ${params.slowService.mean} ms on average. The catalog service stays healthy, but the two share a pool of ${permits} permits. What happens to calls to catalog?`,
      choices: [
        {
          text: 'Many are rejected as the pool is exhausted',
          isCorrect: true,
          explanation: `The reports service now needs ${permitsNeeded} permits (rate × latency). Calls to catalog start being rejected at ${formatUsAsSeconds(firstRejection.at)}, and ${(rejectedShare * 100).toFixed(0)}% are rejected over the run.`,
        },
        {
          text: 'They keep their normal latency and error rate',
          isCorrect: false,
          explanation: 'Calls to catalog need permits too, and the slow calls hold all of them.',
        },
        {
          text: 'Their latency rises as they queue, but all succeed',
          isCorrect: false,
          explanation:
            params.queue + params.otherQueue === 0
              ? 'This pool has no queue to wait in.'
              : 'The queue is bounded, and it fills up.',
        },
        {
          text: 'They get priority while calls to reports are shed',
          isCorrect: false,
          explanation: 'A shared pool treats calls to both dependencies the same way.',
        },
      ],
      explanation: `By Little’s law, concurrency = rate × latency. At ${params.otherRate} calls per second and ${params.slowService.mean / 1000} s per call, reports needs ${permitsNeeded} permits, which is more than the pool has. A separate pool for each dependency limits the blast radius.`,
    };
  },
};

/** Asks for the mean number of permits in use, which follows from Little's law. */
const littlesLawQuestion: QuestionGenerator<BulkheadParams, BulkheadMetrics> = {
  id: 'bulkhead-littles-law',
  topic: 'patterns',
  level: 2,
  preset: 'isolated',
  generate(run) {
    const params = run.params;
    const load = (params.arrivals.rate * params.service.mean) / 1000;
    const rejectedShare = run.metrics.rejected_share ?? 0;
    return {
      until: run.durationUs * 0.2,
      prompt: `The catalog service gets ${params.arrivals.rate} calls per second, and each takes ${params.service.mean} ms on average. If no call is rejected, how many permits are in use on average?`,
      choices: [
        { text: `${load}`, isCorrect: true, explanation: 'By Little’s law, concurrency = rate × latency.' },
        {
          text: `${params.servers}`,
          isCorrect: false,
          explanation: `That is the pool size, which includes headroom. Even so, ${(rejectedShare * 100).toFixed(1)}% of calls find the pool full.`,
        },
        {
          text: `${params.arrivals.rate}`,
          isCorrect: false,
          explanation: 'That is the arrival rate. Each call holds a permit for only a fraction of a second.',
        },
        {
          text: `${Math.max(1, Math.round(load / 10))}`,
          isCorrect: false,
          explanation: 'This is off by a factor of 10. Check the conversion from milliseconds to seconds.',
        },
      ],
      explanation:
        'Size a bulkhead as rate × latency, plus headroom for random bursts. The Erlang B formula tells you how much headroom you need.',
    };
  },
};

export const bulkheadQuestionGenerators = [sharedPoolQuestion, littlesLawQuestion];
