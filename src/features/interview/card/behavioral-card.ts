/** Derives the card of a behavioral round from its state. */

import { joinWithAnd } from '@quorum/util';
import { buildBrowserBlocks } from '../../../bot/links.ts';
import { type MessageBlock, text } from '../../../chat/index.ts';
import { behavioralActions } from '../actions.ts';
import { formatBehavioralRoomId, getCurrentStory, nameRound } from '../rules/behavioral.ts';
import { DESIGN_TRANSITION_TEXT, formatCurrentPrompt } from '../rules/behavioral-machine.ts';
import { describeStoryTime } from '../rules/behavioral-timer.ts';
import type { Card } from '../rules/card-posts.ts';
import { describeOutage } from '../rules/clock.ts';
import type { InterviewContext, InterviewServices } from '../services.ts';
import type { BehavioralRound } from '../store/behavioral-rounds.ts';
import { listInterviewers } from '../store/rounds.ts';
import {
  buildDesignReminder,
  buildEndBlocks,
  buildRoundButtons,
  listPartnerControls,
} from '../views/behavioral.ts';
import { buildMentionBlocks, formatBoldName, loadLearnerNames } from '../views/names.ts';
import { explainMissingCredit } from '../views/outcome.ts';
import { buildCardButtons, type CardSource } from './live-card.ts';

/** The event that started the round is the first one that it handled. */
const isUntouched = ({ state }: BehavioralRound): boolean =>
  state.handledEvents.length === 1 && !state.isEnded;

/** A team is called to its first question, which a partner may join late, and its interviewers hear about the time. */
function findAlert({ state }: BehavioralRound): 'partner' | 'time' | 'outage' | undefined {
  if (state.amazon?.isTimeAnnounced) return 'time';
  if (state.amazon?.downtimeMs) return 'outage';
  const { number, phase } = getCurrentStory(state);
  return number === 1 && phase === 'asked' ? 'partner' : undefined;
}

const isReminderDue = ({ state, partner }: BehavioralRound): boolean =>
  state.feedbackStage === 'reminded' && partner?.feedback === null;

export const createBehavioralCardSource = (
  id: number,
  context: InterviewContext | InterviewServices,
): CardSource => ({
  key: `round-${id}`,
  async load() {
    const round = await context.store.behavioralRounds.get(id);
    if (!round) return undefined;
    const { state, channelRef, learner } = round;
    const seated = await listInterviewers(round, context);
    const people = await loadLearnerNames([learner, ...seated], channelRef, context);
    const [candidate, ...interviewers] = people.map(formatBoldName);
    const roles = text(
      `${joinWithAnd(interviewers)} ${interviewers.length > 1 ? 'are' : 'is'} interviewing ${candidate}.`,
    );
    const alert = findAlert(round);
    const alerted = alert ? { partner: people, time: people.slice(1), outage: [] }[alert] : [];
    const address = state.isEnded
      ? await buildClosingNotes(round, people.slice(1), context)
      : [...(await buildMentionBlocks(alerted, channelRef, context)), roles];
    return {
      channelRef,
      card: buildCard(round, address, context),
      posts: state.cardPosts ?? {},
    };
  },
  save: (cardPosts) =>
    context.store.behavioralRounds.update(id, ({ state }) => ({ state: { ...state, cardPosts } })),
});

async function buildClosingNotes(
  round: BehavioralRound,
  partners: Parameters<typeof buildMentionBlocks>[0],
  services: InterviewServices,
): Promise<MessageBlock[]> {
  // A partner who wasn't there at the end has to be called back for their feedback.
  const isFeedbackOwed = round.state.closedAt !== undefined && round.partner?.feedback === null;
  return [
    ...(isFeedbackOwed || isReminderDue(round)
      ? [
          ...(await buildMentionBlocks(partners, round.channelRef, services)),
          text(`${isReminderDue(round) ? 'A reminder: please' : 'Please'} leave feedback on the stories.`),
        ]
      : []),
    ...(await explainMissingCredit(round, services)),
  ];
}

/** Without a partner, only the opening is a card, because each of the bot's replies has its own buttons. */
function buildCard(
  round: BehavioralRound,
  people: readonly MessageBlock[],
  context: InterviewContext | InterviewServices,
): Card | undefined {
  const { id, state, partner } = round;
  // A closing card outlasts its partner's erasure.
  if (!partner && !isUntouched(round) && state.cardPosts?.live?.section !== 'over') return undefined;
  if (state.amazon?.hasReachedDesign)
    return { section: 'over', summary: [text(DESIGN_TRANSITION_TEXT)], status: [] };
  if (state.isEnded)
    return {
      section: 'over',
      alert: isReminderDue(round) ? 'reminder' : undefined,
      summary: [text(`That’s the end of the ${nameRound(state).noun}.`)],
      status: [...people, ...buildEndBlocks(round)],
    };
  const section = `${state.step} ${getCurrentStory(state).phase}`;
  const summary = [text(formatCurrentPrompt(state))];
  if (!partner)
    return {
      section,
      summary,
      status: [
        ...buildRoundButtons(round),
        ...('user' in context ? buildBrowserBlocks(`interviews/${formatBehavioralRoomId(id)}`, context) : []),
      ],
    };
  const alert = findAlert(round);
  const downtimeMs = state.amazon?.downtimeMs;
  return {
    section,
    alert,
    summary,
    status: [
      ...people,
      ...(downtimeMs ? [text(`${describeOutage(downtimeMs)} while the timer ran.`)] : []),
      ...(alert === 'time' ? [text(describeStoryTime(state, context.now()))] : buildDesignReminder(state)),
      {
        ...buildCardButtons(listPartnerControls(round), behavioralActions['star-more'].id({ roundId: id })),
        role: 'interview-controls',
      },
    ],
  };
}
