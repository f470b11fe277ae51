import type { QuestionGenerator, SimulationRun, TraceEventOfKind } from '@quorum/sim';
import { getFaultEvents, getTimeBeforeArrival } from '@quorum/sim';
import { formatUsAsMs } from '@quorum/util';
import { findEvents } from './event-data.ts';
import type { LockParams } from './params.ts';
import { findLongestHoldOverlap, listLockHoldIntervals } from './presentation.ts';

/** Finds the write that a paused client sends when it resumes. */
const findLateWrite = (run: SimulationRun<LockParams>) => {
  const overlap = findLongestHoldOverlap(run);
  const resume = getFaultEvents(run, 'resume')[0];
  if (!overlap || !resume) return undefined;
  const write = findEvents(run, 'write late').find((n) => n.node === overlap.first.node && n.at >= resume.at);
  return write && { overlap, write, until: getTimeBeforeArrival(run, write.node, write.at) };
};

const lateWriteFenced: QuestionGenerator<LockParams> = {
  id: 'lock-late-write',
  topic: 'clocks',
  level: 2,
  preset: 'fencing-token',
  generate(run) {
    const late = findLateWrite(run);
    const [fenced] = findEvents(run, 'fence');
    if (!late || !fenced) return undefined;
    const { first, second } = late.overlap;
    return {
      until: late.until,
      prompt: `${first.node} resumes from a pause at ${formatUsAsMs(late.write.at)} and sends its write with token ${late.write.token}. In the meantime, ${second.node} has acquired the lock and accessed storage, which checks fencing tokens. What happens to the write?`,
      choices: [
        {
          text: `Storage rejects it because it has already seen token ${fenced.highestToken}`,
          isCorrect: true,
          explanation:
            'Every request carries a fencing token, and storage compares it with the highest one it has seen.',
        },
        {
          text: `The lock server blocks it because ${first.node}’s lease has expired`,
          isCorrect: false,
          explanation: 'The write goes directly to storage and never passes through the lock server.',
        },
        {
          text: `${first.node} cancels it because it checks its lease first`,
          isCorrect: false,
          explanation:
            'It checked before the pause, and there is always a gap between the check and the write.',
        },
        {
          text: `Storage accepts it because ${first.node} has a token for the lock`,
          isCorrect: false,
          explanation: 'That would happen without fencing, but this storage service rejects stale tokens.',
        },
      ],
      explanation:
        'A lock service can grant leases, but it cannot stop a paused client from acting after it resumes. The protected resource has to enforce safety itself by rejecting requests with stale fencing tokens.',
    };
  },
};

const lostUpdate: QuestionGenerator<LockParams> = {
  id: 'lock-lost-update',
  topic: 'clocks',
  level: 3,
  preset: 'lease-expired-in-pause',
  generate(run) {
    const late = findLateWrite(run);
    if (!late) return undefined;
    const { first } = late.overlap;
    const reads = run.events.filter(
      (e): e is TraceEventOfKind<'send'> => e.kind === 'send' && e.type === 'Value' && e.to === first.node,
    );
    const read = reads.filter((e) => e.at < late.write.at).at(-1);
    const currentValue = run.events.filter(
      (e) => e.kind === 'send' && e.type === 'Written' && e.at <= late.until,
    ).length;
    if (!read) return undefined;
    const readValue = late.write.readValue;
    if (currentValue <= readValue + 1) return undefined;
    return {
      until: late.until,
      prompt: `${first.node} read the value ${readValue} at ${formatUsAsMs(read.at)} and added 1. While it was paused, the stored value changed to ${currentValue}. It now sends its write, and storage does not check fencing tokens. What is the value after the write?`,
      choices: [
        {
          text: String(readValue + 1),
          isCorrect: true,
          explanation: `It writes the result it computed from ${readValue}, so ${currentValue - readValue} update${currentValue - readValue > 1 ? 's are' : ' is'} silently lost.`,
        },
        {
          text: String(currentValue + 1),
          isCorrect: false,
          explanation: 'The client did the addition before the pause, using the old value.',
        },
        {
          text: String(currentValue),
          isCorrect: false,
          explanation: 'That would require a fencing token check or a conditional write.',
        },
      ],
      explanation:
        'A read-modify-write under a lock is safe only if the client still holds the lock when the write arrives. Fencing tokens and conditional writes let storage enforce that instead of trusting the client.',
    };
  },
};

const partitionedHolder: QuestionGenerator<LockParams> = {
  id: 'lock-cut-off-holder',
  topic: 'clocks',
  level: 3,
  preset: 'majority',
  generate(run) {
    const partition = getFaultEvents(run, 'partition')[0];
    const heal = getFaultEvents(run, 'heal')[0];
    if (!partition || !heal) return undefined;
    const holding = listLockHoldIntervals(run).find(
      (h) => h.startUs < partition.at && h.endUs > partition.at,
    );
    const next = holding && listLockHoldIntervals(run).find((h) => h.startUs > holding.endUs);
    const stopped =
      holding && findEvents(run, 'lease expired', 'skip write').find((n) => n.at === holding.endUs);
    if (!holding || !next || !stopped || next.node === holding.node || next.startUs >= heal.at)
      return undefined;
    return {
      until: partition.at + 20_000,
      prompt: `At ${formatUsAsMs(partition.at)}, ${holding.node} holds the lock when a network partition separates it and the old leader from the majority of the lock servers. It can still reach storage. How long can it safely keep writing?`,
      choices: [
        {
          text: 'Until its lease expires according to its own clock',
          isCorrect: true,
          explanation: `It stops at ${formatUsAsMs(holding.endUs)}, and the majority does not grant the lock to ${next.node} until ${formatUsAsMs(next.startUs)}.`,
        },
        {
          text: 'For as long as the old leader keeps renewing its lease',
          isCorrect: false,
          explanation: 'In this lock service, a renewal needs a majority, which the old leader cannot reach.',
        },
        {
          text: 'Until the partition heals and the lock is revoked',
          isCorrect: false,
          explanation: 'Another client will have acquired the lock long before then.',
        },
        {
          text: 'Not at all, because the partition voids its lease',
          isCorrect: false,
          explanation: 'It cannot detect a partition instantly, and its lease stays valid until it expires.',
        },
      ],
      explanation:
        'Both sides can work out when a lease expires without communicating. The holder starts its timer when it sends the request and subtracts a margin for clock drift. The service times it from when the request arrived, so the holder always stops first.',
    };
  },
};

export const lockQuestionGenerators = [lateWriteFenced, lostUpdate, partitionedHolder];
