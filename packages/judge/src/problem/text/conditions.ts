/** The conditions on which a third party answers a call, and on which a client sends a request. */
import { type History, NO_REPLY, type Reply, type ThirdPartyCall } from '../history.ts';
import type { Send } from './cast.ts';
import { createWorkLimit } from './checks.ts';
import { Evaluation, type Moment, type Row } from './evaluate.ts';
import type { ProblemModel } from './model.ts';
import type { Expression } from './syntax.ts';

/** A call that took effect twice is two rows, each with its own `id`. */
export type CallRow = Row & { readonly id: string };

export function createCallRows(model: ProblemModel, { observations: { calls } }: History): CallRow[] {
  const rows: CallRow[] = [];
  for (const key in calls) {
    const call = calls[key] as ThirdPartyCall;
    for (let copy = 0; copy < call.count; copy++)
      rows.push({
        id: `${key} ${copy}`,
        table: call.name,
        values: model.getCallValues(call),
        status: call.isAccepted ? 'ok' : 'refused',
        position: Number.MAX_SAFE_INTEGER,
        seconds: 0,
      });
  }
  return rows;
}

type Subject = Pick<Row, 'table' | 'values'>;

function isTrueAfter(
  model: ProblemModel,
  condition: Expression,
  subject: Subject,
  rows: readonly Row[],
): boolean {
  const { table, values } = subject;
  const current = { table, values, position: 0, seconds: 0 };
  const moment: Moment = {
    current,
    listRows: (name) => rows.filter((row) => row.table === name),
    isUncertain: () => false,
    isAtLeast: () => true,
    isYoungerThan: () => false,
    isAnsweredBefore: () => false,
    isProcessedBefore: () => false,
  };
  return new Evaluation(model, moment, () => 0, createWorkLimit()).isTrue(condition, {
    row: current,
    query: { table },
  });
}

/** Whether a condition holds for a call that is about to be made. The third party sees only the calls before it. */
export const isTrueOfCall = (
  model: ProblemModel,
  condition: Expression,
  call: Subject,
  history: History,
): boolean => isTrueAfter(model, condition, call, createCallRows(model, history));

/**
 * Whether a request meets its operation's `only if`. A client knows only of what has been answered.
 *
 * @param others The run's requests, each with the key of its reply.
 */
export function canSend(
  model: ProblemModel,
  { operation, values }: Send,
  others: readonly (Send & { readonly key: string; readonly identity: string })[],
  history: History,
): boolean {
  if (!operation.sendingCondition) return true;
  const succeeded = new Set<string>();
  const rows = others.flatMap(({ key, identity, ...other }, position): Row[] => {
    const reply: Reply | undefined = history.observations.replies[key];
    if (!reply || succeeded.has(identity)) return [];
    if (reply.status === 'ok') succeeded.add(identity);
    const status = reply.status === NO_REPLY ? undefined : reply.status;
    return [{ table: other.operation.name, values: other.values, status, position, seconds: 0 }];
  });
  const subject = { table: operation.name, values };
  return isTrueAfter(model, operation.sendingCondition, subject, [
    ...rows,
    ...createCallRows(model, history),
  ]);
}
