import type { QuestionGenerator } from '@quorum/sim';
import { joinWithAnd } from '@quorum/util';
import type { IsolationParams } from './params.ts';
import { findEvents } from './protocol.ts';
import { formatResult, formatRow, formatSql, type StatementResult } from './sql.ts';

interface PredictionSpec extends Omit<QuestionGenerator<IsolationParams>, 'generate' | 'topic'> {
  /** The client and the position of the result to predict among that client's results, counted from 0. */
  readonly client: string;
  readonly resultIndex: number;
  /** Each possible result, and what it would take for the database to return it. The run decides which is right. */
  readonly candidates: readonly (readonly [StatementResult, string])[];
  readonly explanation: string;
}

/** Stops the run just before a statement's result and asks what it is. */
const askForResult = ({
  client,
  resultIndex,
  candidates,
  explanation,
  ...generator
}: PredictionSpec): QuestionGenerator<IsolationParams> => ({
  ...generator,
  topic: 'consistency',
  generate(run) {
    const results = findEvents(run, 'result');
    const target = results.filter((event) => event.client === client)[resultIndex];
    if (!target?.statement) return undefined;
    const choices = candidates.map(([result, why]) => ({
      text: `${result.error ? 'It fails with' : result.rows ? 'It returns' : 'It changes'} ${formatResult(result)}`,
      isCorrect: formatResult(result) === formatResult(target.result),
      explanation: why,
    }));
    if (!choices.some(({ isCorrect }) => isCorrect)) return undefined;
    const { table, rows } = run.params.workload;
    const sql = `\`${formatSql(target.statement, table)}\``;
    const holder = findEvents(run, 'wait').findLast(({ at }) => at < target.at)?.holder;
    const action = target.hasWaited
      ? `${client} is waiting in ${sql}, and ${holder} now commits`
      : `${client} now runs ${sql}`;
    const earlier = results.slice(0, results.indexOf(target)).flatMap(({ client, statement, result }) => {
      // The commit that ends the wait is part of the question.
      if (!statement || (target.hasWaited && client === holder && statement.kind === 'commit')) return [];
      return `- ${client}: \`${formatSql(statement, table)}\` → ${formatResult(result)}`;
    });
    const setting = `These transactions run at PostgreSQL’s ${run.params.level.replace('-', ' ')} level. The table starts with ${joinWithAnd(rows.map((row) => `\`${formatRow(row)}\``))}. So far, in order:`;
    return {
      until: target.at - 1,
      prompt: `${setting}\n\n${earlier.join('\n')}\n\n${action}. What is the statement’s result?`,
      choices,
      explanation,
    };
  },
});

export const questionGenerators = [
  askForResult({
    id: 'isolation-second-read',
    level: 2,
    preset: 'read-skew',
    client: 'T1',
    resultIndex: 1,
    candidates: [
      [
        { rows: [{ balance: 80 }] },
        'At read committed, each statement sees everything committed before it began.',
      ],
      [
        { rows: [{ balance: 50 }] },
        'That takes one snapshot for the whole transaction, as at repeatable read.',
      ],
      [{ error: '40001' }, 'Read committed never causes a serialization failure.'],
    ],
    explanation:
      'T1 reads one account before the transfer and the other after it, so its total is wrong. This is read skew. Read both rows in one statement, or use repeatable read.',
  }),
  askForResult({
    id: 'isolation-after-the-wait',
    level: 3,
    preset: 'atomic-update',
    client: 'T2',
    resultIndex: 0,
    candidates: [
      [
        { count: 0 },
        'After the wait, the condition is evaluated again on the new version, whose stock is 0.',
      ],
      [
        { count: 1 },
        'The row matched when the statement began, but the database checks it again after the wait.',
      ],
      [
        { error: '40001' },
        'That happens at repeatable read, which cannot use a version newer than its snapshot.',
      ],
      [{ error: '40P01' }, 'A deadlock needs a cycle, and T1 never waits for T2.'],
    ],
    explanation:
      'A conditional update is safe at read committed, but it reports no error when it loses the race. The application has to check the row count.',
  }),
  askForResult({
    id: 'isolation-disjoint-writes',
    level: 4,
    preset: 'write-skew',
    client: 'T2',
    resultIndex: 1,
    candidates: [
      [{ count: 1 }, 'Nobody else has written Bob’s row, so there is no conflict to detect.'],
      [{ count: 0 }, 'The statement’s only condition is the id, which still matches.'],
      [{ error: '40001' }, 'Repeatable read aborts a transaction only if another has changed the same row.'],
    ],
    explanation:
      'Snapshot isolation detects two writes to one row, but not a write to a row that the other transaction only read. Both commit, and nobody is on call. This is write skew.',
  }),
];
