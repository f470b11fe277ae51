import { readRecordingText } from '../content/recordings/library.ts';
import { convertSvgToPng, renderLayoutSvg } from '../infra/render/render.ts';
import { defineJobHandler, type JobHandler } from '../infra/workers/job.ts';
import { checkHistory, describeRecordingSource, parseHistoryFile } from './index.ts';
import { recordingImageJob } from './jobs.ts';

export const recordingJobHandlers: readonly JobHandler[] = [
  defineJobHandler(recordingImageJob, async ({ recording, theme }, { isExhausted }) => {
    const file = parseHistoryFile(readRecordingText(recording.id));
    const { summary, explain } = checkHistory(file, recording.check);
    const explanation = explain(isExhausted);
    const verdict = explanation.mainFinding ? `${summary} ${explanation.mainFinding}` : summary;
    const source = describeRecordingSource(file.recording.metadata);
    const svg = await renderLayoutSvg(explanation.layoutDiagram({ window: 'all', isForPhone: true }), theme);
    return {
      picture: await convertSvgToPng(svg),
      alt: `${recording.title}, on ${source}. ${verdict}`,
      source,
      verdict,
    };
  }),
];
