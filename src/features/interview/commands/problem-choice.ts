/** Handles the controls with which the candidate chooses a problem, their own question or a past project. */

import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import { type ActionHandler, UserError } from '../../../bot/command.ts';
import { privateReply, type Reply, reply, type SelectOption } from '../../../chat/index.ts';
import {
  findInterviewProblem,
  findProblemByName,
  getProblemCatalog,
  OWN_QUESTION_ID,
  PAST_PROJECT_ID,
  type ProblemChoice,
} from '../../../content/problems/index.ts';
import { getWorkspaceScope } from '../../../infra/db/index.ts';
import { lobbyActions, type MockPress } from '../actions.ts';
import { drawProblem } from '../flows/choose-problem.ts';
import { changeLobbySetup, loadLobby } from '../lobby/change.ts';
import { LEVEL_NAMES } from '../rules/agenda.ts';
import type { RoundSetup } from '../rules/lobby.ts';
import { MAX_OWN_QUESTION_LENGTH } from '../rules/round-kinds.ts';
import type { InterviewContext, InterviewServices } from '../services.ts';
import { createQuestionField } from '../views/controls.ts';
import { createOwnQuestion } from '../views/general-problems.ts';
import { buildTeamQuestionMenu, formatTeamQuestion } from '../views/team-questions.ts';
import { lobbyCandidatePolicy } from './policies.ts';

/** Discord's limit on the value of a suggestion. */
const MAX_SUGGESTION_LENGTH = 100;

/** Suggests problems for what is being typed, and for an interview also the text itself and a past project. */
export function completeProblem(input: string, isForInterview: boolean): SelectOption[] {
  const typed = input.trim();
  const problems = getProblemCatalog()
    .search(typed)
    .map(({ id, title, level }) => ({ value: id, label: title, description: LEVEL_NAMES[level] }));
  if (!isForInterview) return problems;
  const project = { value: PAST_PROJECT_ID, label: 'My past project' };
  // Discord shows only the start of the whole list.
  if (typed === '') return [project, ...problems];
  const isOwn = typed.length <= MAX_SUGGESTION_LENGTH && !findProblemByName(typed);
  return [
    ...problems,
    ...(isOwn ? [{ value: typed, label: typed, description: 'My own question' }] : []),
    project,
  ];
}

/** Clears whatever described the previous problem. */
const replaceProblem = (choice: ProblemChoice): Partial<RoundSetup> => ({
  question: undefined,
  teamQuestion: undefined,
  isUndecided: undefined,
  seenAt: undefined,
  ...choice,
});

/** A button names the problem, and the form supplies a question instead. */
const pickProblem: ActionHandler<InterviewServices, { lobbyId: number; problemId?: string }>['run'] = (
  { args: { lobbyId, problemId = OWN_QUESTION_ID }, fields },
  context,
) =>
  changeLobbySetup(
    lobbyId,
    async ({ setup }) => {
      if (problemId === OWN_QUESTION_ID) {
        const question = String(fields.question ?? setup.question ?? '').trim();
        if (question === '')
          throw new UserError('Press *Use my question*, and write the question to practice.');
        return replaceProblem(createOwnQuestion(question));
      }
      const problem = findInterviewProblem({ problem: problemId });
      if (!problem) throw new UserError('That problem is no longer available. Choose another.');
      return replaceProblem({ problem: problem.id });
    },
    context,
  );

/** Lists the workspace's own questions, or takes the one that was chosen from that list. */
async function pickTeamQuestion(
  { args: { lobbyId, page }, selectedValues: [value] }: MockPress<'lobby-team'>,
  context: InterviewContext,
): Promise<Reply> {
  const { channelRef } = await loadLobby(lobbyId, context);
  const questions = await context.store.teamQuestions.list(getWorkspaceScope(channelRef));
  const chosen = questions.find(({ id }) => String(id) === value);
  if (chosen) {
    const choice = replaceProblem({ problem: OWN_QUESTION_ID, question: formatTeamQuestion(chosen) });
    return changeLobbySetup(
      lobbyId,
      async ({ setup }) => {
        if (setup.nextTurn?.teamQuestion === chosen.id)
          throw new UserError(
            'Your partner has chosen that question, so your prep sheet has its answer. Choose another.',
          );
        return { ...choice, teamQuestion: chosen.id };
      },
      context,
    );
  }
  if (value !== undefined || questions.length === 0)
    throw new UserError('An organizer has deleted that question.');
  return (context.chatEvent.private ? reply : privateReply)(
    ...buildTeamQuestionMenu(lobbyId, questions, page),
  );
}

export const problemChoiceHandlers: ActionHandlers<
  Pick<typeof lobbyActions, 'lobby-problem' | 'lobby-pick' | 'lobby-question' | 'lobby-team'>,
  InterviewServices
> = {
  'lobby-problem': {
    policy: lobbyCandidatePolicy,
    ackMode: 'update',
    run: ({ args }, context) =>
      changeLobbySetup(
        args.lobbyId,
        async ({ learner, setup, channelRef }) => {
          const { problem: current, level, skippedProblems: earlier = [] } = setup;
          // A problem comes up a second time only when all have been skipped, and then the list starts over.
          const skippedIds = earlier.includes(current) ? [current] : [...earlier, current];
          const drawn = await drawProblem(learner, level, context, {
            scope: getWorkspaceScope(channelRef),
            skippedIds,
            excludedId: setup.nextTurn?.problem,
          });
          return { ...replaceProblem(drawn), skippedProblems: skippedIds };
        },
        context,
      ),
  },
  'lobby-pick': { policy: lobbyCandidatePolicy, ackMode: 'update', run: pickProblem },
  'lobby-team': { policy: lobbyCandidatePolicy, ackMode: 'update', run: pickTeamQuestion },
  'lobby-question': {
    policy: lobbyCandidatePolicy,
    ackMode: 'form',
    form: ({ args }) => ({
      action: lobbyActions['lobby-pick'].id(args),
      title: 'Use my question',
      submit: 'Use it',
      fields: [
        createQuestionField(
          MAX_OWN_QUESTION_LENGTH,
          'Word it as an interviewer would. Anyone who can see the card can read it.',
        ),
      ],
    }),
    run: pickProblem,
  },
};
