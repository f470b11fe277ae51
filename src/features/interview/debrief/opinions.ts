/** Collects what the interviewers wrote. Ticks often disagree with that, so they are summarized only if nobody wrote anything. */

import { escapeMarkdown, joinWithAnd } from '@quorum/util';
import { compact, uniq } from 'es-toolkit';
import { disambiguateName } from '../../../chat/display-names.ts';
import { findInterviewProblem } from '../../../content/problems/index.ts';
import { breakLinks } from '../../design/index.ts';
import { formatQuotation } from '../../practice/index.ts';
import type { DebriefRow, Opinion, Passage } from '../api.ts';
import { listToldStories } from '../rules/behavioral.ts';
import { getModelReview, type InterviewState } from '../rules/design.ts';
import { formatList } from '../rules/facts.ts';
import { findCostliestGap, rankPointResults } from '../rules/point-results.ts';
import { toSafeLine } from '../rules/story-feedback.ts';
import type { InterviewContext } from '../services.ts';
import type { BehavioralRound } from '../store/behavioral-rounds.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { listFeedbackOpinions, PRAISE_LABEL } from '../views/feedback.ts';
import type { DebriefParts } from './parts.ts';
import { formatStoryTitle, nameAssessor } from './rows.ts';

/** A headline names only the points that count the most. The rows have all of them. */
const HEADLINE_STRENGTH_COUNT = 2;

export const listOpinions = async (
  { design, stories }: DebriefParts,
  context: InterviewContext,
): Promise<Opinion[]> =>
  compact([
    ...(design ? await listFeedbackOpinions(design, context) : []),
    stories && findPartnerOpinion(stories),
    design && findModelOpinion(design.state),
    stories && findModelStoryOpinion(stories),
  ]);

const createPassage = (label: string, lines: readonly string[]): Passage | undefined =>
  lines.length > 0
    ? { label, text: breakLinks(lines.length > 1 ? formatList(lines) : lines.join('')) }
    : undefined;

function findPartnerOpinion(round: BehavioralRound): Opinion | undefined {
  const partner = round.partner ?? round.formerPartner;
  if (!partner?.feedback) return undefined;
  const name = disambiguateName({ id: partner.learner, name: partner.name });
  return {
    title: `Feedback from ${name} on your stories`,
    summary: formatQuotation(partner.feedback),
    passages: [],
  };
}

function findModelOpinion(state: InterviewState): Opinion | undefined {
  const review = getModelReview(state);
  if (!review) return undefined;
  const strengths = review.strengths.map(({ quote, comment }) => `“${escapeMarkdown(quote)}”: ${comment}`);
  const errors = review.errors.map(({ quote, correction }) => `“${escapeMarkdown(quote)}”: ${correction}`);
  return {
    title: `The opinion of ${nameAssessor(state, 'model')}`,
    summary: breakLinks(review.summary),
    passages: compact([createPassage(PRAISE_LABEL, strengths)]),
    corrections: createPassage('What cost you', errors),
  };
}

/** A model puts its most important note of each kind first. A story's row has the others, and the quotes. */
function findModelStoryOpinion({ state }: BehavioralRound): Opinion | undefined {
  const stories = listToldStories(state);
  const author = stories.find(({ feedback }) => feedback)?.feedback?.author;
  if (!author) return undefined;
  const listFirstNotes = (kind: 'strength' | 'gap') =>
    stories.flatMap((story, index) => {
      const note = story.feedback?.notes.find((one) => one.kind === kind);
      return note ? `**${formatStoryTitle(story, index)}.** ${toSafeLine(note.comment)}` : [];
    });
  return {
    title: `The opinion of a language model (${author}) on your stories`,
    passages: compact([
      createPassage(PRAISE_LABEL, listFirstNotes('strength')),
      createPassage('What to change', listFirstNotes('gap')),
    ]),
  };
}

interface TickSummary {
  readonly assessors: readonly string[];
  readonly strengths: readonly string[];
  readonly miss?: string;
  /** A point that nobody assessed, which comes after every miss of the round. */
  readonly unticked?: string;
}

/** Summarizes the ticks of a round that nobody wrote about. */
export function computeHeadline(
  design: InterviewRecord | undefined,
  storyRows: readonly DebriefRow[],
): Opinion {
  const summaries = compact([design && summarizeDesign(design.state), ...storyRows.map(summarizeStory)]);
  const assessors = uniq(summaries.flatMap((one) => one.assessors));
  if (assessors.length === 0)
    return {
      title: 'Your answers haven’t been assessed yet',
      summary:
        'Quorum can’t judge what you said. Once points are ticked, this shows what worked and what to change.',
      passages: [],
    };
  return {
    title: `Assessed by ${joinWithAnd(assessors)}`,
    passages: compact([
      createPassage(
        PRAISE_LABEL,
        summaries.flatMap(({ strengths }) => strengths),
      ),
      createPassage(
        'What to change',
        compact([...summaries.map(({ miss }) => miss), ...summaries.map(({ unticked }) => unticked)]),
      ),
    ]),
  };
}

function summarizeDesign(state: InterviewState): TickSummary | undefined {
  const problem = findInterviewProblem(state);
  if (!problem) return undefined;
  const made = rankPointResults(state, problem)
    .filter(({ outcome }) => outcome === 'made')
    .slice(0, HEADLINE_STRENGTH_COUNT);
  const gap = findCostliestGap(state, problem);
  return {
    assessors: [...made, gap].flatMap((one) => (one?.assessor ? nameAssessor(state, one.assessor) : [])),
    strengths: made.map(({ point }) => point.text),
    ...(gap?.outcome === 'missed' && { miss: `You missed this: ${gap.point.text}` }),
    ...(gap?.outcome === 'unassessed' && { unticked: `This wasn’t ticked: ${gap.point.text}` }),
  };
}

function summarizeStory({ title, points }: DebriefRow): TickSummary {
  const made = points.filter(({ outcome }) => outcome === 'made');
  const gap = points.find(({ outcome }) => outcome === 'missed');
  // What a story shows of its principle says more than what every story has.
  const best = made.find(({ id }) => id.startsWith('principle')) ?? made[0];
  return {
    assessors: compact(points.map(({ assessor }) => assessor)),
    strengths: best ? [`**${title}.** ${gap ? best.text : 'This story is ready'}.`] : [],
    miss: gap && `**${title}.** It still needs this: ${gap.text}.`,
  };
}
