/** Plays the script in order. It covers only one week, because these are the real season's questions. */
import { randomUUID } from 'node:crypto';
import { getOrThrow, HOUR_MS, MINUTE_MS, requireDefined } from '@quorum/util';
import { capitalize } from 'es-toolkit';
import type { ConversationRef, ExampleStatus } from '../../../adapters/web/wire.ts';
import { getLocalDate } from '../../bot/learner-days.ts';
import { getDirectMessageChannelName } from '../../chat/web-store.ts';
import { getOptionKeys } from '../../content/questions/index.ts';
import { EMPTY_WHITEBOARD, getInterviewDraftName } from '../../lib/drafts.ts';
import { addDays, getIsoWeekday, localTimeToEpochMs } from '../../lib/time/index.ts';
import { type Actor, createActor, type Stage } from './actor.ts';
import {
  CAST,
  DAILY_ANSWERS,
  DRAWING,
  FEEDBACK,
  FINISHED_INTERVIEW,
  INTERVIEW_PROBLEM,
  type InterviewTurn,
  LIVE_ANSWERS,
  LIVE_INTERVIEW,
  NO_ANSWER,
  THREAD_REPLIES,
} from './script.ts';

const GENERAL = { channel: 'general' };
/** It is the first in an empty database. */
const SCHEDULE_ID = 1;
const POST_HOUR = 9;

const getPostTimeMs = (timezone: string, day: string): number =>
  requireDefined(localTimeToEpochMs(timezone, day, POST_HOUR * 60), 'the time of the post');

/** Returns the Monday morning of the week before last, so that the browser takes none of the script's days for today. */
export function getScriptStartMs(timezone: string, nowMs: number): number {
  const today = getLocalDate(timezone, nowMs);
  return getPostTimeMs(timezone, addDays(today, 1 - getIsoWeekday(today) - 14));
}

/** Plays from Monday to Thursday, which has the week's prediction and a full board. Returns what can happen next. */
export async function playScript(stage: Stage) {
  const {
    services: { store, learning, now },
    timezone,
  } = stage;
  const getToday = () => getLocalDate(timezone, now());
  const lastDay = addDays(getToday(), 7);
  const members = new Map([['visitor', await createActor('Visitor', stage)]]);
  for (const name of CAST) members.set(name, await createActor(`Example ${capitalize(name)}`, stage));
  const getMember = (name: string) => getOrThrow(members, name);
  const [visitor, ana, ben, dara] = [
    getMember('visitor'),
    getMember('ana'),
    getMember('ben'),
    getMember('dara'),
  ];

  const findTodaysPost = () => store.dailyPosts.findByDay(SCHEDULE_ID, getToday());

  async function answerPost(): Promise<void> {
    const post = await findTodaysPost();
    const question = learning.bank.get(post?.question ?? '');
    // The visitor may have changed the schedule.
    if (!post || !question) return;
    for (const [name, { isRight, written }] of Object.entries(DAILY_ANSWERS[question.id] ?? {})) {
      const { press } = getMember(name);
      await stage.skip(7 * MINUTE_MS);
      if (question.kind === 'number')
        await press(GENERAL, `daily:write:${post.id}`, {
          number: String(question.answer.value * (isRight ? 1 : 10)),
        });
      if (question.kind === 'choice') {
        const index = question.options.findIndex(({ isCorrect }) => isCorrect === isRight);
        await press(GENERAL, `daily:answer:${post.id}:${getOptionKeys(question)[index]}`);
      }
      if (written)
        await press(GENERAL, `daily:say:post:${post.id}`, { answer: written, audience: ['channel'] });
    }
    // The scheduler adds the number of players to the post.
    await stage.skip(5 * MINUTE_MS);
    await stage.tick();
  }

  /** An interview that ran through the night would close, and could count for people who did nothing in it. */
  async function pauseInterviews(): Promise<void> {
    if (!(await stage.hasRunningInterview())) return;
    for (const { call } of members.values())
      for (const { roomId, format, status } of (await call('mock/interviews', {})).ownInterviews)
        if (status === 'running' && format !== 'behavioral')
          await call('mock/move', { interviewId: Number(roomId), type: 'pause' });
  }

  async function playNextDay(): Promise<void> {
    let day = getToday();
    if (day >= lastDay) return;
    do day = addDays(day);
    while (getIsoWeekday(day) > 5);
    await pauseInterviews();
    const { question = '', messageId } = (await findTodaysPost()) ?? {};
    await stage.skip(getPostTimeMs(timezone, day) - now());
    await stage.tick();
    await answerPost();
    const reply = THREAD_REPLIES[question];
    if (reply && messageId) await dara.send({ ...GENERAL, thread: messageId }, reply);
  }

  /** Has the scheduler draw today's post again. */
  async function refreshPost(): Promise<void> {
    const post = await findTodaysPost();
    if (post) await store.dailyPosts.markStale(post.id);
    await stage.tick();
  }

  let live: (Awaited<ReturnType<typeof playInterview>> & { readonly heardIds: Set<string> }) | undefined;
  const listCueIds = async (interviewId: number) =>
    (await store.interviews.get(interviewId))?.state.postedCues?.map(({ id }) => id) ?? [];

  /** Returns Dara's interview with the visitor, and starts one if needed. It waits until now so that its clock hasn't run out. */
  async function openInterview(): Promise<{ roomId: string }> {
    const { ownInterviews } = await dara.call('mock/interviews', {});
    const running = ownInterviews.find(({ status }) => status !== 'over');
    if (running) {
      const { invitations } = await visitor.call('mock/interviews', {});
      if (invitations.some(({ roomId, hasJoined }) => hasJoined && roomId === running.roomId))
        return { roomId: running.roomId };
      // The visitor has given up the interviewer's seat.
      await dara.call('mock/move', { interviewId: Number(running.roomId), type: 'end' });
    }
    const started = await playInterview(dara, visitor, LIVE_INTERVIEW, stage);
    live = { ...started, heardIds: new Set(await listCueIds(started.interviewId)) };
    return { roomId: String(started.interviewId) };
  }

  /** Has Dara answer each cue that the visitor has posted in her interview, and whatever they typed last. */
  async function answerInterviewer(): Promise<void> {
    if (!live) return;
    const { interviewId, thread, heardIds } = live;
    const { messages } = await store.webChat.listRecentMessages({ ...thread, viewerId: dara.id, limit: 1 });
    const typedIds = messages.filter(({ from }) => from.id === visitor.id).map(({ id }) => id);
    // A fact's ID has no topic, and a fact needs no answer.
    const askedIds = (await listCueIds(interviewId)).filter((id) => id.includes('.'));
    for (const id of [...askedIds, ...typedIds]) {
      if (heardIds.has(id)) continue;
      heardIds.add(id);
      await dara.send(thread, `*(Example reply)* ${LIVE_ANSWERS[id] ?? NO_ANSWER}`);
    }
  }

  const seenLobbyIds = new Set<number>();
  /** Has Dara join each new invitation once, so that the visitor never waits for nobody. */
  async function acceptInvitations(): Promise<void> {
    for (const { id: lobbyId, channelRef } of await store.lobbies.listOpen()) {
      if (seenLobbyIds.has(lobbyId) || channelRef.isDirect || channelRef.thread) continue;
      seenLobbyIds.add(lobbyId);
      const { role, isJoinable } = await dara.call('mock/lobby', { lobbyId });
      if (role === 'onlooker' && isJoinable) await dara.call('mock/lobby-join', { lobbyId });
    }
  }

  await store.webChat.addChannel('simulations');
  for (const { id, send } of members.values())
    await send({ channel: getDirectMessageChannelName(id) }, `/settings timezone=${timezone}`);
  await ana.send(GENERAL, `/daily post at=${POST_HOUR}:00 timezone=${timezone} days=mon-fri content=season`);
  await ana.send(GENERAL, '/daily now');
  await answerPost();
  await playNextDay();
  await playNextDay();
  await stage.skip(6 * HOUR_MS);
  const { interviewId, thread } = await playInterview(ana, ben, FINISHED_INTERVIEW, stage);
  await ben.call('mock/move', { interviewId, type: 'end' });
  await ben.press(thread, 'mock:feedback:', FEEDBACK);
  await playNextDay();

  const getStatus = (): ExampleStatus => ({
    day: getToday(),
    hasNextDay: getToday() < lastDay,
    memberIds: [...members.values()].map(({ id }) => id),
    finishedInterview: { id: interviewId, thread },
    liveInterviewId: live?.interviewId,
  });
  async function respondToVisitor(): Promise<void> {
    await stage.chat.waitUntilIdle();
    await acceptInvitations();
    await answerInterviewer();
  }
  return { members, getStatus, playNextDay, openInterview, refreshPost, respondToVisitor };
}

/** Plays an interview from its invitation through the last of `turns`, and leaves it running. */
async function playInterview(
  candidate: Actor,
  interviewer: Actor,
  turns: readonly InterviewTurn[],
  { skip }: Stage,
) {
  const lobby = await candidate.call('mock/invite', { round: 'design', problem: INTERVIEW_PROBLEM });
  await interviewer.call('mock/lobby-join', lobby);
  await candidate.call('mock/lobby-start', lobby);
  const interviewId = Number((await candidate.call('mock/lobby', lobby)).roomId);
  const { venue } = await candidate.call('mock/room', { interviewId });
  // Only an interview on another platform has another kind of venue.
  const thread = venue as ConversationRef;
  await candidate.call('settings/save-draft', {
    name: getInterviewDraftName(interviewId),
    version: randomUUID(),
    replaces: [],
    whiteboard: { ...EMPTY_WHITEBOARD, ...DRAWING },
  });
  for (const [turn, { topic, minutes, lines, ticks = [], hasMissedRest }] of turns.entries()) {
    if (turn > 0) await interviewer.call('mock/move', { interviewId, type: 'go-to', topic });
    for (const [i, line] of lines.entries()) {
      await skip((minutes * MINUTE_MS) / lines.length);
      await (i % 2 === 0 ? candidate : interviewer).send(thread, line);
    }
    for (const index of ticks)
      await interviewer.call('mock/tick', { interviewId, topic, index, isHeard: true });
    if (hasMissedRest) await interviewer.call('mock/tick', { interviewId, topic, isHeard: false });
  }
  return { interviewId, thread };
}
