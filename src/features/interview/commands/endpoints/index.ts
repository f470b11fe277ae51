/** The web app's endpoints for problems and interviews. `api.ts` documents them. */

import { MAX_DESIGN_LENGTH } from '@quorum/judge/notation';
import { formatThousands } from '@quorum/util';
import * as z from 'zod';
import { type AuthorizationPolicy, allowAll, defineEndpoints } from '../../../../bot/command.ts';
import type { InterviewIdArgs } from '../../actions.ts';
import type { InterviewApi } from '../../api.ts';
import { startSketchTest } from '../../flows/design-test.ts';
import { saveMove } from '../../flows/design-turn.ts';
import { offerFeedbackForm } from '../../flows/feedback.ts';
import { revealGuide } from '../../flows/guide.ts';
import { requireProblem } from '../../flows/start-design.ts';
import { joinLobby } from '../../lobby/change.ts';
import { isInterviewOver } from '../../rules/design.ts';
import { MAX_OWN_QUESTION_LENGTH } from '../../rules/round-kinds.ts';
import type { InterviewServices } from '../../services.ts';
import { loadInterview, loadRound } from '../../store/rounds.ts';
import { loadInterviewDrawing } from '../../whiteboard/drawing.ts';
import { describeSketchTask, finishSketch } from '../../whiteboard/sketch.ts';
import { recordPress } from '../activity.ts';
import { postCue, saveGuideMove } from '../guide.ts';
import { leaveLobby } from '../lobby.ts';
import {
  enterOpenChannel,
  interviewAnswerPolicy,
  interviewCuePolicy,
  interviewerGuidePolicy,
  interviewRoomPolicy,
  interviewTickPolicy,
  interviewTimerControlPolicy,
  lobbyCandidatePolicy,
  lobbyInterviewerPolicy,
  lobbyJoinPolicy,
  lobbyMemberPolicy,
  lobbyReaderPolicy,
  roundRoomPolicy,
} from '../policies.ts';
import { revealInterviewSheet, revealLobbySheet } from '../sheet.ts';
import {
  describeProblem,
  listProblems,
  listSketches,
  revealAnswerFigure,
  revealProblemAnswer,
} from './problems.ts';
import { describeBehavioralRoom, describeRoom, playRoomMove } from './room.ts';
import {
  chooseOwnProblem,
  findRoomInThread,
  listAttendedInterviews,
  listInterviews,
  listOwnLobbies,
} from './room-list.ts';
import {
  describeWaitingRoom,
  openInvitation,
  reuseLobbyPolicy,
  startFromWaitingRoom,
} from './waiting-room.ts';

const noInput = z.strictObject({});
const problemInput = z.object({ problem: z.string().max(80) });
/** Ids must fit in a 32-bit integer column. */
const counter = z.int32().nonnegative();
const interviewInput = z.object({ interviewId: counter });
const lobbyInput = z.object({ lobbyId: counter });
const levelInput = z.object({ level: z.int().min(3).max(5).optional() });
const moveInput = interviewInput.extend({ position: z.string().max(100).optional() });
const designInput = interviewInput.extend({
  text: z
    .string()
    .max(
      MAX_DESIGN_LENGTH,
      `A design can have up to ${formatThousands(MAX_DESIGN_LENGTH)} characters. Please shorten it.`,
    ),
});

/** Applies the policy of a chat button to an endpoint. */
const reuseButtonPolicy = (
  policy: AuthorizationPolicy<InterviewServices, { readonly args: InterviewIdArgs }>,
): AuthorizationPolicy<InterviewServices, InterviewIdArgs> => ({
  audienceDescription: policy.audienceDescription,
  async check(args, context) {
    const { channelRef } = await loadInterview(args.interviewId, context);
    await policy.check({ args }, enterOpenChannel(channelRef, context));
  },
});

export const interviewEndpoints = defineEndpoints<InterviewApi, InterviewServices>({
  'mock/problems': { input: noInput, policy: allowAll, run: (_input, context) => listProblems(context) },
  'mock/problem': {
    input: problemInput,
    policy: allowAll,
    run: ({ problem }, context) => describeProblem(requireProblem(problem), context),
  },
  'mock/model-answer': {
    input: problemInput,
    policy: allowAll,
    run: ({ problem }, context) => revealProblemAnswer(requireProblem(problem), context),
  },
  'mock/answer-figure': {
    input: problemInput.extend({ path: z.string().max(200), theme: z.enum(['light', 'dark']) }),
    policy: allowAll,
    run: ({ problem, path, theme }, context) =>
      revealAnswerFigure(requireProblem(problem), path, theme, context),
  },
  'mock/sketch': {
    input: problemInput,
    policy: allowAll,
    run: ({ problem }, context) => describeSketchTask(requireProblem(problem), context),
  },
  'mock/test-sketch': {
    input: problemInput,
    policy: allowAll,
    run: async ({ problem }, context) => ({ id: await startSketchTest(problem, context) }),
  },
  'mock/finish-sketch': {
    input: problemInput.extend({ pointIds: z.array(z.string().max(100)).max(25) }),
    policy: allowAll,
    run: ({ problem, pointIds }, context) => finishSketch(requireProblem(problem), pointIds, context),
  },
  'mock/sketches': {
    input: noInput,
    policy: allowAll,
    run: async (_input, context) => ({ sketches: await listSketches(context) }),
  },
  'mock/interviews': { input: noInput, policy: allowAll, run: (_input, context) => listInterviews(context) },
  'mock/attended': {
    input: noInput,
    policy: allowAll,
    run: (_input, context) => listAttendedInterviews(context),
  },
  'mock/invite': {
    input: levelInput.extend({
      round: z.string().max(20).optional(),
      problem: z.string().max(80).optional(),
      question: z.string().max(MAX_OWN_QUESTION_LENGTH).optional(),
    }),
    policy: allowAll,
    run: openInvitation,
  },
  'mock/own-lobbies': { input: noInput, policy: allowAll, run: (_input, context) => listOwnLobbies(context) },
  'mock/lobby': { input: lobbyInput, policy: reuseLobbyPolicy(lobbyReaderPolicy), run: describeWaitingRoom },
  'mock/lobby-sheet': {
    input: lobbyInput,
    policy: reuseLobbyPolicy(lobbyInterviewerPolicy),
    run: async ({ lobbyId }, context) => ({ pages: await revealLobbySheet(lobbyId, context) }),
  },
  'mock/lobby-join': {
    input: lobbyInput,
    policy: reuseLobbyPolicy(lobbyJoinPolicy),
    run: ({ lobbyId }, context) => joinLobby(lobbyId, context).then(() => ({})),
  },
  'mock/lobby-leave': {
    input: lobbyInput,
    policy: reuseLobbyPolicy(lobbyMemberPolicy),
    run: (args, context) => leaveLobby({ args }, context, { isConfirmed: true }).then(() => ({})),
  },
  'mock/lobby-start': {
    input: lobbyInput.extend({ confirmedAt: z.int().optional() }),
    policy: reuseLobbyPolicy(lobbyCandidatePolicy),
    run: startFromWaitingRoom,
  },
  'mock/choose-problem': {
    input: levelInput,
    policy: allowAll,
    run: chooseOwnProblem,
  },
  'mock/find-room': { input: noInput, policy: allowAll, run: (_input, context) => findRoomInThread(context) },
  'mock/room': {
    input: interviewInput,
    policy: reuseButtonPolicy(interviewRoomPolicy),
    run: async ({ interviewId }, context) => describeRoom(await loadInterview(interviewId, context), context),
  },
  'mock/drawing': {
    input: interviewInput,
    policy: reuseButtonPolicy(interviewRoomPolicy),
    async run({ interviewId }, context) {
      const { drawing } = await loadInterviewDrawing(await loadInterview(interviewId, context), context);
      return { drawing };
    },
  },
  'mock/behavioral-room': {
    input: z.object({ roundId: counter }),
    policy: {
      audienceDescription: roundRoomPolicy.audienceDescription,
      async check(args, context) {
        const { channelRef } = await loadRound(args.roundId, context);
        await roundRoomPolicy.check({ args }, enterOpenChannel(channelRef, context));
      },
    },
    run: async (args, context) => describeBehavioralRoom(await loadRound(args.roundId, context), context),
  },
  'mock/sheet': {
    input: interviewInput,
    policy: reuseButtonPolicy(interviewerGuidePolicy),
    async run({ interviewId }, context) {
      await recordPress({ interviewId }, context);
      return { pages: await revealInterviewSheet(interviewId, context) };
    },
  },
  'mock/guide': {
    input: interviewInput.extend({ topic: z.string().max(40).optional() }),
    policy: reuseButtonPolicy(interviewerGuidePolicy),
    run: async ({ interviewId, topic }, context) =>
      revealGuide(await loadInterview(interviewId, context), context, topic),
  },
  'mock/cue': {
    input: interviewInput.extend({ cueId: z.string().max(100) }),
    policy: reuseButtonPolicy(interviewCuePolicy),
    run: async ({ interviewId, cueId }, context) => ({
      notice: (await postCue(interviewId, cueId, context)).notice,
    }),
  },
  'mock/tick': {
    input: interviewInput.extend({
      topic: z.string().max(40),
      index: counter.optional(),
      isHeard: z.boolean(),
    }),
    policy: reuseButtonPolicy(interviewTickPolicy),
    async run({ interviewId, ...tick }, context) {
      const { record } = await saveGuideMove(interviewId, { type: 'tick', ...tick }, context);
      // The feedback form opens from memory, and this refreshes the ticks that it lists.
      if (isInterviewOver(record.state)) await offerFeedbackForm(record, context);
      return revealGuide(record, context, tick.topic);
    },
  },
  'mock/save-ticks': {
    input: interviewInput.extend({ topic: z.string().max(40), indexes: z.array(counter).max(25) }),
    policy: reuseButtonPolicy(interviewAnswerPolicy),
    run: ({ interviewId, ...ticks }, context) =>
      saveMove(interviewId, { type: 'assess', ...ticks, hasMore: true }, context).then(() => ({})),
  },
  'mock/move': {
    input: z.discriminatedUnion('type', [
      moveInput.extend({ type: z.enum(['next', 'pause', 'end']) }),
      moveInput.extend({ type: z.literal('go-to'), topic: z.string().max(40) }),
      moveInput.extend({
        type: z.literal('dismiss-pushback'),
        reason: z.enum(['covered', 'not-applicable']),
      }),
    ]),
    policy: reuseButtonPolicy(interviewTimerControlPolicy),
    run: ({ interviewId, ...move }, context) => playRoomMove(interviewId, move, context),
  },
  'mock/submit-design': {
    input: designInput,
    policy: reuseButtonPolicy(interviewAnswerPolicy),
    run: ({ interviewId, text }, context) =>
      playRoomMove(interviewId, { type: 'enter-design', text, shouldSubmit: true }, context),
  },
});
