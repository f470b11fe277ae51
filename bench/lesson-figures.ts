/** Measures whether a phone shows the whole of each lesson's figures. A figure's verdict is at its right edge. */
import type { Page } from 'playwright-core';
import type { CourseOutline } from '../src/features/course/api.ts';
import type { BenchmarkResult } from '../tests/support/benchmark-result.ts';
import { VIEWPORTS } from '../tests/support/workspace.ts';

/** Scrolls to each figure of the open lesson, and lists how many pixels of its width are cut off. */
const MEASURE_HIDDEN_WIDTHS = `(async () => {
  const hiddenWidths = [];
  for (const figure of document.querySelectorAll('.lesson-figure')) {
    while (!figure.querySelector('img')?.complete) {
      if (figure.querySelector('[role=alert]')) throw new Error(figure.textContent);
      figure.scrollIntoView();
      await new Promise((done) => setTimeout(done, 20));
    }
    const visibleRight = Math.min(figure.getBoundingClientRect().right, innerWidth);
    hiddenWidths.push(figure.querySelector('img').getBoundingClientRect().right - visibleRight);
  }
  return hiddenWidths;
})()`;

export async function measureLessonFigures(page: Page): Promise<BenchmarkResult[]> {
  await page.setViewportSize(VIEWPORTS.phone);
  const [response] = await Promise.all([page.waitForResponse('**/learn/outline'), page.goto('/learn')]);
  const { topics }: CourseOutline = await response.json();
  const hiddenWidths: number[] = [];
  for (const { id } of topics.flatMap(({ lessons }) => lessons)) {
    await page.goto(`/learn/${id}`);
    await page.locator('.lesson h1').waitFor();
    hiddenWidths.push(...(await page.evaluate<number[]>(MEASURE_HIDDEN_WIDTHS)));
  }
  await page.setViewportSize(VIEWPORTS.desktop);
  const value = hiddenWidths.filter((width) => width > 0.5).length;
  return [
    {
      name: `lesson figures that are cut off at 390x844, out of ${hiddenWidths.length}`,
      value,
      unit: '',
      target: '0',
      ok: value === 0,
    },
  ];
}
