/**
 * Lists the decisions that a design makes, which whoever writes down another person's design must not make for them.
 *
 * A question depends only on a flow's trigger, and never on how the flow deals with the matter. The same question is
 * asked of a right design and a wrong one, so it gives no answer away.
 */
import { joinWithOr } from '@quorum/util';
import { findContract } from '../catalog/contracts.ts';
import { findCache, getTable, listCacheChain, listReads } from '../notation/names.ts';
import { flattenStatements, isTableStatement } from '../notation/queries.ts';
import type { Flow, FlowDesign, Statement } from '../notation/syntax.ts';
import type { Brief } from '../problem/brief.ts';
import { quote } from './sentence.ts';

export interface DesignDecision {
  /**
   * `storage`, `consistency`, or a flow and a topic, as in `buy.retry`. A flow is named after its operation, its queue or the table whose
   * changes it gets, or is `timer`. A second flow with the same name ends in `-2`. The topics are `order`, `atomicity`,
   * `retry` and `source`.
   */
  readonly id: string;
  /** A neutral question for the design's author. */
  readonly question: string;
  /** What the question calls the flow. */
  readonly subject?: string;
  /** The lines that make the decision, starting at 1. */
  readonly lines: readonly number[];
  /** True for a flow that the design adds to the problem's operations. */
  readonly isBackground?: boolean;
}

const STORAGE_QUESTION = 'Where is the data kept, under which keys, and how is each store set up and sized?';
const askForOrder = (operation: string) =>
  `What does ${quote(operation)} do before it replies, and in which order?`;

/** One question covers any number of flows, given their `subject`s. */
export const askAboutRetry = (subjects: readonly string[]): string =>
  `If ${joinWithOr(subjects)} runs again with the same input, what does each step do the second time?`;

const isWrite = (statement: Statement) => isTableStatement(statement) && statement.verb !== 'select';
const isEffect = (statement: Statement) => isWrite(statement) || ['call', 'send'].includes(statement.verb);

const listLines = (flow: Flow) => [
  ...new Set([flow, ...flattenStatements(flow.statements)].map(({ line }) => line)),
];

function describeFlow({ trigger, workflow, forEachRow }: Flow): { name: string; subject: string } {
  switch (trigger.kind) {
    case 'operation':
      return { name: trigger.operation, subject: quote(trigger.operation) };
    case 'message':
      return {
        name: trigger.queue,
        subject: `the ${workflow ? 'workflow' : 'background work for'} ${quote(trigger.queue)}`,
      };
    case 'change':
      return { name: trigger.table, subject: `the background work for ${quote(trigger.table)}` };
    case 'timer':
      return {
        name: 'timer',
        subject: `the periodic work${forEachRow ? ` for ${quote(forEachRow.table)}` : ''}`,
      };
  }
}

/** Returns the flow's part of a decision's id, such as `buy` or `timer-2`. */
export function getFlowId({ flows }: FlowDesign, flow: Flow): string {
  const { name } = describeFlow(flow);
  const number = flows.filter((one) => describeFlow(one).name === name).indexOf(flow) + 1;
  return number > 1 ? `${name}-${number}` : name;
}

/** Returns the question for each topic that a flow has to decide. */
function listQuestions(design: FlowDesign, flow: Flow): Record<string, string | false> {
  const { subject } = describeFlow(flow);
  const statements = flattenStatements(flow.statements);
  if (!statements.some(isEffect)) return { source: `Where does ${subject} get its result from?` };
  return {
    order:
      flow.trigger.kind === 'operation'
        ? askForOrder(flow.trigger.operation)
        : `What starts ${subject}, and what does it do, in which order?`,
    atomicity:
      statements.some((one) => isWrite(one) && isTableStatement(one) && !findCache(design, one.table)) &&
      `How exactly does ${subject} read and write its data? Which parts are one step, and which are separate?`,
    retry: askAboutRetry([subject]),
  };
}

/** One question covers all of DynamoDB's reads, so that it doesn't point to the one that matters. */
function listConsistencyDecisions(design: FlowDesign): DesignDecision[] {
  const lines = listReads(design).flatMap((read) => {
    const table = getTable(design, read.table);
    const chooser = listCacheChain(design, read.table).at(-1) ?? read;
    return findContract(design, table.name)?.eventualReads ? [table.line, chooser.line] : [];
  });
  const question = 'What consistency does each of your reads from DynamoDB ask for?';
  return lines.length > 0 ? [{ id: 'consistency', question, lines: [...new Set(lines)] }] : [];
}

/** @param design It must have no errors, but it need not pass any test. */
export function listDecisions(design: FlowDesign): DesignDecision[] {
  // A component that is only implied has the line of the flow that uses it, or none.
  const flowLines = design.flows.flatMap(listLines);
  const declared = design.components.filter(({ line }) => line > 0 && !flowLines.includes(line));
  const storage = {
    id: 'storage',
    question: STORAGE_QUESTION,
    lines: [...new Set([...declared, ...design.tables, ...design.caches].map(({ line }) => line))],
  };
  return [
    ...(storage.lines.length > 0 ? [storage] : []),
    ...design.flows.flatMap((flow) => {
      const lines = listLines(flow);
      const { subject } = describeFlow(flow);
      const isBackground = flow.trigger.kind !== 'operation';
      return Object.entries(listQuestions(design, flow)).flatMap(([topic, question]) =>
        question ? { id: `${getFlowId(design, flow)}.${topic}`, question, subject, lines, isBackground } : [],
      );
    }),
    ...listConsistencyDecisions(design),
  ];
}

/** Returns a neutral question for each of the operations that has no flow, and for the data if the design is empty. */
export const listOmissions = ({ tables, flows }: FlowDesign, operations: Brief['operations']): string[] => [
  ...(tables.length + flows.length === 0 ? [STORAGE_QUESTION] : []),
  ...Object.entries(operations)
    .filter(
      ([name]) => !flows.some(({ trigger }) => trigger.kind === 'operation' && trigger.operation === name),
    )
    .map(([name, { description }]) => `${askForOrder(name)} (${description})`),
];
