/** Solutions to the payments problem as version 1 of the judge left them. */
import type { Verdict } from '@quorum/judge/verdict';
import { RIGHT_DESIGN } from '../judge/judged-designs.ts';

/** Version 1 didn't know that promoting an asynchronous replica can lose a purchase. */
export const ASYNC_REPLICA_DESIGN = RIGHT_DESIGN.replace('standby', '1 replica');

/** This is what version 1 answered for that design. */
const VERSION_1_VERDICT: Verdict = {
  verdict: 'accepted',
  judgeVersion: 1,
  test: null,
  passedTests: ['Paths', 'Races', 'Capacity', 'Load', 'Faults'],
  headline: 'The design meets every requirement that is judged.',
  requirement: null,
  counterexample: [],
  errors: [],
  monthlyCost: 2823,
  headroom: { factor: 2.5, limitedBy: '`processor`' },
  components: [
    {
      name: 'db',
      description: 'postgres, 8 vCPUs, 1 shard, 1 replica',
      monthlyCost: 1806,
      utilization: 0.157303125,
    },
    { name: 'api', description: 'service, 3 instances', monthlyCost: 357, utilization: null },
    { name: 'worker', description: 'service, 3 instances', monthlyCost: 357, utilization: null },
    { name: 'charges', description: 'queue', monthlyCost: 303, utilization: 0.0019378662109375 },
  ],
  notJudged: ['double-entry accounting', 'reconciliation', 'refunds', 'archiving', 'PCI scope'],
};

export const createVersion1Solution = (text = ASYNC_REPLICA_DESIGN) => ({
  problem: 'payments',
  followUp: 0,
  at: 1_798_000_000_000,
  text,
  verdict: VERSION_1_VERDICT,
});
