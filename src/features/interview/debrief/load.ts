/** Computes a debrief from its round each time. It gives no score, and calls nothing a miss that nobody assessed. */

import { compact } from 'es-toolkit';
import { canSender } from '../../../bot/assistant-policy.ts';
import { findInterviewProblem, type Problem } from '../../../content/problems/index.ts';
import type { Debrief, DebriefRef, Opinion } from '../api.ts';
import { listQuestionResults } from '../flows/deep-dive-results.ts';
import { LEVEL_NAMES, listMisconceptions } from '../rules/agenda.ts';
import { nameRound } from '../rules/behavioral.ts';
import { SOLO_RULE_TEXT, TEAM_RULE_TEXT } from '../rules/credit-rules.ts';
import { type InterviewState, isTeamInterview } from '../rules/design.ts';
import { formatList } from '../rules/facts.ts';
import { FEEDBACK_PERIOD_MS, isFeedbackClosed, owesFeedback } from '../rules/participants.ts';
import { describeBar } from '../rules/point-results.ts';
import type { InterviewContext } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { formatFocusResults } from '../views/focus.ts';
import { NO_VETTED_ANSWER_TEXT } from '../views/general-problems.ts';
import { getProblemTitle } from '../views/names.ts';
import { isCompleted } from '../views/outcome.ts';
import { listLateQuestions } from './late-answers.ts';
import { findAskNotice, isModelReviewDue } from './model.ts';
import { chooseNextStep, chooseStoryStep, suggestInterview } from './next-step.ts';
import { computeHeadline, listOpinions } from './opinions.ts';
import { type DebriefParts, loadDebriefParts } from './parts.ts';
import { listStoryRows, listTopicRows } from './rows.ts';
import { describeEstimates, describeVerdicts } from './verified.ts';

/** @throws UserError like `loadDebriefParts`. The caller checks that the requester is the candidate. */
export async function loadDebrief(ref: DebriefRef, context: InterviewContext): Promise<Debrief> {
  const parts = await loadDebriefParts(ref, context);
  const storyRows = parts.stories ? listStoryRows(parts.stories) : [];
  const opinions = await listOpinions(parts, context);
  const {
    nextStep,
    problemId,
    designTest,
    verified = [],
    rows = [],
    background = [],
    notes = [],
  }: Findings = parts.design
    ? await describeDesign(parts.design, opinions, context)
    : { nextStep: chooseStoryStep(parts.stories, storyRows, opinions) };
  const lacksStories = parts.stories && storyRows.length === 0;
  return {
    title: formatTitle(parts),
    opinions: opinions.length > 0 ? opinions : [computeHeadline(parts.design, storyRows)],
    awaiting: await findAwaited(parts, context),
    focus: canSender('use-focus', context)
      ? await formatFocusResults(parts.design ?? parts.stories, context)
      : undefined,
    nextStep,
    verified,
    rows: [...storyRows, ...rows],
    background,
    notes: compact([lacksStories && 'This round has no written stories.', ...notes]),
    problemId,
    askNotice: findAskNotice(parts, context),
    designTest,
  };
}

type Findings = Pick<Debrief, 'nextStep'> & Partial<Debrief>;

function formatTitle({ design, stories }: DebriefParts): string {
  return compact([
    stories && nameRound(stories.state).title,
    design && getProblemTitle(design.state),
    LEVEL_NAMES[(design ? design.state : stories.state).level],
  ]).join(', ');
}

async function findAwaited(parts: DebriefParts, context: InterviewContext): Promise<Debrief['awaiting']> {
  if (isModelReviewDue(parts, context)) return 'model';
  const { design, stories } = parts;
  if (!design) {
    const isRecent = context.now() < stories.state.activeAt + FEEDBACK_PERIOD_MS;
    return isRecent && stories.partner && !stories.partner.feedback ? 'people' : undefined;
  }
  if (isFeedbackClosed(design.state, context.now())) return undefined;
  const people = await context.store.interviews.listParticipants(design.id, { includesFormer: true });
  return people.some(owesFeedback) ? 'people' : undefined;
}

async function describeDesign(
  record: InterviewRecord,
  opinions: readonly Opinion[],
  context: InterviewContext,
): Promise<Findings> {
  const { learner, state } = record;
  const problem = findInterviewProblem(state);
  if (!problem)
    return {
      nextStep: suggestInterview(context),
      notes: ['This problem is no longer available, so its points can’t be shown.'],
    };
  const submissions = compact(
    await Promise.all(
      state.design.submissions.map(({ id }) => context.store.designSubmissions.get(learner, id)),
    ),
  );
  const hasCounted = isCompleted(record, await context.store.attendance.listByLearner(learner));
  const outcome = { record, problem, opinions, hasCounted, lastSubmission: submissions.at(-1) };
  // Whoever stopped early is advised to take the interview again, which the claims would spoil.
  const claims = hasCounted ? listMisconceptions(problem).map((claim) => `“${claim}”`) : [];
  return {
    nextStep: await chooseNextStep(outcome, context),
    verified: [...describeEstimates(state, problem), ...describeVerdicts(submissions)],
    rows: listTopicRows(state, problem, await listLateQuestions(record, context)),
    background: compact([
      describeBar(problem, state.level),
      claims.length > 0 && `**These common claims are false:**\n${formatList(claims)}`,
    ]),
    notes: listNotes(state, problem, hasCounted),
    problemId: problem.general ? undefined : problem.id,
    designTest: { notice: context.translatorModel?.translationNotice },
  };
}

const listNotes = (state: InterviewState, problem: Problem, hasCounted: boolean): string[] =>
  compact([
    problem.general && NO_VETTED_ANSWER_TEXT,
    !problem.general &&
      listQuestionResults(state, problem).some(({ isRecalled }) => !isRecalled) &&
      'The questions that you missed or needed help with will come back in your reviews.',
    !hasCounted && (isTeamInterview(state) ? TEAM_RULE_TEXT : SOLO_RULE_TEXT),
    state.stories?.areAllTold === false && 'It counts as an Amazon round only if you tell both stories.',
  ]);
