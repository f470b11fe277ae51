/** What members see of a team's own question: its post, and their result. */

import { escapeMarkdown } from '@quorum/util';
import { compact } from 'es-toolkit';
import {
  type Button,
  buttons,
  footnote,
  formatTimeTag,
  type MessageBlock,
  text,
} from '../../../../chat/index.ts';
import { OPTION_LETTERS } from '../../../../content/questions/index.ts';
import { createReadButton, createSayButton, dailyActions } from '../../actions.ts';
import { type DailyPost, isPostOpen } from '../../rules/post.ts';
import { getChoiceKey, type TeamQuestion } from '../../rules/team-question.ts';
import type { DailyViewContext, DailyViewServices } from '../../services.ts';
import { assertNotOpenAgain } from '../find-post.ts';

export const TEAM_QUESTION_TITLE = 'Your team’s own question';

const DELETED_BLOCKS = [footnote('An organizer deleted this question.')];

export const findTeamQuestion = async (
  { teamQuestion }: DailyPost,
  { store }: Pick<DailyViewServices, 'store'>,
): Promise<TeamQuestion | undefined> =>
  teamQuestion === undefined ? undefined : store.teamQuestions.get(teamQuestion);

const formatChoice = (choice: string, { choices }: TeamQuestion): string =>
  `**${OPTION_LETTERS[choices.indexOf(choice)]}** ${escapeMarkdown(choice)}`;

/** The choices keep their author's order, because one may refer to the others. */
export const buildTeamQuestionText = (question: TeamQuestion): MessageBlock[] =>
  compact([
    text(`**${TEAM_QUESTION_TITLE}**\n${escapeMarkdown(question.prompt)}`),
    question.choices.length > 0 &&
      text(question.choices.map((one) => formatChoice(one, question)).join('\n')),
  ]);

export const buildRightChoice = (question: TeamQuestion): MessageBlock[] =>
  question.rightChoice === null ? [] : [text(`✓ ${formatChoice(question.rightChoice, question)}`)];

function listAnswerButtons(postId: number, { choices }: TeamQuestion): Button[] {
  if (choices.length === 0) return [{ ...createSayButton(postId), label: 'Answer', style: 'primary' }];
  return choices.map((choice, index) => ({
    action: dailyActions['team-choose'].id({ postId, key: getChoiceKey(choice) }),
    label: OPTION_LETTERS.charAt(index),
  }));
}

/** @param turnout Phrases such as `4 played`. */
export async function buildTeamPost(
  post: DailyPost,
  turnout: readonly string[],
  services: Pick<DailyViewServices, 'store'>,
): Promise<MessageBlock[]> {
  const question = await findTeamQuestion(post, services);
  if (!question) return DELETED_BLOCKS;
  const { id: postId, revealedAt, closesAt = 0 } = post;
  const isOpen = revealedAt === undefined;
  const status = isOpen
    ? ['Answer privately', 'no points', ...turnout, `closes ${formatTimeTag(closesAt)}`]
    : ['Closed', ...turnout];
  const result = { action: dailyActions.mine.id({ postId }), label: isOpen ? 'My result' : 'See the answer' };
  return [
    ...buildTeamQuestionText(question),
    footnote(status.join(' · ')),
    ...(isOpen ? [buttons(...listAnswerButtons(postId, question))] : []),
    buttons(result),
  ];
}

/** Shows the right choice, and leads to the strong answer. It returns nothing if the member has yet to answer an open post. */
export async function buildTeamResult(
  post: DailyPost,
  context: DailyViewContext,
): Promise<MessageBlock[] | undefined> {
  const { store, learner, now } = context;
  const question = await findTeamQuestion(post, context);
  if (!question) return DELETED_BLOCKS;
  const answer = await store.dailyPosts.findAnswer(post.id, learner.id);
  if (!answer && isPostOpen(post, now())) return undefined;
  if (!answer) await assertNotOpenAgain(post, context);
  const chosen = question.choices.find((one) => getChoiceKey(one) === answer?.response);
  const isRight = chosen === question.rightChoice;
  const hasWritten = await store.discussions.findAnswer(post.id, learner.id);
  const readButton = { ...createReadButton(post.id), label: 'Show a strong answer' };
  return compact([
    !answer && text('This question has closed.'),
    answer &&
      !chosen &&
      text(`You’ve answered${question.rightChoice ? ', and the choices have changed since' : ''}.`),
    chosen && text(isRight ? '**Correct.**' : `**Incorrect.** You chose ${formatChoice(chosen, question)}`),
    ...buildRightChoice(question),
    answer && !hasWritten
      ? buttons({ ...createSayButton(post.id), style: 'primary' }, readButton)
      : buttons({ ...readButton, style: 'primary' }),
  ]);
}
