import type { LiveSimulationState, TraceEvent, TraceEventOfKind } from '@quorum/sim';
import { FaultFreePeriodTracker, US_PER_MS } from '@quorum/sim';
import { getOrThrow, requireDefined } from '@quorum/util';
import { COORDINATOR_NODE_ID } from '../../../scenarios/two-phase-commit/protocol.ts';
import type {
  ExerciseRuleMonitor,
  ExerciseRuleName,
  ViolationReporter,
} from '../../../src/grader/patterns/audit.ts';
import { findNodeOwingReply } from '../../../src/grader/patterns/callers.ts';
import { formatSubmissionValue } from '../../../src/grader/scenario-helpers.ts';
import type { SubmissionStates } from '../../../src/grader/submission-adapter.ts';
import { matchEvent, PARTICIPANTS, type ParticipantAction, type TransactionOutcome } from './participant.ts';

export const RESPONSE_DEADLINE_MS = 2000;
const MIN_VOTE_TIMEOUT_MS = 200;
const MAX_VALUES_ON_DISK = 10;

export const COMMIT_EXERCISE_RULES = {
  vote: {
    'commit requires all yes votes': 'A transaction commits only after every participant has voted yes.',
    atomicity: 'No participant commits a transaction that another one aborts (Bernstein et al. 1987, AC1).',
    'responses are accurate': 'The outcome that a client is told is the outcome at every participant.',
    'no needless aborts': `A transaction aborts only after a no vote, a coordinator crash, or a wait of ${MIN_VOTE_TIMEOUT_MS} ms for a vote.`,
    'no needless blocking': 'When nothing fails, no participant has to ask for the decision.',
    'every transaction gets a response': `Every client gets a response within ${RESPONSE_DEADLINE_MS} ms, unless the coordinator crashes first.`,
  },
  timeout: {
    termination: 'Once the faults end, no participant stays in doubt (Bernstein et al. 1987, AC5).',
  },
  recover: {},
  forget: {
    'finished transactions are forgotten': `When the run ends, the coordinator has at most ${MAX_VALUES_ON_DISK} values on disk.`,
  },
} as const;

type Reporter = ViolationReporter<ExerciseRuleName<typeof COMMIT_EXERCISE_RULES>>;

interface AuditedTransaction {
  readonly id: string;
  readonly request: TraceEventOfKind<'invoke'>;
  readonly yesVoters: Set<string>;
  readonly inDoubtParticipants: Set<string>;
  /** The first participant to reach each outcome. */
  readonly firstParticipantByOutcome: Partial<Record<TransactionOutcome, string>>;
  response?: TransactionOutcome;
  /** Whether a no vote or a coordinator crash allows an abort at any time. */
  mayAbort: boolean;
}

/** Checks what the participants did and what the clients were told. */
export class CommitRuleMonitor implements ExerciseRuleMonitor {
  readonly #report: Reporter;
  readonly #transactions = new Map<string, AuditedTransaction>();
  readonly #transactionsByOp = new Map<number, AuditedTransaction>();
  readonly #stablePeriod = new FaultFreePeriodTracker();
  #couldMissMessages: boolean;

  /** `isSlowOrLossy` says whether the run's settings can lose or delay a message even without a fault. */
  constructor(report: Reporter, isSlowOrLossy: boolean) {
    this.#report = report;
    this.#couldMissMessages = isSlowOrLossy;
  }

  onEvent(event: TraceEvent, world: LiveSimulationState<SubmissionStates>): void {
    if (event.kind === 'invoke') this.#addTransaction(event);
    if (event.kind === 'return') this.#checkResponse(event, world);
    if (event.kind === 'fault') {
      this.#stablePeriod.observe(event);
      this.#couldMissMessages = true;
      if (event.fault === 'crash' && event.nodes.includes(COORDINATOR_NODE_ID))
        for (const transaction of this.#transactions.values()) transaction.mayAbort = true;
    }
    const act = matchEvent(event, 'act');
    if (!act) return;
    const transaction = this.#transactions.get(act.tx);
    if (transaction) this.#checkAction(transaction, act.node, act.action, event.at);
  }

  hasRecovered(world: LiveSimulationState<SubmissionStates>): boolean {
    return this.#stablePeriod.getStableSinceUs(world) !== undefined;
  }

  onEnd(world: LiveSimulationState<SubmissionStates>): void {
    for (const { id, request, inDoubtParticipants } of this.#transactions.values())
      if (inDoubtParticipants.size > 0)
        this.#report(
          'termination',
          `A participant was left in doubt: ${[...inDoubtParticipants].join(', ')} voted yes on ${id} and never got a decision`,
          request.op,
        );
    const { diskValueCount } = requireDefined(world.getState('server'), 'the running coordinator');
    if (diskValueCount > MAX_VALUES_ON_DISK)
      this.#report(
        'finished transactions are forgotten',
        `The log was not cleaned up: the coordinator ended with ${diskValueCount} values on disk, and the limit is ${MAX_VALUES_ON_DISK}`,
      );
  }

  #addTransaction(request: TraceEventOfKind<'invoke'>): void {
    const transaction: AuditedTransaction = {
      id: request.key,
      request,
      yesVoters: new Set(),
      inDoubtParticipants: new Set(),
      firstParticipantByOutcome: {},
      mayAbort: false,
    };
    this.#transactions.set(request.key, transaction);
    this.#transactionsByOp.set(request.op, transaction);
  }

  #checkAction(
    transaction: AuditedTransaction,
    participant: string,
    action: ParticipantAction,
    atUs: number,
  ): void {
    const { id, request, yesVoters, inDoubtParticipants, firstParticipantByOutcome } = transaction;
    if (action === 'vote yes') {
      yesVoters.add(participant);
      inDoubtParticipants.add(participant);
    } else if (action === 'inquire') {
      if (!this.#couldMissMessages)
        this.#report(
          'no needless blocking',
          `A participant was kept waiting: nothing failed, but ${participant} had to ask for the decision on ${id}`,
          request.op,
        );
    } else {
      const outcome = action === 'commit' ? 'committed' : 'aborted';
      if (action === 'vote no') transaction.mayAbort = true;
      inDoubtParticipants.delete(participant);
      firstParticipantByOutcome[outcome] ??= participant;
      this.#checkOutcome(transaction, outcome, participant, atUs);
    }
  }

  #checkResponse(
    { op, outcome, value, at }: TraceEventOfKind<'return'>,
    world: LiveSimulationState<SubmissionStates>,
  ): void {
    const transaction = getOrThrow(this.#transactionsByOp, op);
    if (outcome === 'unknown') {
      if (findNodeOwingReply(world, op))
        this.#report(
          'every transaction gets a response',
          `A client got no response: ${transaction.id} was still unanswered after ${RESPONSE_DEADLINE_MS} ms`,
          op,
        );
    } else if (value === 'committed' || value === 'aborted') {
      transaction.response = value;
      this.#checkOutcome(transaction, value, 'the client', at);
    } else
      this.#report(
        'responses are accurate',
        `A client got an invalid response: the response to ${transaction.id} was ${formatSubmissionValue(value)}, but it must be "committed" or "aborted"`,
        op,
      );
  }

  /** Checks an outcome that `recipient`, a participant or the client, has just learned. */
  #checkOutcome(
    transaction: AuditedTransaction,
    outcome: TransactionOutcome,
    recipient: string,
    atUs: number,
  ): void {
    const { id, request, yesVoters, firstParticipantByOutcome, response, mayAbort } = transaction;
    const missingVoters = PARTICIPANTS.filter((participant) => !yesVoters.has(participant));
    const contradictor =
      response && firstParticipantByOutcome[response === 'committed' ? 'aborted' : 'committed'];
    const waitedMs = (atUs - request.at) / US_PER_MS;
    const mayTimeOut = this.#couldMissMessages && waitedMs >= MIN_VOTE_TIMEOUT_MS;
    if (outcome === 'committed' && missingVoters.length > 0)
      this.#report(
        'commit requires all yes votes',
        `A transaction committed without every vote: ${recipient} was told that ${id} committed, but ${missingVoters.join(' and ')} had not voted yes`,
        request.op,
      );
    else if (firstParticipantByOutcome.committed && firstParticipantByOutcome.aborted)
      this.#report(
        'atomicity',
        `A transaction both committed and aborted: ${firstParticipantByOutcome.committed} was told to commit ${id}, and ${firstParticipantByOutcome.aborted} aborted it`,
        request.op,
      );
    else if (contradictor)
      this.#report(
        'responses are accurate',
        `A client got the wrong outcome: it was told that ${id} ${response}, but ${contradictor} did the opposite`,
        request.op,
      );
    else if (outcome === 'aborted' && !mayAbort && !mayTimeOut)
      this.#report(
        'no needless aborts',
        `A transaction aborted for no reason: ${recipient} was told after ${Math.floor(waitedMs)} ms that ${id} aborted, but nobody had voted no and no vote had been missing for ${MIN_VOTE_TIMEOUT_MS} ms`,
        request.op,
      );
  }
}
