import { DAY_MS, formatCountWithNoun } from '@quorum/util';
import type { Button } from '../../../chat/index.ts';
import { footnote, type MessageBlock, text } from '../../../chat/index.ts';
import { getProblemCatalog, OWN_QUESTION_ID, PAST_PROJECT_ID } from '../../../content/problems/index.ts';
import { formatBlockquote } from '../../practice/index.ts';
import { buildGeneralNotices } from '../preparation/general-problems.ts';
import type { Lobby } from '../store/lobbies.ts';
import { getProblemTitle } from '../views/display-names.ts';
import { createLobbyButton, lobbyActions } from './actions.ts';

/** Builds what the card says about its problem, besides the title. */
export function buildProblemNotes({ setup, channelRef, activeAt }: Lobby): MessageBlock[] {
  const { round, problem, question = '', isUndecided, seenAt } = setup;
  if (round === 'behavioral') return [];
  if (isUndecided)
    return [
      text(
        'I have no problem by that name. Choose one of mine, or use your question, with general follow-ups and no vetted answer.',
      ),
    ];
  return [
    ...(question && question.replace(/\.$/, '') !== getProblemTitle(setup)
      ? [text(formatBlockquote(question))]
      : []),
    ...buildGeneralNotices(problem, channelRef),
    ...(seenAt === undefined ? [] : [footnote(describeRepeat(activeAt - seenAt))]),
  ];
}

/** Lists the ways to choose another problem, which fit in one row. */
export function listProblemButtons(lobby: Lobby): Button[] {
  const { problem, question = '', isUndecided } = lobby.setup;
  const offer = (problemId: string, label: string) => ({
    action: lobbyActions['lobby-pick'].id({ lobbyId: lobby.id, problemId }),
    label,
  });
  const nearest = isUndecided ? getProblemCatalog().listNearest(question) : [];
  return [
    ...(nearest.length > 0
      ? nearest.map(({ id, title }) => offer(id, title))
      : [createLobbyButton(lobby, 'problem')]),
    isUndecided ? offer(OWN_QUESTION_ID, 'Use my question') : createLobbyButton(lobby, 'question'),
    ...(problem === PAST_PROJECT_ID ? [] : [offer(PAST_PROJECT_ID, 'My past project')]),
  ];
}

function describeRepeat(ageMs: number): string {
  const when = ageMs < DAY_MS ? 'less than a day' : formatCountWithNoun(Math.floor(ageMs / DAY_MS), 'day');
  return `No unseen problem is left, so this is the one that the candidate saw longest ago (${when}).`;
}
