import type { QuestionGenerator, SimulationRun } from '@quorum/sim';
import { getEventsOfKind, getTimeBeforeArrival } from '@quorum/sim';
import { formatUsAsMs } from '@quorum/util';
import type { QuorumParams } from './params.ts';

/** Finds the last write and the writer's first read after it, each with its invocation and return events. */
function findWriteAndRead(run: SimulationRun<QuorumParams>) {
  const calls = getEventsOfKind(run, 'invoke');
  const returns = new Map(getEventsOfKind(run, 'return').map((e) => [e.op, e]));
  const write = calls.find((e) => e.f === 'write' && e.value === run.params.writes);
  const commit = write && returns.get(write.op);
  if (!write || commit?.outcome !== 'ok') return undefined;
  const read = calls.find((e) => e.f === 'read' && e.process === write.process && e.at >= commit.at);
  const result = read && returns.get(read.op);
  return read && result?.outcome === 'ok' ? { write, commit, read, result } : undefined;
}

const firstReplyQuestion: QuestionGenerator<QuorumParams> = {
  id: 'quorum-first-answer',
  topic: 'consistency',
  level: 2,
  preset: 'r1w1',
  generate(run) {
    const timeline = findWriteAndRead(run);
    if (!timeline) return undefined;
    const { read, result } = timeline;
    const delivered = new Map(getEventsOfKind(run, 'deliver').map((e) => [e.id, e.at]));
    const reply = getEventsOfKind(run, 'send').find(
      (e) => e.type === 'Reply' && e.at >= read.at && delivered.get(e.id) === result.at,
    );
    const writeMessage =
      reply && getEventsOfKind(run, 'send').find((e) => e.type === 'Write' && e.to === reply.from);
    const writeArrivedAt = writeMessage && delivered.get(writeMessage.id);
    if (!reply || writeArrivedAt === undefined) return undefined;
    const hasWrite = writeArrivedAt <= reply.at;
    return {
      until: reply.at,
      prompt: `A client is changing x from 0 to 1, and R=1. ${reply.from} is the first replica to respond to the read, at ${formatUsAsMs(reply.at)}. The write ${hasWrite ? `reached it at ${formatUsAsMs(writeArrivedAt)}` : 'has not reached it yet'}. What does the read return?`,
      choices: [
        {
          text: 'x=0',
          isCorrect: !hasWrite,
          explanation: hasWrite
            ? `${reply.from} already had the write when it responded.`
            : `With R=1, the read returns the first response, and ${reply.from} still had the old value.`,
        },
        {
          text: 'x=1',
          isCorrect: hasWrite,
          explanation: hasWrite
            ? `With R=1, the read returns the first response, and ${reply.from} had the write.`
            : `The write is committed, but ${reply.from} does not have it and the read does not wait for other replicas.`,
        },
        {
          text: 'Nothing until the replicas converge',
          isCorrect: false,
          explanation: 'A read waits for R responses, whether or not they match.',
        },
        {
          text: 'A conflict error',
          isCorrect: false,
          explanation:
            'It is normal for replicas to differ in a leaderless store. Timestamps determine which version is newer.',
        },
      ],
      explanation:
        'A write commits once W replicas have it, and the others receive it later. A read returns the newest of the first R responses. With R + W ≤ N, all of those responses can come from replicas that do not have the write yet.',
    };
  },
};

const smallestReadQuorumQuestion: QuestionGenerator<QuorumParams> = {
  id: 'quorum-smallest-r',
  topic: 'consistency',
  level: 2,
  preset: 'r1w1',
  generate(run, rng) {
    const timeline = findWriteAndRead(run);
    if (!timeline) return undefined;
    const { n } = run.params;
    const w = 1 + Math.floor(rng() * n);
    const needed = n - w + 1;
    return {
      until: timeline.commit.at,
      prompt: `In this run, N=${n} and the write committed after one acknowledgment. With W=${w}, what is the smallest read quorum that can never miss a committed write?`,
      choices: Array.from({ length: n }, (_, i) => i + 1).map((r) => ({
        text: `R=${r}`,
        isCorrect: r === needed,
        explanation:
          r < needed
            ? `Up to ${n - w} of the ${n} replicas may be missing the write, and a read quorum of ${r} could include only those.`
            : r > needed
              ? `This works, but R=${needed} is already enough, because ${needed} + ${w} > ${n}.`
              : `At most ${n - w} replica${n - w === 1 ? '' : 's'} can be missing the write, so any quorum of ${needed} includes one that has it.`,
      })),
      explanation:
        'R + W > N guarantees that every read quorum overlaps every write quorum. It does not protect against in-flight writes, sloppy quorums, or clock skew.',
    };
  },
};

const fastClockQuestion: QuestionGenerator<QuorumParams> = {
  id: 'quorum-fast-clock',
  topic: 'clocks',
  level: 4,
  preset: 'last-writer-wins-loss',
  generate(run) {
    const timeline = findWriteAndRead(run);
    const clock = getEventsOfKind(run, 'fault').find((e) => e.fault === 'clock');
    const earlier = getEventsOfKind(run, 'invoke').find((e) => e.f === 'write');
    if (!timeline || !earlier || clock?.fault !== 'clock') return undefined;
    const { write, commit, read, result } = timeline;
    const readValue = Number(result.value);
    const explainValue = (value: number) =>
      value === readValue
        ? `x=${value} has the later timestamp, because ${clock.nodes.join()}’s clock is ${clock.offsetMs} ms ahead.`
        : 'The winner is chosen by timestamp, not by which write happened last in real time.';
    return {
      until: getTimeBeforeArrival(run, read.process, read.at),
      prompt: `Versions are ordered by the writer’s clock, and ${clock.nodes.join()}’s clock is ${clock.offsetMs} ms ahead. In real time, ${earlier.process} wrote x=${earlier.value} at ${formatUsAsMs(earlier.at)}. At ${formatUsAsMs(write.at)}, ${write.process} wrote x=${write.value}, which ${run.params.w} replicas acknowledged at ${formatUsAsMs(commit.at)}. What does ${write.process} get when it reads at ${formatUsAsMs(read.at)}?`,
      choices: [
        { text: 'x=1', isCorrect: readValue === 1, explanation: explainValue(1) },
        { text: 'x=2', isCorrect: readValue === 2, explanation: explainValue(2) },
        {
          text: 'x=1 and x=2',
          isCorrect: false,
          explanation:
            'Keeping siblings requires version vectors to detect concurrent writes. Timestamps always pick a single winner.',
        },
        {
          text: 'A conflict error',
          isCorrect: false,
          explanation:
            'A replica acknowledges a write with an older timestamp and discards it, as if it had been overwritten immediately.',
        },
      ],
      explanation:
        'Under last write wins, the highest timestamp wins. A write from a client with a slower clock can be acknowledged by every replica and still be discarded, and no error is reported.',
    };
  },
};

const sloppyQuorumQuestion: QuestionGenerator<QuorumParams> = {
  id: 'quorum-stand-ins',
  topic: 'consistency',
  level: 3,
  preset: 'sloppy',
  generate(run) {
    const timeline = findWriteAndRead(run);
    const heal = getEventsOfKind(run, 'fault').find((e) => e.fault === 'heal');
    if (!timeline || !heal || heal.at > timeline.read.at) return undefined;
    const { n, r, w } = run.params;
    const hints = getEventsOfKind(run, 'send').filter((e) => e.type === 'Hint');
    const standIns = [...new Set(hints.map((e) => e.to))].sort().join(' and ');
    const isStale = timeline.result.value !== timeline.write.value;
    return {
      until: getTimeBeforeArrival(run, timeline.read.process, timeline.read.at),
      prompt: `With N=${n}, R=${r}, and W=${w}, ${timeline.write.process} was partitioned from all the replicas, so the fallback nodes ${standIns} acknowledged its write. The partition has healed, and the fallback nodes have ${isStale ? 'not contacted the replicas yet' : 'since contacted the replicas'}. ${timeline.write.process} now reads from n1 through n${n}. What does the read return?`,
      choices: [
        {
          text: 'The old value',
          isCorrect: isStale,
          explanation: isStale
            ? 'Hinted handoff has not run yet, so the read quorum and the write quorum have no node in common.'
            : 'Hinted handoff had already delivered the write.',
        },
        {
          text: 'The new value',
          isCorrect: !isStale,
          explanation: isStale
            ? `R + W > N only guarantees overlap among the same ${n} nodes, and ${standIns} are not among them.`
            : 'Hinted handoff delivered the write before the read.',
        },
        {
          text: 'A conflict error',
          isCorrect: false,
          explanation:
            'A sloppy quorum counts acknowledgments from fallback nodes, so the write succeeded and there is no error.',
        },
      ],
      explanation:
        'A sloppy quorum keeps writes available but gives up quorum overlap. Until hinted handoff completes, a read from the home replicas can miss an acknowledged write, even the client’s own.',
    };
  },
};

export const quorumQuestionGenerators: readonly QuestionGenerator<QuorumParams>[] = [
  firstReplyQuestion,
  smallestReadQuorumQuestion,
  fastClockQuestion,
  sloppyQuorumQuestion,
];
