/** Tells a running round that one of its people is erasing their data. Nothing here names that member. */

import { deliverDueMessages, type MessageKind } from '../../../bot/outbox.ts';
import { buttons, reply, text } from '../../../chat/index.ts';
import { behavioralActions } from '../actions.ts';
import { syncCard } from '../card/live-card.ts';
import { createCardSource } from '../card/sync.ts';
import type { InterviewServices } from '../services.ts';
import type { RoundPart } from '../store/rounds.ts';
import { getSubject, isDesign, isPartOver, listInterviewers, loadPart } from '../store/rounds.ts';
import { createButtonFactory } from '../views/design.ts';
import { mentionLearners } from '../views/names.ts';

const GONE_TEXT = 'This interview has closed, because its candidate has left.';
const ERASED_QUESTION_TEXT = 'This interview’s question was removed, because its candidate has left.';

/** Takes the controls and the candidate's own question off a round's cards, and tells its interviewers if they are still at work. */
export async function closeCard(round: RoundPart, services: InterviewServices): Promise<void> {
  const source = createCardSource(round, services);
  const status = isPartOver(round, services.now())
    ? []
    : await mentionLearners(await listInterviewers(round, services), round, services);
  const card = status.length > 0 ? { section: 'gone', summary: [text(GONE_TEXT)], status } : undefined;
  const load = () => source.load().then((snapshot) => snapshot && { ...snapshot, card });
  await syncCard({ ...source, load }, services);
  if (!isDesign(round) || !round.state.question) return;
  for (const opening of (await source.load())?.posts.openings ?? [])
    await services.messenger(opening.channelRef.platform)?.edit(opening, reply(text(ERASED_QUESTION_TEXT)));
}

export async function tellCandidate(round: RoundPart, services: InterviewServices): Promise<void> {
  const { learner, channelRef: place } = round;
  await services.store.outbox.enqueue({
    kind: departureNotice.name,
    subject: getSubject(round),
    learner,
    place,
  });
  await deliverDueMessages([departureNotice], services, getSubject(round));
}

export const departureNotice: MessageKind<InterviewServices> = {
  name: 'interviewer-left',
  async render({ subject }, services) {
    const round = await loadPart(subject, services);
    if (!round || isPartOver(round, services.now())) return undefined;
    const notice = text('An interviewer has left. Press *More* for the ways to go on.');
    const more = isDesign(round)
      ? createButtonFactory(round.id)('more', 'More')
      : { action: behavioralActions['star-more'].id({ roundId: round.id }), label: 'More' };
    const mentions = await mentionLearners([round.learner], round, services);
    return { blocks: [...mentions, notice, buttons(more)], isFinal: true };
  },
};
