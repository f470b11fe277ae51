import type { MessageBlock } from '../../../chat/index.ts';
import { scorecardRenderJob } from '../jobs.ts';
import {
  buildScorecardAltTextLines,
  buildScorecardView,
  type ScorecardViewInput,
} from '../scorecard/view.ts';
import type { InterviewContext } from '../services.ts';

/** Renders the scorecard as an image block with equivalent alt text. */
export async function renderScorecardImage(
  input: ScorecardViewInput,
  { workers }: Pick<InterviewContext, 'workers'>,
): Promise<MessageBlock> {
  const view = buildScorecardView(input);
  const { bytes, mime } = await workers.run(scorecardRenderJob, view);
  return {
    kind: 'image',
    name: 'scorecard.png',
    bytes,
    mime,
    alt: buildScorecardAltTextLines(view).join('\n'),
    title: `Scorecard for ${input.candidate}`,
  };
}
