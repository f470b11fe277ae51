/**
 * The competencies on a ballot, each with levels from 1 to 4. Level 0 means that nobody rated it.
 */

import { getElementOrThrow } from '@quorum/util';

export type RubricLevel = 0 | 1 | 2 | 3 | 4;

export interface RubricDimension {
  readonly name: string;
  /** Descriptions of levels 1 to 4. */
  readonly anchors: readonly [string, string, string, string];
  /** Descriptions of at most 40 characters, for the image of the votes. */
  readonly shortAnchors: readonly [string, string, string, string];
}

export const RUBRIC_LEVEL_NAMES = ['Not assessed', 'Weak', 'Mixed', 'Solid', 'Strong'] as const;

export const RUBRIC_DIMENSIONS: readonly RubricDimension[] = [
  {
    name: 'Requirements',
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

export const formatRubricDimensionNames = (dimensions: readonly number[]): string =>
  dimensions.map((i) => getElementOrThrow(RUBRIC_DIMENSIONS, i).name).join(', ');
