/** The ways into a lobby: `/mock start`, the buttons that stand for it, Interview each other and Swap roles. */

import { type ActionInteraction, UserError } from '../../../bot/command.ts';
import { privateReply, type Reply, reply, text } from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { INTERVIEW_LEVELS } from '../../../content/problems/index.ts';
import { getUnitRound, listUnits } from '../../../content/syllabus.ts';
import { getWorkspaceScope, type Learner } from '../../../infra/db/index.ts';
import { loadExposure } from '../../season/index.ts';
import { loadFinishedInterview } from '../access.ts';
import type { InterviewIdArgs } from '../actions.ts';
import { resolveNamedPeople } from '../card/invitation.ts';
import { runExclusively, syncCard } from '../card/live-card.ts';
import { assertThreadIsFree, isSameConversation } from '../card/thread.ts';
import { getTargetLevel } from '../preparation/level.ts';
import { buildAlreadyRunningReply } from '../preparation/start.ts';
import type { InterviewContext } from '../services.ts';
import type { Lobby, RoundSetup } from '../store/lobbies.ts';
import { isSharedPlace } from './access.ts';
import { beginRound } from './begin.ts';
import { buildLobbyCard, countSeats, createLobbyCardSource } from './card.ts';
import { isInterviewedOn, joinLobby, lockLobby } from './change.ts';
import { drawProblem } from './choose-problem.ts';
import { isLobbyOpen, listPeople } from './lifecycle.ts';
import { parseStartOptions, type StartOptions } from './options.ts';

type DrawOptions = Omit<Parameters<typeof drawProblem>[3], 'scope'>;

/** Opens a lobby, unless there is nobody to wait for and no problem to choose. Then the round begins at once. */
export async function requestRound(options: StartOptions, context: InterviewContext): Promise<Reply> {
  const { people, ...named } = await parseStartOptions(options, context);
  const choices = { ...named, level: INTERVIEW_LEVELS.find((one) => one === options.level) };
  const interviewers = await resolveNamedPeople(people, countSeats(choices.round), context);
  if (choices.level)
    await context.store.learners.updatePreferences(context.learner.id, { interviewLevel: choices.level });
  const isDecided = (choices.problem !== undefined && !choices.isUndecided) || choices.round === 'behavioral';
  if (isDecided && interviewers.length === 0 && !(await canOthersJoin(context)))
    return beginRound(await completeSetup(choices, context.learner, context), [], context);
  return openLobby(choices, context, { interviewers });
}

/** Where the bot is a guest, it knows only the members who have used it, so it assumes that there are others. */
const canOthersJoin = async ({ channelRef, outbox }: InterviewContext): Promise<boolean> =>
  isSharedPlace(channelRef) &&
  (PLATFORM_TRAITS[channelRef.platform].isBotGuest ??
    (await outbox(channelRef.platform)?.hasSeveralMembers?.()) ??
    false);

async function completeSetup(
  choices: Partial<RoundSetup>,
  candidate: Learner,
  context: InterviewContext,
  draw: DrawOptions = {},
): Promise<RoundSetup> {
  const { round = 'design', level = getTargetLevel(candidate) } = choices;
  if (choices.problem !== undefined)
    return { ...choices, round, level, problem: choices.problem, isProblemNamed: true };
  const scope = getWorkspaceScope(context.channelRef);
  const drawn = await drawProblem(candidate.id, level, context, { ...draw, scope });
  return { ...choices, ...drawn, round, level, skippedProblems: draw.skippedIds };
}

/**
 * Opens a lobby, by default for the requester, and returns its card.
 *
 * @throws UserError if the thread is in use, or another request has opened the lobby with this `dedupeKey`.
 */
export async function openLobby(
  choices: Partial<RoundSetup>,
  context: InterviewContext,
  {
    candidate = context.learner,
    interviewers = [],
    dedupeKey = context.eventKey,
    draw,
  }: Partial<Pick<Lobby, 'interviewers' | 'dedupeKey'> & { candidate: Learner; draw: DrawOptions }> = {},
): Promise<Reply> {
  const { store, learner, channelRef, eventKey, now } = context;
  await assertThreadIsFree(candidate.id, context);
  if (
    choices.round !== 'behavioral' &&
    candidate.id === learner.id &&
    (await store.interviews.findActive(learner.id))
  )
    return buildAlreadyRunningReply(context);
  const setup = await completeSetup(choices, candidate, context, draw);
  const lobby = await store.lobbies.open({
    learner: candidate.id,
    channelRef,
    setup,
    interviewers,
    dedupeKey,
    openEvent: eventKey,
    at: now(),
  });
  if (lobby.openEvent !== eventKey)
    throw new UserError('That interview already has a candidate. Use its card in this thread to take part.');
  const invited = listPeople(lobby).filter((id) => id !== learner.id);
  return reply(...(await buildLobbyCard(lobby, context, invited)));
}

/**
 * Seats the requester with the member who has waited longest in this channel, or else opens a card.
 *
 * @param preferredId The unit's interview problem.
 * @param round A unit's card supplies it, because it names no problem that the member has seen.
 */
export function interviewEachOther(
  preferredId: string | undefined,
  context: InterviewContext,
  round = getUnitRound(listUnits().find(({ secondProblem }) => secondProblem === preferredId)),
): Promise<Reply> {
  const { store, learner, channelRef, now } = context;
  if (!isSharedPlace(channelRef)) return openLobby({ round }, context, { draw: { preferredId } });

  return runExclusively(
    `pairing ${getWorkspaceScope(channelRef)} ${channelRef.channel}`,
    context,
    async () => {
      const cards = (await store.lobbies.listOpen()).filter(
        // A card that the bot never posted can't be found again, so nobody is sent to it.
        (lobby) =>
          lobby.setup.isMutual &&
          lobby.cardPosts &&
          isLobbyOpen(lobby, now()) &&
          isSameConversation({ ...lobby.channelRef, thread: channelRef.thread }, channelRef),
      );
      if (cards.some((lobby) => listPeople(lobby).includes(learner.id)))
        return privateReply(
          text('You’re already on a card in this channel. Use it to start, propose a time or leave.'),
        );
      for (const { id, interviewers, setup, channelRef: place } of cards) {
        if (
          interviewers.length > 0 ||
          place.thread !== channelRef.thread ||
          (await isInterviewedOn(setup, context))
        )
          continue;
        const response = await joinLobby(id, context);
        return response.blocks.length > 0
          ? response
          : privateReply(
              text('You have a partner, and I’ve told them. Agree on a time on your card in this channel.'),
            );
      }
      return postCard(
        await completeSetup({ isMutual: true, round }, learner, context, { preferredId }),
        context,
      );
    },
  );
}

/** The bot posts this card itself, because the next member is seated without pressing it. */
async function postCard(setup: RoundSetup, context: InterviewContext): Promise<Reply> {
  const { store, learner, channelRef, eventKey, now } = context;
  const { id } = await store.lobbies.open({
    learner: learner.id,
    channelRef,
    setup,
    interviewers: [],
    dedupeKey: eventKey,
    openEvent: eventKey,
    cardPosts: {},
    at: now(),
  });
  return lockLobby(id, context, async () => {
    const unposted = await syncCard(createLobbyCardSource(id, context), context);
    if (unposted.length === 0)
      return privateReply(
        text('I’ve posted your card in this channel, and I’ll tell you when someone joins.'),
      );
    await store.lobbies.update(id, { cardPosts: null });
    return reply(...unposted);
  });
}

/** The interviewer who asks becomes the candidate. If the candidate asks, the first interviewer does. */
export async function swapRoles(
  { args }: ActionInteraction<InterviewIdArgs>,
  context: InterviewContext,
): Promise<Reply> {
  const { store, learner } = context;
  const record = await loadFinishedInterview(args.interviewId, context);
  if (!isSameConversation(record.channelRef, context.channelRef))
    throw new UserError('Press *Swap roles* in the interview’s thread.');
  const panel = (await store.interviews.listParticipants(record.id))
    .filter(({ role }) => role !== 'observer')
    .map((participant) => participant.learner);
  const candidateId = learner.id === record.learner ? panel[0] : learner.id;
  const candidate = candidateId === undefined ? undefined : await store.learners.get(candidateId);
  if (!candidate)
    throw new UserError('There is nobody to swap with. Use `/mock start` for another interview.');
  const round = record.state.stories ? 'amazon' : 'design';
  const { problem } = record.state;
  const who = { learner: candidate, scope: getWorkspaceScope(context.channelRef) };
  const { currentProblemIds } = await loadExposure(who, context, context.now());
  const preferredId = listUnits().find(({ secondProblem }) =>
    currentProblemIds.has(secondProblem),
  )?.secondProblem;
  // Partners on a unit's second problem have just studied its first, so that one is no test.
  const studiedIds = listUnits().flatMap((unit) =>
    [problem, preferredId].includes(unit.secondProblem) ? unit.problem : [],
  );
  return openLobby({ round }, context, {
    candidate,
    interviewers: [record.learner, ...panel.filter((id) => id !== candidate.id)].slice(0, countSeats(round)),
    draw: { preferredId, skippedIds: [...studiedIds, problem] },
    dedupeKey: `swap ${record.id} ${record.at} ${candidate.id}`,
  });
}
