import type { ArchitectureView, ComponentBoxView } from '../../../infra/render/architecture/view.ts';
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

export interface DesignBoxView extends ComponentBoxView {
  readonly kind: ComponentKindId;
}

/** The contents of a run's diagram. It is plain data so that it can be passed between threads. */
export interface DesignRunView extends ArchitectureView, DesignChartsView {
  readonly boxes: readonly DesignBoxView[];
  readonly headline: string;
  readonly subtitle: string;
  readonly badge?: ResultBadgeView;
  /** Notes on the run, such as why it stopped early. */
  readonly footer: readonly string[];
}
