/** Shows what a group gets wrong, by unit and by question. It names nobody. */

import { compact, sortBy } from 'es-toolkit';
import { createUnitButton, fitButtonLabel } from '../../../bot/links.ts';
import { buttons, footnote, type MessageBlock, text } from '../../../chat/index.ts';
import { findUnit } from '../../../content/syllabus.ts';
import type { Season } from '../../season/index.ts';
import type { UnitBand } from '../rules/bands.ts';
import type { DailyPost } from '../rules/post.ts';
import type { DailyViewContext } from '../services.ts';
import { getPostedQuestion } from './find-post.ts';

/** They are in the order in which they are listed. */
const BAND_LABELS: Readonly<Record<UnitBand, string>> = {
  weak: 'Needs work',
  mixed: 'Mixed',
  strong: 'Solid',
  unknown: 'Too few answers',
};
const MAX_HARDEST_QUESTIONS = 3;

function buildUnitBands(posts: readonly DailyPost[]): MessageBlock[] {
  const finished = Object.entries(BAND_LABELS).flatMap(([band, label]) =>
    posts.flatMap(({ unitBand, season }) => {
      const unit = unitBand === band && season && findUnit(season.unitId);
      return unit ? { unit, label } : [];
    }),
  );
  if (finished.length === 0) return [];
  const lines = finished.map(({ unit, label }) => `- **${label}:** ${unit.title}`);
  const controls = finished.map(({ unit }) => ({
    ...createUnitButton(unit.id),
    label: fitButtonLabel(`Study: ${unit.title}`),
  }));
  return [text(['**Finished units, weakest first**', ...lines].join('\n')), buttons(...controls)];
}

async function buildHardestQuestions(
  posts: readonly DailyPost[],
  { learning }: DailyViewContext,
): Promise<MessageBlock[]> {
  const closed = posts.flatMap((post) =>
    post.split && post.revealedAt !== undefined ? { post, ...post.split } : [],
  );
  const hardest = sortBy(closed, [({ correct, total }) => correct / total]).slice(0, MAX_HARDEST_QUESTIONS);
  const lines = await Promise.all(
    hardest.map(async ({ post, correct, total }) => {
      const subject = (await getPostedQuestion(post, learning))?.subject ?? `Question for ${post.day}`;
      return `- ${subject} · ${correct} of ${total} got it`;
    }),
  );
  if (lines.length === 0) return [];
  return [
    text(['**Hardest questions**', ...lines].join('\n')),
    footnote('A question that nearly everyone missed isn’t listed, because that would show their answers.'),
  ];
}

/**
 * Builds the results of the latest season that has finished a unit, and of the request's own channel.
 *
 * @param since The start of the results if no season has posted, in epoch milliseconds.
 */
export async function buildGroupResults(
  {
    season,
    scheduleId,
    since,
  }: { readonly season?: Season; readonly scheduleId?: number; readonly since: number },
  context: DailyViewContext,
): Promise<MessageBlock[]> {
  const { startedAt, pastSpans = [] } = season ?? {};
  const all = await context.store.dailyPosts.listSince(
    context.channelRef,
    pastSpans.at(-1)?.from ?? startedAt ?? since,
  );
  // Another channel may be private.
  const readable = all.filter((post) => post.season || post.schedule === scheduleId);
  const current = readable.filter(({ at }) => at >= (startedAt ?? Infinity));
  const posts = current.some(({ unitBand }) => unitBand) ? current : readable;
  const units = buildUnitBands(posts);
  return compact([
    ...units,
    ...(await buildHardestQuestions(posts, context)),
    season &&
      units.length === 0 &&
      footnote('Once a unit has ended, this page shows how the group did in it.'),
  ]);
}
