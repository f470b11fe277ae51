/** Measures the whiteboard in a real browser. The scripts that run in the page are strings, as in `web.ts`. */
import type { Page } from 'playwright-core';
import type { JudgeApi } from '../src/features/design/api.ts';
import type { BenchmarkResult } from '../tests/support/benchmark-result.ts';

const MIN_TEXT_PX = 11;
const COMPONENT_COUNT = 30;
const DRAG_FRAMES = 240;
const FRAME_MS = 1000 / 60;

const MEASURE_DIAGRAM = `(async () => {
  for (let i = 0; i < 4; i++) await new Promise(requestAnimationFrame);
  const canvas = document.querySelector('.opened .design-canvas');
  const zoom = new DOMMatrix(canvas.querySelector('.react-flow__viewport').style.transform).a;
  const texts = [...canvas.querySelectorAll('.component > :is(strong, .definition), .react-flow__edge-text')];
  const pane = canvas.getBoundingClientRect();
  const boxes = [...canvas.querySelectorAll('.component')].map((box) => box.getBoundingClientRect());
  return {
    textPx: zoom * Math.min(...texts.map((text) => parseFloat(getComputedStyle(text).fontSize))),
    isWhole: boxes.every((box) => box.left >= pane.left && box.right <= pane.right && box.top >= pane.top && box.bottom <= pane.bottom),
  };
})()`;

/** Opens every accepted design from its problem's Answer tab, as a learner would. */
export async function measureReadability(page: Page): Promise<BenchmarkResult[]> {
  const response = await page.request.post('/api/call/design/problems', {
    data: { id: 'benchmark-1', input: {} },
  });
  const { problems }: JudgeApi['design/problems']['output'] = await response.json();
  const measure = () => page.evaluate<{ textPx: number; isWhole: boolean }>(MEASURE_DIAGRAM);
  const diagrams = [];
  for (const { id } of problems) {
    await page.goto(`/problems/${id}?tab=answer`);
    await page.getByRole('button', { name: 'Reveal the answer' }).click();
    const designs = page.locator('button.listed');
    await designs.first().waitFor();
    for (const design of await designs.all()) {
      await design.click();
      const fillWindow = page.locator('.opened').getByRole('button', { name: 'Fill the window' });
      await fillWindow.waitFor();
      const inPane = await measure();
      if (!inPane.isWhole) await fillWindow.click();
      diagrams.push({ inPane, inWindow: inPane.isWhole ? inPane : await measure() });
      if (!inPane.isWhole) await page.keyboard.press('f');
    }
  }
  const textPx = Math.min(...diagrams.flatMap(({ inPane, inWindow }) => [inPane.textPx, inWindow.textPx]));
  const clippedCount = diagrams.filter(({ inWindow }) => !inWindow.isWhole).length;
  return [
    {
      name: `the smallest text in ${diagrams.length} accepted designs at 1280x800`,
      value: textPx,
      unit: 'px',
      target: `>= ${MIN_TEXT_PX}`,
      ok: textPx >= MIN_TEXT_PX,
    },
    {
      name: 'designs that need panning in their pane',
      value: diagrams.filter(({ inPane }) => !inPane.isWhole).length,
      unit: '',
    },
    {
      name: 'designs that need panning in the whole window',
      value: clippedCount,
      unit: '',
      target: '0',
      ok: clippedCount === 0,
    },
  ];
}

/** Moves the pointer once per frame. The same loop without a drag shows how many frames a busy machine drops anyway. */
export async function measureDragging(page: Page): Promise<BenchmarkResult[]> {
  // The diagram also has the clients, the two services and the payment provider.
  const queues = Array.from({ length: COMPONENT_COUNT - 4 }, (_, i) => `q${i}`);
  // A design with mistakes is drawn too, so most of the queues can do without a consumer.
  const lines = [
    ...queues.map((name) => `${name}: queue`),
    'on buy:',
    ...queues.map((name) => `  send to ${name}`),
    '  return ok',
    ...queues.slice(0, 4).map((name) => `on message in ${name}:\n  return`),
  ];
  await page.goto('/problems/payments');
  await page.getByRole('button', { name: 'Text', exact: true }).click();
  await page.getByRole('textbox', { name: 'Design text' }).clear();
  await page.keyboard.insertText(lines.join('\n'));
  await page.getByRole('tab', { name: 'Diagram' }).click();
  await page.getByText('Draft saved').waitFor();
  await page.getByRole('button', { name: 'Fit to view' }).click();
  const node = page.getByRole('group', { name: /^q12,/ });
  const { x = 0, y = 0 } = (await node.boundingBox()) ?? {};
  const countDroppedFrames = () =>
    page.evaluate<number>(`(async () => {
      const start = await new Promise(requestAnimationFrame);
      let end;
      for (let i = 1; i <= ${DRAG_FRAMES}; i++) {
        const position = { clientX: ${x} + 120 * Math.sin(i / 20), clientY: ${y} + 120 * Math.sin(i / 31) };
        document.body.dispatchEvent(new MouseEvent('mousemove', { ...position, view: window, bubbles: true }));
        end = await new Promise(requestAnimationFrame);
      }
      return Math.max(0, Math.round((end - start) / ${FRAME_MS}) - ${DRAG_FRAMES});
    })()`);
  const idle = await countDroppedFrames();
  await node.hover();
  await page.mouse.down();
  const devTools = await page.context().newCDPSession(page);
  // Unlike dropped frames, the thread's processor time hardly depends on what else the machine is doing.
  await devTools.send('Performance.enable', { timeDomain: 'threadTicks' });
  const dropped = await countDroppedFrames();
  const { metrics } = await devTools.send('Performance.getMetrics');
  const busyMs = 1000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? Number.NaN);
  await page.mouse.up();
  if ((await node.boundingBox())?.y === y) throw new Error('The drag did not move the box.');
  return [
    { name: `frames dropped out of ${DRAG_FRAMES} with nothing to draw`, value: idle, unit: '' },
    {
      name: `frames dropped out of ${DRAG_FRAMES} while dragging one of ${COMPONENT_COUNT} components`,
      value: dropped,
      unit: '',
      target: '0',
      ok: dropped === 0,
    },
    {
      name: 'main thread time per frame of that drag, out of 16.7 ms',
      value: busyMs / DRAG_FRAMES,
      unit: 'ms',
    },
  ];
}
