import type { PropertyResult } from '@quorum/sim';
import { computeMean, MetricCounters, OUTCOME_METRIC_NAMES } from '@quorum/sim';
import {
  formatCountWithNoun,
  formatThousands,
  formatUsAsSeconds,
  getElementOrThrow,
  requireDefined,
} from '@quorum/util';
import { SubmittedProgramError } from '../program.ts';
import { checkEfficiencyTargets, type EfficiencyTargetResult } from './efficiency.ts';
import type { MaelstromRecording } from './run.ts';
import { formatJsonExcerpt, KEY_NOT_FOUND_CODE, PRECONDITION_FAILED_CODE } from './wire.ts';
import {
  createWorkloadViolation,
  defineLivenessCheck,
  defineSafetyCheck,
  findFirstWorkloadViolation,
  type IsolationViolation,
  type WorkloadCall,
  type WorkloadCheck,
  type WorkloadViolation,
} from './workload.ts';

export interface MaelstromResult {
  /**
   * `error` means that the program does not run, does not follow the protocol, or has a history that the
   * checker cannot decide.
   */
  readonly verdict: 'pass' | 'fail' | 'error';
  /** The first property that was violated. */
  readonly property: string | null;
  readonly detail: string;
  readonly verdicts: readonly PropertyResult[];
  /**
   * The operation counts by outcome, the `messages` among nodes and services, `messages_per_op`, `answer_ms`
   * (the mean latency of successful requests) and the workload's own metrics.
   */
  readonly metrics: Readonly<Record<string, number>>;
  /** The efficiency targets, if the program is correct and the run had the settings of the challenges. */
  readonly targets: readonly EfficiencyTargetResult[];
  /** Present if the first violated property is an isolation level. */
  readonly isolationViolation?: IsolationViolation;
  readonly warnings: readonly string[];
}

/** If this many requests of one type all fail, chance is an unlikely explanation. */
const MIN_CONCLUSIVE_FAILURES = 20;

export function checkMaelstromRun(recording: MaelstromRecording): MaelstromResult {
  const { workload, settings, session, calls, haltReason } = recording;
  const warning = haltReason ? undefined : session.getWarning?.();
  const observations = {
    metrics: { ...computeMetrics(recording), ...(haltReason ? {} : session.computeMetrics?.()) },
    warnings: recording.warnings.concat(warning ?? []),
  };
  try {
    if (haltReason instanceof SubmittedProgramError) throw haltReason;
    const checks = Object.entries({ ...session.checks, ...createCommonChecks(recording) })
      .filter(([, { kind }]) => kind === 'always' || !haltReason)
      .map(([property, check]) => ({ ...check, property, violation: check.findViolation() }));
    const verdicts = checks.map(
      ({ property, kind, description, violation }): PropertyResult => ({
        property,
        holds: !violation,
        detail: violation?.detail ?? description,
        kind,
        isGuaranteed: true,
        ops: violation?.offendingOps.map(({ op }) => op),
      }),
    );
    const targets =
      workload.hasEfficiencyTargets && verdicts.every(({ holds }) => holds)
        ? checkEfficiencyTargets(settings, observations.metrics, recording.timingErrorMs)
        : [];
    const requiredTargets = targets.filter(({ challenge }) => challenge === settings.challenge);
    if (requiredTargets.length > 0) verdicts.push(createEfficiencyVerdict(requiredTargets));
    const violated = verdicts.find(({ holds }) => !holds);
    const detail =
      violated?.detail ?? `All checks passed for ${formatCountWithNoun(calls.length, 'request')}.`;
    return {
      verdict: violated ? 'fail' : 'pass',
      property: violated?.property ?? null,
      detail,
      verdicts,
      targets,
      isolationViolation: checks.find(({ violation }) => violation)?.violation?.isolationViolation,
      ...observations,
    };
  } catch (error) {
    if (!(error instanceof SubmittedProgramError)) throw error;
    return {
      verdict: 'error',
      property: null,
      detail: error.message,
      verdicts: [],
      targets: [],
      ...observations,
    };
  }
}

/** @throws SubmittedProgramError if no target was missed but one is undetermined. */
function createEfficiencyVerdict(targets: readonly EfficiencyTargetResult[]): PropertyResult {
  const missed = targets.filter(({ status }) => status === 'missed');
  const undetermined = targets.find(({ status }) => status === 'undetermined');
  if (undetermined && missed.length === 0)
    throw new SubmittedProgramError(
      `The program is correct, but a target could not be checked: ${undetermined.detail}. Try again when the machine is less busy.`,
    );
  const holds = missed.length === 0;
  const detail = holds
    ? 'The run meets every target of the challenge.'
    : `The run is not efficient enough: ${missed.map((target) => target.detail).join(', ')}.`;
  return { property: 'efficiency', holds, detail, kind: 'eventually', isGuaranteed: true };
}

function createCommonChecks({
  settings,
  calls,
  haltReason,
  events,
}: MaelstromRecording): Record<string, WorkloadCheck> {
  const maxMessagesText = formatThousands(settings.maxMessages);
  const minAvailability = settings.availability;
  return {
    availability: defineLivenessCheck(
      minAvailability > 0
        ? `${minAvailability === 1 ? 'All' : `At least ${Number((minAvailability * 100).toFixed(4))}% of`} requests succeed.`
        : 'Each type of request succeeds at least once.',
      () => findAvailabilityViolation(calls, minAvailability),
    ),
    'no-message-storm': defineSafetyCheck(`Nodes send at most ${maxMessagesText} messages.`, () =>
      haltReason === 'message-limit'
        ? createWorkloadViolation(
            `The nodes sent ${maxMessagesText} messages in ${formatUsAsSeconds(events.at(-1)?.at ?? 0)} for ${formatCountWithNoun(calls.length, 'request')}. Check whether they keep forwarding data that they have already seen. If this traffic is intended, raise --max-messages.`,
          )
        : undefined,
    ),
  };
}

function findAvailabilityViolation(
  calls: readonly WorkloadCall[],
  minAvailability: number,
): WorkloadViolation | undefined {
  const createViolation = (description: string, call: WorkloadCall) =>
    createWorkloadViolation(
      `${description}. For example, ${call.process} ${call.error ? `got ${formatJsonExcerpt(call.error)}` : 'timed out'}.`,
      call,
    );
  // A compare-and-set that finds a different value still counts as served.
  const isCasRejection = ({ f, error }: WorkloadCall) =>
    f === 'cas' && (error?.code === KEY_NOT_FOUND_CODE || error?.code === PRECONDITION_FAILED_CODE);
  const unserved = calls.filter((call) => !call.reply && !isCasRejection(call));
  if (calls.length === 0) return undefined;
  if (unserved.length === calls.length || calls.length - unserved.length < minAvailability * calls.length)
    return createViolation(
      `${formatThousands(unserved.length)} of ${formatCountWithNoun(calls.length, 'request')} failed`,
      getElementOrThrow(unserved, 0),
    );
  return findFirstWorkloadViolation(new Set(calls.map(({ f }) => f)), (f) => {
    const matchingCalls = calls.filter((call) => call.f === f);
    // Each unanswered request takes a full timeout, so there are never many of them.
    const isConclusive =
      matchingCalls.length >= (matchingCalls.some(({ error }) => error) ? MIN_CONCLUSIVE_FAILURES : 3);
    return (
      isConclusive &&
      !matchingCalls.some(({ reply }) => reply) &&
      createViolation(
        `None of the ${matchingCalls.length} ${f} requests succeeded`,
        getElementOrThrow(matchingCalls, 0),
      )
    );
  });
}

function computeMetrics({ calls, events }: MaelstromRecording): Record<string, number> {
  const counters = new MetricCounters<'messages' | 'ops_ok' | 'ops_failed' | 'ops_unknown'>();
  for (const name of [...Object.values(OUTCOME_METRIC_NAMES), 'messages'] as const) counters.add(name, 0);
  for (const { outcome } of calls) counters.add(OUTCOME_METRIC_NAMES[outcome]);
  for (const event of events)
    if (event.kind === 'send' && event.copyOf === undefined) counters.add('messages');
  const messageCount = requireDefined(counters.counts.messages, 'the message count');
  const roundToTenths = (value: number) => Math.round(value * 10) / 10;
  return {
    ...counters.counts,
    // Rounding down keeps a value that is just below a target below it.
    messages_per_op: calls.length === 0 ? 0 : Math.floor((100 * messageCount) / calls.length) / 100,
    answer_ms: roundToTenths(
      computeMean(calls.filter(({ reply }) => reply).map((call) => call.return - call.invoke)) / 1000,
    ),
  };
}
