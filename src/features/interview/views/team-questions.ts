/** A question of the team's own, as an interview's question. */

import { buildPagedMenu } from '../../../bot/paged-menu.ts';
import { type MessageBlock, text } from '../../../chat/index.ts';
import { OPTION_LETTERS } from '../../../content/questions/index.ts';
import { lobbyActions } from '../actions.ts';
import type { TeamQuestion } from '../services.ts';

/** Returns the question with any choices, as plain text. */
export const formatTeamQuestion = ({ prompt, choices }: TeamQuestion): string =>
  [prompt, ...choices.map((choice, index) => `${OPTION_LETTERS[index]}) ${choice}`)].join('\n');

/** Returns plain text. */
export const formatTeamAnswer = ({ strongAnswer, choices, rightChoice }: TeamQuestion): string =>
  rightChoice === null
    ? strongAnswer
    : `The right choice is ${OPTION_LETTERS[choices.indexOf(rightChoice)]}. ${strongAnswer}`;

export const buildTeamQuestionMenu = (
  lobbyId: number,
  questions: readonly TeamQuestion[],
  page: number,
): MessageBlock[] => [
  text(
    'Choose one of your team’s own questions. Your interviewers get its strong answer in their prep sheet.',
  ),
  ...buildPagedMenu(
    {
      action: lobbyActions['lobby-team'].id({ lobbyId }),
      placeholder: 'Choose a question',
      options: questions.map(({ id, prompt }) => ({ value: String(id), label: prompt })),
      getPageAction: (next) => lobbyActions['lobby-team'].id({ lobbyId, page: next }),
    },
    page,
  ),
];
