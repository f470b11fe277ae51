/**
 * The published interview rubric. It has five dimensions with levels from 1 to 4, and level 0 means that too
 * little was said.
 */

import { getElementOrThrow } from '@quorum/util';
import type { InterviewStageId } from '../../content/problems/index.ts';

export type RubricLevel = 0 | 1 | 2 | 3 | 4;

export interface RubricDimension {
  readonly name: string;
  /** The stages that count toward this dimension. */
  readonly stages: readonly InterviewStageId[];
  /** Descriptions of levels 1 to 4. */
  readonly anchors: readonly [string, string, string, string];
  /** Descriptions of at most 40 characters, for the scorecard image. */
  readonly shortAnchors: readonly [string, string, string, string];
}

export const RUBRIC_LEVEL_NAMES = ['Not assessed', 'Weak', 'Mixed', 'Solid', 'Strong'] as const;

export const RUBRIC_DIMENSIONS: readonly RubricDimension[] = [
  {
    name: 'Requirements',
    stages: ['clarify'],
    anchors: [
      'Started designing without clarifying the users or the scale.',
      'Asked useful questions but missed the requirements that drive the design.',
      'Established the scale and the key correctness requirement.',
      'Clarified every important requirement, including which failures are acceptable.',
    ],
    shortAnchors: [
      'No clarifying questions',
      'Missed the key requirements',
      'Clarified scale and key guarantees',
      'Clarified every key requirement',
    ],
  },
  {
    name: 'Estimation',
    stages: ['estimate'],
    anchors: [
      'Made no estimates, or none that informed the design.',
      'Estimated the load but ignored the peak or the implications for the design.',
      'Calculated requests per second and used the result in the design.',
      'Estimated average load, peak load and storage, and identified which one drives the design.',
    ],
    shortAnchors: [
      'No useful estimates',
      'Estimated load, but not the peak',
      'Estimated RPS and applied it',
      'Sized peak load and storage',
    ],
  },
  {
    name: 'Design',
    stages: ['api', 'data', 'design'],
    anchors: [
      'Listed technologies without explaining how a request flows through the system.',
      'Proposed a generic architecture that does not address the core challenge.',
      'Met the requirements and solved the core challenge.',
      'Solved the core challenge, and justified and sized every component.',
    ],
    shortAnchors: [
      'Only listed technologies',
      'Missed the core challenge',
      'Solved the core challenge',
      'Also justified every component',
    ],
  },
  {
    name: 'Depth',
    stages: ['dive', 'wrap'],
    anchors: [
      'Did not address race conditions or other edge cases.',
      'Identified the problem but proposed an incomplete solution.',
      'Worked through race conditions, lost responses or hot spots step by step.',
      'Solved the hard problems, explained the trade-offs and identified the design’s weakest point.',
    ],
    shortAnchors: [
      'Ignored edge cases',
      'Saw the problem but only partly fixed it',
      'Solved it step by step',
      'Also explained the trade-offs',
    ],
  },
  {
    name: 'Failure and operations',
    stages: ['failure'],
    anchors: [
      'Assumed that the cloud provider or a restart would handle failures.',
      'Added redundancy but did not explain what happens during a failover.',
      'Explained how a failure affects users and how the system recovers.',
      'Also covered monitoring, failure testing and repairing bad data.',
    ],
    shortAnchors: [
      'No plan for failures',
      'Basic redundancy only',
      'Covered user impact and recovery',
      'Also covered monitoring and repair',
    ],
  },
];

/** Each pair is the minimum share of a dimension's credit and the level that it earns. */
export const DIMENSION_RATING_THRESHOLDS: readonly [number, RubricLevel][] = [
  [0.85, 4],
  [0.6, 3],
  [0.3, 2],
  [0, 1],
];
/** The share of a check's credit that remains after 0 to 3 hints. */
export const CREDIT_BY_HINT_COUNT = [1, 0.75, 0.5, 0.25] as const;
/** With four options, this deduction for a wrong answer makes guessing worth nothing on average. */
export const WRONG_ANSWER_PENALTY = 1 / 3;
/** The candidate's design counts as much as this many checks. */
export const DESIGN_WEIGHT = 2;
/** Each rejected submission costs this share of a design's credit, but a repaired design keeps at least the minimum. */
export const REJECTION_PENALTY = 0.2;
export const MIN_REPAIRED_CREDIT = 0.4;
/** Returns the share (0 to 1) of the credit that a design earns by passing after this many rejections. */
export const getDesignCredit = (rejections = 0): number =>
  Math.max(MIN_REPAIRED_CREDIT, 1 - REJECTION_PENALTY * rejections);
/** Points that a person or a language model vouches for can close at most this share of the gap to 100. */
export const MAX_UNVERIFIED_SHARE = 0.5;
/** A language model's finding that a point was contradicted deducts this much from its version of the score. */
export const CONTRADICTION_PENALTY = 3;

export const formatRubricDimensionNames = (dimensions: readonly number[]): string =>
  dimensions.map((i) => getElementOrThrow(RUBRIC_DIMENSIONS, i).name).join(', ');
