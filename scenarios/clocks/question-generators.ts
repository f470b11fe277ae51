import type { QuestionGenerator, SimulationRun, TraceEventOfKind } from '@quorum/sim';
import { pickRandom } from '@quorum/sim';
import { getElementOrThrow, getOrThrow, requireDefined } from '@quorum/util';
import { matchEvent } from './event-data.ts';
import { type CausalEvent, HappensBeforeOracle, WallClockReconstructor } from './oracle.ts';
import type { ClocksParams } from './params.ts';
import { RECEIVE_EVENT_LABEL } from './process.ts';
import { CLOCK_ALGORITHMS, type ClockTimestamp, formatClockTimestamp } from './timestamps.ts';

interface ReceiveEvent extends CausalEvent {
  /** The receiver's timestamp just before the message arrived. */
  readonly localStamp: ClockTimestamp;
  readonly remoteStamp: ClockTimestamp;
}

/** Returns all process events of a run, and the receive events with the timestamps that they merged. */
function collectEvents(run: SimulationRun<ClocksParams>): { all: CausalEvent[]; received: ReceiveEvent[] } {
  const oracle = new HappensBeforeOracle();
  const all: CausalEvent[] = [];
  const received: ReceiveEvent[] = [];
  const inFlight = new Map<number, TraceEventOfKind<'send'>>();
  let delivered: TraceEventOfKind<'send'> | undefined;
  for (const event of run.events) {
    if (event.kind === 'send') inFlight.set(event.id, event);
    if (event.kind === 'deliver') delivered = inFlight.get(event.id);
    const causalEvent = oracle.observe(event);
    if (!causalEvent) continue;
    all.push(causalEvent);
    const previous = oracle.history.get(causalEvent.node)?.[causalEvent.positionOnNode - 2];
    if (causalEvent.kind === RECEIVE_EVENT_LABEL && delivered?.to === causalEvent.node && previous)
      received.push({
        ...causalEvent,
        localStamp: previous.stamp,
        remoteStamp: requireDefined(matchEvent(delivered, 'timestamp'), 'the timestamp of a message').stamp,
      });
  }
  return { all, received };
}

interface AnswerChoice {
  readonly text: string;
  readonly isCorrect: boolean;
  readonly explanation: string;
}

/**
 * Removes duplicate choices, keeping the first, and sorts them so that the order does not reveal the answer.
 */
function normalizeChoices(list: readonly AnswerChoice[]): readonly AnswerChoice[] {
  const unique = list.filter((c, i) => list.findIndex((d) => d.text === c.text) === i);
  return unique.toSorted((a, b) => (a.text < b.text ? -1 : 1));
}

const lamportReceiveQuestion: QuestionGenerator<ClocksParams> = {
  id: 'clocks-lamport-receipt',
  topic: 'clocks',
  level: 2,
  preset: 'lamport',
  generate(run, rng) {
    const receipt = pickRandom(
      collectEvents(run).received.filter(
        (r) => r.localStamp[0] > 1 && r.remoteStamp[0] > r.localStamp[0] + 1,
      ),
      rng,
    );
    if (!receipt) return undefined;
    const localStamp = receipt.localStamp[0];
    const remoteStamp = receipt.remoteStamp[0];
    return {
      until: receipt.atUs - 1,
      prompt: `A process’s Lamport clock is ${localStamp} when a message with timestamp ${remoteStamp} arrives. What timestamp does the receive event get?`,
      choices: normalizeChoices([
        {
          text: `${remoteStamp + 1}`,
          isCorrect: true,
          explanation: `Taking max(${localStamp}, ${remoteStamp}) + 1 orders the receive after both earlier events.`,
        },
        {
          text: `${localStamp + 1}`,
          isCorrect: false,
          explanation: 'The receive must have a higher timestamp than the send that caused it.',
        },
        {
          text: `${remoteStamp}`,
          isCorrect: false,
          explanation: 'The receive is a separate event, so it cannot share a timestamp with its cause.',
        },
        {
          text: `${localStamp + remoteStamp}`,
          isCorrect: false,
          explanation: 'A Lamport clock takes the maximum of the two counters, not their sum.',
        },
      ]),
      explanation:
        'On receiving a message, a process sets its counter to max(local, received) + 1. This ensures that if a happened before b, then a has a lower timestamp (Lamport 1978).',
    };
  },
};

const concurrentEventQuestion: QuestionGenerator<ClocksParams> = {
  id: 'clocks-vector-concurrent',
  topic: 'clocks',
  level: 3,
  preset: 'vector',
  generate(run, rng) {
    const { all } = collectEvents(run);
    const happensBefore = (a: CausalEvent, b: CausalEvent) =>
      a !== b && (b.causalPast.get(a.node) ?? 0) >= a.positionOnNode;
    const candidates = all.flatMap((b) => {
      const concurrent = all.filter((a) => a !== b && !happensBefore(a, b) && !happensBefore(b, a));
      const related = all.filter((a) => a.node !== b.node && (happensBefore(a, b) || happensBefore(b, a)));
      return concurrent.length > 0 && related.length >= 3 ? [{ b, concurrent, related }] : [];
    });
    const candidate = pickRandom(candidates.slice(0, -1), rng);
    if (!candidate) return undefined;
    const { b } = candidate;
    const right = requireDefined(pickRandom(candidate.concurrent, rng), 'a concurrent event');
    const wrong = [
      getElementOrThrow(candidate.related, 0),
      getElementOrThrow(candidate.related, candidate.related.length >> 1),
      getElementOrThrow(candidate.related, -1),
    ];
    const lastEventAt = Math.max(...[b, right, ...wrong].map((event) => event.atUs));
    if (lastEventAt >= run.durationUs) return undefined;
    return {
      until: lastEventAt,
      prompt: `In a system with vector clocks, an event has the timestamp ${b.text}. Which of these belongs to a concurrent event?`,
      choices: normalizeChoices([
        {
          text: right.text,
          isCorrect: true,
          explanation:
            'Each timestamp is ahead in at least one entry, so neither event happened before the other.',
        },
        ...wrong.map((event) => ({
          text: event.text,
          isCorrect: false,
          explanation: happensBefore(event, b)
            ? `It is less than or equal in every entry, so it happened before ${b.text}.`
            : `It is greater than or equal in every entry, so it happened after ${b.text}.`,
        })),
      ]),
      explanation:
        'Compare the vectors entry by entry. If a is never ahead and is behind in at least one entry, a happened before b. If each is ahead somewhere, they are concurrent. A Lamport clock cannot tell these two cases apart.',
    };
  },
};

const hybridReceiveQuestion: QuestionGenerator<ClocksParams> = {
  id: 'clocks-hybrid-receipt',
  topic: 'clocks',
  level: 4,
  preset: 'hybrid',
  generate(run, rng) {
    const clocks = new WallClockReconstructor(run.actors.map((a) => a.id));
    const wallClockMsByTime = new Map<CausalEvent['atUs'], number>();
    const { received } = collectEvents(run);
    for (const event of [...run.events]) {
      if (event.kind === 'fault') clocks.observe(event.at, event);
      for (const r of received)
        if (r.atUs === event.at)
          wallClockMsByTime.set(r.atUs, Math.floor(clocks.read(r.node, r.atUs) / 1000));
    }
    const receipt = pickRandom(
      received.filter((r) => getElementOrThrow(r.stamp, 1) > 0),
      rng,
    );
    if (!receipt) return undefined;
    const physicalTimeMs = getOrThrow(wallClockMsByTime, receipt.atUs);
    const local = { physicalTimeMs, nodeIndex: 0 };
    const formatHybrid = (stamp: ClockTimestamp) => formatClockTimestamp(stamp, 'hybrid');
    const [l = 0, c = 0] = receipt.stamp;
    if (
      formatHybrid(CLOCK_ALGORITHMS.hybrid.receive(receipt.localStamp, receipt.remoteStamp, local)) !==
      formatHybrid(receipt.stamp)
    )
      return undefined;
    return {
      until: receipt.atUs - 1,
      prompt: `A process uses a hybrid logical clock, and its last timestamp is ${formatHybrid(receipt.localStamp)}, written as l.c (time, then counter). Its wall clock reads ${physicalTimeMs} when a message with timestamp ${formatHybrid(receipt.remoteStamp)} arrives. What timestamp does the receive event get?`,
      choices: normalizeChoices([
        {
          text: formatHybrid([l, c]),
          isCorrect: true,
          explanation: `l is the maximum of ${receipt.localStamp[0]}, ${receipt.remoteStamp[0]} and ${physicalTimeMs}, and c continues from the timestamp that had that l.`,
        },
        {
          text: formatHybrid([l, 0]),
          isCorrect: false,
          explanation: 'The counter resets to 0 only when l advances to the wall clock time.',
        },
        {
          text: formatHybrid([l + 1, 0]),
          isCorrect: false,
          explanation: 'l is never incremented, because it would drift ahead of every wall clock.',
        },
        {
          text: formatHybrid([physicalTimeMs, 0]),
          isCorrect: false,
          explanation: 'The wall clock is behind l, so using it would order the effect before its cause.',
        },
        {
          text: formatHybrid([
            l,
            getElementOrThrow(receipt.localStamp, 1) + getElementOrThrow(receipt.remoteStamp, 1) + 2,
          ]),
          isCorrect: false,
          explanation: 'The two counters are never added together.',
        },
      ]),
      explanation:
        'The new l is the maximum of the local l, the message’s l and the wall clock. If it matches both timestamps, c is the larger counter plus 1. If it matches one, c is that counter plus 1. Otherwise, c resets to 0 (Kulkarni et al. 2014).',
    };
  },
};

export const clocksQuestionGenerators: readonly QuestionGenerator<ClocksParams>[] = [
  lamportReceiveQuestion,
  concurrentEventQuestion,
  hybridReceiveQuestion,
];
