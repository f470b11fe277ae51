import { setTimeout as sleep } from 'node:timers/promises';
import { buttons, text } from '../../../src/chat/index.ts';
import { waitFor } from '../runner/wait.ts';
import { toVisibleSlackMessage } from './client.ts';
import type { SlackTestUser } from './driver.ts';
import { createImageBlock, createScriptedSlackBot } from './scripted-bot.ts';
import { startSlackOverSocket } from './start.ts';
import type { FakeSlackMessage } from './workspace.ts';

/** An upload may wait through several of Slack's one-minute rate limit windows. */
const RATE_LIMITED_WAIT = { timeoutMs: 300_000 };

interface SteppingResult {
  /** The number of images that the adapter gave up on and replaced with text. */
  readonly lost: number;
  /** The number of rate-limited calls. */
  readonly limited: number;
}

/**
 * Has users step through runs with staggered clicks, each of which replaces a message with one that has another image.
 *
 * @param steps The number of new images per user. Each user then goes back once.
 * @param intervalMs The time between a user's clicks. A user who is still waiting clicks later.
 */
export async function stepThroughRuns(
  userCount: number,
  steps: number,
  intervalMs: number,
): Promise<SteppingResult> {
  const step = (content: string) => ({
    blocks: [
      createImageBlock(content, content),
      text(content),
      buttons({ action: 'update:next', label: 'Next' }, { action: 'update:back', label: 'Back' }),
    ],
  });
  let stepCount = 0;
  let lost = 0;
  const chat = await startSlackOverSocket(
    createScriptedSlackBot({
      open: () => step(`step ${++stepCount}`),
      'update:next': () => step(`step ${++stepCount}`),
      'update:back': () => step('step 1'),
    }),
  );
  const { world, calls } = chat.server;
  const getImageFile = (message: FakeSlackMessage) => {
    const image = message.blocks.find((b) => b.type === 'image');
    return image && world.files.get(String((image.slack_file as { id: string }).id));
  };
  const findStep = ({ user }: SlackTestUser) =>
    world.messages.findLast((m) => m.channel === world.im(user.id).id && m.byBot && m.text.includes('step'));
  const press = async (person: SlackTestUser, label: string) => {
    const getCaption = () => JSON.stringify(findStep(person)!.blocks.find((b) => b.type === 'section'));
    const before = getCaption();
    await person.press(toVisibleSlackMessage(world, findStep(person)!), label);
    await waitFor('the next step', () => getCaption() !== before, RATE_LIMITED_WAIT);
    if (!getImageFile(findStep(person)!)) lost++;
  };
  const stepThroughRun = async (i: number) => {
    const person = chat.person(`Person ${i}`);
    await sleep(((i * 0.618_034) % 1) * intervalMs);
    await person.writeInThread('open');
    await waitFor('the first step', () => findStep(person), RATE_LIMITED_WAIT);
    for (let n = 0; n < steps; n++) {
      const next = Date.now() + intervalMs;
      await press(person, 'Next');
      await sleep(Math.max(0, next - Date.now()));
    }
    await press(person, 'Back');
  };
  try {
    await Promise.all(Array.from({ length: userCount }, (_, i) => stepThroughRun(i)));
    const limited = calls.filter((c) => c.error === 'ratelimited').length;
    return { lost, limited };
  } finally {
    await chat.close();
  }
}
