/** The view model for the image of the votes. */

import type { ResultBadgeView } from '../../../infra/render/timeline/frame.ts';
import {
  formatHireDecision,
  type InterviewParticipant,
  type PanelBallotSummary,
  summarizeBallots,
} from '../participants.ts';
import { RUBRIC_DIMENSIONS, RUBRIC_LEVEL_NAMES, type RubricLevel } from '../rubric.ts';

export interface VotesView {
  readonly headline: string;
  readonly subtitle: string;
  readonly badge?: ResultBadgeView;
  readonly rows: readonly VotesRowView[];
}

export interface VotesRowView {
  readonly name: string;
  /** The level is 0 if nobody scored this dimension. */
  readonly level: RubricLevel;
  /** Descriptions of the four levels. */
  readonly anchors: readonly string[];
  /** The supporting quote, and the rater who quoted it. */
  readonly quote?: { readonly text: string; readonly source: string };
  /** The level that each rater gave. */
  readonly raters: readonly { readonly name: string; readonly level: Exclude<RubricLevel, 0> }[];
  /** The highest level minus the lowest. */
  readonly spread: number;
}

export interface VotesViewInput {
  readonly candidate: string;
  readonly title: string;
  /** The interviewers and observers. */
  readonly participants: readonly InterviewParticipant[];
}

export function buildVotesView({ candidate, title, participants }: VotesViewInput): VotesView {
  const summary = summarizeBallots(participants);
  return {
    ...summarizeVotes(summary),
    subtitle: `${candidate}: ${title} · ${formatVotes(participants)}`,
    rows: RUBRIC_DIMENSIONS.map(({ name, shortAnchors }, i) => {
      const quote = findInterviewerQuote(i, participants);
      const panelScore = summary.dimensions[i];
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
): VotesRowView['quote'] {
  for (const { name, role, ballot } of participants) {
    const quote = ballot?.quotes?.[dimensionIndex];
    if (quote !== undefined && role !== 'observer') return { text: quote, source: name };
  }
  return undefined;
}

/** Summarizes the hiring decision and how closely the raters agree. */
function summarizeVotes(summary: PanelBallotSummary): Pick<VotesView, 'headline' | 'badge'> {
  const headline = formatHireDecision(summary);
  const jointlyScored = summary.dimensions.filter(({ levels }) => levels.length > 1);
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

/** Returns the lines of the image's alt text. */
export const buildVotesAltTextLines = ({ headline, subtitle, badge, rows }: VotesView): string[] => [
  headline,
  badge ? `${subtitle} · ${badge.text}` : subtitle,
  ...rows.map(({ name, level, anchors, quote, raters }) =>
    [
      `${name}: ${level === 0 ? RUBRIC_LEVEL_NAMES[0] : `${level} of 4, ${anchors[level - 1]}`}`,
      ...(raters.length > 1 ? [` (${raters.map((one) => `${one.name} ${one.level}`).join(', ')})`] : []),
      ...(quote ? [`. “${truncateExcerpt(quote.text)}”`] : []),
    ].join(''),
  ),
];

const truncateExcerpt = (text: string): string =>
  text.length <= MAX_ALT_EXCERPT_LENGTH
    ? text
    : `${text.slice(0, MAX_ALT_EXCERPT_LENGTH).replace(/\s+\S*$/, '')} …`;
