import type { QuestionGenerator } from '@quorum/sim';
import { getCompletedOperations, getFaultEvents, pickRandom } from '@quorum/sim';
import { formatUsAsMs } from '@quorum/util';
import { findEvents } from './event-data.ts';
import type { ReplicationGroupParams } from './params.ts';
import { findLeaderFailoverPeriod } from './presentation.ts';

/** Asks what an eventually consistent and a strongly consistent read return just after a write. */
const readConsistencyQuestion: QuestionGenerator<ReplicationGroupParams> = {
  id: 'dynamodb-strong-or-eventual',
  topic: 'aws',
  level: 2,
  preset: 'eventual-vs-strong-read',
  generate(run, rng) {
    const succeeded = getCompletedOperations(run).filter(({ end }) => end.outcome === 'ok');
    const puts = succeeded.filter(({ call }) => call.f === 'put');
    const candidates = succeeded.flatMap((read) => {
      if (read.call.f !== 'read' || read.end.value === null) return [];
      // A strong read may or may not see a concurrent write. Skip such reads so that the question has only
      // one right answer.
      if (puts.some((put) => put.call.at < read.end.at && put.end.at > read.call.at)) return [];
      const newest = puts.findLast((put) => put.end.at < read.call.at);
      return newest && newest.call.value !== read.end.value ? [{ read, newest }] : [];
    });
    const candidate = pickRandom(candidates, rng);
    if (!candidate) return undefined;
    const staleValue = `x=${candidate.read.end.value}`;
    const latestValue = `x=${candidate.newest.call.value}`;
    return {
      until: candidate.read.call.at,
      prompt: `${candidate.newest.call.process}’s write of ${latestValue} was acknowledged at ${formatUsAsMs(candidate.newest.end.at)}. At ${formatUsAsMs(candidate.read.call.at)}, ${candidate.read.call.process} reads x without ConsistentRead, and the request reaches a replica that still has ${staleValue}. What does the read return, and what would it return with ConsistentRead=true?`,
      choices: [
        {
          text: `${staleValue}; a strong read returns ${latestValue}`,
          isCorrect: true,
          explanation:
            'Any replica can serve an eventually consistent read from its local state. A strongly consistent read goes to the leader.',
        },
        {
          text: `${latestValue}; a strong read returns ${latestValue}`,
          isCorrect: false,
          explanation:
            'A write is acknowledged once two of the three replicas have logged it. They may not all have applied it yet.',
        },
        {
          text: `${staleValue}; a strong read returns ${staleValue}`,
          isCorrect: false,
          explanation:
            'Only the leader serves strongly consistent reads, and it has every acknowledged write.',
        },
        {
          text: `${latestValue}; a strong read waits for all three replicas`,
          isCorrect: false,
          explanation: 'Neither writes nor strongly consistent reads wait for the third replica.',
        },
      ],
      explanation: `The replica finds out about the commit in the leader’s next message, and it returns ${staleValue} until then. A strongly consistent read costs twice as much and requires an available leader.`,
    };
  },
};

/** Asks when a new leader may start to serve requests. */
const leaseFailoverQuestion: QuestionGenerator<ReplicationGroupParams> = {
  id: 'dynamodb-lease',
  topic: 'aws',
  level: 4,
  preset: 'leader-partitioned',
  generate(run) {
    const failover = findLeaderFailoverPeriod(run);
    const elected =
      failover &&
      findEvents(run, 'elected').find((note) => note.at > failover.from && note.node === failover.node);
    const heal = getFaultEvents(run, 'heal')[0];
    if (!failover || !elected || !heal || failover.leaseWaitMs < 5) return undefined;
    return {
      until: elected.at - 1,
      prompt: `A network partition isolates the leader, az1, at ${formatUsAsMs(failover.from)}. ${failover.node} wins two of the three votes at ${formatUsAsMs(elected.at)}. When can it serve its first write?`,
      choices: [
        {
          text: `At ${formatUsAsMs(failover.to)}, when az1’s lease expires`,
          isCorrect: true,
          explanation: `az1 can serve strongly consistent reads until its lease expires, so ${failover.node} waited ${failover.leaseWaitMs} ms.`,
        },
        {
          text: `At ${formatUsAsMs(elected.at)}, when it has a quorum`,
          isCorrect: false,
          explanation:
            'az1 would still hold its lease, so it could serve a strongly consistent read that misses the new write.',
        },
        {
          text: `At ${formatUsAsMs(heal.at)}, when the partition heals and az1 steps down`,
          isCorrect: false,
          explanation: 'A lease expires on its own, so the new leader does not need to hear from az1.',
        },
        {
          text: 'Only after an operator confirms that az1 is fenced off',
          isCorrect: false,
          explanation: 'Waiting for the lease to expire is enough, whether or not az1 is still running.',
        },
      ],
      explanation:
        'A lease lets the leader serve strongly consistent reads without contacting a quorum. The trade-off is a slower failover. Leases require clocks to run at nearly the same rate, but not to show the same time.',
    };
  },
};

export const replicaQuestionGenerators: readonly QuestionGenerator<ReplicationGroupParams>[] = [
  readConsistencyQuestion,
  leaseFailoverQuestion,
];
