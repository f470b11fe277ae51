import type { NumericQuestionGenerator } from '@quorum/sim';
import { getEventsOfKind } from '@quorum/sim';
import type { TwoPhaseCommitMetrics } from './metrics.ts';
import type { TwoPhaseCommitParams } from './params.ts';

const messageCount: NumericQuestionGenerator<TwoPhaseCommitParams> = {
  id: '2pc-message-count',
  topic: 'consensus',
  level: 2,
  preset: 'commit',
  chooseSettings: (pick) => ({ participants: pick(2, 3, 4, 5, 6, 7), readers: 0 }),
  generate(run) {
    const { participants } = run.params;
    const sent = getEventsOfKind(run, 'send');
    const first = sent.findIndex((e) => e.type === 'Prepare');
    if (first < 0) return undefined;
    const databases = new Set(sent.filter((e) => e.type === 'Prepare').map((e) => e.to));
    return {
      prompt: `${participants} databases have finished their work for a transaction, and a separate coordinator starts two-phase commit. All of them vote yes, and no messages are lost. How many messages does the protocol send, including acknowledgments?`,
      answer: 4 * participants,
      measured: sent.slice(first).filter((e) => databases.has(e.to) || databases.has(e.from)).length,
      explanation: `Each database needs a prepare, a vote, a decision and an acknowledgment: 4 × ${participants}. It holds its locks until the decision arrives.`,
    };
  },
};

const forcedWrites: NumericQuestionGenerator<TwoPhaseCommitParams, TwoPhaseCommitMetrics> = {
  id: '2pc-forced-writes',
  topic: 'consensus',
  level: 4,
  preset: 'commit',
  chooseSettings: (pick) => ({
    participants: pick(2, 3, 4, 5, 6),
    transactions: pick(2, 3, 4),
    readers: 0,
    duration: 700,
  }),
  generate(run) {
    const { participants, transactions } = run.params;
    return {
      prompt: `${transactions} transactions commit one after another using two-phase commit with presumed abort. Each one writes to ${participants} databases, and the coordinator is a separate node. How many log records must be forced to disk in total?`,
      answer: transactions * (2 * participants + 1),
      measured: run.metrics.forced_writes,
      explanation: `Each database forces a prepare record before voting and a commit record before acknowledging. The coordinator forces only its decision, because a missing record means abort: ${transactions} × (2 × ${participants} + 1).`,
    };
  },
};

export const calculations = [messageCount, forcedWrites];
