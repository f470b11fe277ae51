/** The rules for a week's results. They are pure. */

import type { Verdict } from '@quorum/judge/verdict';
import { countBy, maxBy, sortBy } from 'es-toolkit';
import type { WeekEntry } from './store/entries.ts';
import type { EnteredDesign, Failure } from './store/tables.ts';

/** The catalog's prices are approximate, so a smaller difference than this says nothing about two designs. */
const TIE_PERCENT = 10;

/** A reader learns only that two members made a mistake, so most of this many may not have. */
const MIN_ENTRIES_FOR_FAILURE = 5;

type SolvedEntry = WeekEntry & { readonly design: EnteredDesign };

interface Tier {
  /** One more than the number of designs in the tiers above, apart from outdated ones that joined them. */
  readonly rank: number;
  /** The cost of the design that started it, in US dollars per month. */
  readonly monthlyCost: number;
  readonly entries: SolvedEntry[];
}

/**
 * Ranks the accepted designs by cost. A tier has the cheapest design that is left and those that cost at most 10% more.
 * Every design is compared with that one rather than with its neighbor, so ties don't chain.
 *
 * An outdated design may owe its cost to a shortcut that later entrants can't take, but its author may have no time to
 * replace it. So it is placed last, in the best tier that its cost reaches, where it pushes nobody down.
 */
export function rankEntries(entries: readonly WeekEntry[]): { tiers: Tier[]; unranked: SolvedEntry[] } {
  const solved = sortBy(
    entries.filter((entry): entry is SolvedEntry => entry.design !== null),
    [({ design }) => (design.isOutdated ? 1 : 0), ({ design }) => design.monthlyCost],
  );
  const tiers: Tier[] = [];
  for (const [index, entry] of solved.filter(({ design }) => !design.unrankedReason).entries()) {
    const { monthlyCost } = entry.design;
    const tier = tiers.find((one) => monthlyCost * 100 <= one.monthlyCost * (100 + TIE_PERCENT));
    if (tier) tier.entries.push(entry);
    else tiers.push({ rank: index + 1, monthlyCost, entries: [entry] });
  }
  return { tiers, unranked: solved.filter(({ design }) => design.unrankedReason) };
}

/** Prefers a design that can be ranked, then the cheaper one, and then the earlier one. */
export function chooseBetterDesign(earlier: EnteredDesign | null, later: EnteredDesign): EnteredDesign {
  if (!earlier || earlier.unrankedReason === 'pending') return later;
  if (Boolean(earlier.unrankedReason) !== Boolean(later.unrankedReason))
    return later.unrankedReason ? earlier : later;
  return later.monthlyCost < earlier.monthlyCost ? later : earlier;
}

/**
 * Says how a design was rejected. A verdict's headline and steps quote the design, so this uses only the problem's own
 * scenario and requirement.
 */
export function describeFailure(verdict: Verdict): Failure | undefined {
  const { test, scenario, requirement } = verdict;
  if (verdict.verdict !== 'rejected' || !test) return undefined;
  const description = requirement
    ? `The broken requirement: ${requirement}`
    : 'An operation is missing, can’t reach its data or asks a store for something that it can’t do.';
  return { test, description: scenario ? `${scenario} ${description}` : description };
}

/**
 * Returns the failure that the most members ran into, unless it could be traced to any of them. It comes without a
 * count, because "all five" would name them all. Submitting the same mistake again adds nothing.
 */
export function findCommonFailure(entries: readonly WeekEntry[]): Failure | undefined {
  if (entries.length < MIN_ENTRIES_FOR_FAILURE) return undefined;
  const failures = entries.flatMap((entry) => entry.failures);
  const counts = countBy(failures, ({ description }) => description);
  const countMembers = ({ description }: Failure) => counts[description] ?? 0;
  return maxBy(
    failures.filter((failure) => countMembers(failure) > 1),
    countMembers,
  );
}

/**
 * Ranks only the designs whose authors agreed to show them. The leaderboard tells who solved the problem, so a cost
 * without a name, or even a gap in the ranks, could be traced to a private solver.
 */
export const rankShownEntries = (entries: readonly WeekEntry[]) =>
  rankEntries(entries.filter(({ shownAs }) => shownAs !== null));
