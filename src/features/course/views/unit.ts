/** Leads a reader through a unit's sections, which come from several lessons. It skips those that they have read. */
import { getElementOrThrow } from '@quorum/util';
import { UserError } from '../../../bot/command.ts';
import { createBrowserButtons, createContinueButton } from '../../../bot/links.ts';
import { type Button, buttons, footnote, type Reply } from '../../../chat/index.ts';
import { findUnit } from '../../../content/syllabus.ts';
import { learnActions } from '../actions.ts';
import { getCurriculum } from '../rules/curriculum.ts';
import { loadReadPages } from '../rules/read-pages.ts';
import type { CourseContext } from '../services.ts';
import { type LessonPageRef, renderAndBookmarkPageBody, renderPageImages } from './lesson.ts';
import { buildReadLessonActionId } from './progress.ts';

/** @throws UserError if there is no such unit, or it has nothing to read. */
export async function loadUnitReading(
  unitId: string,
  context: CourseContext,
): Promise<{ title: string; sections: (LessonPageRef & { isRead: boolean })[] }> {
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

export async function renderUnitSection(
  { unitId, index: requestedIndex }: { readonly unitId: string; readonly index?: number },
  context: CourseContext,
): Promise<Reply> {
  const { title, sections } = await loadUnitReading(unitId, context);
  const unread = sections.flatMap(({ isRead }, index) => (isRead ? [] : index));
  const index = requestedIndex !== undefined && sections[requestedIndex] ? requestedIndex : (unread[0] ?? 0);
  const nextUnread = unread.find((other) => other > index);
  const nextIndex = nextUnread ?? index + 1;
  const section = getElementOrThrow(sections, index);
  const { body, runButtons } = await renderAndBookmarkPageBody(section, context);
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
      ...runButtons,
    ),
    buttons(
      { action: buildReadLessonActionId(section.lesson, section.page), label: 'Whole lesson' },
      ...createBrowserButtons(`reading/${unitId}`, context),
    ),
  ];
  return { blocks, renderNextImages: () => renderPageImages(sections[nextIndex]?.page, context) };
}
