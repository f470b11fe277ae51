import type { MessageBlock } from '../../../chat/index.ts';
import { votesRenderJob } from '../jobs.ts';
import type { InterviewContext } from '../services.ts';
import { buildVotesAltTextLines, buildVotesView, type VotesViewInput } from './view.ts';

/** Renders the votes as an image block with equivalent alt text. */
export async function renderVotesImage(
  input: VotesViewInput,
  { workers }: Pick<InterviewContext, 'workers'>,
): Promise<MessageBlock> {
  const view = buildVotesView(input);
  const { bytes, mime } = await workers.run(votesRenderJob, view);
  return {
    kind: 'image',
    name: 'votes.png',
    bytes,
    mime,
    alt: buildVotesAltTextLines(view).join('\n'),
    title: `Votes for ${input.candidate}`,
  };
}
