/** What an architecture diagram shows. `layout.ts` draws it, at the positions that `place/` computes. */
import type { ComponentIcon } from './glyphs.ts';

/** The boxes, arrows and frames of the architecture. */
export interface ArchitectureView {
  readonly frames: readonly GroupFrameView[];
  readonly boxes: readonly ComponentBoxView[];
  readonly arrows: readonly CallArrowView[];
}

/** The part that a component played in a failure: it failed first, or it failed as a consequence. */
export type ComponentRole = 'bottleneck' | 'affected';

/** One component. */
export interface ComponentBoxView {
  readonly name: string;
  readonly kind: ComponentIcon;
  /** The display name of the component's kind. */
  readonly kindTitle: string;
  /** The peak number of instances, if there is more than one. */
  readonly instances?: number;
  /** The most relevant metric, such as `97 % busy`. */
  readonly keyMetric: string;
  /** Further lines below the metric. */
  readonly details?: readonly string[];
  /** It is absent for a healthy component. */
  readonly role?: ComponentRole;
  /** The worst loss of instances, such as `2 of 4 down` or `down for 15 s`. */
  readonly outageLabel?: string;
  /** The index of the enclosing frame. */
  readonly frameIndex?: number;
}

/** An Availability Zone or a group. A group may be nested in a zone. */
export interface GroupFrameView {
  readonly name: string;
  /** The index of the enclosing frame. */
  readonly parentFrameIndex?: number;
  readonly isLost: boolean;
}

export interface CallArrowView {
  readonly fromBoxIndex: number;
  readonly toBoxIndex: number;
  readonly label: string;
  readonly callsPerSecond: number;
  readonly async: boolean;
  readonly isFailing: boolean;
}
