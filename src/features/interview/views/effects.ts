/** Turns the effects of a move into message blocks. */

import { canAbridge } from '@quorum/judge/report';
import { truncateAtWord } from '@quorum/util';
import { buttons, footnote, type MessageBlock, markChatOnly, text } from '../../../chat/index.ts';
import type { Topic } from '../../../content/problems/index.ts';
import {
  buildJudgeText,
  buildTranslationBlocks,
  buildVerdictBlocks,
  buildVerdictCaveatBlocks,
  type DesignSubmission,
} from '../../design/index.ts';
import { formatBlockquote, formatQuotation } from '../../practice/index.ts';
import { mockInterviewActions } from '../actions.ts';
import { formatPoint, getTopic } from '../rules/agenda.ts';
import { getDiscussion, type InterviewState } from '../rules/design.ts';
import type { InterviewEffect } from '../rules/effects.ts';
import { formatFactSubject } from '../rules/facts.ts';
import type { InterviewViewContext } from '../services.ts';
import type { InterviewRecord, TurnResult } from '../store/interviews.ts';
import { requireInterviewProblem } from '../store/rounds.ts';
import { buildReviewTrace } from '../whiteboard/colleague-design.ts';
import { NOTATION_BUTTON, summarizeVerdict } from '../whiteboard/submission.ts';
import { createButtonFactory, createResizeButtons } from './design.ts';

/** With the strong answer and the points, this still fits in one Discord message. */
const MAX_OWN_ANSWER_LENGTH = 1400;
const MAX_AFTERTHOUGHT_LENGTH = 400;
const MAX_LISTED_STEPS = 10;
const VERDICT_LABEL = 'Design and verdict';

export async function buildEffectBlocks(
  { record, effects }: TurnResult,
  context: InterviewViewContext,
): Promise<MessageBlock[]> {
  return (await Promise.all(effects.map((effect) => buildBlocksForEffect(effect, record, context)))).flat();
}

async function buildBlocksForEffect(
  effect: InterviewEffect,
  record: InterviewRecord,
  context: InterviewViewContext,
): Promise<readonly MessageBlock[]> {
  const { id, learner, state } = record;
  const problem = requireInterviewProblem(record);
  const create = createButtonFactory(id);
  switch (effect.type) {
    case 'say':
      return [text(effect.text)];
    case 'show-comparison': {
      const topic = getTopic(problem, effect.topic);
      const points = topic.points.map((point, index) => `${index + 1}. ${formatPoint(point, state.level)}`);
      return [
        ...buildComparison(state, topic),
        markChatOnly(footnote('What you said under another topic isn’t quoted here, but it counts too.')),
        text(['**Which of these did you say?**', ...points].join('\n')),
      ];
    }
    case 'show-own-answer':
      return quoteCandidate('You said', getDiscussion(state, effect.topic).answer);
    case 'offer-facts':
      return [
        footnote('Or did you mean one of these?'),
        buttons(
          ...effect.factIds.map((factId) => ({
            action: mockInterviewActions.fact.id({ interviewId: id, factId }),
            label: formatFactSubject(factId),
          })),
        ),
      ];
    case 'show-verdict': {
      const submission = await context.store.designSubmissions.get(learner, effect.submissionId);
      if (!submission) return [];
      const { verdict, translation } = submission;
      const result =
        verdict.verdict === 'rejected'
          ? await buildRejectionBlocks(submission, context)
          : [buildJudgeText(summarizeVerdict(submission))];
      return [
        ...result,
        ...buildVerdictCaveatBlocks(verdict, translation?.untested, VERDICT_LABEL),
        buttons(...createResizeButtons(id, submission), create('verdict', VERDICT_LABEL)),
      ];
    }
    case 'show-review-trace':
      return buildReviewTrace(problem, context);
    case 'show-mistakes':
      return [buildJudgeText(effect.text), buttons(NOTATION_BUTTON, create('brief', 'Design brief'))];
    case 'show-readback': {
      const { awaiting } = state.design;
      return awaiting.kind === 'confirmation'
        ? buildTranslationBlocks(awaiting.review, context.channelRef.platform)
        : [];
    }
  }
}

/** The steps quote the notation, so the diagram tells the trace alone if they are many or the candidate only talked. */
async function buildRejectionBlocks(submission: DesignSubmission, context: InterviewViewContext) {
  const { verdict, origin } = submission;
  const blocks = await buildVerdictBlocks(verdict, context, { decisiveSteps: 'only' });
  const diagram = blocks.find(({ kind }) => kind === 'image');
  const isLong = !canAbridge(verdict) && verdict.counterexample.length > MAX_LISTED_STEPS;
  return diagram && (isLong || origin === 'translated')
    ? [buildJudgeText(summarizeVerdict(submission)), diagram]
    : blocks.filter(({ kind }) => kind !== 'footnote');
}

/** Sets the candidate's answer beside the strong one. The room's checklist does that by itself. */
function buildComparison(interview: InterviewState, { id, answer }: Topic): MessageBlock[] {
  const { answer: own, afterthought = '' } = getDiscussion(interview, id);
  return [
    ...quoteCandidate('You said', own).map(markChatOnly),
    ...(answer
      ? [{ ...text(`**A strong answer**\n${formatBlockquote(answer)}`), role: 'strong-answer' as const }]
      : []),
    ...quoteCandidate('You added afterward', afterthought, MAX_AFTERTHOUGHT_LENGTH),
  ];
}

function quoteCandidate(title: string, words: string, maxLength = MAX_OWN_ANSWER_LENGTH): MessageBlock[] {
  if (words === '') return [];
  const compact = words.replace(/\n{2,}/g, '\n');
  return [
    text(`**${title}**\n${formatQuotation(truncateAtWord(compact, maxLength))}`),
    ...(compact.length > maxLength ? [footnote('Your transcript has the rest.')] : []),
  ];
}
