/** Chooses the model and the checker for a history. */

import type { OperationValue } from '@quorum/sim';
import {
  formatJsonValue,
  type HistoryOperation,
  ISOLATION_LEVELS,
  SEQUENTIAL_SPEC_NAMES,
  TRANSACTION_MODELS,
  type TransactionValue,
} from '@quorum/sim/checkers';
import { formatCountWithNoun, InvalidInputError, parseChoice } from '@quorum/util';
import { checkObjectHistory } from './check-objects.ts';
import { checkTransactionHistory, type IsolationLevelNames } from './check-transactions.ts';
import type { HistoryFile } from './formats/index.ts';
import { canonicalize, parseJsonKeepingLongNumbers } from './formats/numbers.ts';
import type { HistoryCheckResult } from './result.ts';

export const HISTORY_MODELS = [...SEQUENTIAL_SPEC_NAMES, 'mutex', ...TRANSACTION_MODELS] as const;
type HistoryModel = (typeof HISTORY_MODELS)[number];

/** The options as the user typed them. */
export interface HistoryCheckOptions {
  /** One of `HISTORY_MODELS`. By default, it is inferred from the operations. */
  readonly model?: string | undefined;
  /** The initial value as JSON. Anything else is taken as a string, except `nil`. */
  readonly initial?: string | undefined;
  /** The isolation level of transactions. The default is `strict-serializable`. */
  readonly isolation?: string | undefined;
  /** The names that the text gives the isolation levels. By default, it uses those of `isolation`. */
  readonly levelNames?: IsolationLevelNames | undefined;
  /** The number of operation placements after which each search gives up. */
  readonly maxSteps?: number | undefined;
}

export interface CheckedHistory extends HistoryCheckResult {
  readonly model: HistoryModel;
  /** Sentences that say how the file was interpreted. */
  readonly notes: readonly string[];
}

/** @throws InvalidInputError if an option is invalid or an operation doesn't fit the model. */
export function checkHistory(file: HistoryFile, options: HistoryCheckOptions = {}): CheckedHistory {
  const { operations } = file.recording;
  const model =
    options.model === undefined
      ? inferModel(operations)
      : parseChoice(options.model, 'model', HISTORY_MODELS);
  const initial = options.initial === undefined ? undefined : parseInitialValue(options.initial);
  if (initial !== undefined && (model === 'map' || model === 'mutex' || model === 'list-append'))
    throw new InvalidInputError(
      `A ${model} always starts ${model === 'mutex' ? 'unlocked' : 'empty'}, so omit the initial value.`,
    );
  const notes = [
    `Read ${formatCountWithNoun(operations.length, 'operation')} as ${file.format} and used the ${model} model.`,
    ...file.notes,
    ...(operations.some(({ outcome }) => outcome === 'ok')
      ? []
      : ['No operation succeeded, so this result says nothing about the system.']),
  ];
  if (model !== 'list-append' && model !== 'rw-register') {
    if (options.isolation !== undefined)
      throw new InvalidInputError(
        `An isolation level applies only to ${TRANSACTION_MODELS.join(' and ')}, but the model is ${model}.`,
      );
    return { model, notes, ...checkObjectHistory(file, { model, initial, maxSteps: options.maxSteps }) };
  }
  if (initial && typeof initial === 'object')
    throw new InvalidInputError(
      `The initial value of an rw-register must be a single value; got \`${formatJsonValue(initial).slice(0, 40)}\`.`,
    );
  const isolation = parseChoice(options.isolation ?? 'strict-serializable', 'isolation', ISOLATION_LEVELS);
  return {
    model,
    notes,
    ...checkTransactionHistory(
      file,
      {
        model,
        isolation,
        initialValue: (initial ?? null) as TransactionValue,
      },
      options.levelNames,
    ),
  };
}

const MODELS_BY_FUNCTION = new Map<string, HistoryModel>([
  ['cas', 'cas-register'],
  ['enqueue', 'queue'],
  ['dequeue', 'queue'],
  ['get', 'map'],
  ['put', 'map'],
  ['append', 'map'],
  ['acquire', 'mutex'],
  ['release', 'mutex'],
]);

/** The first telling operation decides, so a later one that doesn't fit is reported with its line. */
function inferModel(operations: readonly HistoryOperation[]): HistoryModel {
  const [first] = operations;
  if (first?.f === 'txn') {
    const steps = operations.flatMap(({ value }) => (Array.isArray(value) ? value : []));
    if (steps[0]?.[0] === 'read' || steps[0]?.[0] === 'write') return 'multi-register';
    return steps.some((step) => step?.[0] === 'append' || Array.isArray(step?.[2]))
      ? 'list-append'
      : 'rw-register';
  }
  return (
    MODELS_BY_FUNCTION.get(first?.f ?? '') ??
    (operations.some(({ f }) => f === 'cas') ? 'cas-register' : 'register')
  );
}

function parseInitialValue(text: string): OperationValue {
  try {
    return canonicalize(parseJsonKeepingLongNumbers(text));
  } catch {
    return text === 'nil' ? null : text;
  }
}
