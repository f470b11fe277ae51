/** Shows an interview's scorecard and exports its transcript. */

import { formatCountWithNoun, stripMarkdown } from '@quorum/util';
import { type ActionInteraction, UserError } from '../../../bot/command.ts';
import { escapeDisplayName } from '../../../chat/display-names.ts';
import {
  buildTextIfNotEmpty,
  buttons,
  footnote,
  formatUtcDateTime,
  heading,
  type MessageBlock,
  privateReply,
  type Reply,
  text,
  toPlainText,
} from '../../../chat/index.ts';
import { getProblemCatalog, type Problem } from '../../../content/problems/index.ts';
import { getScorecardInterviewId, loadInterview } from '../access.ts';
import type { InterviewIdArgs, MockInterviewActionArgs } from '../actions.ts';
import { mockInterviewActions } from '../actions.ts';
import { loadInterviewDisplayNames } from '../display-names.ts';
import { formatScope, loadInterviewScope, SCOPE_CAVEAT } from '../scope.ts';
import { countUnjudgedPoints } from '../score.ts';
import { formatScore } from '../scorecard/view.ts';
import type { InterviewContext } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { findUnscoredReason } from '../submissions.ts';
import { buildFeedbackSummaryBlocks, formatScoringMethod } from '../views/feedback.ts';
import { renderScorecardImage } from '../views/scorecard-image.ts';
import { buildNextStepBlocks } from './next-steps.ts';
import { buildStageSelect } from './review.ts';

/** A shared scorecard shows only the verified score, because the feedback would give the answers away. */
export async function buildScorecardBlocks(
  interaction: ActionInteraction<MockInterviewActionArgs<'card'>>,
  context: InterviewContext,
  isShared = false,
): Promise<MessageBlock[]> {
  const id = getScorecardInterviewId(interaction);
  const interview = await loadInterview(id, context);
  const { scorecard, at, selfAssessment, state } = interview;
  const { candidate } = await loadInterviewDisplayNames(interview, context);
  if (!scorecard)
    throw new UserError('This interview is still in progress. The scorecard will be available when it ends.');
  const problem = getProblemCatalog().find(scorecard.problem);
  const title = problem?.title ?? scorecard.problem;
  const summary = [
    heading(`${isShared ? `${escapeDisplayName(candidate)}, ` : ''}${title}: ${formatScore(scorecard)}`),
    await buildScopeBlock(state),
    await renderScorecardImage(
      { candidate, title, scorecard, ...(!isShared && selfAssessment && { selfAssessment }) },
      context,
    ),
    ...buildTextIfNotEmpty(await describeDoubts(interview, problem, context)),
  ];
  const note = footnote(
    `${formatScoringMethod(state, scorecard)} Interview date: ${formatUtcDateTime(at).slice(0, 10)}`,
  );
  if (isShared) return [...summary, note];
  return [
    ...summary,
    ...(problem ? buildFeedbackSummaryBlocks(state, scorecard, problem) : []),
    ...buildNextStepBlocks(scorecard, context),
    note,
    buildStageSelect(id),
    buttons(
      { action: mockInterviewActions.reference.id({ interviewId: id }), label: 'Model answer' },
      { action: mockInterviewActions.self.id({ interviewId: id }), label: 'Self-assessment' },
      { action: mockInterviewActions.transcript.id({ interviewId: id }), label: 'Transcript' },
      { action: mockInterviewActions.rubric.id(), label: 'How scoring works' },
    ),
  ];
}

/** Builds a scorecard without its chart and controls. It is empty while the interview is in progress. */
export const buildScorecardText = async (
  { state, scorecard }: InterviewRecord,
  problem: Problem,
): Promise<MessageBlock[]> =>
  scorecard
    ? [
        heading(`${problem.title}: ${formatScore(scorecard)}`),
        await buildScopeBlock(state),
        ...buildFeedbackSummaryBlocks(state, scorecard, problem),
        footnote(formatScoringMethod(state, scorecard)),
      ]
    : [];

async function buildScopeBlock(state: InterviewRecord['state']): Promise<MessageBlock> {
  return text(
    [
      formatScope(await loadInterviewScope(state)),
      ...(state.format ? [] : [SCOPE_CAVEAT]),
      ...(findUnscoredReason(state) === 'copied'
        ? ['**Copied design:** it earned nothing in this attempt.']
        : []),
    ].join('\n'),
  );
}

/** Says where the judge may have been wrong about the design, or couldn't tell. It is empty if neither applies. */
async function describeDoubts(
  { learner, state }: InterviewRecord,
  problem: Problem | undefined,
  { store }: InterviewContext,
): Promise<string> {
  const submissions = await Promise.all(
    state.submissions.map(({ id }) => store.designSubmissions.get(learner, id)),
  );
  const disputedCount = submissions.filter((submission) => submission?.isDisputed).length;
  const unjudgedPoints = problem ? countUnjudgedPoints(state, problem) : 0;
  return [
    disputedCount > 0 && `**Disputed:** ${formatCountWithNoun(disputedCount, 'verdict')} of the judge.`,
    unjudgedPoints > 0 &&
      `**Not judged:** the last design. If it is right, the score is ${formatCountWithNoun(unjudgedPoints, 'point')} too low.`,
  ]
    .filter(Boolean)
    .join('\n');
}

/** Returns the full transcript as a text file. */
export async function exportInterviewTranscript(
  interaction: ActionInteraction<InterviewIdArgs>,
  context: InterviewContext,
): Promise<Reply> {
  const interview = await loadInterview(interaction.args.interviewId, context);
  const { id, at, state } = interview;
  const { candidate, participants } = await loadInterviewDisplayNames(interview, context);
  const names = new Map(participants.map((participant) => [participant.learner, participant.name]));
  const lines = await context.store.interviews.getTranscript(id);
  let messageNumber = 0;
  const entries = lines.map((line) => {
    const speaker =
      line.speaker === 'candidate'
        ? `${candidate}, message ${++messageNumber}`
        : (names.get(line.learner ?? 0) ?? 'Interviewer');
    // A line that starts with a bracket is quoted, so that a message cannot impersonate a speaker label.
    return `[${formatUtcDateTime(line.at).slice(11, 16)}] ${speaker}\n${line.text.replace(/^\[/gm, '> [')}\n`;
  });
  if (state.design !== undefined)
    entries.push(`Latest design${state.isTranslated ? ' (translated from words)' : ''}\n${state.design}\n`);
  // Other participants can export the transcript too, but the scorecard is the candidate's alone.
  const problem = getProblemCatalog().find(state.problem);
  const results =
    problem && interview.scorecard && interview.learner === context.learner.id
      ? await buildScorecardText(interview, problem)
      : [text(formatScope(await loadInterviewScope(state)))];
  entries.push(`${stripMarkdown(toPlainText(results))}\n`);
  const day = formatUtcDateTime(at).slice(0, 10);
  return privateReply({
    kind: 'file',
    name: `interview-${state.problem}-${day}.txt`,
    bytes: new TextEncoder().encode(entries.join('\n')),
    title: 'Transcript',
  });
}
