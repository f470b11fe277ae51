/**
 * What nodes tell the grader with `node.report`, so that it can check an invariant at the moment that it breaks. A
 * double vote, for example, may take thousands of runs to become a lost write that a client can see. Reports are
 * optional, so that older solutions keep running.
 */

import type { TraceEvent } from '@quorum/sim';
import { createScenarioEventHelpers } from '@quorum/sim';
import { getElementOrThrow, truncate } from '@quorum/util';
import * as z from 'zod';
import { describeExpectedValue } from '../lib/validation.ts';
import { type SubmissionNodeAction, SubmittedProgramError } from './program.ts';

/** The report that an exercise's brief defines. */
export interface NodeReportDefinition<Data = unknown> {
  readonly kind: string;
  /** An object schema. The error message of each field completes the sentence "`field` must be …". */
  readonly schema: z.ZodType<Data>;
  /** The call as the brief shows it. */
  readonly usage: string;
  /**
   * A report that describes the write before it takes effect as soon as that write completes. Any other report
   * waits for all of its handler's writes, so it doesn't matter whether it comes before or after `persist`.
   */
  readonly describesWrite?: boolean;
}

interface ReportEvent {
  readonly eventType: 'report';
  readonly data: unknown;
}

export type ReportAction = Extract<SubmissionNodeAction, { do: 'report' }>;

const { logEvent, matchEvent } = createScenarioEventHelpers<ReportEvent>();

const MAX_REPORT_LENGTH = 1000;

/** A field that the grader only compares, so the solution chooses its form. */
export const opaqueFieldSchema = z.unknown().refine((value) => value != null, 'plain data other than null');

/**
 * Returns the report's data. `getLocation` names the handler call for an error message.
 *
 * @throws SubmittedProgramError if the report doesn't match the exercise's definition.
 */
export function parseNodeReport(
  definition: NodeReportDefinition | undefined,
  { kind, json }: ReportAction,
  getLocation: () => string,
): unknown {
  const reject = (problem: string): never => {
    const advice = definition ? `Call ${definition.usage}.` : 'This exercise has no reports.';
    throw new SubmittedProgramError(`${getLocation()}: invalid report: ${problem}. ${advice}`);
  };
  if (kind !== definition?.kind) return reject(`the kind ${JSON.stringify(truncate(kind, 40))} is unknown`);
  if (json.length > MAX_REPORT_LENGTH)
    return reject(`its data must be at most ${MAX_REPORT_LENGTH} characters of JSON`);
  const { data, error } = definition.schema.safeParse(JSON.parse(json), { error: describeExpectedValue });
  if (!error) return data;
  const { path, message } = getElementOrThrow(error.issues, 0);
  const expectation = path.length > 0 ? `\`${String(path[0])}\` must be ${message}` : 'expected an object';
  return reject(`${expectation}, but the data was ${truncate(json, 100)}`);
}

export const describeNodeReport = ({ kind, json }: ReportAction): string => `reports ${kind} ${json}`;

/** Returns the effect that adds a report, with its parsed data, to the trace. */
export const logNodeReport = (action: ReportAction, data: unknown) =>
  logEvent(describeNodeReport(action), { eventType: 'report', data });

/** Returns the report that an event stands for, if any. An exercise has one kind, which gives the data its type. */
export const matchNodeReport = <Data>(event: TraceEvent, _definition: NodeReportDefinition<Data>) =>
  matchEvent(event, 'report') as { node: string; at: number; data: Data } | undefined;
