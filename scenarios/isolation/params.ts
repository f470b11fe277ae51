import { choiceParam, intParam, type ParamDefinition, type ParamValues } from '@quorum/sim';
import { InvalidInputError } from '@quorum/util';
import { ISOLATION_LEVELS } from './database.ts';
import { type IsolationWorkload, WORKLOADS } from './workloads.ts';

/** Longer than the deadlock timeout, so that each statement settles before the next one is sent. */
export const TURN_MS = 2000;
/** PostgreSQL's default `deadlock_timeout`. */
export const DEADLOCK_TIMEOUT_MS = 1000;

const workloadName = choiceParam({
  description: 'the table and the transactions that run on it',
  choices: Object.keys(WORKLOADS) as (keyof typeof WORKLOADS)[],
  default: 'on-call',
});

const workload: ParamDefinition<IsolationWorkload & { readonly text: string }> = {
  ...workloadName,
  parse(text, name) {
    const chosen = workloadName.parse(text, name);
    return { ...WORKLOADS[chosen], text: chosen };
  },
};

const order: ParamDefinition<string> = {
  type: 'phrase',
  description:
    'whose turn it is to send a statement, such as 112212, or auto for the order that causes the race',
  unit: '',
  default: 'auto',
  parse(text, name) {
    if (/^(auto|[1-3]{1,24})$/.test(text.trim())) return text.trim();
    throw new InvalidInputError(`${name} must be auto or up to 24 transaction numbers, such as 112212.`);
  },
};

export const isolationParams = {
  level: choiceParam({
    description: 'the isolation level of every transaction',
    choices: ISOLATION_LEVELS,
    default: 'read-committed',
  }),
  workload,
  order,
  retries: intParam({
    description:
      'how many times a client retries after a serialization failure, deadlock or version conflict',
    default: 0,
    min: 0,
    max: 2,
  }),
  idleTimeout: intParam({
    description: 'how long a transaction may be idle before the database aborts it, or 0 for no limit',
    unit: 'ms',
    default: 15_000,
    min: 0,
    max: 60_000,
  }),
};

export type IsolationParams = ParamValues<typeof isolationParams>;

export const getTurnOrder = ({ order, workload }: IsolationParams): string =>
  order === 'auto' ? workload.turnOrder : order;
