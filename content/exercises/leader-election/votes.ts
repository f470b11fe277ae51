import type { CorrectnessProperty } from '@quorum/sim';
import { formatVirtualTime } from '@quorum/sim';
import * as z from 'zod';
import { matchNodeReport } from '../../../src/grader/node-reports.ts';
import { getTerm, type SubmissionStates } from '../../../src/grader/submission-adapter.ts';

export const voteReport = {
  kind: 'vote',
  schema: z.object({ term: z.int('an integer'), candidate: z.string("a node's name") }),
  usage: "node.report('vote', { term, candidate })",
};

type Vote = z.infer<typeof voteReport.schema>;

/**
 * A vote counts for its candidate as soon as it is reported, but against its voter only once the handler's writes
 * have completed, so the order of a handler's calls never matters. A node's vote for itself is implied, because a
 * candidate may safely give up and vote for a rival.
 */
export const votesCountOnceProperty: CorrectnessProperty<{ readonly nodes: number }, SubmissionStates> = {
  kind: 'always',
  description:
    'A node votes for at most one other node in a term, and a leader has the votes of a majority in its term (Ongaro & Ousterhout 2014, §5.2).',
  monitor({ nodes }) {
    /** The keys of both maps are a term and a node. */
    const votersByCandidate = new Map<string, Set<string>>();
    const voteByVoter = new Map<string, { readonly candidate: string; readonly at: number }>();
    return {
      eventKinds: ['note'],
      event(event) {
        const report = matchNodeReport(event, voteReport);
        if (!report || report.data.candidate === report.node) return undefined;
        const { node, at, data } = report;
        const first = voteByVoter.get(`${data.term} ${node}`) ?? { candidate: data.candidate, at };
        voteByVoter.set(`${data.term} ${node}`, first);
        return first.candidate === data.candidate
          ? undefined
          : `${node} voted twice in term ${data.term}: for ${first.candidate} at ${formatVirtualTime(first.at)} and for ${data.candidate} at ${formatVirtualTime(at)}`;
      },
      changed({ node, before, after }, { now }) {
        if (!after) return undefined;
        if (after.latestReports !== before?.latestReports)
          for (const { term, candidate } of after.latestReports as readonly Vote[]) {
            const key = `${term} ${candidate}`;
            if (candidate !== node) votersByCandidate.set(key, new Set(votersByCandidate.get(key)).add(node));
          }
        if (after.state !== 'leader' || before?.state === 'leader' || votersByCandidate.size === 0)
          return undefined;
        const term = getTerm(after);
        const voters = [...(votersByCandidate.get(`${term} ${node}`) ?? [])];
        if (!voteByVoter.has(`${term} ${node}`)) voters.push(node);
        return voters.length > nodes / 2
          ? undefined
          : `${node} became leader in term ${term} without a majority: by ${formatVirtualTime(now)}, it had the votes of ${voters.length} of the ${nodes} nodes in that term (${voters.sort().join(', ') || 'none'})`;
      },
    };
  },
};
