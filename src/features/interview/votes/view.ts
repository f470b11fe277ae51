/** The view model for a scorecard image, based on either the bot's score or the interviewers' ballots. */

import { formatCountWithNoun } from '@quorum/util';
import type { ResultBadgeView } from '../../../infra/render/timeline/frame.ts';
import {
  formatHireDecision,
  type InterviewParticipant,
  type PanelBallotSummary,
  type RubricLevelsByDimension,
  summarizeBallots,
} from '../participants.ts';
import {
  DIMENSION_RATING_THRESHOLDS,
  RUBRIC_DIMENSIONS,
  RUBRIC_LEVEL_NAMES,
  type RubricLevel,
} from '../rubric.ts';
import type { CheckTally, Scorecard } from '../score.ts';

export interface ScorecardView {
  readonly headline: string;
  readonly subtitle: string;
  readonly badge?: ResultBadgeView;
  readonly rows: readonly ScorecardRowView[];
}

export interface ScorecardRowView {
  readonly name: string;
  /** The level is 0 if too little was said or nobody scored this dimension. */
  readonly level: RubricLevel;
  /** Descriptions of the four levels. */
  readonly anchors: readonly string[];
  /** What the bot's level is based on. */
  readonly note?: string;
  /** The supporting quote, and the rater who quoted it. */
  readonly quote?: { readonly text: string; readonly source: string };
  /** The level that each rater gave. It is empty when the bot scored the interview. */
  readonly raters: readonly { readonly name: string; readonly level: Exclude<RubricLevel, 0> }[];
  /** The highest level minus the lowest. */
  readonly spread: number;
  /** The level from the candidate's self-assessment. */
  readonly selfLevel?: Exclude<RubricLevel, 0>;
}

/** An image shows either the bot's private score or the interviewers' public votes, never both. */
export type ScorecardViewInput = { readonly candidate: string; readonly title: string } & (
  | {
      readonly scorecard: Scorecard;
      /** The candidate's self-assessment. Pass it only for an image that nobody else sees. */
      readonly selfAssessment?: RubricLevelsByDimension;
    }
  /** The interviewers and observers. */
  | { readonly participants: readonly InterviewParticipant[] }
);

export const buildScorecardView = (input: ScorecardViewInput): ScorecardView =>
  'participants' in input ? buildVotesView(input) : buildAutomaticScoreView(input);

function buildAutomaticScoreView({
  candidate,
  title,
  scorecard,
  selfAssessment,
}: Extract<ScorecardViewInput, { readonly scorecard: Scorecard }>): ScorecardView {
  const hints = scorecard.hints > 0 ? `, ${formatCountWithNoun(scorecard.hints, 'hint')} used` : '';
  return {
    headline: `${title}: ${formatScore(scorecard)}`,
    subtitle: `${candidate}${scorecard.checks?.total ? ` · ${formatCheckTally(scorecard.checks)}` : ''}${hints}`,
    rows: RUBRIC_DIMENSIONS.map(({ name }, i) => {
      const { level = 0, checks } = scorecard.dimensions[i] ?? {};
      return {
        name,
        level,
        anchors: AUTOMATIC_ANCHORS,
        ...(level > 0 && checks && { note: formatCheckTally(checks) }),
        raters: [],
        spread: 0,
        ...(selfAssessment?.[i] && { selfLevel: selfAssessment[i] }),
      };
    }),
  };
}

/** The rubric's own descriptions could claim something that the candidate never said, so the bot uses these. */
const AUTOMATIC_ANCHORS = DIMENSION_RATING_THRESHOLDS.toReversed().map(
  ([min], i, all) => `${100 * min}–${100 * (all[i + 1]?.[0] ?? 1)}% of the credit`,
);

export function formatScore({ score, checks, isPractice, isPartlyRead }: Scorecard): string {
  if (isPartlyRead) return 'partly read, not scored';
  if (isPractice) return 'practice, not scored';
  if (score === undefined) return 'scored by the interviewers';
  return `${score} out of 100 ${checks ? '(judged parts only)' : '(keyword estimate)'}`;
}

export const formatCheckTally = ({ passed, total }: CheckTally): string =>
  `${passed} of ${formatCountWithNoun(total, 'check')} passed`;

function buildVotesView({
  candidate,
  title,
  participants,
}: Exclude<ScorecardViewInput, { readonly scorecard: Scorecard }>): ScorecardView {
  const debrief = summarizeBallots(participants);
  return {
    ...summarizeVotes(debrief),
    subtitle: `${candidate}: ${title} · ${formatVotes(participants)}`,
    rows: RUBRIC_DIMENSIONS.map(({ name, shortAnchors }, i) => {
      const quote = findInterviewerQuote(i, participants);
      const panelScore = debrief.dimensions[i];
      return {
        name,
        level: panelScore?.level ?? 0,
        anchors: shortAnchors,
        ...(quote && { quote }),
        raters: panelScore?.levels ?? [],
        spread: panelScore?.levelSpread ?? 0,
      };
    }),
  };
}

function findInterviewerQuote(
  dimensionIndex: number,
  participants: readonly InterviewParticipant[],
): ScorecardRowView['quote'] {
  for (const { name, role, ballot } of participants) {
    const quote = ballot?.quotes?.[dimensionIndex];
    if (quote !== undefined && role !== 'observer') return { text: quote, source: name };
  }
  return undefined;
}

/** Summarizes the hiring decision and how closely the raters agree. */
function summarizeVotes(debrief: PanelBallotSummary): Pick<ScorecardView, 'headline' | 'badge'> {
  const headline = formatHireDecision(debrief);
  const jointlyScored = debrief.dimensions.filter(({ levels }) => levels.length > 1);
  if (jointlyScored.length === 0) return { headline };
  const agreedCount = jointlyScored.filter(({ levelSpread }) => levelSpread <= 1).length;
  return {
    headline,
    badge: {
      tone: agreedCount === jointlyScored.length ? 'good' : 'warning',
      text: `agreed on ${agreedCount} of ${jointlyScored.length}`,
    },
  };
}

const formatVotes = (participants: readonly InterviewParticipant[]): string =>
  participants
    .flatMap(({ name, role, ballot }) =>
      ballot && role !== 'observer' ? [`${name} ${ballot.hire ? '✓ hire' : '✗ no hire'}`] : [],
    )
    .join(', ');

/** Quotes are shortened, because Discord limits alt text to 1,024 characters. */
const MAX_ALT_EXCERPT_LENGTH = 50;

/** Returns the lines of the scorecard image's alt text. */
export const buildScorecardAltTextLines = ({ headline, subtitle, badge, rows }: ScorecardView): string[] => [
  headline,
  badge ? `${subtitle} · ${badge.text}` : subtitle,
  ...rows.map(({ name, level, anchors, note, quote, raters, selfLevel }) =>
    [
      `${name}: ${level === 0 ? RUBRIC_LEVEL_NAMES[0] : `${level} of 4, ${anchors[level - 1]}`}`,
      ...(raters.length > 1 ? [` (${raters.map((one) => `${one.name} ${one.level}`).join(', ')})`] : []),
      ...(selfLevel ? [` (self-assessment: ${selfLevel})`] : []),
      ...(note ? [`. ${note}`] : []),
      ...(quote ? [`. “${truncateExcerpt(quote.text)}”`] : []),
    ].join(''),
  ),
];

const truncateExcerpt = (text: string): string =>
  text.length <= MAX_ALT_EXCERPT_LENGTH
    ? text
    : `${text.slice(0, MAX_ALT_EXCERPT_LENGTH).replace(/\s+\S*$/, '')} …`;
