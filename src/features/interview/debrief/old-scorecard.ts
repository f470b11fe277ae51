/** Shows the scorecards that version 1 stored. Nothing is scored anymore. */

import { buildTextIfNotEmpty, buttons, footnote, heading, type MessageBlock } from '../../../chat/index.ts';
import { formatList } from '../conversation/facts.ts';
import { getProblemTitle } from '../display-names.ts';
import { RUBRIC_DIMENSIONS, RUBRIC_LEVEL_NAMES } from '../rubric.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import type { OldScorecard } from '../store/legacy-interviews.ts';
import { createButtonFactory } from '../views/interview.ts';

const OUTCOME_MARKS = { right: '✓', wrong: '✗', skipped: 'Skipped:', undetermined: 'Not judged:' };

export const formatOldScore = ({ score, checks }: OldScorecard): string =>
  score === undefined
    ? 'not scored'
    : `${score} out of 100 ${checks ? '(judged parts only)' : '(keyword estimate)'}`;

export function buildOldScorecardBlocks(
  { id, state, selfAssessment }: InterviewRecord,
  scorecard: OldScorecard,
): MessageBlock[] {
  const { checks = [], modelReview } = state.archive ?? {};
  const sections = {
    Competencies: RUBRIC_DIMENSIONS.flatMap(({ name }, i) => {
      const level = scorecard.dimensions[i]?.level ?? 0;
      const own = selfAssessment?.[i];
      return level || own
        ? `${name}: ${RUBRIC_LEVEL_NAMES[level]}${own ? ` (self-assessment: ${RUBRIC_LEVEL_NAMES[own]})` : ''}`
        : [];
    }),
    Checks: checks.map(
      ({ outcome, title, feedback }) =>
        `${OUTCOME_MARKS[outcome]} ${title}${outcome === 'wrong' && feedback ? `. ${feedback.split('\n', 1)}` : ''}`,
    ),
    'The language model’s opinion': modelReview?.debrief ? [modelReview.debrief] : [],
    'Next steps': scorecard.nextSteps.map(({ point }) => point),
  };
  const create = createButtonFactory(id);
  return [
    heading(`${getProblemTitle(state.problem)}: ${formatOldScore(scorecard)}`),
    ...Object.entries(sections).flatMap(([title, items]) =>
      buildTextIfNotEmpty(items.length > 0 ? `**${title}**\n${formatList(items)}` : ''),
    ),
    footnote(
      'This scorecard is from an earlier version. Interviews now end with a debrief instead of a score.',
    ),
    buttons(create('reference', 'Model answer'), create('transcript', 'Transcript')),
  ];
}
