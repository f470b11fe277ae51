/** Builds the messages and forms of a round in progress, and the partner's guide. */

import { truncateAtWord } from '@quorum/util';
import { compact, difference } from 'es-toolkit';
import { buildBrowserBlocks, createContinueButton } from '../../../bot/links.ts';
import type { ListeningLimit } from '../../../chat/adapter.ts';
import {
  type Button,
  buttons,
  type ChannelRef,
  type Form,
  footnote,
  formatTimeTag,
  heading,
  type MessageBlock,
  markChatOnly,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import type { Principle } from '../../../content/behavioral-questions.ts';
import { formatBlockquote } from '../../practice/index.ts';
import { behavioralActions, type MockPress, storyActions } from '../actions.ts';
import {
  AMAZON_ROUND,
  type BehavioralRoundState,
  canPartnerJoin,
  findNextQuestionId,
  findOpenModelFollowUp,
  formatBehavioralRoomId,
  getCurrentStory,
  getOpenFollowUp,
  isAwaitingAnswer,
  isRoundOver,
  nameRound,
  requireQuestion,
} from '../rules/behavioral.ts';
import { describeEnd, formatCurrentPrompt, type RoundControl } from '../rules/behavioral-machine.ts';
import {
  EXPECTED_SCOPE,
  findFollowUpPrompt,
  findQuestion,
  listOpenFollowUps,
} from '../rules/behavioral-questions.ts';
import { describeStoryTime } from '../rules/behavioral-timer.ts';
import { formatList } from '../rules/facts.ts';
import type { InterviewViewContext } from '../services.ts';
import type { BehavioralRound } from '../store/behavioral-rounds.ts';
import { type BehavioralRoundRole, getRoundRole } from '../store/rounds.ts';
import { buildEndQuestion, formatHowToAnswer, highlightFirst } from './controls.ts';
import { formatGuideFocus } from './focus.ts';
import { PRIVATE_READERS_NOTICE } from './story-wording.ts';

export const MAX_STORY_ANSWER_LENGTH = 10_000;
export const MAX_OPTION_LABEL_LENGTH = 75;
const MAX_FEEDBACK_LENGTH = 2000;
const NO_FOLLOW_UPS_TEXT = 'I have no more follow-ups to suggest for this story.';

const formatPrincipleAdvice = ({ name, listenFor, pitfalls }: Principle): string =>
  `**A strong answer for ${name} includes:**\n${formatList(listenFor)}\n\n**Common pitfalls:**\n${formatList(pitfalls)}`;

export const ASSISTANT_READERS_NOTICE =
  '**Your assistant and its model’s provider can read your stories,** and Quorum stores them. Leave out names and confidential details. To keep them from your assistant, take the round in Quorum’s web app.';

export const PRIVATE_READERS_TEXT = `**${PRIVATE_READERS_NOTICE.summary}** ${PRIVATE_READERS_NOTICE.details}`;

/** Says who can read the stories, and in a channel adds the `offer` of a more private place. */
export function describeReaders({ platform, isDirect }: ChannelRef, offer: string): string {
  if (PLATFORM_TRAITS[platform].isReadByModel) return ASSISTANT_READERS_NOTICE;
  if (isDirect) return PRIVATE_READERS_TEXT;
  return `**Anyone in this channel can read your stories,** and so can whoever runs this Quorum server. Leave out names and confidential details. ${offer}`;
}

/** Builds what comes before the first question. */
export function buildOpeningBlocks(
  round: Pick<BehavioralRound, 'state' | 'channelRef'>,
  limit: ListeningLimit | undefined,
  hasPartner = false,
): MessageBlock[] {
  const { modelNotice, amazon, plan, level, savedStoryId } = round.state;
  const schedule = amazon
    ? `This round takes ${AMAZON_ROUND.minutes} minutes: ${AMAZON_ROUND.storyMinutes} for Leadership Principles, and then ${AMAZON_ROUND.designMinutes} for a system design. `
    : '';
  const offer = hasPartner
    ? 'For privacy, tell them on a call, or press *More* and *Continue alone in private* to go on in a direct message.'
    : 'Press *Continue in private* to tell them in a direct message.';
  const request =
    savedStoryId === undefined
      ? `I’ll ask for ${plan.length} true stories from your work. For each, describe`
      : 'Tell your story from memory, or press *Tell it as written*. Describe';
  const introduction = [
    markChatOnly(heading(nameRound(round.state).title)),
    text(describeReaders(round.channelRef, offer)),
    ...(modelNotice && !hasPartner ? [text(modelNotice)] : []),
    text(
      `${schedule}${request} the **situation**, your **task**, the **actions** you took and the **result** (STAR). ${EXPECTED_SCOPE[level]}`,
    ),
  ];
  if (hasPartner) return [...introduction, footnote(`Talk here or on a call. ${limit?.reason ?? ''}`.trim())];
  return [
    ...introduction,
    markChatOnly((limit ? text : footnote)(formatHowToAnswer(limit))),
    ...(modelNotice ? [] : [markChatOnly(footnote('Press *Done* after each answer.'))]),
    footnote(
      modelNotice
        ? 'There is no score. At the end, the model tells you in private what each story lacks.'
        : 'I can’t understand a story, so I ask the follow-ups that interviewers commonly do. Skip any that you have answered. There is no score. At the end, you assess each story against a strong example.',
    ),
  ];
}

const bindControls =
  ({ id, state }: BehavioralRound, action: 'star-move' | 'star-steer' = 'star-move') =>
  (control: RoundControl, label: string): Button => ({
    action: behavioralActions[action].id({ roundId: id, step: state.step, control }),
    label,
  });

function getNextLabel({ state }: BehavioralRound): string {
  if (getCurrentStory(state).number < state.plan.length) return 'Next story';
  return state.amazon ? 'Start the design' : 'Finish';
}

/** Returns the button that gives back an outage's time, if there is any to give. */
export const listRefundButtons = (round: BehavioralRound): Button[] =>
  round.state.amazon?.downtimeMs ? [bindControls(round)('forgive', 'Restore lost time')] : [];

export const buildDesignReminder = ({ amazon }: BehavioralRoundState): MessageBlock[] =>
  amazon && !amazon.pausedAt
    ? [
        markChatOnly(
          footnote(
            `The stories get ${AMAZON_ROUND.storyMinutes} minutes, so the design is due to start at ${formatTimeTag(amazon.storiesEndAt)}.`,
          ),
        ),
      ]
    : [];

const createPrivateButton = (roundId: number): Button => ({
  action: behavioralActions['star-private'].id({ roundId }),
  label: 'Continue in private',
});

export const buildEndConfirmation = (
  { id: roundId, state }: BehavioralRound,
  isCandidate: boolean,
): MessageBlock[] =>
  buildEndQuestion(
    `End this round${state.amazon ? ' without its design' : ''}?`,
    behavioralActions['star-end'].id({ roundId }),
    isCandidate,
  );

function createAnswerButton({ id: roundId, state }: BehavioralRound): Button {
  const story = getCurrentStory(state);
  return {
    action: behavioralActions['star-answer'].id({
      roundId,
      storyIndex: state.stories.length - 1,
      questionId: story.questionId,
      level: state.level,
      followUp: getOpenFollowUp(story),
    }),
    label: 'Answer',
    role: 'chat-only',
  };
}

const createJoinButton = (roundId: number): Button => ({
  action: behavioralActions['star-join'].id({ roundId }),
  label: 'Join as partner',
});

/** Lists the controls of a round with a partner, the most useful first. A `reader` gets only those that they may use. */
export function listPartnerControls(round: BehavioralRound, reader?: 'candidate' | 'partner'): Button[] {
  const control = bindControls(round);
  return compact<Button | false>([
    { ...control('next', getNextLabel(round)), style: 'primary', role: 'next' },
    reader !== 'candidate' && {
      action: behavioralActions['star-guide'].id({ roundId: round.id }),
      label: 'Partner guide',
      role: 'interviewer-only',
    },
    ...listRefundButtons(round),
    reader !== 'partner' && createAnswerButton(round),
    control('end', 'End round'),
    control('rephrase', 'Rephrase'),
    reader !== 'partner' && control('solo', 'Continue alone'),
    reader !== 'partner' && { ...createPrivateButton(round.id), label: 'Continue alone in private' },
  ]);
}

/** Unless it `showsAll`, a candidate who is alone gets one way to answer, one to move on, and More. */
export function buildRoundButtons(round: BehavioralRound, { showsAll = false } = {}): MessageBlock[] {
  const { id, state, partner, channelRef } = round;
  if (partner) return [buttons(...listPartnerControls(round))];
  const story = getCurrentStory(state);
  const control = bindControls(round);
  const moveOn = (...args: Parameters<typeof control>): Button => ({ ...control(...args), role: 'done' });
  const next = moveOn('next', getNextLabel(round));
  const answer = createAnswerButton(round);
  const [rephrase, skip] = [control('rephrase', 'Rephrase'), moveOn('skip', 'Skip')];
  // A saved story has only one question for each of its principles.
  const hasAnother =
    state.savedStoryId === undefined || findNextQuestionId(state, story.number) !== undefined;
  const another = hasAnother ? [moveOn('another', 'Another question')] : [];
  const done: Button = { ...control('done', 'Done'), role: 'send' };
  const tell = { action: storyActions['story-tell'].id({ roundId: id }), label: 'Tell it as written' };
  const offersSavedStory = state.savedStoryId !== undefined && story.messages.length === 0;
  // In the room, Done sends the answer, so it has to be there before one is.
  const unanswered = [
    ...(channelRef.platform === 'page' ? [done] : []),
    answer,
    ...(offersSavedStory ? [tell, ...another] : [skip]),
  ];
  const asking = isAwaitingAnswer(story) ? unanswered : [done, answer];
  const main = story.phase === 'finished' ? [next, answer] : asking;
  const rest = {
    asked: [rephrase, ...another],
    telling: [rephrase, ...another, next],
    probing: findOpenModelFollowUp(story) ? [next] : [rephrase, next],
    finished: [],
  }[story.phase];
  const more: Button = {
    action: behavioralActions['star-more'].id({ roundId: id }),
    label: 'More',
    role: 'more',
  };
  const isShared = !channelRef.isDirect;
  const row = buttons(
    ...highlightFirst(...main),
    ...(isShared && story.phase === 'asked' ? [createPrivateButton(id)] : []),
    ...(isShared && !showsAll && canPartnerJoin(state) ? [createJoinButton(id)] : []),
    ...(showsAll
      ? [...difference(rest, main), ...listRefundButtons(round), control('end', 'End round')]
      : [more]),
  );
  return [...buildDesignReminder(state), { ...row, role: 'interview-controls' }];
}

export const createStoryFeedbackButton = ({ id, state }: BehavioralRound): Button => ({
  action: behavioralActions['star-feedback'].id({ roundId: id, topic: state.focus && 'focus' }),
  label: 'Give feedback',
});

/** @param reader The role of a private reply's reader, who gets only their own button. */
export function buildEndBlocks(round: BehavioralRound, reader?: BehavioralRoundRole): MessageBlock[] {
  const { id: roundId, partner } = round;
  if (reader === 'partner') return [buttons(createStoryFeedbackButton(round), createContinueButton())];
  return [
    footnote('Only the candidate can see the debrief, now or in their interview history.'),
    buttons(
      { action: behavioralActions['star-summary'].id({ roundId }), label: 'My debrief', role: 'chat-only' },
      ...(partner && !reader
        ? [{ ...createStoryFeedbackButton(round), role: 'interviewer-only' as const }]
        : []),
      createContinueButton(),
    ),
  ];
}

function previewNextStory(state: BehavioralRoundState): string {
  const next = findQuestion(findNextQuestionId(state, getCurrentStory(state).number + 1) ?? '');
  if (next) return `**Next:** ${next.text}`;
  return state.amazon ? '**Next:** The system design.' : '**This is the last story.**';
}

/** Builds a glance at the current story or, if it `isFull`, also the question, its pitfalls and every follow-up. */
export function buildPartnerGuide(
  round: BehavioralRound,
  context: InterviewViewContext,
  { isFull = false } = {},
): MessageBlock[] {
  const focus = compact([formatGuideFocus(round, context)]).map(footnote);
  const { level } = round.state;
  const story = getCurrentStory(round.state);
  const question = requireQuestion(story);
  const followUps = listOpenFollowUps(story.askedFollowUps, question, level).flatMap((id) => {
    const prompt = findFollowUpPrompt(id, question, level);
    return prompt ? { id, wording: prompt.text } : [];
  });
  const roundId = round.id;
  const createSteerButton = bindControls(round, 'star-steer');
  const menu: MessageBlock = {
    kind: 'select',
    action: behavioralActions['star-steer'].id({ roundId, step: round.state.step, control: 'done' }),
    role: 'compact-menu',
    placeholder: 'Ask a follow-up',
    options: followUps.map(({ id, wording }) => ({
      value: id,
      label: truncateAtWord(wording, MAX_OPTION_LABEL_LENGTH - 2),
    })),
  };
  const title = `Partner guide: story ${story.number} of ${round.state.plan.length}`;
  const next: Button = { ...createSteerButton('next', getNextLabel(round)), style: 'primary' };
  const [followUp] = followUps;
  if (!isFull)
    return [
      footnote(`**${title}**`),
      ...focus,
      text(`**Listen for ${question.principle.name}**\n${formatList(question.principle.listenFor)}`),
      text(followUp ? `**Follow up on what was vague, or ask:** ${followUp.wording}` : NO_FOLLOW_UPS_TEXT),
      footnote(previewNextStory(round.state)),
      ...(followUp ? [menu] : []),
      buttons(next, {
        action: behavioralActions['star-refresh'].id({ roundId, view: 'full' }),
        label: 'Full guide',
      }),
    ];
  return [
    heading(title),
    ...focus,
    text(`${formatBlockquote(question.text)}\n\nThe candidate was told: “${EXPECTED_SCOPE[level]}”`),
    text(formatPrincipleAdvice(question.principle)),
    text(
      followUps.length > 0
        ? `**Follow-ups to choose from:**\n${formatList(followUps.map(({ wording }) => wording))}`
        : NO_FOLLOW_UPS_TEXT,
    ),
    footnote(
      'Let the candidate finish, then press on whatever was vague. Ask in your own words in the thread, or choose a follow-up for me to post.',
    ),
    ...(followUps.length > 0 ? [menu] : []),
    buttons(
      next,
      createSteerButton('another', 'Another question'),
      { action: behavioralActions['star-refresh'].id({ roundId }), label: 'Back to the question' },
      bindControls(round)('end', 'End round'),
    ),
  ];
}

/** The form repeats the question, because it covers the chat. */
export function buildAnswerForm({ args }: MockPress<'star-answer'>): Form {
  const question = findQuestion(args.questionId);
  const prompt = question && (findFollowUpPrompt(args.followUp, question, args.level) ?? question);
  return {
    action: behavioralActions['star-answer'].id({ roundId: args.roundId, storyIndex: args.storyIndex }),
    title: 'Your story',
    ...(prompt && { about: prompt.text }),
    fields: [
      {
        kind: 'paragraph',
        name: 'words',
        label: 'Your answer',
        hint: 'It will be posted in the conversation.',
        required: true,
        maxLength: MAX_STORY_ANSWER_LENGTH,
      },
    ],
  };
}

export const buildFeedbackForm = (roundId: number): Form => ({
  action: behavioralActions['star-feedback'].id({ roundId }),
  title: 'Feedback for the candidate',
  about: 'For each story, what convinced you, and what should they change? Was their own role clear?',
  fields: [
    {
      kind: 'paragraph',
      name: 'feedback',
      label: 'Your feedback',
      hint: 'Only the candidate can read it. It replaces any that you sent earlier.',
      required: true,
      maxLength: MAX_FEEDBACK_LENGTH,
    },
  ],
});

export const buildPromptBlocks = (
  round: BehavioralRound,
  context: InterviewViewContext,
  showsAll = false,
): MessageBlock[] => [
  { ...text(formatCurrentPrompt(round.state)), ...(showsAll && { role: 'chat-only' }) },
  ...(round.partner
    ? [buttons(...listPartnerControls(round, round.learner === context.learner.id ? 'candidate' : 'partner'))]
    : buildRoundButtons(round, { showsAll })),
  ...buildBrowserBlocks(`interviews/${formatBehavioralRoomId(round.id)}`, context),
];

export const showRoundStatus = (round: BehavioralRound, context: InterviewViewContext): Reply =>
  isRoundOver(round.state, context.now())
    ? privateReply(text(describeEnd(round.state)), ...buildEndBlocks(round, getRoundRole(round, context)))
    : privateReply(
        markChatOnly(
          text(
            `${round.learner === context.learner.id ? 'Your' : 'The'} ${nameRound(round.state).noun} is in progress. ${describeStoryTime(round.state, context.now())}`,
          ),
        ),
        ...buildPromptBlocks(round, context, true),
        ...(round.learner === context.learner.id
          ? []
          : [buttons({ action: behavioralActions['star-leave'].id({ roundId: round.id }), label: 'Leave' })]),
      );
