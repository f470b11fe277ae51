/** Tells a candidate that feedback has arrived, where no card does. */

import { hash } from 'node:crypto';
import { escapeDisplayName } from '../../../chat/display-names.ts';
import { footnote, text } from '../../../chat/index.ts';
import { buildMentionBlocks } from '../card/invitation.ts';
import { postInInterviewThread } from '../card/thread.ts';
import type { RoundPart } from '../credit/round.ts';
import type { InterviewContext } from '../services.ts';
import { loadDisplayNames } from '../views/display-names.ts';

export const UNANNOUNCED_NOTE = footnote(
  'I can’t post in the thread, so please tell them that it has arrived.',
);

/** Announces the requester's feedback, and nothing of what is in it. Returns false if the bot can't post there. */
export async function announceFeedback(part: RoundPart, context: InterviewContext): Promise<boolean> {
  const people = [{ learner: part.learner }, { learner: context.learner.id }];
  const [candidate, author] = await loadDisplayNames(people, part.channelRef, context);
  if (!candidate || !author) return false;
  const blocks = [
    ...(await buildMentionBlocks([candidate], part.channelRef, context)),
    text(`**${escapeDisplayName(author.name)}** left feedback. It is in the candidate’s private debrief.`),
  ];
  const dedupeKey = `feedback-${hash('sha256', context.eventKey).slice(0, 12)}`;
  return postInInterviewThread(part, { blocks, dedupeKey }, context);
}
