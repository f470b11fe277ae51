import type { Mutant } from '@quorum/sim';
import { createPbftClient } from './client.ts';
import type { params } from './params.ts';
import { createPbftReplica } from './protocol.ts';
import { DEFAULT_PBFT_RULES, type PbftRules } from './rules.ts';

/** Builds PBFT with one rule broken. */
const mutateRules = (overrides: Partial<PbftRules>) => ({
  replica: createPbftReplica({ ...DEFAULT_PBFT_RULES, ...overrides }),
  client: createPbftClient({ ...DEFAULT_PBFT_RULES, ...overrides }),
});

export const mutants: Readonly<Record<string, Mutant<typeof params>>> = {
  'small-prepare-quorum': {
    description: 'the prepare quorum is only f + 1: the pre-prepare and f matching prepares',
    breaks: 'unique prepared certificates',
    roles: mutateRules({ getPrepareQuorum: (params) => params.f }),
    preset: 'equivocating-primary',
  },
  'small-quorums': {
    description: 'both phases use a quorum of only f + 1 replicas',
    breaks: 'agreement',
    roles: mutateRules({ getPrepareQuorum: (params) => params.f, getCommitQuorum: (params) => params.f + 1 }),
    preset: 'equivocating-primary',
  },
  'no-commit-phase': {
    description: 'a replica skips the commit phase and executes a request as soon as it is prepared',
    breaks: 'agreement',
    roles: mutateRules({ hasCommitPhase: false }),
    preset: 'view-change',
    settings: { loss: 0.3, duration: 2000 },
  },
  'forgets-prepared': {
    description: 'ViewChange messages leave out prepared certificates',
    breaks: 'agreement',
    roles: mutateRules({ selectCertificates: () => [] }),
    preset: 'view-change',
    settings: { loss: 0.2, duration: 2000 },
  },
  'no-view-change-quorum': {
    description: 'a new primary starts its view without a quorum of ViewChange messages',
    breaks: 'agreement',
    roles: mutateRules({ getViewChangeQuorum: () => 1 }),
    preset: 'normal',
    settings: { loss: 0.2, latency: 'exp:25', clients: 4, timeout: 60, retry: 60, duration: 3000 },
  },
  'accepts-old-views': {
    description: 'messages from an older view are counted in the current view',
    breaks: 'unique prepared certificates',
    roles: mutateRules({ checksView: false }),
    preset: 'normal',
    settings: {
      loss: 0.1,
      latency: 'mix:0.8*uniform:5:11+0.2*exp:150',
      clients: 4,
      timeout: 60,
      retry: 60,
      duration: 3000,
    },
  },
  'unsigned-requests': {
    description: 'backups do not verify the client’s signature on a request',
    breaks: 'validity',
    roles: mutateRules({ checksClientSignatures: false }),
    preset: 'lying-primary',
  },
  'never-suspects': {
    description: 'backups never time out on the primary',
    breaks: 'liveness',
    roles: mutateRules({ suspectsPrimary: false }),
    preset: 'silent-primary',
    settings: { duration: 2000 },
  },
  'no-retransmission': {
    description: 'replicas never retransmit lost messages',
    breaks: 'liveness',
    roles: mutateRules({ retransmits: false }),
    preset: 'normal',
    settings: { duration: 2000, faults: 'byzantine:r3/silent:0,cut:r0>r1.r2.r3:100,heal::400' },
  },
  'trusts-new-views': {
    description: 'backups do not verify a new primary’s proposals against the ViewChange messages',
    breaks: 'agreement',
    roles: mutateRules({ checksNewView: false }),
    preset: 'lying-successor',
  },
  'executes-twice': {
    description: 'a retried request gets a new sequence number and is executed again',
    breaks: 'exactly-once execution',
    roles: mutateRules({ deduplicatesRequests: false }),
    preset: 'normal',
    settings: { loss: 0.2, duration: 1000 },
  },
  'trusts-first-reply': {
    description: 'a client trusts the first reply it receives',
    breaks: 'correct client results',
    roles: mutateRules({ getReplyQuorum: () => 1 }),
    preset: 'lying-primary',
  },
};
