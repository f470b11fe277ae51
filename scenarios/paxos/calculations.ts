import type { NumericQuestionGenerator } from '@quorum/sim';
import { getEventsOfKind } from '@quorum/sim';
import { findEvents } from './event-data.ts';
import type { PaxosParams } from './params.ts';

const timeToChoose: NumericQuestionGenerator<PaxosParams> = {
  id: 'paxos-time-to-choose',
  topic: 'consensus',
  level: 3,
  preset: 'basic',
  chooseSettings: (pick) => ({
    latency: `fixed:${pick(9, 11, 12, 14, 15, 18, 20)}`,
    fsync: `fixed:${pick(2, 3, 4, 5, 7)}`,
  }),
  generate(run) {
    const [latencyMs, fsyncMs] = [run.params.latency.mean, run.params.fsync.mean];
    const prepare = getEventsOfKind(run, 'send').find((e) => e.type === 'Prepare');
    const [success] = findEvents(run, 'succeed');
    return (
      prepare && {
        prompt: `In basic Paxos with a single proposer, the proposer sends Prepare. One-way latency is ${latencyMs} ms, and each durable write on an acceptor takes ${fsyncMs} ms. Ignore all other processing time. After how many ms does the proposer know that its value is chosen?`,
        answer: 4 * latencyMs + 2 * fsyncMs,
        unit: 'ms',
        measured: success && (success.at - prepare.at) / 1000,
        explanation: `It takes two round trips and two durable writes (the promise and the acceptance): 4 × ${latencyMs} + 2 × ${fsyncMs}. In Multi-Paxos, a stable leader runs the first phase only once.`,
      }
    );
  },
};

export const calculations = [timeToChoose];
