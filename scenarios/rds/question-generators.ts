import type { QuestionGenerator, SimulationRun, TraceEventOfKind } from '@quorum/sim';
import { getCompletedOperations, getFaultEvents } from '@quorum/sim';
import { formatUsAsSeconds } from '@quorum/util';
import { sumBy } from 'es-toolkit/math';
import { findEvents, matchEvent } from './event-data.ts';
import { getReplicaLagAt, listLongestOutagePerApp } from './headline.ts';
import type { RdsMetrics } from './metrics.ts';
import type { RdsParams } from './params.ts';

/** These generators build quiz questions from the trace of a run. */

/** Returns the time and size of each commit group acknowledged to the application up to `until` (µs). */
function listAcknowledgedGroups(run: SimulationRun<RdsParams>, until: number): { at: number; n: number }[] {
  const pendingGroups = new Map<number, number>();
  const groups: { at: number; n: number }[] = [];
  const sends = run.events.filter(
    (event): event is TraceEventOfKind<'send'> => event.kind === 'send' && event.at <= until,
  );
  for (const event of sends) {
    const request = matchEvent(event, 'send commits');
    if (request) pendingGroups.set(event.at, request.count);
    else if (event.type === 'Done' && event.to.startsWith('app')) {
      const first = [...pendingGroups][0];
      if (!first) continue;
      pendingGroups.delete(first[0]);
      groups.push({ at: event.at, n: first[1] });
    }
  }
  return groups;
}

/** Asks how many commits a synchronous standby can miss. */
const standbyDataLossQuestion: QuestionGenerator<RdsParams, RdsMetrics> = {
  id: 'rds-standby-misses',
  topic: 'aws',
  level: 2,
  preset: 'multi-az-failover',
  generate(run) {
    const crash = getFaultEvents(run, 'crash')[0];
    const [open] = findEvents(run, 'accept writes');
    if (!crash || !open || run.metrics.lost_commits !== 0) return undefined;
    const groups = listAcknowledgedGroups(run, crash.at);
    const total = sumBy(groups, (g) => g.n);
    const last = groups.at(-1)?.n ?? 0;
    const recent = sumBy(
      groups.filter((g) => g.at > crash.at - run.params.heartbeat * 1000),
      (g) => g.n,
    );
    if (new Set([0, total, last, recent]).size < 4) return undefined;
    return {
      until: crash.at + 4_000_000,
      prompt: `db1, the primary of a Multi-AZ DB instance, fails at ${formatUsAsSeconds(crash.at, 0)} after acknowledging ${total} commits. How many of those commits are missing on the standby, db2?`,
      choices: [
        {
          text: 'None of them, even the most recent',
          isCorrect: true,
          explanation:
            'Replication is synchronous, so a commit is acknowledged only after the standby has written it to disk.',
        },
        {
          text: `The last ${last}, which were still in flight`,
          isCorrect: false,
          explanation:
            'In-flight commits had not been acknowledged. Every acknowledged commit is already on the standby.',
        },
        {
          text: `About ${recent}, those since the last heartbeat`,
          isCorrect: false,
          explanation: 'Heartbeats are used for failure detection. They have no effect on replication.',
        },
        {
          text: `All ${total}, because the standby restores a snapshot`,
          isCorrect: false,
          explanation:
            'The standby is a live replica. Restoring from a snapshot applies to a Single-AZ instance.',
        },
      ],
      explanation: `${open.node} starts accepting writes after ${formatUsAsSeconds(open.at - crash.at, 0)} and has every acknowledged commit. However, the application does not know the outcome of requests that got no response.`,
    };
  },
};

/** Asks how many commits are lost when an asynchronous replica is promoted. */
const replicaDataLossQuestion: QuestionGenerator<RdsParams, RdsMetrics> = {
  id: 'rds-promoted-without',
  topic: 'aws',
  level: 3,
  preset: 'promote-replica-loss',
  generate(run) {
    const crash = getFaultEvents(run, 'crash')[0];
    const lost = run.metrics.lost_commits;
    const outage = listLongestOutagePerApp(run)[0];
    if (!crash || !outage || lost < 50) return undefined;
    const lag = Math.round(getReplicaLagAt(run, crash.at));
    const { rate } = run.params.arrivals;
    // Lag is sampled in steps, so the question is fair only if lag times rate is close to the actual loss.
    if (Math.abs(lag * rate - lost) > 0.15 * lost) return undefined;
    // All choices are rounded the same way, or the unrounded one would give the answer away.
    const guesses = [lost, (rate * (outage.endUs - outage.startUs)) / 1e6, rate * 2].map(
      (n) => 10 * Math.round(n / 10),
    );
    if (new Set(guesses).size < 3 || guesses.slice(1).some((g) => Math.abs(g - lost) < 0.2 * lost))
      return undefined;
    return {
      until: crash.at + 2_000_000,
      prompt: `db2 is an asynchronous read replica that is ${lag} s behind when its source, db1, fails permanently. The application commits ${rate} transactions per second. An operator promotes db2. How many acknowledged commits are lost?`,
      choices: [
        {
          text: `About ${guesses[0]}`,
          isCorrect: true,
          explanation: `Everything db2 had not received is lost. That is roughly the replication lag times the write rate: ${lag} s × ${rate}.`,
        },
        {
          text: 'None, because db2 catches up before promotion',
          isCorrect: false,
          explanation: 'db2 can apply only what it has received. The rest existed only on db1.',
        },
        {
          text: `About ${guesses[1]}`,
          isCorrect: false,
          explanation:
            'Nothing is acknowledged during the outage. Those requests fail, and the clients know it.',
        },
        {
          text: `About ${guesses[2]}`,
          isCorrect: false,
          explanation:
            'That is the number in flight at the time of the crash, and those were never acknowledged. The lost commits were acknowledged much earlier.',
        },
      ],
      explanation: `${lost} commits were lost. Asynchronous replication puts no bound on data loss, so your recovery point is whatever ReplicaLag was at the time of the crash.`,
    };
  },
};

/** Asks what a read after a write returns from a lagging replica. */
const staleReadQuestion: QuestionGenerator<RdsParams> = {
  id: 'rds-stale-read',
  topic: 'aws',
  level: 2,
  preset: 'replica-lag',
  generate(run) {
    let lastWrite: { value: number; at: number } | undefined;
    for (const { call: event, end } of getCompletedOperations(run)) {
      if (end.outcome !== 'ok') continue;
      if (event.f === 'put') lastWrite = { value: Number(event.value), at: end.at };
      else if (
        lastWrite &&
        typeof end.value === 'number' &&
        end.value < lastWrite.value &&
        getReplicaLagAt(run, event.at) >= 3
      ) {
        const readValue = end.value;
        return {
          until: Math.max(event.at - 1, lastWrite.at),
          prompt: `c1 wrote ${event.key}=${lastWrite.value} to db1, and the commit was acknowledged. It now reads ${event.key} through the reader endpoint while db2 is ${getReplicaLagAt(run, event.at).toFixed(0)} s behind. What does the read return?`,
          choices: [
            {
              text: `${readValue}`,
              isCorrect: true,
              explanation: `That is the latest value db2 has applied. It may have received ${lastWrite.value} already, but it has not applied it.`,
            },
            {
              text: `${lastWrite.value}`,
              isCorrect: false,
              explanation:
                'A replica does not guarantee read-your-writes consistency. It returns whatever it has applied so far.',
            },
            {
              text: `${lastWrite.value}, after blocking for ${getReplicaLagAt(run, event.at).toFixed(0)} s`,
              isCorrect: false,
              explanation: 'The replica does not know what this client wrote, so it has no reason to wait.',
            },
            {
              text: 'A replica lag error',
              isCorrect: false,
              explanation:
                'A replica serves reads no matter how far behind it is. You have to monitor ReplicaLag yourself.',
            },
          ],
          explanation: `c1 reads ${readValue}. When users must see their own changes, read from the writer, or pin their reads to the writer for a while after each write.`,
        };
      }
    }
    return undefined;
  },
};

/** Asks when a client that caches DNS reconnects. */
const cachedDnsQuestion: QuestionGenerator<RdsParams> = {
  id: 'rds-cached-address',
  topic: 'aws',
  level: 3,
  preset: 'cached-dns',
  generate(run) {
    const [dnsUpdate] = findEvents(run, 'update dns');
    const recovery = findEvents(run, 'recover').find((n) => n.node === 'app2');
    const { ttl, clientTtl } = run.params;
    if (!dnsUpdate || !recovery || clientTtl < 60) return undefined;
    const afterRecordTtlUs = dnsUpdate.at + ttl * 1e6;
    const afterClientTtlUs = dnsUpdate.at + clientTtl * 1e6;
    if (Math.abs(recovery.at - afterRecordTtlUs) < 10e6 || Math.abs(recovery.at - afterClientTtlUs) < 10e6)
      return undefined;
    return {
      until: dnsUpdate.at + 1_000_000,
      prompt: `After a failover, the endpoint has pointed to the new primary, db2, since ${formatUsAsSeconds(dnsUpdate.at, 0)}. The DNS record’s TTL is ${ttl} s. app2 resolved the endpoint at the start of the run, and its runtime caches addresses for ${clientTtl} s. When does app2 resume committing?`,
      choices: [
        {
          text: `At about ${formatUsAsSeconds(recovery.at, 0)}`,
          isCorrect: true,
          explanation: `It keeps connecting to the old address until its cache entry expires, ${clientTtl} s after the lookup.`,
        },
        {
          text: `At about ${formatUsAsSeconds(afterRecordTtlUs, 0)}`,
          isCorrect: false,
          explanation:
            'That would be right if app2 honored the record’s TTL, but its runtime caches the address for longer.',
        },
        {
          text: `At about ${formatUsAsSeconds(afterClientTtlUs, 0)}`,
          isCorrect: false,
          explanation: 'The cache entry’s lifetime starts at the lookup, not when the record changes.',
        },
        {
          text: 'Immediately, as its connection moves to db2',
          isCorrect: false,
          explanation:
            'A TCP connection is tied to one address. Only a proxy can keep the client’s connection open through a failover.',
        },
      ],
      explanation: `app2 resumes committing at ${formatUsAsSeconds(recovery.at, 0)}. AWS recommends caching DNS for at most 60 s. It is better still to honor the record’s TTL or use RDS Proxy.`,
    };
  },
};

export const questionGenerators: readonly QuestionGenerator<RdsParams, RdsMetrics>[] = [
  standbyDataLossQuestion,
  replicaDataLossQuestion,
  staleReadQuestion,
  cachedDnsQuestion,
];
