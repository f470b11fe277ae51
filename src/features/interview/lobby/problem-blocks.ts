import { DAY_MS, formatCountWithNoun } from '@quorum/util';
import { buttons, footnote, type MessageBlock, text } from '../../../chat/index.ts';
import {
  getProblemCatalog,
  isGeneralProblem,
  OWN_QUESTION_ID,
  PAST_PROJECT_ID,
} from '../../../content/problems/index.ts';
import { formatBlockquote } from '../../practice/index.ts';
import { buildGeneralNotices } from '../preparation/general-problems.ts';
import type { Lobby } from '../store/lobbies.ts';
import { getProblemTitle } from '../views/display-names.ts';
import { lobbyActions } from './actions.ts';

/** Builds all that the card says and offers about its problem, besides the title. It has at most one row of buttons. */
export function buildProblemChoiceBlocks({ id: lobbyId, setup, channelRef, at }: Lobby): MessageBlock[] {
  const { round, problem, question = '', isUndecided, seenAt } = setup;
  if (round === 'behavioral') return [];
  const offer = (problemId: string, label: string) => ({
    action: lobbyActions['lobby-pick'].id({ lobbyId, problemId }),
    label,
  });
  const another = { action: lobbyActions['lobby-problem'].id({ lobbyId }), label: 'Another problem' };
  const project = problem === PAST_PROJECT_ID ? [] : [offer(PAST_PROJECT_ID, 'My past project')];
  if (isUndecided) {
    const nearest = getProblemCatalog()
      .listNearest(question)
      .map(({ id, title }) => offer(id, title));
    return [
      text(
        `I have no problem by that name. Choose ${nearest.length > 0 ? 'a similar one' : 'another'}, or use your question, with general follow-ups and no vetted answer.`,
      ),
      buttons(
        ...(nearest.length > 0 ? nearest : [another]),
        offer(OWN_QUESTION_ID, 'Use my question'),
        ...project,
      ),
    ];
  }
  // A new card stays short, so these appear once the candidate has shown that they want another problem.
  const ownSubjects =
    setup.skippedProblems?.length || isGeneralProblem(problem)
      ? [{ action: lobbyActions['lobby-question'].id({ lobbyId }), label: 'Use my question' }, ...project]
      : [];
  return [
    ...(question && question.replace(/\.$/, '') !== getProblemTitle(setup)
      ? [text(formatBlockquote(question))]
      : []),
    ...buildGeneralNotices(problem, channelRef),
    ...(seenAt === undefined ? [] : [footnote(describeRepeat(at - seenAt))]),
    buttons(another, ...ownSubjects),
  ];
}

function describeRepeat(ageMs: number): string {
  const when = ageMs < DAY_MS ? 'less than a day' : formatCountWithNoun(Math.floor(ageMs / DAY_MS), 'day');
  return `No unseen problem is left, so this is the one that the candidate saw longest ago (${when}).`;
}
