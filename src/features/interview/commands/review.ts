/** Shows each stage's answers beside the model answer, where the candidate or a peer confirms what was mentioned. */

import { capitalize, formatCountWithNoun, truncateAtWord } from '@quorum/util';
import type { ActionInteraction } from '../../../bot/command.ts';
import { footnote, heading, type MessageBlock, privateReply, type Reply, text } from '../../../chat/index.ts';
import { INTERVIEW_STAGE_IDS, type InterviewStageId } from '../../../content/problems/index.ts';
import { createInterviewNotFoundError, loadInterview } from '../access.ts';
import { type InterviewIdArgs, type MockInterviewActionArgs, mockInterviewActions } from '../actions.ts';
import type { Reviewer } from '../interview.ts';
import { listUncheckedPoints, scoreInterview } from '../score.ts';
import type { InterviewContext } from '../services.ts';
import { INTERVIEW_STAGES } from '../stages.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { requireInterviewProblem } from '../turn.ts';
import { formatStageFeedback } from '../views/feedback.ts';

const NO_POINTS = 'none';
const MAX_OPTION_LENGTH = 75;

export const buildStageSelect = (interviewId: number): MessageBlock => ({
  kind: 'select',
  action: mockInterviewActions.review.id({ interviewId }),
  placeholder: 'Compare a section with the model answer',
  options: INTERVIEW_STAGE_IDS.map((stage) => ({ value: stage, label: INTERVIEW_STAGES[stage].title })),
});

const getReviewer = (record: InterviewRecord, { learner }: InterviewContext): Reviewer =>
  record.learner === learner.id ? 'candidate' : 'peer';

export async function showStageReview(
  { args, selectedValues }: ActionInteraction<InterviewIdArgs>,
  context: InterviewContext,
): Promise<Reply> {
  const record = await loadInterview(args.interviewId, context);
  const stage = INTERVIEW_STAGE_IDS.find((id) => id === selectedValues[0]) ?? INTERVIEW_STAGE_IDS[0];
  return privateReply(...buildStageReviewBlocks(record, stage, getReviewer(record, context)));
}

function buildStageReviewBlocks(
  record: InterviewRecord,
  stage: InterviewStageId,
  reviewer: Reviewer,
): MessageBlock[] {
  const { id: interviewId, state } = record;
  const problem = requireInterviewProblem(record);
  const unchecked = listUncheckedPoints(state, problem).filter((point) => point.stage === stage);
  const confirmation: MessageBlock[] = [
    {
      kind: 'select',
      action: mockInterviewActions.confirm.id({ interviewId, stage }),
      placeholder: `Confirm the points that ${reviewer === 'candidate' ? 'you' : 'they'} really made`,
      min: 1,
      max: unchecked.length + 1,
      options: [
        ...unchecked.map(({ id, term, text: point }) => ({
          value: id,
          label: truncateAtWord(capitalize(term), MAX_OPTION_LENGTH),
          description: truncateAtWord(point, MAX_OPTION_LENGTH),
        })),
        { value: NO_POINTS, label: 'None of these' },
      ],
    },
    footnote('Confirmed points are shown apart from the verified score and never change it.'),
  ];
  return [
    heading(`${problem.title}: ${INTERVIEW_STAGES[stage].title}`),
    ...formatStageFeedback(state, problem, stage).map((paragraph) => text(paragraph)),
    ...(unchecked.length > 0 ? confirmation : []),
    buildStageSelect(interviewId),
  ];
}

/** Replaces the reviewer's confirmations for one stage. */
export async function confirmPoints(
  { args: { interviewId, stage }, selectedValues }: ActionInteraction<MockInterviewActionArgs<'confirm'>>,
  context: InterviewContext,
): Promise<Reply> {
  const record = await loadInterview(interviewId, context);
  const problem = requireInterviewProblem(record);
  const reviewer = getReviewer(record, context);
  const stageIds = listUncheckedPoints(record.state, problem).flatMap((point) =>
    point.stage === stage ? point.id : [],
  );
  const chosenIds = stageIds.filter((id) => selectedValues.includes(id));
  const result = await context.store.interviews.applyUpdate(
    interviewId,
    `${context.eventKey} confirmed`,
    (latest) => {
      const otherIds = (latest.state.confirmed?.[reviewer] ?? []).filter((id) => !stageIds.includes(id));
      const state = {
        ...latest.state,
        confirmed: { ...latest.state.confirmed, [reviewer]: [...otherIds, ...chosenIds] },
      };
      // An older scorecard came from another method, so it cannot be recomputed.
      return {
        state,
        scorecard: latest.scorecard?.checks ? scoreInterview(state, problem) : latest.scorecard,
        lines: [],
      };
    },
  );
  if (!result) throw createInterviewNotFoundError();
  const score = result.record.scorecard?.reviewedScores?.[reviewer];
  return privateReply(
    text(
      `You confirmed ${formatCountWithNoun(chosenIds.length, 'point')} in *${INTERVIEW_STAGES[stage].title}*.${score === undefined ? '' : ` With the points that you confirmed, the score would be ${score} out of 100.`}`,
    ),
    buildStageSelect(interviewId),
  );
}
