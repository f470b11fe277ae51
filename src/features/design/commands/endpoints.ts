/** The design workspace's endpoints. They use the same lab, limits and saved designs as `/design`. */

import { getElementOrThrow, truncateAtWord } from '@quorum/util';
import { z } from 'zod';
import { allowAll, UserError } from '../../../bot/command.ts';
import { defineEndpoints } from '../../../bot/endpoints.ts';
import type { DesignRunView } from '../../../design/diagram/view/types.ts';
import { describeDesignFault } from '../../../design/model/fault-description.ts';
import type { DesignRunConfig } from '../../../design/model/run-config.ts';
import { MAX_DESIGN_TEXT_LENGTH } from '../../../design/text/parse.ts';
import type { DesignReport } from '../../../design/verdict/evaluate.ts';
import { describeDesignReport } from '../../../design/verdict/report-text.ts';
import type { ComponentResult, DesignDiagramResult, DesignExperiment, SandboxApi } from '../api.ts';
import { createDesignRunConfig, saveDesign } from '../design-cache.ts';
import { designViewJob, parseFaultJob } from '../jobs.ts';
import type { DesignContext, DesignServices } from '../services.ts';
import { findDesignById, replaceDesign, requireSavedDesign } from './resolve-design.ts';
import { MAX_DESIGN_TITLE_LENGTH } from './run-reply.ts';

const MAX_LISTED_RUNS = 50;
const shortText = z.string().max(200);

const experimentSchema = z.discriminatedUnion('type', [
  z.object({ type: z.enum(['run', 'load-test', 'worst-fault']) }),
  z.object({
    type: z.literal('fault'),
    fault: shortText,
    component: shortText,
    at: shortText,
    duration: shortText,
  }),
  z.object({ type: z.literal('replay'), id: shortText }),
]);

export const designEndpoints = defineEndpoints<SandboxApi, DesignServices>({
  'design/open': {
    input: z.object({ id: shortText }),
    policy: allowAll,
    async run({ id }, context) {
      const runConfig = await findDesignById(id, context);
      if (runConfig) return { text: runConfig.text, faults: runConfig.faults.map(describeDesignFault) };
      const suggestion = context.designs.suggestId(id);
      throw new UserError(
        `There is no design \`${id.slice(0, 60)}\`. ${suggestion ? `Did you mean \`${suggestion}\`?` : 'Its author may have deleted it.'}`,
      );
    },
  },
  'design/list': {
    input: z.object({}),
    policy: allowAll,
    async run(_input, { store, designs, learner }) {
      const runs = await store.designs.listRuns(learner.id, MAX_LISTED_RUNS);
      return {
        saved: runs
          // Each fault saves the same text under another id.
          .filter(({ text }, i) => runs.findIndex((run) => run.text === text) === i)
          .map(({ id, text, at }) => ({
            id,
            title: truncateAtWord(/[^\s#].*/.exec(text)?.[0] ?? 'Untitled', MAX_DESIGN_TITLE_LENGTH),
            ranAt: at,
          })),
        references: designs.references.map(({ id, title }) => ({ id, title })),
      };
    },
  },
  'design/run': {
    input: z.object({ text: z.string().max(MAX_DESIGN_TEXT_LENGTH), experiment: experimentSchema }),
    policy: allowAll,
    async run({ text, experiment }, context) {
      const requestedConfig = await buildRunConfig(text, experiment, context);
      const { report, view } = await context.workers.run(
        designViewJob,
        experiment.type === 'load-test'
          ? { kind: 'load-test', runConfig: requestedConfig }
          : experiment.type === 'worst-fault'
            ? { kind: 'worst-fault', runConfig: requestedConfig }
            : { kind: 'run', runConfig: requestedConfig, shouldFindFixes: true },
      );
      const runConfig = report.faultRunConfig ?? requestedConfig;
      return {
        id: await saveDesign(runConfig, context, { isCurrent: true }),
        faults: runConfig.faults.map(describeDesignFault),
        // A load test ends with a run that is overloaded on purpose, so its verdict says nothing about the design.
        ...describeDesignReport(experiment.type === 'load-test' ? { ...report, verdict: undefined } : report),
        diagram: buildDiagramResult(report, view),
      };
    },
  },
});

async function buildRunConfig(
  text: string,
  experiment: DesignExperiment,
  context: DesignContext,
): Promise<DesignRunConfig> {
  if (experiment.type === 'replay')
    return replaceDesign(await requireSavedDesign(experiment.id, context), text, context);
  const runConfig = createDesignRunConfig(text);
  if (experiment.type !== 'fault') return runConfig;
  return { ...runConfig, faults: [await context.workers.run(parseFaultJob, { ...experiment, text })] };
}

function buildDiagramResult(
  report: DesignReport,
  { subtitle, boxes, arrows }: Pick<DesignRunView, 'subtitle' | 'boxes' | 'arrows'>,
): DesignDiagramResult {
  const describeComponent = (name: string, utilization?: number): ComponentResult => {
    // The view of a large design collapses its healthy components, so they have no box.
    const box = boxes.find((one) => one.name === name && one.kind !== 'collapsed');
    return {
      name,
      metric:
        box?.keyMetric ?? (utilization === undefined ? '' : `${Math.round(utilization * 100)}% utilization`),
      utilization,
      role: box?.role,
      down: box?.outageLabel,
    };
  };
  return {
    caption: subtitle,
    components: [
      ...report.clients.map(({ name }) => describeComponent(name)),
      ...report.components.map(({ name, utilization }) => describeComponent(name, utilization)),
    ],
    failingCalls: arrows
      .filter(({ isFailing }) => isFailing)
      .map(({ fromBoxIndex, toBoxIndex, label }) => ({
        from: getElementOrThrow(boxes, fromBoxIndex).name,
        to: getElementOrThrow(boxes, toBoxIndex).name,
        label,
      })),
  };
}
