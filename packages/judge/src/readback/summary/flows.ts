/** Summarizes each flow as numbered instructions. */
import { capitalize, joinWithAnd } from '@quorum/util';
import { findContract } from '../../catalog/contracts.ts';
import { endsFlow } from '../../notation/branches.ts';
import { isLocalComponent } from '../../notation/memory.ts';
import { findCache, getComponent, listColumns, listNewNames } from '../../notation/names.ts';
import {
  flattenStatements,
  isTableStatement,
  listAssignments,
  listConjuncts,
  listTestedColumns,
} from '../../notation/queries.ts';
import {
  FAILED_STATUS,
  type Flow,
  type FlowDesign,
  RETRY_STATUS,
  type Statement,
  type StatementOf,
  type TableStatement,
} from '../../notation/syntax.ts';
import type { Brief } from '../../problem/brief.ts';
import { formatSpokenDuration } from '../../units/spoken-duration.ts';
import { joinColumns } from '../data.ts';
import { getFlowId } from '../decisions.ts';
import { describeLimits, hasEffect } from '../flows.ts';
import { joinParts, quote } from '../sentence.ts';
import { describeTableStatement } from '../statements.ts';
import {
  describeCondition,
  describeDelay,
  describePeriod,
  describeString,
  describeValue,
  joinPhrases,
  listValues,
  type Scope,
} from '../values.ts';
import type { SummarySection, SummarySentence } from './section.ts';
import { type Instruction, summarizeConditions, summarizeTableStatement } from './statements.ts';

/** Names stand alone, without where they come from. */
const PLAIN: Scope = { trigger: { before: '' }, sources: new Map() };

const READ_OUTCOME = { found: 'a row was found', notFound: 'no row was found' };
const WRITE_OUTCOME = { found: 'that succeeded', notFound: 'that failed' };

interface FlowContext {
  readonly brief: Brief;
  readonly design: FlowDesign;
  readonly flow: Flow;
  /** Every statement of the flow, in the order written. */
  readonly all: readonly Statement[];
  readonly isInTransaction: boolean;
}

interface Step extends Omit<SummarySentence, 'id' | 'step'> {
  readonly parts?: readonly Step[];
}

const usesComponent = (statement: Statement) =>
  isTableStatement(statement) || ['transaction', 'call', 'send'].includes(statement.verb);

function summarizeTrigger(design: FlowDesign, { trigger, workflow }: Flow): string {
  if (workflow) {
    const { name, id, uniqueSeconds, cancellation } = workflow;
    const uniqueness = uniqueSeconds ? `for ${formatSpokenDuration(uniqueSeconds)}` : 'only while it runs';
    return joinParts(
      ', ',
      `In the workflow ${quote(name)}, unique per ${joinColumns(id)} ${uniqueness}`,
      cancellation && `cancelable ${cancellation}`,
    );
  }
  switch (trigger.kind) {
    case 'operation':
      return `On ${quote(trigger.operation)}`;
    case 'message': {
      const { key } = getComponent(design, trigger.queue);
      const place = isLocalComponent(design, trigger.queue) ? 'the in-memory queue ' : '';
      return `On a message from ${place}${quote(trigger.queue)} (${key ? `ordered by ${joinColumns(key)}` : 'unordered'})`;
    }
    case 'change':
      return joinParts(
        ' where ',
        `On ${trigger.isInsertOnly ? 'an insert' : 'a change'} ${trigger.hasDeletes ? 'or a delete ' : ''}in ${quote(trigger.table)}`,
        trigger.where && describeCondition(trigger.where, PLAIN),
      );
    case 'timer':
      return capitalize(describePeriod(trigger.periodSeconds));
  }
}

function createTitle(design: FlowDesign, flow: Flow): string {
  const { trigger, forEachRow, lease, routing, batchSeconds, service, statements } = flow;
  return joinParts(
    ', ',
    summarizeTrigger(design, flow),
    forEachRow &&
      joinParts(
        ' where ',
        `for each ${forEachRow.limit === undefined ? 'row' : `of up to ${forEachRow.limit} rows`} of ${quote(forEachRow.table)}`,
        summarizeConditions(listConjuncts(forEachRow.where), PLAIN),
      ),
    forEachRow?.isConsistent && 'strongly consistent',
    service !== (trigger.kind === 'operation' ? 'api' : 'worker') && `in the ${quote(service)} service`,
    routing && `routed by ${quote(routing.name)}${routing.isSerial ? ' one at a time' : ''}`,
    lease && `with a lease on ${quote(lease)}`,
    batchSeconds !== undefined && `batched for ${formatSpokenDuration(batchSeconds)}`,
    describeLimits(flow),
    statements.filter(usesComponent).length > 1 && 'in separate steps',
  );
}

function summarizeAccess(
  statement: TableStatement,
  { brief, design, flow, all, isInTransaction }: FlowContext,
) {
  const position = all.indexOf(statement);
  const readNames = [
    ...(flow.forEachRow ? listColumns(design, flow.forEachRow.table) : []),
    ...all.slice(0, position).flatMap((one) => listNewNames(brief, one)),
  ];
  // A name needs its source only beside a column of the same name, as in a lost update's `n = :n + 1`.
  const columns = [
    ...listAssignments(statement).map(({ column }) => column),
    ...listTestedColumns(statement.where),
  ];
  const getSource = (name: string) =>
    readNames.includes(name) ? { before: 'the', after: 'read earlier' } : { before: 'the given' };
  const rules = findContract(design, statement.table)?.transactions;
  const context = {
    design,
    scope: { ...PLAIN, sources: new Map(columns.map((name) => [name, getSource(name)])) },
    isInTransaction,
    isLockRelevant:
      rules?.isInteractive === true &&
      !findCache(design, statement.table) &&
      all.slice(position + 1).some((one) => isTableStatement(one) && hasEffect(one)),
  };
  const instruction = summarizeTableStatement(statement, context);
  const { predicate, details = [] } = describeTableStatement(statement, context);
  return {
    ...instruction,
    isConditional: instruction.isConditional && !(isInTransaction && rules?.isCanceledByCondition),
    fullText: joinParts(' ', `This step ${predicate}.`, ...details),
  };
}

function summarizeReturn({ status, values }: StatementOf<'return'>, flow: Flow, isLast: boolean): string {
  const { kind } = flow.trigger;
  const isRetry = status === RETRY_STATUS && kind !== 'timer';
  if (kind === 'operation' && !isRetry) {
    const reply = values.length > 0 ? joinPhrases(listValues(values, PLAIN)) : describeString(status);
    return isLast ? `return ${reply}` : `reply with ${reply} now, before the remaining steps`;
  }
  if (isRetry) return kind === 'operation' ? 'tell the client to retry' : `have the ${kind} redelivered`;
  return flow.workflow && status === FAILED_STATUS ? 'run the compensations and stop' : 'stop';
}

function summarizeSend({ command, queue, signal = '', delay }: StatementOf<'send'>): Instruction {
  if (command)
    return {
      text: `${command === 'signal' ? `signal ${quote(signal)} to` : command} the workflow ${quote(queue)}`,
      failure: command === 'start' ? 'If its ID is taken' : 'If it isn’t running',
    };
  const due =
    delay && describeDelay(delay, PLAIN, { beforeTime: 'delayed until', beforeDuration: 'delayed by' });
  return { text: joinParts(', ', `send a message to ${quote(queue)}`, due) };
}

/** For a statement that only has other statements in it, this returns the words that introduce them. */
function summarizeStatement(
  statement: Statement,
  context: FlowContext,
  isLast: boolean,
): Instruction & Pick<Step, 'fullText'> {
  const { brief, flow, all } = context;
  switch (statement.verb) {
    case 'insert':
    case 'update':
    case 'delete':
    case 'select':
      return summarizeAccess(statement, context);
    case 'call': {
      const { name, idempotencyKey } = statement;
      const key = idempotencyKey
        ? `with ${joinPhrases(listValues(idempotencyKey, PLAIN))} as the idempotency key`
        : brief.calls[name]?.deduplicates === 'by key' && 'with no idempotency key';
      return { text: joinParts(' ', `call ${quote(name)}`, key), failure: 'If it’s refused' };
    }
    case 'send':
      return summarizeSend(statement);
    case 'wait': {
      const { signal, delay } = statement;
      const time =
        delay && describeDelay(delay, PLAIN, { beforeTime: 'until', beforeDuration: signal ? 'up to' : '' });
      return {
        text: joinParts(' ', 'wait', time, signal && `for the signal ${quote(signal)}`),
        failure: 'If time runs out',
      };
    }
    case 'compute':
      return {
        text: `use ${joinWithAnd(statement.results.map(({ name, value }) => `${describeValue(value, PLAIN)} as ${quote(name)}`))}`,
      };
    case 'lease':
      return { text: `take a lease on ${quote(statement.name)}` };
    case 'commit':
      return { text: 'commit' };
    case 'rollback':
      return { text: 'roll back' };
    case 'return':
      return { text: summarizeReturn(statement, flow, isLast) };
    case 'if': {
      const last = all.slice(0, all.indexOf(statement)).findLast(usesComponent);
      const outcome = last?.verb === 'select' ? READ_OUTCOME : WRITE_OUTCOME;
      return { text: `if ${describeCondition(statement.condition, { ...PLAIN, outcome })}` };
    }
    case 'transaction':
      return { text: joinParts(' ', 'in one', statement.isolation, 'transaction') };
    case 'loop':
      return { text: 'for each of those rows in turn' };
    case 'compensate':
      return { text: 'if the workflow later fails or is canceled' };
    case 'run':
      throw new Error('Reading a design replaces each `run` with its steps.');
  }
}

/** Short steps finish the sentence that introduces them, and others are listed below it. */
function summarizeBranch(
  opening: string,
  branch: readonly Statement[],
  context: FlowContext,
): Omit<Step, 'line'> {
  if (
    !branch.every(
      ({ verb, exit, onTimeout }) =>
        !exit && !onTimeout && ['return', 'call', 'send', 'commit', 'rollback'].includes(verb),
    )
  )
    return { text: `${opening}:`, parts: summarizeBlock(branch, context) };
  const clauses = branch.map((one) => summarizeStatement(one, context, one === branch.at(-1)).text);
  return { text: `${opening}, ${joinPhrases(clauses) || 'continue'}.` };
}

function summarizeBlock(statements: readonly Statement[], context: FlowContext): Step[] {
  return statements.flatMap((statement, index): Step[] => {
    const { exit, otherwise, onTimeout, line } = statement;
    const rest = statements.slice(index + 1);
    const { failure, isConditional, fullText, ...instruction } = summarizeStatement(
      statement,
      context,
      rest.length === 0,
    );
    const text = capitalize(instruction.text);
    if (statement.verb === 'transaction')
      return [
        {
          line,
          text: `${text}:`,
          parts: summarizeBlock(statement.statements, { ...context, isInTransaction: true }),
        },
      ];
    if (exit && !failure)
      return [
        { line, ...summarizeBranch(text, exit, context) },
        ...(otherwise ? [{ line, ...summarizeBranch('Otherwise', otherwise, context) }] : []),
      ];
    const branch = exit && failure ? summarizeBranch(failure, exit, context) : undefined;
    const goesOn = isConditional && rest[0]?.verb !== 'if' && rest.some(hasEffect);
    const ending = branch?.text ?? (goesOn && 'Continue either way.');
    return [
      {
        ...branch,
        line,
        text: joinParts(' ', `${text}.`, ending),
        fullText: fullText && joinParts(' ', fullText, ending),
      },
      ...(onTimeout ? [{ line, ...summarizeBranch('If that call times out', onTimeout, context) }] : []),
    ];
  });
}

const numberSteps = (steps: readonly Step[], prefix = ''): SummarySentence[] =>
  steps.flatMap(({ parts = [], ...sentence }, index) => {
    const step = `${prefix}${index + 1}`;
    return [{ ...sentence, id: step, step }, ...numberSteps(parts, `${step}.`)];
  });

export const summarizeFlows = (brief: Brief, design: FlowDesign): SummarySection[] =>
  design.flows.map((flow) => {
    const { trigger, statements, line } = flow;
    const needsEnding = statements.length === 0 || (trigger.kind === 'operation' && !endsFlow(statements));
    const ending: Statement = { verb: 'return', status: 'ok', values: [], text: 'return', line };
    const context = { brief, design, flow, all: flattenStatements(statements), isInTransaction: false };
    return {
      id: getFlowId(design, flow),
      kind: 'flow',
      title: createTitle(design, flow),
      sentences: numberSteps(summarizeBlock(needsEnding ? [...statements, ending] : statements, context)),
    };
  });
