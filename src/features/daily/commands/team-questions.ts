/** `/daily add`, and the controls of a team's own questions. */

import * as z from 'zod';
import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import { type ActionArgs, integerArg } from '../../../bot/action-id.ts';
import {
  type ActionInteraction,
  type AuthorizationPolicy,
  defineSubcommand,
  PermissionError,
  type Subcommand,
  UserError,
} from '../../../bot/command.ts';
import { offerConfirmation } from '../../../bot/confirmation.ts';
import { cacheFormText, getFormDraft } from '../../../bot/form-drafts.ts';
import { assertCanPublish } from '../../../bot/publishing.ts';
import {
  buttons,
  createOpenFormButtonReply,
  type MessageBlock,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { dailyActions } from '../actions.ts';
import { editNewestPost, postTeamQuestion, saveTeamChoice } from '../flows/team-questions.ts';
import type { TeamQuestion } from '../rules/team-question.ts';
import type { DailyContext, DailyServices } from '../services.ts';
import { resolveNamedOrCurrentChannel } from '../views/setup/find-schedule.ts';
import {
  buildTeamQuestionBlocks,
  buildTeamQuestionForm,
  buildTeamQuestionList,
  MAX_PROMPT_LENGTH,
  parseTeamQuestionForm,
  requireManagedQuestion,
} from '../views/team-questions/manage.ts';
import { canSeePostPolicy } from './answers.ts';

type QuestionPress = ActionInteraction<{ readonly questionId?: number | undefined }>;

const organizerPolicy: AuthorizationPolicy<DailyServices, unknown> = {
  audienceDescription: 'channel managers',
  check(_subject, context) {
    if (context.channelRef.isDirect || context.channelRef.isBotAbsent)
      throw new UserError(
        'An organizer can add and change your team’s questions in your group’s channel, with `/setup questions`.',
      );
    if (!context.user.isManager)
      throw new PermissionError(
        `An organizer can add a question of your team’s own. Ask ${PLATFORM_TRAITS[context.channelRef.platform].managerDescription}.`,
      );
  },
};

/** Names what a form opens with, in the cache: a saved question, or else the text that `/daily add` was given. */
const getCacheName = (questionId?: number): string => `team-question/${questionId ?? 'typed'}`;

const loadChosenQuestion = ({ args, selectedValues: [value] }: QuestionPress, context: DailyContext) =>
  requireManagedQuestion(args.questionId ?? integerArg.catch(0).parse(value), context);

const cacheQuestion = (question: TeamQuestion, context: DailyContext): void =>
  cacheFormText(getCacheName(question.id), JSON.stringify(question), context);

function offerQuestion(question: TeamQuestion, context: DailyContext): MessageBlock[] {
  cacheQuestion(question, context);
  return buildTeamQuestionBlocks(question);
}

async function saveQuestion(
  press: ActionInteraction<ActionArgs<(typeof dailyActions)['team-write']>>,
  context: DailyContext,
): Promise<Reply> {
  const { store, learner, chatEvent } = context;
  const before = press.args.questionId === undefined ? undefined : await loadChosenQuestion(press, context);
  if (chatEvent.kind !== 'submit') {
    if (before) cacheQuestion(before, context);
    return createOpenFormButtonReply(buildTeamQuestionForm({}, before?.id));
  }
  const content = parseTeamQuestionForm(press);
  const channelRef = resolveNamedOrCurrentChannel(undefined, context);
  // An edit changes the question's posts, and members can read a new one when they choose an interview's question.
  await assertCanPublish(channelRef, context);
  if (before) await editNewestPost(await store.teamQuestions.update(before.id, content), context);
  const saved = before
    ? { ...before, ...content }
    : await store.teamQuestions.add(content, channelRef, learner.id);
  return privateReply(
    text(before ? 'I’ve saved your changes.' : 'I’ve saved it. Press **Post** to ask it in this channel.'),
    ...offerQuestion(saved, context),
  );
}

export const addSubcommand: Subcommand<DailyServices> = defineSubcommand({
  summary: 'Add a question of your team’s own',
  private: true,
  policy: organizerPolicy,
  input: z.object({
    question: z
      .string()
      .max(MAX_PROMPT_LENGTH)
      .optional()
      .describe('The question')
      .meta({ takesWholeInput: true }),
  }),
  // Slack says who is an organizer only after a command's form would have had to open.
  run({ question: prompt }, context) {
    cacheFormText(getCacheName(), JSON.stringify({ prompt }), context);
    const action = dailyActions['team-write'].id({ source: 'typed' });
    return privateReply(
      text('Add a strong answer to your question, and then you can post it.'),
      buttons({ action, label: 'Write the question', style: 'primary' }),
    );
  },
});

export const teamQuestionHandlers = {
  'team-list': {
    policy: organizerPolicy,
    ackMode: 'private',
    replacesMessage: true,
    run: async ({ args }, context) => privateReply(...(await buildTeamQuestionList(context, args.page))),
  },
  'team-open': {
    policy: organizerPolicy,
    ackMode: 'private',
    replacesMessage: true,
    run: async (press, context) =>
      privateReply(...offerQuestion(await loadChosenQuestion(press, context), context)),
  },
  'team-write': {
    policy: organizerPolicy,
    ackMode: 'form',
    maxFieldLength: MAX_PROMPT_LENGTH,
    form({ args: { questionId, source } }, _services, user) {
      const cached = (questionId ?? source) && getFormDraft(user, getCacheName(questionId))?.text;
      if (cached) return buildTeamQuestionForm(JSON.parse(cached), questionId);
      return questionId === undefined ? buildTeamQuestionForm({}) : undefined;
    },
    run: saveQuestion,
  },
  'team-post': {
    policy: organizerPolicy,
    ackMode: 'private',
    async run(press, context) {
      const { id } = await loadChosenQuestion(press, context);
      return privateReply(
        text(await postTeamQuestion(id, resolveNamedOrCurrentChannel(undefined, context), context)),
      );
    },
  },
  'team-delete': {
    policy: organizerPolicy,
    ackMode: 'private',
    async run(press, context) {
      const args = { questionId: (await loadChosenQuestion(press, context)).id };
      const action = dailyActions['team-deleted'].id(args);
      return privateReply(
        text(
          'Delete this question? Its posts will no longer show it, and members’ answers to it will become private.',
        ),
        buttons(await offerConfirmation({ action, label: 'Delete question' }, context), {
          action: dailyActions['team-open'].id(args),
          label: 'Keep it',
        }),
      );
    },
  },
  'team-deleted': {
    policy: organizerPolicy,
    ackMode: 'private',
    replacesMessage: true,
    requiresConfirmation: true,
    async run(press, context) {
      const { id } = await loadChosenQuestion(press, context);
      await editNewestPost(await context.store.teamQuestions.delete(id, context.now()), context);
      return privateReply(text('I’ve deleted it.'), ...(await buildTeamQuestionList(context)));
    },
  },
  'team-choose': {
    policy: canSeePostPolicy,
    ackMode: 'private',
    run: async ({ args }, context) => privateReply(...(await saveTeamChoice(args.postId, args.key, context))),
  },
} satisfies Partial<ActionHandlers<typeof dailyActions, DailyServices>>;
