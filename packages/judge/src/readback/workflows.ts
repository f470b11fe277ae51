/** Puts what only durable workflows have into words. It must agree with `interpreter/workflows.ts`. */
import { joinWithAnd } from '@quorum/util';
import { findWorkflow } from '../notation/queries.ts';
import type { FlowDesign, StatementOf, Workflow } from '../notation/syntax.ts';
import { formatSpokenDuration } from '../units/spoken-duration.ts';
import { joinParts, quote } from './sentence.ts';
import type { Action } from './statements.ts';
import { describeDelay, joinPhrases, listValues, type Scope } from './values.ts';

const CANCELLATIONS = {
  'at once':
    'stops and runs its compensations without waiting for the step in flight, which can still take effect after them',
  'between steps':
    'waits for the result of the step in flight, and then stops and runs its compensations, unless that was its last step',
};

export function describeWorkflowStart({ name, id, uniqueSeconds }: Workflow): string {
  const afterward = uniqueSeconds
    ? `and not again for ${formatSpokenDuration(uniqueSeconds)} after it ends`
    : 'but again as soon as it ends';
  return `When the workflow ${quote(name)} is started (one at a time for each ${joinWithAnd(id.map(quote))}, ${afterward})`;
}

export const listWorkflowNotes = ({ name, cancellation }: Workflow): string[] => [
  'A workflow gets every value that its starter knew, and the starter doesn’t wait for it. After a crash or a timeout, it repeats only the step that has no recorded result. The earlier attempt can still take effect, even after later steps.',
  ...(cancellation
    ? [
        `When ${quote(name)} is canceled, it ${CANCELLATIONS[cancellation]}. A wait ends at once, but compensations and the steps under an “If” are not canceled.`,
      ]
    : []),
];

/** Describes a `start`, a `signal` or a `cancel`. */
export function describeCommand(
  { command, queue, signal = '' }: StatementOf<'send'>,
  design: FlowDesign,
  scope: Scope,
): Action {
  const id = (findWorkflow(design, queue)?.workflow?.id ?? []).map(
    (name) => ({ kind: 'name', name }) as const,
  );
  const target = `the workflow ${quote(queue)} for ${joinPhrases(listValues(id, scope))}`;
  if (command === 'start')
    return { predicate: `starts ${target}, unless that ID is taken`, failure: 'the ID is taken' };
  return {
    predicate:
      command === 'cancel'
        ? `asks to cancel ${target}, without waiting for it to stop`
        : `sends the signal ${quote(signal)} to ${target}, which keeps it until it waits for one`,
    failure: 'that workflow is not running',
    isConditional: true,
  };
}

export function describeWait({ signal, delay }: StatementOf<'wait'>, scope: Scope): Action {
  const time = delay && describeDelay(delay, scope, { beforeTime: 'until', beforeDuration: 'for' });
  if (!signal) return { predicate: `waits ${time}` };
  return {
    predicate: joinParts(', but only ', `waits for the signal ${quote(signal)}`, time),
    details: [time && 'A signal that comes just after the time is up can still win.'],
    failure: 'no signal has come',
    isConditional: delay !== undefined,
  };
}
