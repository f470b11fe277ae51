/** Leads a reader through a unit's sections, which come from several lessons. It skips those that they have read. */
import { getElementOrThrow } from '@quorum/util';
import { UserError } from '../../../bot/command.ts';
import { createBrowserButtons, createContinueButton } from '../../../bot/links.ts';
import { type Button, buttons, footnote, type Reply } from '../../../chat/index.ts';
import { findUnit } from '../../../content/syllabus.ts';
import { buildReadLessonActionId, learnActions } from '../actions.ts';
import { getCurriculum } from '../rules/curriculum.ts';
import type { CourseViewContext } from '../services.ts';
import { buildPageBody, type LessonPageRef, type PageRun, renderPageImages } from './lesson.ts';
import { loadReadPages } from './progress.ts';

interface UnitReading {
  readonly title: string;
  readonly sections: readonly (LessonPageRef & { readonly isRead: boolean })[];
}

/** @throws UserError if there is no such unit, or it has nothing to read. */
export async function loadUnitReading(unitId: string, context: CourseViewContext): Promise<UnitReading> {
  const unit = findUnit(unitId);
  const readPages = await loadReadPages(context);
  const sections = (unit?.sections ?? []).flatMap(({ lessonId, pageId }) => {
    const lesson = getCurriculum(context).get(lessonId);
    const page = lesson?.pages.find(({ id }) => id === pageId);
    const isRead = readPages.some((read) => read.lesson === lessonId && read.page === pageId);
    return lesson && page ? { lesson, page, isRead } : [];
  });
  if (!unit || sections.length === 0)
    throw new UserError('There is no such reading. Use `/learn` to see the units.');
  return { title: unit.title, sections };
}

interface UnitPlace extends UnitReading {
  readonly unitId: string;
  readonly index: number;
  readonly section: LessonPageRef;
}

/** Without a valid index, it finds the first section that is unread. */
export async function findUnitPlace(
  unitId: string,
  requestedIndex: number | undefined,
  context: CourseViewContext,
): Promise<UnitPlace> {
  const { title, sections } = await loadUnitReading(unitId, context);
  const firstUnread = Math.max(
    0,
    sections.findIndex(({ isRead }) => !isRead),
  );
  const index = requestedIndex !== undefined && sections[requestedIndex] ? requestedIndex : firstUnread;
  return { unitId, title, sections, index, section: getElementOrThrow(sections, index) };
}

export async function renderUnitSection(
  { unitId, title, sections, index, section }: UnitPlace,
  run: PageRun | undefined,
  context: CourseViewContext,
): Promise<Reply> {
  const nextUnread = sections.flatMap(({ isRead }, i) => (isRead ? [] : i)).find((other) => other > index);
  const nextIndex = nextUnread ?? index + 1;
  const body = await buildPageBody(section.page, run, context);
  const offerTurn = (target: number, label: string, style?: 'primary'): Button[] =>
    sections[target] ? [{ action: learnActions.unit.id({ unitId, index: target }), label, style }] : [];
  const blocks = [
    ...body,
    footnote(`${title} · section ${index + 1} of ${sections.length}`),
    buttons(
      ...offerTurn(index - 1, '◀ Back'),
      // With nothing left to read, Next is only for reading again.
      ...(nextUnread === undefined
        ? [...offerTurn(nextIndex, 'Next ▶'), createContinueButton()]
        : offerTurn(nextIndex, 'Next ▶', 'primary')),
      ...(run?.openButtons ?? []),
    ),
    buttons(
      { action: buildReadLessonActionId(section.lesson, section.page), label: 'Whole lesson' },
      ...createBrowserButtons(`reading/${unitId}`, context),
    ),
  ];
  return { blocks, renderNextImages: () => renderPageImages(sections[nextIndex]?.page, context) };
}
