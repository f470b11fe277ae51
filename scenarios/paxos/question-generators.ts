import type { NumericQuestionGenerator, QuestionGenerator } from '@quorum/sim';
import { getEventsOfKind, getTimeBeforeArrival } from '@quorum/sim';
import { formatUsAsMs } from '@quorum/util';
import { findEvents } from './event-data.ts';
import type { PaxosParams } from './params.ts';
import { findAdoptedProposal } from './presentation.ts';

/** Asks which value a proposer may propose once a quorum has promised. */
const adoptValue: QuestionGenerator<PaxosParams> = {
  id: 'paxos-adopt',
  topic: 'consensus',
  level: 3,
  preset: 'acceptor-crash',
  generate(run) {
    const adoption = findAdoptedProposal(run);
    const report = adoption?.promises.find((p) => p.vote?.command.id === adoption.value);
    const emptyPromise = adoption?.promises.find((p) => !p.vote);
    if (!adoption || !report?.vote || !emptyPromise) return undefined;
    const { ballot, value: otherValue, ownValue } = adoption;
    const earlierBallot = report.vote.ballot;
    return {
      until: adoption.at - 1,
      prompt: `${adoption.node} wants to propose ${ownValue} and has prepared ballot ${ballot}. ${report.from} promises and reports that it accepted ${otherValue} in ballot ${earlierBallot}. ${emptyPromise.from} promises and reports no accepted value. What does ${adoption.node} send in phase 2?`,
      choices: [
        {
          text: `Accept ${otherValue} with ballot ${ballot}`,
          isCorrect: true,
          explanation: `${otherValue} may already have been chosen by ${report.from} and an unreachable acceptor, so it is the only safe value to propose.`,
        },
        {
          text: `Accept ${ownValue} with ballot ${ballot}`,
          isCorrect: false,
          explanation: `That is allowed only if no acceptor in the quorum reports a value; ${otherValue} was already chosen, so this would choose a second value.`,
        },
        {
          text: `Accept ${otherValue} with ballot ${earlierBallot}`,
          isCorrect: false,
          explanation: `A proposer always uses its own ballot, and ${report.from} just promised to reject ballots below ${ballot}.`,
        },
        {
          text: 'Nothing until the third acceptor responds',
          isCorrect: false,
          explanation:
            'A quorum has already responded, and waiting for every acceptor would let a single crash block progress.',
        },
      ],
      explanation:
        'Phase 1 finds any value that *may* have been chosen, because any quorum that chose a value overlaps with this one. If even one acceptor reports a value, the proposer must adopt it. If several do, it adopts the one with the highest ballot.',
    };
  },
};

/** Asks what an acceptor does with an Accept that arrives after it promised a higher ballot. */
const lateAccept: QuestionGenerator<PaxosParams> = {
  id: 'paxos-late-accept',
  topic: 'consensus',
  level: 2,
  preset: 'dueling',
  generate(run, rng) {
    const refusals = findEvents(run, 'abandon ballot').filter(
      (n) => n.phase === 'accept' && n.promised !== null,
    );
    const preempted = refusals[Math.floor(rng() * Math.min(6, refusals.length))];
    const accept = findEvents(run, 'propose').find((n) => n.ballot === preempted?.ballot);
    if (!preempted || !accept) return undefined;
    const { ballot, promised: higherBallot } = preempted;
    const { value } = accept;
    return {
      until: getTimeBeforeArrival(run, accept.node, accept.at),
      prompt: `At ${formatUsAsMs(accept.at)}, ${accept.node} has a quorum of promises and sends Accept ${value} with ballot ${ballot}. A Prepare for ballot ${higherBallot} reaches the acceptors first. What happens to ballot ${ballot}?`,
      choices: [
        {
          text: `The acceptors reject it because they have promised ballot ${higherBallot}`,
          isCorrect: true,
          explanation: `Promising ballot ${higherBallot} means rejecting every lower ballot from then on.`,
        },
        {
          text: `The acceptors accept ${value} because they promised ballot ${ballot} first`,
          isCorrect: false,
          explanation: 'Only the highest promise counts, because honoring both could choose two values.',
        },
        {
          text: `The acceptors accept ${value} and tell the other proposer to adopt it`,
          isCorrect: false,
          explanation: `After promising ballot ${higherBallot}, they can no longer accept a lower ballot.`,
        },
        {
          text: `The acceptors queue it and accept it if ballot ${higherBallot} fails`,
          isCorrect: false,
          explanation: 'Acceptors do not queue proposals, so the proposer has to retry with a higher ballot.',
        },
      ],
      explanation:
        'A Prepare can preempt a ballot that is already in phase 2, so two proposers can keep preempting each other in a livelock. This never affects safety. To make progress, one proposer needs two uninterrupted round trips, which is why Paxos uses random backoff or a single leader.',
    };
  },
};

/** Asks what can be applied when a slot is chosen out of order. */
const applyOrder: QuestionGenerator<PaxosParams> = {
  id: 'paxos-apply-order',
  topic: 'consensus',
  level: 3,
  preset: 'multi',
  generate(run) {
    const [earlyChoice] = findEvents(run, 'choose out of order');
    if (!earlyChoice || earlyChoice.nextSlot < 2) return undefined;
    const { slot, nextSlot } = earlyChoice;
    const appliedSlots = `slots 1 to ${nextSlot - 1}`;
    return {
      until: earlyChoice.at,
      prompt: `${earlyChoice.node} is the leader. At ${formatUsAsMs(earlyChoice.at)}, a quorum has accepted slot ${slot} but not slot ${nextSlot}. Which slots can its state machine have applied?`,
      choices: [
        {
          text: `Only ${appliedSlots}`,
          isCorrect: true,
          explanation: `Slot ${slot} is chosen and cannot change, but it cannot be applied until slot ${nextSlot} is.`,
        },
        {
          text: `${appliedSlots.charAt(0).toUpperCase()}${appliedSlots.slice(1)}, and slot ${slot}`,
          isCorrect: false,
          explanation: `A replica that learns slot ${nextSlot} first would apply them in the opposite order, and the replicas would diverge.`,
        },
        {
          text: `${appliedSlots.charAt(0).toUpperCase()}${appliedSlots.slice(1)}, then slot ${slot} moved into slot ${nextSlot}`,
          isCorrect: false,
          explanation: 'A chosen value never moves, because the acceptors have stored it in that slot.',
        },
        {
          text: `None, because the gap means that slot ${nextSlot} has failed`,
          isCorrect: false,
          explanation: `Slot ${nextSlot} is just slower, and its Accepted messages are still in flight.`,
        },
      ],
      explanation:
        'Multi-Paxos decides each slot independently, so the log can have temporary gaps, but every replica applies it in order. Raft does not allow gaps, which makes recovery simpler but a lost message more costly.',
    };
  },
};

export const paxosQuestionGenerators: readonly QuestionGenerator<PaxosParams>[] = [
  adoptValue,
  lateAccept,
  applyOrder,
];

const timeToChoose: NumericQuestionGenerator<PaxosParams> = {
  id: 'paxos-time-to-choose',
  topic: 'consensus',
  level: 3,
  preset: 'basic',
  chooseSettings: (pick) => ({
    latency: `fixed:${pick(9, 11, 12, 14, 15, 18, 20)}`,
    fsync: `fixed:${pick(2, 3, 4, 5, 7)}`,
  }),
  generate(run) {
    const [latencyMs, fsyncMs] = [run.params.latency.mean, run.params.fsync.mean];
    const prepare = getEventsOfKind(run, 'send').find((e) => e.type === 'Prepare');
    const [success] = findEvents(run, 'succeed');
    return (
      prepare && {
        prompt: `In basic Paxos with a single proposer, the proposer sends Prepare. One-way latency is ${latencyMs} ms, and each durable write on an acceptor takes ${fsyncMs} ms. Ignore all other processing time. After how many ms does the proposer know that its value is chosen?`,
        answer: 4 * latencyMs + 2 * fsyncMs,
        unit: 'ms',
        measured: success && (success.at - prepare.at) / 1000,
        explanation: `It takes two round trips and two durable writes (the promise and the acceptance): 4 × ${latencyMs} + 2 × ${fsyncMs}. In Multi-Paxos, a stable leader runs the first phase only once.`,
      }
    );
  },
};

export const calculations = [timeToChoose];
