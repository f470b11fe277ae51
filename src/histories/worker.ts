import { z } from 'zod';
import { readRecordingText } from '../content/recordings/library.ts';
import { convertSvgToPng, renderLayoutSvg } from '../infra/render/render.ts';
import { defineJobHandler, type JobHandler } from '../infra/workers/job.ts';
import { checkHistory, describeRecordingSource, parseHistoryFile } from './index.ts';
import { recordingImageJob } from './jobs.ts';

const findingSchema = z.object({ detail: z.string() });
/** The parts of a check's JSON report that explain a violation in a sentence or two. */
const reportSchema = z.object({
  lostWrites: z.array(findingSchema).default([]),
  anomalies: z.array(findingSchema).default([]),
  counterexample: findingSchema.nullish(),
});

export const recordingJobHandlers: readonly JobHandler[] = [
  defineJobHandler(recordingImageJob, async ({ recording, theme }, { isExhausted }) => {
    const file = parseHistoryFile(readRecordingText(recording.id));
    const { summary, explain } = checkHistory(file, recording.check);
    const explanation = explain(isExhausted);
    const { lostWrites, anomalies, counterexample } = reportSchema.parse(
      explanation.buildReport(isExhausted).json,
    );
    const finding = lostWrites[0] ?? anomalies[0] ?? counterexample;
    const verdict = finding ? `${summary} ${finding.detail}` : summary;
    const source = describeRecordingSource(file.recording.metadata);
    const svg = await renderLayoutSvg(explanation.layoutDiagram({ window: 'all' }), theme);
    return {
      picture: await convertSvgToPng(svg),
      alt: `${recording.title}, on ${source}. ${verdict}`,
      source,
      verdict,
    };
  }),
];
