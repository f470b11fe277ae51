/** What an architecture diagram shows. `layout.ts` draws it, at the positions that `place/` computes. */
import type { BoxShape } from '../../../lib/drawing.ts';

/** The boxes and arrows of the architecture. */
export interface ArchitectureView {
  readonly boxes: readonly ComponentBoxView[];
  readonly arrows: readonly CallArrowView[];
}

/** The part that a component played in a failure: it failed first, or it failed as a consequence. */
export type ComponentRole = 'bottleneck' | 'affected';

/** One component. */
export interface ComponentBoxView {
  readonly name: string;
  readonly shape: BoxShape;
  /** The most relevant metric, such as `97 % busy`. */
  readonly keyMetric: string;
  /** Further lines below the metric. */
  readonly details?: readonly string[];
  /** It is absent for a healthy component. */
  readonly role?: ComponentRole;
  /** The worst loss of instances, such as `2 of 4 down` or `down for 15 s`. */
  readonly outageLabel?: string;
}

export interface CallArrowView {
  readonly fromBoxIndex: number;
  readonly toBoxIndex: number;
  readonly label: string;
  readonly async: boolean;
  readonly isFailing: boolean;
}
