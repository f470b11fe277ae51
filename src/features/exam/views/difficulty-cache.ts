/**
 * Caches item difficulties in memory. They are derived from stored attempts and never saved, so they retain
 * nothing about an erased learner.
 */
import { setImmediate } from 'node:timers/promises';
import { getElementOrThrow, HOUR_MS } from '@quorum/util';
import { calibrateExamItemDifficulties } from '../rules/calibration.ts';
import { EXAM_RULES } from '../rules/item-selection.ts';
import type { ItemDifficulties } from '../rules/items.ts';
import { getScoredResponses } from '../rules/result.ts';
import type { ExamViewStore } from '../services.ts';

const RECALIBRATION_INTERVAL_MS = 6 * HOUR_MS;
const MAX_PAGES = 20;
const PAGE_SIZE = 100;

const cache = new WeakMap<ExamViewStore, { readonly at: number; readonly difficulties: ItemDifficulties }>();

/**
 * Returns undefined during the first minute after startup. Callers then fall back on nominal levels, which
 * have a larger uncertainty.
 */
export const getCachedItemDifficulties = (store: ExamViewStore): ItemDifficulties | undefined =>
  cache.get(store)?.difficulties;

export async function refreshDifficultiesIfStale(store: ExamViewStore, now: number): Promise<void> {
  if (Math.abs(now - (cache.get(store)?.at ?? 0)) < RECALIBRATION_INTERVAL_MS) return;
  const answers = [];
  let before: number | undefined;
  for (let i = 0; i < MAX_PAGES; i++) {
    const page = await store.exams.listRecent(PAGE_SIZE, { before });
    answers.push(...page.map(getScoredResponses).filter(({ length }) => length >= EXAM_RULES.minAnswers));
    if (page.length < PAGE_SIZE) break;
    before = getElementOrThrow(page, -1).id;
    await setImmediate();
  }
  cache.set(store, { at: now, difficulties: await calibrateExamItemDifficulties(answers) });
}
