import { getElementOrThrow } from '../../lib/invariants.ts';
import type { RunSummary } from '../../sim/summary.ts';
import { extractSearchStems } from './terms.ts';

/**
 * Finds the event that best shows the point of a run: the first property violation, or else the event whose
 * description best matches the headline and `focusText`. Rare words count more. Returns `undefined` if
 * nothing matches.
 */
export function findMostRelevantEventIndex(
  { violationIndex, story, storyEventIndexes, drawnRange, headline }: RunSummary,
  focusText: string,
): number | undefined {
  if (violationIndex !== undefined) return violationIndex;
  const queryStems = new Set(
    extractSearchStems(`${headline} ${focusText}`).filter((stem) => !/^\d+$|^ms$/.test(stem)),
  );
  const events = storyEventIndexes
    .map((index, position) => ({ index, position }))
    .filter(({ index }) => index >= drawnRange[0] && index <= drawnRange[1])
    .slice(0, MAX_EVENTS_SCANNED)
    .map(({ index, position }) => ({
      index,
      stems: new Set(extractSearchStems(getElementOrThrow(story, position))),
      score: 0,
    }));
  for (const stem of queryStems) {
    const matchingEvents = events.filter(({ stems }) => stems.has(stem));
    for (const event of matchingEvents) event.score += Math.log(1 + events.length / matchingEvents.length);
  }
  return events.filter(({ score }) => score > 0).sort((a, b) => b.score - a.score)[0]?.index;
}

/** Scanning this many events takes about 10 ms. */
const MAX_EVENTS_SCANNED = 2000;
