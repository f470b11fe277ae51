/** Describes a quiz item for the web app. This is the only place that decides when the browser learns a solution. */

import { formatRunPath } from '@quorum/sim';
import { formatApproximateDuration, getElementOrThrow, stripMarkdown, truncateAtWord } from '@quorum/util';
import {
  getOptionKeys,
  getOutcomeForScore,
  getQuestionKindHandler,
  type Question,
  type QuestionAnswer,
  toQuestionAnswer,
} from '../../../content/questions/index.ts';
import type { QuestionInput, QuestionSolution, QuestionView, QuizApi, QuizOption } from '../api.ts';
import type { FsrsGrade } from '../rules/answer-log.ts';
import {
  isFinalAnswer,
  isFlashcard,
  isRevealed,
  type PracticeSession,
  type QuizItem,
  toPresentedQuestion,
} from '../rules/sessions.ts';
import type { PracticeViewContext } from '../services.ts';
import { GRADE_LABELS, linkifySource } from './result.ts';
import { findQuestionRun } from './run-images.ts';
import { describeSession } from './session-summary.ts';

export async function buildQuestionView(
  item: QuizItem,
  context: PracticeViewContext,
  notice?: string,
): Promise<QuestionView> {
  const { question, sessionItem, displayOrder, review } = item;
  const { learning } = context;
  const reviews = await learning.listSessionReviews(sessionItem.session);
  const hint = sessionItem.hinted
    ? getQuestionKindHandler(question).getHint(question, displayOrder)
    : undefined;
  const view: QuestionView = {
    topic: learning.bank.topics.find(({ id }) => id === question.topic)?.title ?? question.topic,
    level: question.level,
    prompt: question.prompt,
    input: describeQuestionInput(question, displayOrder),
    hasDiagram: (question.outcomes ?? (review ? question.moment : question.moment?.until)) !== undefined,
    isFlashcard: isFlashcard(item),
    isDeepDive: question.deepDive !== undefined,
    outcomes: sessionItem.session.questions.map((_, position) => {
      const score = reviews.find((one) => one.position === position)?.score;
      return score === undefined ? null : getOutcomeForScore(score);
    }),
    hint: hint && { text: hint.text, ruledOut: getOptionKeys(question)[hint.ruledOutPartIndex ?? -1] },
    written: describeWrittenAnswer(item),
    notice,
  };
  if (!review) {
    if (!isRevealed(item)) return view;
    const dueByGrade = await learning.previewDueDates(item, context.now());
    return { ...view, solution: buildSolution(item, undefined, dueByGrade, context) };
  }
  const { response, outcome, dueAtByGrade } = learning.toAnsweredItem({ ...item, review });
  const section = outcome === 'right' ? undefined : context.questionGuide.findSectionLink(question, context);
  const fix = learning.bank.getFix(question.id);
  return {
    ...view,
    solution: {
      ...buildSolution(item, toQuestionAnswer(question, response), dueAtByGrade, context),
      section: section && { label: section.button.label, path: section.path },
      fix: fix && {
        prompt: fix.prompt,
        options: toPresentedQuestion(sessionItem, fix).displayOrder.map((part) => describeOption(fix, part)),
      },
    },
    result: {
      outcome,
      points: review.points,
      grade: review.grade,
      isSkipped: response.kind === 'none',
      isUndone: review.undoneAt !== undefined,
    },
  };
}

const describeOption = (question: Question, part: number): QuizOption => ({
  key: getElementOrThrow(getOptionKeys(question), part),
  text: getElementOrThrow(getQuestionKindHandler(question).getParts(question), part),
});

export function describeQuestionInput(question: Question, displayOrder: readonly number[]): QuestionInput {
  const kind = getQuestionKindHandler(question);
  if (kind.selectionMode !== undefined)
    return { type: kind.selectionMode, options: displayOrder.map((part) => describeOption(question, part)) };
  const field = kind.getFormField(question);
  return {
    type: 'text',
    isMultiline: field.kind === 'paragraph',
    label: field.label,
    hint: field.hint,
    ...('maxLength' in field && { maxLength: field.maxLength }),
  };
}

function describeWrittenAnswer(item: QuizItem): QuestionView['written'] {
  const { question, review } = item;
  const { draft } = item.sessionItem;
  const { manualGrading } = getQuestionKindHandler(question);
  if (!manualGrading || !draft) return undefined;
  if (review) return { text: draft };
  const { parts, nextFollowUpIndex } = manualGrading.matchPoints(question, draft);
  return {
    text: draft,
    isFinal: isFinalAnswer(item),
    strongAnswer: question.deepDive && question.explanation,
    rubric: parts.map((text, part) => ({ ...describeOption(question, part), text })),
    followUp:
      nextFollowUpIndex === undefined ? undefined : manualGrading.getFollowUp(question, nextFollowUpIndex),
  };
}

function buildSolution(
  { question, displayOrder }: QuizItem,
  answer: QuestionAnswer | undefined,
  dueByGrade: Readonly<Record<FsrsGrade, number>>,
  { scenarios, now }: PracticeViewContext,
): QuestionSolution {
  const run = findQuestionRun(question, scenarios);
  const kind = getQuestionKindHandler(question);
  return {
    options: kind.selectionMode
      ? kind
          .getPartFeedback(question, answer, displayOrder)
          .map(({ partIndex, ...feedback }) => ({ ...describeOption(question, partIndex), ...feedback }))
      : [],
    feedback: kind.selectionMode
      ? []
      : kind.getFeedback(question, answer, displayOrder).map(({ text }) => text),
    explanation: question.explanation,
    followUp: question.followUp ?? (answer && kind.manualGrading?.listFollowUps(question, answer)[0]),
    hasStrongAnswer: question.strongAnswer !== undefined,
    sources: question.sources.map(linkifySource),
    runPath: run && formatRunPath(run),
    grades: ([1, 2, 3, 4] as const).map((grade) => ({
      grade,
      label: GRADE_LABELS[grade],
      interval: formatApproximateDuration(Math.max(0, dueByGrade[grade] - now())),
    })),
  };
}

export async function buildSummaryView(
  session: PracticeSession,
  context: PracticeViewContext,
): Promise<QuizApi['quiz/summary']['output']> {
  const { answers, ...summary } = await describeSession(session, context);
  const described = answers.map(async ({ position = 0, score, points }) => {
    const question = await context.learning.getQuestion(session.questions[position] ?? '');
    const excerpt = question ? getPromptExcerpt(question.prompt) : 'A withdrawn question';
    return { position, excerpt, outcome: getOutcomeForScore(score), points };
  });
  return { ...summary, answers: await Promise.all(described) };
}

const getPromptExcerpt = (prompt: string): string =>
  truncateAtWord(stripMarkdown(prompt.split('\n')[0] ?? ''), 110);
