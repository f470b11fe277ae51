/** Serves the browser's debrief. `api.ts` documents the endpoints. */

import * as z from 'zod';
import { allowAll, defineEndpoints, UserError } from '../../../../bot/command.ts';
import { toQuizItemArgs } from '../../../practice/index.ts';
import type { DebriefApi } from '../../api.ts';
import { loadRow, saveOwnTicks } from '../../debrief/assess.ts';
import { openLateQuestion } from '../../debrief/late-answers.ts';
import { loadDebrief } from '../../debrief/load.ts';
import { askAboutInterview, requestModelReview } from '../../debrief/model.ts';
import { playQuizMove } from '../../debrief/quiz.ts';
import { exportTranscript } from '../../debrief/transcript.ts';
import { startDescriptionTest, startInterviewTest } from '../../flows/design-test.ts';
import { saveFocus } from '../../flows/focus.ts';
import { describeReminder, shareFocus } from '../../flows/focus-sharing.ts';
import { interviewPreferences } from '../../rules/preferences.ts';
import type { InterviewServices } from '../../services.ts';
import { loadFinishedInterview, loadLatestPart } from '../../store/rounds.ts';
import { describeCurrentFocus, describeFormAdvice } from '../../views/focus.ts';
import { describeReviewTrace, loadReviewedProblem } from '../../whiteboard/colleague-design.ts';
import { focusSourcePolicy, debriefCandidatePolicy as policy } from '../policies.ts';

const counter = z.int32().nonnegative();
const shortText = z.string().max(100);
const interviewInput = z.object({ interviewId: counter });
const refInput = z.union([interviewInput, z.object({ roundId: counter })]);

export const debriefEndpoints = defineEndpoints<DebriefApi, InterviewServices>({
  'mock/debrief': { input: refInput, policy, run: loadDebrief },
  'mock/test-interview': {
    input: interviewInput,
    policy,
    run: ({ interviewId }, context) => startInterviewTest(interviewId, context),
  },
  'mock/test-description': {
    input: interviewInput.extend({ description: z.string() }),
    policy,
    run: async ({ interviewId, description }, context) => ({
      id: await startDescriptionTest(interviewId, description, context),
    }),
  },
  'mock/review': {
    input: refInput,
    policy,
    run: async (ref, context) => ({ failure: await requestModelReview(ref, context) }),
  },
  'mock/assess': {
    input: refInput.and(z.object({ rowId: shortText, pointIds: z.array(shortText).max(25) })),
    policy,
    async run({ rowId, pointIds, ...ref }, context) {
      await saveOwnTicks(ref, rowId, pointIds, context);
      return loadDebrief(ref, context);
    },
  },
  'mock/practice': {
    input: refInput,
    policy,
    async run(ref, context) {
      const { learning, learner, now } = context;
      const { target } = (await loadDebrief(ref, context)).nextStep.link;
      const item = 'questionIds' in target && (await learning.startDrill(learner, target.questionIds, now()));
      if (!item)
        throw new UserError(
          'This debrief has no questions to practice. Reload the page to see what is next.',
        );
      return { sessionId: item.sessionItem.session.id };
    },
  },
  'mock/late-question': {
    input: interviewInput.extend({ rowId: shortText }),
    policy,
    async run({ interviewId, rowId }, context) {
      if (!(await loadRow({ interviewId }, rowId, context)).canAnswer)
        throw new UserError('This topic was already asked or answered. Reload the page to see it.');
      const record = await loadFinishedInterview(interviewId, context);
      return toQuizItemArgs(await openLateQuestion(record, rowId, context));
    },
  },
  'mock/ask-about': {
    input: refInput.and(z.object({ question: z.string() })),
    policy,
    run: ({ question, ...ref }, context) => askAboutInterview(ref, question, context),
  },
  'mock/focus': {
    input: z.object({ interviewId: counter, roundId: counter }).partial(),
    policy: focusSourcePolicy,
    async run(source, context) {
      const focus = interviewPreferences.of(context.learner).focus;
      const advice = await describeFormAdvice(context.learner, source, context);
      return { focus, about: `${advice}\n\n${describeCurrentFocus(focus)}`.trim() };
    },
  },
  'mock/focus-reminder': {
    input: refInput,
    policy: focusSourcePolicy,
    run: async (ref, context) => ({
      reminder: await describeReminder(await loadLatestPart(ref, context), context),
    }),
  },
  'mock/share-focus': {
    input: refInput,
    policy: focusSourcePolicy,
    async run(ref, context) {
      const part = await shareFocus(await loadLatestPart(ref, context), context);
      return { reminder: await describeReminder(part, context) };
    },
  },
  'mock/set-focus': {
    input: z.object({ focus: z.string() }),
    policy: allowAll,
    run: async ({ focus }, context) => ({ focus: await saveFocus(focus, context) }),
  },
  'mock/quiz': {
    input: interviewInput.extend({
      index: counter,
      questionHash: shortText.optional(),
      option: counter.optional(),
    }),
    policy,
    run: playQuizMove,
  },
  'mock/colleague-trace': {
    input: interviewInput,
    policy,
    run: async ({ interviewId }, context) =>
      describeReviewTrace(await loadReviewedProblem(interviewId, context), context),
  },
  'mock/transcript': {
    input: interviewInput,
    policy,
    run: ({ interviewId }, context) => exportTranscript(interviewId, context),
  },
});
