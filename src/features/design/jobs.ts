import type { DesignRunView } from '../../design/diagram/view/types.ts';
import type { DesignLabRequest, DesignReport } from '../../design/verdict/lab.ts';
import { recordImageJobMetric, recordSimulationJobMetric } from '../../infra/ops/job-metrics.ts';
import type { ImageWithAltText } from '../../infra/render/index.ts';
import { getImageByteCount } from '../../infra/render/jobs.ts';
import type { ColorTheme } from '../../infra/render/palette.ts';
import type { WorkerJobDescriptor } from '../../infra/workers/job.ts';
import type { NonEmptyArray } from '../../lib/invariants.ts';

/** The design lab's reports, together with the rendered diagram. */
export interface DesignJobResult extends ImageWithAltText {
  /** There is one report for each design in the request. */
  readonly reports: NonEmptyArray<DesignReport>;
}

/** Simulates, evaluates and renders one or two designs. It rejects with a InvalidInputError if a design cannot run. */
export const designJob: WorkerJobDescriptor<
  DesignLabRequest & { readonly theme?: ColorTheme },
  DesignJobResult
> = {
  name: 'design',
  isThemed: true,
  metrics: [recordSimulationJobMetric, recordImageJobMetric],
  getWorkloadKey: ({ theme: _theme, ...request }) => JSON.stringify(request),
  getOutputBytes: getImageByteCount,
};

/** Like `designJob` for one design, but returns the diagram as data, which the web app draws itself. */
export const designViewJob: WorkerJobDescriptor<
  Exclude<DesignLabRequest, { do: 'compare' }>,
  { readonly report: DesignReport; readonly view: Pick<DesignRunView, 'subtitle' | 'boxes' | 'arrows'> }
> = {
  name: 'design-view',
  metrics: [recordSimulationJobMetric],
  getWorkloadKey: (request) => JSON.stringify(request),
};
