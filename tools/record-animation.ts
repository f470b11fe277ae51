/**
 * `npm run task -- record-animation` records the README's animation from the real web app: the judge rejects a design that lets two
 * fans hold the same seat, and accepts it after a fix. Run it after changing the problem's page, and look at the result.
 */
import { readFileSync } from 'node:fs';
import sharp from 'sharp';
import { startWorkspace } from '../tests/support/web/workspace.ts';

const OUTPUT_FILE = 'docs/images/judge.gif';
/** Below 900 pixels the design has the page to itself, and GitHub shows it at almost its real size. */
const VIEWPORT = { width: 880, height: 910 };
const EDITOR_HEIGHT_PERCENT = 34;
const NAVIGATION_HEIGHT_PX = 48;
const CAPTION_HEIGHT_PX = 44;
const PIXEL_RATIO = 1.5;

const CONDITION = "and (status = 'free' or status = 'held' and expires < now) else return taken";
const CHECK_THEN_WRITE = `  select 1 from seats where seat = :seat
    ${CONDITION}
  update seats set status = 'held', order_id = :order_id, expires = now + 8 min
    where seat = :seat`;

/** This is a listed design without its comments, and with the steps of `hold` wrapped to fit the picture. */
const design = readFileSync('content/problems/ticket-sales/rejected/1-check-then-write.design', 'utf8')
  .replace(/^#.*\n/gm, '')
  .replace(/(?<=on hold:\n).*\n.*/, CHECK_THEN_WRITE);

// With arguments, even none, the workspace has a browser of its own, which closes with it.
const workspace = await startWorkspace({}, []);
try {
  const page = await workspace.openPage('Ada', '/problems/ticket-sales?tab=design', {
    viewport: VIEWPORT,
    deviceScaleFactor: PIXEL_RATIO,
  });
  const captionPage = await workspace.browser.newPage({
    viewport: { width: VIEWPORT.width, height: CAPTION_HEIGHT_PX },
    deviceScaleFactor: PIXEL_RATIO,
  });
  const frames: { readonly image: Buffer; readonly delayMs: number }[] = [];
  let caption: Buffer;

  async function setCaption(text: string): Promise<void> {
    await captionPage.setContent(
      `<body style="margin: 0 16px; background: #14202e; color: white; font: 600 19px/${CAPTION_HEIGHT_PX}px system-ui">${text}`,
    );
    caption = await captionPage.screenshot();
  }

  /** Adds a frame without the navigation bar, in which the caption covers the page's tabs. */
  async function capture(delayMs: number): Promise<void> {
    const clip = {
      x: 0,
      y: NAVIGATION_HEIGHT_PX,
      width: VIEWPORT.width,
      height: VIEWPORT.height - NAVIGATION_HEIGHT_PX,
    };
    const image = await sharp(await page.screenshot({ clip }))
      .composite([{ input: caption, left: 0, top: 0 }])
      .toBuffer();
    frames.push({ image, delayMs });
  }

  async function pressRepeatedly(key: string, count: number): Promise<void> {
    for (let i = 0; i < count; i++) await page.keyboard.press(key);
  }

  const submit = () => page.getByRole('button', { name: 'Submit', exact: true }).click();
  const editor = page.getByRole('textbox', { name: 'Design text' });

  await page.evaluate(`localStorage.setItem('split/judge/column/text', '${EDITOR_HEIGHT_PERCENT}')`);
  await page.getByRole('button', { name: 'Text', exact: true }).click();
  await editor.press('ControlOrMeta+a');
  await page.keyboard.press('Backspace');
  await page.keyboard.insertText(design);
  await editor.press('ControlOrMeta+Home');
  await page.getByText('Draft saved').waitFor();
  await setCaption('1. Design a ticket sale: check that the seat is free, and then hold it.');
  await capture(3000);

  await submit();
  await page.getByRole('img', { name: /^Sequence diagram/ }).evaluate((image) => image.decode());
  await setCaption('2. Rejected. The judge finds an order of events in which two fans get the seat.');
  await capture(4500);
  const stepList = page.getByRole('list', { name: 'Steps' });
  // The steps begin below the rejection's summary. Scrolling once keeps each click from moving the pane.
  await stepList.evaluate((list) => list.scrollIntoView({ block: 'center' }));
  const steps = stepList.getByRole('button');
  for (const step of await steps.all()) {
    await step.click();
    await capture(900);
  }
  // A second click removes the step's highlight.
  await steps.last().click();

  await setCaption('3. Fix it: make the check part of the write.');
  await editor.press('ControlOrMeta+Home');
  await pressRepeatedly('ArrowDown', design.split('\n').indexOf('on hold:') + 1);
  await pressRepeatedly('Shift+ArrowDown', 2);
  await capture(1200);
  await page.keyboard.press('Backspace');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('End');
  await page.keyboard.insertText('\n    ');
  await capture(600);
  for (const phrase of CONDITION.split(/(?= (?:or|and|else) )/)) {
    await page.keyboard.insertText(phrase);
    await capture(400);
  }
  await page.getByText('Draft saved').waitFor();
  await capture(1200);

  await submit();
  await page.getByRole('heading', { name: 'Accepted', exact: true }).waitFor();
  await setCaption('4. Accepted, after tests of races, capacity, load and faults.');
  await capture(4500);

  const { size } = await sharp(
    frames.map(({ image }) => image),
    { join: { animated: true } },
  )
    .gif({ delay: frames.map(({ delayMs }) => delayMs), dither: 0 })
    .toFile(OUTPUT_FILE);
  console.log(`Wrote ${OUTPUT_FILE}: ${frames.length} frames, ${Math.round(size / 1000)} kB.`);
} finally {
  await workspace.close();
}
