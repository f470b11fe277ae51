/** Shows the prep sheet in private. Opening it counts as seeing the problem. */

import { getElementOrThrow } from '@quorum/util';
import { UserError } from '../../../bot/command.ts';
import { buttons, footnote, heading, privateReply, type Reply, text } from '../../../chat/index.ts';
import { findInterviewProblem } from '../../../content/problems/index.ts';
import { getWorkspaceScope } from '../../../infra/db/index.ts';
import type { MockPress } from '../actions.ts';
import type { SheetPage } from '../api.ts';
import { loadDeepDives } from '../flows/start-design.ts';
import { drawPartnersTurn, loadLobby, lockLobby } from '../lobby/change.ts';
import { createInterviewState } from '../rules/design.ts';
import type { Lobby } from '../rules/lobby.ts';
import { findPartner, putFirst } from '../rules/lobby-pairs.ts';
import { isOpenStage } from '../rules/lobby-rules.ts';
import type { InterviewContext } from '../services.ts';
import { getRoundKey, loadInterview, requireInterviewProblem } from '../store/rounds.ts';
import { buildStoriesPage, getSheetAction, listSheetPages, type SheetSource } from '../views/prep-sheet.ts';
import { formatTeamAnswer } from '../views/team-questions.ts';
import { revealModelAnswer } from '../whiteboard/sketch.ts';
import { recordPress } from './activity.ts';

async function findTeamAnswer(
  { setup, channelRef }: Lobby,
  { store }: InterviewContext,
): Promise<string | undefined> {
  const question = setup.teamQuestion ? await store.teamQuestions.get(setup.teamQuestion) : undefined;
  return question?.scope === getWorkspaceScope(channelRef) ? formatTeamAnswer(question) : undefined;
}

/** @throws UserError if the reader is being interviewed on the same problem. */
export async function revealInterviewSheet(id: number, context: InterviewContext): Promise<SheetPage[]> {
  const record = await loadInterview(id, context);
  const problem = requireInterviewProblem(record);
  await revealModelAnswer(problem, context);
  const lobby = await context.store.lobbies.findByRound(getRoundKey(record));
  // The lobby may have gone on to another turn.
  const isSameQuestion = lobby && lobby.setup.question === record.state.question;
  return listSheetPages(
    record.state,
    problem,
    isSameQuestion ? await findTeamAnswer(lobby, context) : undefined,
  );
}

/** Returns the lobby with the turn that the requester will lead in front, and notes that they have seen its changes. */
const acknowledgeTurnToLead = (id: number, context: InterviewContext): Promise<Lobby> =>
  lockLobby(id, context, async () => {
    const { store, learner } = context;
    await drawPartnersTurn(await loadLobby(id, context), context);
    const stored = await loadLobby(id, context);
    const exchanged = stored.learner === learner.id ? putFirst(stored, findPartner(stored)) : {};
    const lobby = { ...stored, ...exchanged };
    if (lobby.learner === learner.id)
      throw new UserError('You are the candidate, so the prep sheet isn’t for you.');
    const { isChangeAnnounced, ...setup } = lobby.setup;
    if (isChangeAnnounced && isOpenStage(lobby)) await store.lobbies.update(id, { ...exchanged, setup });
    return lobby;
  });

export async function revealLobbySheet(id: number, context: InterviewContext): Promise<SheetPage[]> {
  const lobby = await acknowledgeTurnToLead(id, context);
  const { setup, learner, stage } = lobby;
  // An interviewer may lead the whole round from the sheet that they opened before it.
  if (stage === 'started' || stage === 'ended') {
    const interview = await context.store.interviews.findActive(learner);
    const [stories] = await context.store.behavioralRounds.listByLearner(learner, 1);
    await recordPress({ interviewId: interview?.id, roundId: stories?.id }, context);
  }
  const { round, level } = setup;
  if (round === 'behavioral') return [buildStoriesPage(level)];
  const problem = !setup.isUndecided && findInterviewProblem(setup);
  if (!problem) throw new UserError('The prep sheet opens once the candidate has chosen a problem.');
  await revealModelAnswer(problem, context);
  const deepDives = await loadDeepDives(problem, learner, context);
  const planned = createInterviewState(
    { problem: problem.id, level, deepDives, interviewer: { kind: 'pair', cardPosts: {} } },
    context.now(),
    round === 'amazon' ? 30 : 45,
  );
  return [
    ...listSheetPages(planned, problem, await findTeamAnswer(lobby, context)),
    ...(round === 'amazon' ? [buildStoriesPage(level)] : []),
  ];
}

function showPage(pages: readonly SheetPage[], requested: number, source: SheetSource): Reply {
  // The sheet can get shorter if the candidate changes the round.
  const index = pages[requested] ? requested : 0;
  const { title, paragraphs } = getElementOrThrow(pages, index);
  const next = pages[index + 1];
  return privateReply(
    heading(`Prep sheet: ${title}`),
    ...paragraphs.map(text),
    footnote(`Page ${index + 1} of ${pages.length}. The candidate can’t see this.`),
    ...(next
      ? [
          buttons({
            action: getSheetAction(source, index + 1),
            label: `Next: ${next.title}`,
            style: 'primary',
          }),
        ]
      : []),
  );
}

export const revealLobbySheetPage = async (
  { args: { lobbyId, page } }: MockPress<'lobby-sheet'>,
  context: InterviewContext,
): Promise<Reply> => showPage(await revealLobbySheet(lobbyId, context), page, { lobbyId });

export const revealInterviewSheetPage = async (
  { args: { interviewId, page } }: MockPress<'sheet'>,
  context: InterviewContext,
): Promise<Reply> => showPage(await revealInterviewSheet(interviewId, context), page, { interviewId });
