import type { FaultIntervalView } from '../../../infra/render/timeline/faults.ts';
import type { ResultBadgeView } from '../../../infra/render/timeline/frame.ts';
import type { MetricChartView } from '../../../infra/render/timeline/tracks.ts';
import type { DesignFault } from '../../model/design.ts';
import type { ComponentKindId } from '../../model/kinds/index.ts';

/** The conclusions about a run. They are passed in because the diagram does no evaluation of its own. */
export interface DesignDiagramFindings {
  /** Names the bottleneck, its cause and the components it affected. */
  readonly headline: string;
  /** The load, seed and duration needed to reproduce the run. */
  readonly subtitle: string;
  /** Shows whether the targets were met. */
  readonly badge?: ResultBadgeView;
  /** The name of the component that failed first. */
  readonly bottleneck?: string;
  /** When the bottleneck appeared. It is absent if the bottleneck was there from the start. */
  readonly onsetMs?: number;
  /** The names of the components that the bottleneck affected. */
  readonly affectedComponents: readonly string[];
  readonly faults: readonly DesignFault[];
}

/** The boxes, arrows and frames of the architecture. */
export interface ArchitectureView {
  readonly frames: readonly GroupFrameView[];
  readonly boxes: readonly ComponentBoxView[];
  readonly arrows: readonly CallArrowView[];
}

/** Charts that share one time axis. */
export interface DesignChartsView {
  readonly fromUs: number;
  readonly toUs: number;
  /** The injected faults. */
  readonly faults: readonly FaultIntervalView[];
  readonly tracks: readonly MetricChartView[];
  /** Marks the time, in microseconds, at which the named component became the bottleneck. */
  readonly bottleneckOnset?: { readonly atUs: number; readonly text: string };
}

/** The contents of a run's diagram. It is plain data so that it can be passed between threads. */
export interface DesignRunView extends ArchitectureView, DesignChartsView {
  readonly headline: string;
  readonly subtitle: string;
  readonly badge?: ResultBadgeView;
  /** Notes on what the diagram simplifies. */
  readonly footer: readonly string[];
}

/** The part that a component played in a failure: it failed first, or it failed as a consequence. */
export type ComponentRole = 'bottleneck' | 'affected';

/** One component, or several collapsed into one box. */
export interface ComponentBoxView {
  readonly name: string;
  readonly kind: ComponentKindId | 'collapsed';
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
