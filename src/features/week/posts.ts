/** The public posts of a week, and the wording that they share with the private replies. */

import { formatCountWithNoun, formatDollars, joinWithAnd, truncateAtWord } from '@quorum/util';
import { sortBy } from 'es-toolkit';
import { disambiguateNames, escapeDisplayName, shortenDisplayName } from '../../chat/display-names.ts';
import { buttons, footnote, formatTimeTag, heading, type Reply, reply, text } from '../../chat/index.ts';
import { breakLinks, isOwnProblemId } from '../design/index.ts';
import { dropFormerMembers } from '../practice/index.ts';
import { weekActions } from './actions.ts';
import { describeWeeklyProblem } from './problem.ts';
import { findMostCommonFailure, rankEntries, type SolvedEntry } from './ranking.ts';
import type { WeekServices } from './services.ts';
import type { WeekEntry } from './store/entries.ts';
import type { EnteredDesign } from './store/tables.ts';
import type { Week } from './store/weeks.ts';

const MAX_STATEMENT_LENGTH = 300;
const MAX_POSTED_TIERS = 3;
const MAX_NAMES_PER_LINE = 3;

export const describeRanking = (hasLoad: boolean): string =>
  hasLoad
    ? 'Designs are ranked by monthly cost once the judge has right-sized their services and stores, and those within 10% of a rank’s cheapest tie. There is no rank for one that was written after seeing an answer, or that has the same steps as a published design, even by coincidence.'
    : 'This problem has no load, so designs have no cost and aren’t ranked.';

const UNRANKED_REASONS = {
  translated: 'translated from words',
  assistant: 'sent by an assistant',
  copy: 'same steps as a published design',
  help: 'written after seeing an answer',
  pending: 'not right-sized yet',
  unsized: 'could not be right-sized',
  author: 'by the problem’s author',
};

/** Gives a design's cost, and says why it has no rank if it has none. */
export const formatResult = ({ monthlyCost, unrankedReason }: EnteredDesign): string =>
  unrankedReason === 'no-load'
    ? 'accepted'
    : `${formatDollars(monthlyCost)} a month${unrankedReason ? ` (${UNRANKED_REASONS[unrankedReason]})` : ''}`;

export const formatMembers = (count: number): string => formatCountWithNoun(count, 'member');

export function describeEntry(entry: WeekEntry | undefined): string {
  if (!entry?.hasSubmitted) return 'You haven’t submitted a design this week.';
  if (!entry.design) return 'None of your designs has been accepted yet.';
  const { monthlyCost, unrankedReason } = entry.design;
  if (unrankedReason === 'no-load') return 'Your entry is accepted.';
  if (unrankedReason === 'pending')
    return 'Your entry is accepted, and the judge will work out its cost shortly.';
  if (unrankedReason === 'unsized')
    return 'Your entry is accepted, but has no rank because the judge couldn’t right-size it. Submit it again, or simplify it.';
  const cost = `Right-sized by the judge, your entry costs ${formatDollars(monthlyCost)} a month.`;
  if (unrankedReason === 'author') return `${cost} It has no rank, because you wrote the problem.`;
  if (unrankedReason === 'translated' || unrankedReason === 'assistant')
    return `${cost} It has no rank, because it was ${UNRANKED_REASONS[unrankedReason]}.`;
  if (unrankedReason === 'copy')
    return `${cost} It counts as solved, but has the same steps as a published design. Good designs often do. To be ranked, try another approach.`;
  return unrankedReason
    ? `${cost} It counts as solved, but has no rank because you had seen an answer.`
    : cost;
}

/** Lists the entries that make up a week's results, which are those of the current members who submitted a design. */
export async function listResultEntries(week: Week, services: WeekServices): Promise<readonly WeekEntry[]> {
  // In a large group, only some can be looked up. Those who are named come first, and then the cheapest.
  const entries = sortBy(await services.store.weekEntries.listSubmitted(week.id), [
    ({ design, shownAs }) => (design && shownAs !== null ? 0 : 1),
    ({ design }) => design?.monthlyCost ?? Number.MAX_VALUE,
  ]);
  return dropFormerMembers(entries, week.channelRef, services);
}

/** Returns the names of the members who agreed to be shown, by learner id. Nobody else is ever named. */
export function getShownNames(entries: readonly WeekEntry[]): ReadonlyMap<number, string> {
  const shown = entries.flatMap(({ learner, shownAs, design }) =>
    shownAs !== null && design ? { learner, name: shownAs } : [],
  );
  return new Map(disambiguateNames(shown).map(({ learner, name }) => [learner, shortenDisplayName(name)]));
}

export async function buildProblemPost(week: Week, { store }: WeekServices): Promise<Reply> {
  const { title, statement, isWithdrawn } = await describeWeeklyProblem(week.problem, { store });
  const introduction = [
    heading(`Problem of the week: ${title}`),
    text(truncateAtWord(statement, MAX_STATEMENT_LENGTH)),
  ];
  if (isWithdrawn) return reply(...introduction);
  const args = { weekId: week.id };
  const deadline = formatTimeTag(week.closesAt);
  if (week.closedAt !== null)
    return reply(
      ...introduction,
      text(`It closed ${deadline}.`),
      buttons({ action: weekActions.results.id(args), label: 'Results' }),
    );
  const solvedCount = await store.weekEntries.countSolved(week.id);
  const progress =
    solvedCount === 0 ? 'No one has solved it yet' : `Solved by ${formatMembers(solvedCount)} so far`;
  return reply(
    ...introduction,
    text(`**${progress}.** Submit in private by ${deadline}.`),
    buttons({ action: weekActions.entry.id(args), label: 'Take part', style: 'primary' }),
  );
}

export async function buildResultsPost(week: Week, services: WeekServices): Promise<Reply> {
  const { title, hasLoad } = await describeWeeklyProblem(week.problem, services);
  const entries = await listResultEntries(week, services);
  if (entries.length === 0)
    return reply(
      heading(`Results: ${title}`),
      text(
        isOwnProblemId(week.problem)
          ? 'No one submitted a design this week.'
          : `No one submitted a design this week. You can still try it with \`/design submit ${week.problem}\`.`,
      ),
    );
  const { tiers, unranked } = rankEntries(entries);
  const names = getShownNames(entries);
  const formatAuthors = (group: readonly SolvedEntry[]) => {
    const named = group.flatMap(({ learner }) => names.get(learner) ?? []).slice(0, MAX_NAMES_PER_LINE);
    const otherCount = group.length - named.length;
    if (named.length === 0) return formatMembers(otherCount);
    return joinWithAnd([
      ...named.map(escapeDisplayName),
      ...(otherCount > 0 ? [formatCountWithNoun(otherCount, 'other')] : []),
    ]);
  };
  const solvedCount = entries.filter(({ design }) => design).length;
  const failure = findMostCommonFailure(entries);
  const args = { weekId: week.id };
  const lines = [
    `${formatMembers(entries.length)} submitted, and ${solvedCount === 0 ? 'no one' : solvedCount} solved it.`,
    ...tiers
      .slice(0, MAX_POSTED_TIERS)
      .map(
        ({ rank, monthlyCost, entries }) =>
          `- **Rank ${rank}**, ${entries.length > 1 ? 'from ' : ''}${formatDollars(monthlyCost)} a month: ${formatAuthors(entries)}`,
      ),
    ...(unranked.length > 0
      ? [`- **${hasLoad ? 'Also accepted' : 'Accepted'}**: ${formatAuthors(unranked)}`]
      : []),
  ];
  const details = [
    ...(solvedCount > 0 ? [{ action: weekActions.results.id(args), label: 'All designs' }] : []),
    ...(failure ? [{ action: weekActions.counterexample.id(args), label: 'See the counterexample' }] : []),
  ];
  return {
    blocks: [
      heading(`Results: ${title}`),
      text(lines.join('\n')),
      ...(failure
        ? [
            text(
              `**Most common counterexample** (${formatMembers(failure.memberCount)}): ${breakLinks(failure.description)}`,
            ),
          ]
        : []),
      footnote('What did you try, and what would you change? Discuss it in the thread.'),
      ...(details.length > 0 ? [buttons(...details)] : []),
    ],
    thread: {
      title: `Discuss: ${title}`,
      firstMessage: [text('Which trade-off mattered most, and how would you defend it in an interview?')],
      firstMessageWithoutThread: [],
    },
  };
}
