/** What a scheduled post says about the contest, and the wording that it shares with the private replies. */

import { formatCountWithNoun, formatDollars, joinWithAnd } from '@quorum/util';
import { sortBy } from 'es-toolkit';
import { disambiguateNames, escapeDisplayName, shortenDisplayName } from '../../chat/display-names.ts';
import { type Button, buttons, formatTimeTag, type MessageBlock, text } from '../../chat/index.ts';
import type { DailyPost, DailySchedule } from '../daily/index.ts';
import { dropFormerMembers } from '../practice/index.ts';
import { weekActions } from './actions.ts';
import { describeWeeklyProblem } from './problem.ts';
import { rankShownEntries } from './ranking.ts';
import type { ContestServices } from './services.ts';
import type { WeekEntry } from './store/entries.ts';
import type { EnteredDesign } from './store/tables.ts';
import type { Week } from './store/weeks.ts';
import { describeLeaders } from './summary.ts';

/** After a long outage, a post could have more to report than fits. */
const MAX_WEEKS_PER_POST = 3;
const MAX_NAMES_PER_LINE = 5;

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
export function formatResult({ monthlyCost, unrankedReason, isOutdated }: EnteredDesign): string {
  if (unrankedReason === 'no-load') return 'accepted';
  const cost = `${formatDollars(monthlyCost)} a month`;
  if (unrankedReason) return `${cost} (${UNRANKED_REASONS[unrankedReason]})`;
  return isOutdated ? `${cost} (passed only before the judge was updated)` : cost;
}

const formatMembers = (count: number): string => formatCountWithNoun(count, 'member');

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
export async function listResultEntries(
  week: Week,
  services: ContestServices,
): Promise<readonly WeekEntry[]> {
  // In a large group, only some can be looked up. Those who are named come first, cheapest first.
  const entries = sortBy(await services.store.weekEntries.listSubmitted(week.id), [
    ({ design, shownAs }) => (design && shownAs !== null ? 0 : 1),
    ({ design, shownAs }) => (design && shownAs !== null ? design.monthlyCost : 0),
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

interface PostLine {
  readonly markdown: string;
  readonly button: Button;
}

/** A closed post is no longer kept up to date, so it has no names or counts. */
export async function buildContestBlocks(
  post: DailyPost,
  host: DailySchedule,
  services: ContestServices,
): Promise<MessageBlock[]> {
  const isLive = (post.closesAt ?? 0) > services.now();
  const lines: PostLine[] = [];
  for (const week of (await services.store.weeks.listByPost(host.channelRef, post.id)).slice(
    0,
    MAX_WEEKS_PER_POST,
  )) {
    const title = escapeDisplayName((await describeWeeklyProblem(week.problem, services)).title);
    const args = { weekId: week.id };
    if (week.resultsPost === post.id)
      lines.push({
        markdown: `**Last contest: ${title}.**${isLive ? ` ${await describeOutcome(week, host, services)}` : ''}`,
        button: { action: weekActions.results.id(args), label: 'Results' },
      });
    else
      lines.push({
        markdown: `**Problem of the week: ${title}.** ${isLive ? await describeStatus(week, services) : `Deadline: ${formatTimeTag(week.closesAt)}.`}`,
        button: {
          action: weekActions.entry.id(args),
          label: isLive && week.closedAt === null ? 'Take part' : 'Open the contest',
        },
      });
  }
  if (lines.length === 0) return [];
  return [
    text(lines.map(({ markdown }) => markdown).join('\n')),
    buttons(...lines.map(({ button }) => button)),
  ];
}

async function describeStatus(week: Week, { store }: ContestServices): Promise<string> {
  const deadline = formatTimeTag(week.closesAt);
  if (week.closedAt !== null) return `It closed ${deadline}.`;
  const solvedCount = await store.weekEntries.countSolved(week.id);
  return `Submit a design by ${deadline}.${solvedCount > 0 ? ` Solved by ${formatMembers(solvedCount)} so far.` : ''}`;
}

async function describeOutcome(week: Week, host: DailySchedule, services: ContestServices): Promise<string> {
  if (week.closedAt === null) return 'The last designs are still being judged.';
  const entries = await listResultEntries(week, services);
  // A daily post already has the top three.
  const leaders = host.kind === 'contest' && (await describeLeaders(week, services));
  return [describeTurnout(entries), describeWinners(entries), leaders].filter(Boolean).join(' ');
}

export function describeTurnout(entries: readonly WeekEntry[]): string {
  if (entries.length === 0) return 'No one submitted a design.';
  const solvedCount = entries.filter(({ design }) => design).length;
  return `${formatMembers(entries.length)} submitted, and ${solvedCount === 0 ? 'no one' : solvedCount} solved it.`;
}

function describeWinners(entries: readonly WeekEntry[]): string | undefined {
  const [best] = rankShownEntries(entries).tiers;
  if (!best) return undefined;
  const names = getShownNames(entries);
  const winners = best.entries.flatMap(({ learner }) => names.get(learner) ?? []).map(escapeDisplayName);
  const otherCount = winners.length - MAX_NAMES_PER_LINE;
  const authors = joinWithAnd(
    otherCount > 0
      ? [...winners.slice(0, MAX_NAMES_PER_LINE), formatCountWithNoun(otherCount, 'other')]
      : winners,
  );
  return `${authors} showed the ${winners.length > 1 ? 'top designs, from' : 'top design, at'} ${formatDollars(best.monthlyCost)} a month.`;
}
