/** The checks on the logs of the Kafka workload. Offsets may have gaps, and a poll may lag behind. */

import { getElementOrThrow } from '@quorum/util';
import {
  createFailedFinalReadViolation,
  createWorkloadViolation,
  defineLivenessCheck,
  defineSafetyCheck,
  findFirstWorkloadViolation,
  type WorkloadCall,
  type WorkloadCheck,
  type WorkloadViolation,
} from '../workload.ts';

/** A response's claim that a message is stored at an offset. */
interface ObservedLogEntry {
  readonly call: WorkloadCall;
  readonly msg: number;
  readonly offset: number;
}

/**
 * The responses that clients received for one key, in order. `isFinal` marks requests made after the recovery
 * period.
 */
export interface KafkaLogHistory {
  readonly key: string;
  readonly sends: { call: WorkloadCall; msg: number; offset: number | undefined }[];
  readonly polls: { call: WorkloadCall; fromOffset: number; entries: ObservedLogEntry[]; isFinal: boolean }[];
  readonly commits: { call: WorkloadCall; offset: number }[];
  readonly offsetListings: { call: WorkloadCall; offset: number | undefined; isFinal: boolean }[];
  /** The number of nodes on which the final polls stopped before the end of the log, because a request failed. */
  unfinishedFinalReads: number;
}

export function createKafkaLogChecks(
  logs: ReadonlyMap<string, KafkaLogHistory>,
  unanswered: readonly WorkloadCall[],
): Record<string, WorkloadCheck> {
  const checkEachLog = (find: (log: KafkaLogHistory) => WorkloadViolation | undefined) => () => {
    return findFirstWorkloadViolation(logs.values(), (log) => {
      const result = find(log);
      return result && { ...result, detail: `Log ${log.key}: ${result.detail}` };
    });
  };
  return {
    'no-creation': defineSafetyCheck(
      'Polls return only messages that were sent to that log.',
      checkEachLog(findFabricatedMessage),
    ),
    'unique-offsets': defineSafetyCheck(
      'Each offset has exactly one message, and each message has exactly one offset.',
      checkEachLog(findOffsetConflict),
    ),
    'monotonic-offsets': defineSafetyCheck(
      "Offsets increase within a poll and across each client's sends.",
      checkEachLog(findDecreasingOffset),
    ),
    'no-skips': defineSafetyCheck('A poll never skips a message.', checkEachLog(findSkippedMessage)),
    'final-reads': defineLivenessCheck(
      'Every node serves polls and lists offsets at the end of the run.',
      () => findFirstWorkloadViolation(unanswered, createFailedFinalReadViolation),
    ),
    'no-lost-writes': defineLivenessCheck(
      'No acknowledged message is missing from a log that was read to its end.',
      checkEachLog(findLostWrite),
    ),
    'committed-offsets': defineLivenessCheck(
      'A listed offset is never ahead of the committed offset, and it eventually catches up.',
      checkEachLog(findBadCommittedOffset),
    ),
  };
}

const listAcknowledged = ({ sends }: KafkaLogHistory) =>
  sends.filter((send): send is ObservedLogEntry => send.offset !== undefined);
const listPolled = (polls: KafkaLogHistory['polls']) => polls.flatMap(({ entries }) => entries);
const listObserved = (log: KafkaLogHistory) => [...listAcknowledged(log), ...listPolled(log.polls)];

const findFabricatedMessage = ({ polls, sends }: KafkaLogHistory) =>
  findFirstWorkloadViolation(listPolled(polls), ({ call, msg }) => {
    const sent = sends.find((send) => send.msg === msg)?.call;
    if (!sent)
      return createWorkloadViolation(
        `${call.process} polled ${msg}, which was never sent to this log.`,
        call,
      );
    return (
      sent.outcome === 'fail' &&
      createWorkloadViolation(
        `${call.process} polled ${msg}, which had been rejected with a definite error.`,
        sent,
        call,
      )
    );
  });

function findOffsetConflict(log: KafkaLogHistory): WorkloadViolation | undefined {
  const entries = listObserved(log);
  const describeEntry = ({ call, msg, offset }: ObservedLogEntry) =>
    `${call.process} saw ${msg} at offset ${offset}`;
  return findFirstWorkloadViolation(entries, (entry) => {
    const other = entries.find(({ msg, offset }) => (msg === entry.msg) !== (offset === entry.offset));
    return (
      other &&
      createWorkloadViolation(`${describeEntry(entry)}; ${describeEntry(other)}.`, entry.call, other.call)
    );
  });
}

function findDecreasingOffset(log: KafkaLogHistory): WorkloadViolation | undefined {
  const lastSendByClient = new Map<string, ObservedLogEntry>();
  return (
    findFirstWorkloadViolation(log.polls, ({ call, fromOffset, entries }) => {
      const i = entries.findIndex(({ offset }, i) => offset <= (entries[i - 1]?.offset ?? fromOffset - 1));
      const after = i > 0 ? ` after ${getElementOrThrow(entries, i - 1).offset}` : '';
      return (
        i >= 0 &&
        createWorkloadViolation(
          `${call.process} polled from offset ${fromOffset} and got offset ${getElementOrThrow(entries, i).offset}${after}.`,
          call,
        )
      );
    }) ??
    findFirstWorkloadViolation(listAcknowledged(log), (send) => {
      const { call, offset } = send;
      const earlier = lastSendByClient.get(call.process);
      lastSendByClient.set(call.process, send);
      return (
        earlier &&
        earlier.offset >= offset &&
        createWorkloadViolation(
          `${call.process} got offset ${offset} after offset ${earlier.offset}.`,
          earlier.call,
          call,
        )
      );
    })
  );
}

function findSkippedMessage(log: KafkaLogHistory): WorkloadViolation | undefined {
  const all = listObserved(log);
  return findFirstWorkloadViolation(log.polls, ({ call, fromOffset, entries }) => {
    const offsets = new Set(entries.map(({ offset }) => offset));
    const to = entries.at(-1)?.offset ?? fromOffset;
    const missed = all.find(({ offset }) => offset >= fromOffset && offset < to && !offsets.has(offset));
    return (
      missed &&
      createWorkloadViolation(
        `${call.process} polled offsets ${fromOffset} through ${to}, but the response skipped message ${missed.msg} at offset ${missed.offset}.`,
        missed.call,
        call,
      )
    );
  });
}

function findLostWrite(log: KafkaLogHistory): WorkloadViolation | undefined {
  // A message that the final polls never reached may still be there.
  if (log.unfinishedFinalReads > 0) return undefined;
  const finalPolls = log.polls.filter((poll) => poll.isFinal);
  const retained = new Set(listPolled(finalPolls).map(({ msg }) => msg));
  const missing = listAcknowledged(log).find(({ msg }) => !retained.has(msg));
  return (
    missing &&
    createWorkloadViolation(
      `${missing.call.node} acknowledged ${missing.msg} at offset ${missing.offset}, but no node returned it at the end of the run.`,
      missing.call,
      getElementOrThrow(finalPolls, -1).call,
    )
  );
}

function findBadCommittedOffset({ commits, offsetListings }: KafkaLogHistory): WorkloadViolation | undefined {
  const lastAcknowledged = commits.findLast(({ call }) => call.reply);
  // A commit that was never answered may take effect after a later one.
  const floor =
    lastAcknowledged &&
    commits.find((commit) => commit === lastAcknowledged || commit.call.outcome === 'unknown');
  return findFirstWorkloadViolation(offsetListings, ({ call, offset, isFinal }) => {
    const listed = `${call.node} listed ${offset === undefined ? 'no offset' : `offset ${offset}`}`;
    const ceiling = commits.findLast((commit) => commit.call.invoke < call.return)?.offset;
    // The protocol allows a committed offset to mean either the last message processed or the next one to
    // process.
    if ((offset ?? 0) > (ceiling ?? -1) + 1)
      return createWorkloadViolation(
        `${listed} when ${ceiling === undefined ? 'no offset' : `only offset ${ceiling}`} had been committed.`,
        call,
      );
    return (
      isFinal &&
      floor &&
      (offset ?? 0) < floor.offset &&
      createWorkloadViolation(
        `${listed} at the end of the run, but ${lastAcknowledged.call.process} had committed offset ${lastAcknowledged.offset}.`,
        lastAcknowledged.call,
        call,
      )
    );
  });
}
