import type { QuestionGenerator } from '@quorum/sim';
import { pickRandom } from '@quorum/sim';
import { findEvents } from './event-data.ts';
import type { DynamoDbTransactionParams } from './params.ts';

/** Asks what happens to a transaction that needs an item that is prepared for another one. */
const transactionConflictQuestion: QuestionGenerator<DynamoDbTransactionParams> = {
  id: 'dynamodb-transaction-conflict',
  topic: 'aws',
  level: 3,
  preset: 'transaction-conflict',
  generate(run, rng) {
    const conflicts = findEvents(run, 'refuse').filter(({ why: reason }) => reason === 'conflict');
    const rejection = pickRandom(conflicts, rng);
    if (!rejection) return undefined;
    const { node: item, tx: second } = rejection;
    return {
      until: rejection.at - 1,
      prompt: `Transaction ${second} tries to prepare item ${item}, but ${item} is already prepared for another transaction that has not committed yet. What happens to ${second}?`,
      choices: [
        {
          text: 'It is canceled entirely, and the application must retry',
          isCorrect: true,
          explanation:
            'It fails with a TransactionCanceledException whose reason is TransactionConflict. None of its items change.',
        },
        {
          text: `It blocks until the first transaction releases its lock on ${item}`,
          isCorrect: false,
          explanation:
            'That would be pessimistic locking. DynamoDB rejects the transaction instead of making it wait, which rules out deadlocks.',
        },
        {
          text: `It commits on its other item and leaves ${item} unchanged`,
          isCorrect: false,
          explanation: 'Transactions are atomic, so the other item discards its prepared write too.',
        },
        {
          text: `It takes over ${item}, and the first transaction is canceled`,
          isCorrect: false,
          explanation:
            'A prepared item stays prepared until its coordinator commits or cancels the transaction.',
        },
      ],
      explanation:
        'DynamoDB transactions are optimistic and never wait. The trade-off is retries, and each attempt costs twice the WCU of a standard write. For items with high contention, prefer single-item conditional writes.',
    };
  },
};

export const transactionQuestionGenerators: readonly QuestionGenerator<DynamoDbTransactionParams>[] = [
  transactionConflictQuestion,
];
