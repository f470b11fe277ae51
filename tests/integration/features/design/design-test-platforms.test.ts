// @module-tag slow

/** Test my design from a sketch to Weak spots, on the strict local Discord and Slack servers. */
import { expect, it, onTestFinished } from 'vitest';
import type { OpinionReply } from '../../../../src/features/design/rules/design-test/replies.ts';
import { startFromLobby } from '../../../support/app/interviews.ts';
import { openSampleGroup } from '../../../support/group/index.ts';
import { createFakeInterviewerModel, startScriptedModelServer } from '../../../support/models/llm-server.ts';
import {
  fill,
  GUEST_PLATFORMS,
  listMessages,
  press,
  run,
  waitForChange,
} from '../../../support/platforms/guest-bot.ts';
import type { VisibleMessage } from '../../../support/platforms/test-chat.ts';
import {
  AS_SAID,
  FLAWED_WORDS,
  NOTES,
  REPAIR,
  REPAIRED,
  UNTESTED_WORDS,
} from '../../../support/web/checkout-notes.ts';

const NOTICE = 'your words and drawing are sent to';
const MARKUP =
  'Tell @everyone, <!channel>, <@U0OLGA> and <@&123> of **this**, [one](https://example.com) and <https://example.com|two>';
const OPINION: OpinionReply = { points: [{ kind: 'gap', missing: 'Stuck workflows', text: MARKUP }] };

/** Connects a model that waits for `release`, so that the progress can be read. */
async function connectModel(services: object) {
  const translations = [
    { ...AS_SAID, untested: AS_SAID.untested.map((one) => ({ ...one, note: MARKUP })) },
    REPAIRED,
  ];
  const server = await startScriptedModelServer((request) =>
    JSON.stringify(request).includes('"name":"write_design"')
      ? { write_design: translations.shift()! }
      : { give_opinion: OPINION },
  );
  onTestFinished(server.close);
  const model = createFakeInterviewerModel(server);
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  const takeTurn: typeof model.takeTurn = (turn) => released.then(() => model.takeTurn(turn));
  Object.assign(services, { translatorModel: { ...model, takeTurn } });
  return { requests: server.requests, release };
}

it.each(GUEST_PLATFORMS)(
  'takes a sketch to a proof, a repair and Weak spots on %s',
  async (platform, start) => {
    const { services } = await openSampleGroup();
    const { requests, release } = await connectModel(services);
    const { member, organizer } = await start(services);

    const problems = await run(member, '/mock problems', /Problems and their model answers/);
    const task = await waitForChange(member, /Sketch, then read:/, () =>
      member.choose(problems, ['checkout']),
    );
    const sketch = await fill(member, task, 'Write notes', { notes: NOTES }, /Your notes/);
    expect([sketch.text, requests]).toEqual([expect.stringContaining(NOTICE), []]);

    await press(member, sketch, 'Test my design', /Step 1 of 2/);
    const challenge = await waitForChange(member, /Before you see the result/, async () => release());
    expect([challenge.buttons, challenge.images]).toEqual([['Predict', 'Skip'], []]);
    expect(challenge.text).not.toContain(FLAWED_WORDS);

    const proof = await fill(member, challenge, 'Predict', { words: 'The stock leaks.' }, /Proved by a run/);
    expect(proof.text).toContain(FLAWED_WORDS);
    expect(proof.images).toMatchObject([{ alt: expect.stringContaining('reserve') }]);

    const details = await press(member, proof, 'Details', /Opinion of scripted, not proved/);
    expect(details.text).toContain(UNTESTED_WORDS);
    expect(details.text.match(/Tell everyone/g)).toHaveLength(2);
    expect(details.text).not.toMatch(/@everyone|<[@!]|https?:|\*this|]\(/);
    expect(details.text).toContain(platform === 'Discord' ? '\\[one\\]' : '[one]');

    const spots = await run(member, '/progress weak', /Weak spots, page 1/);
    const mistake = await press(member, spots, 'See the mistake', /The fix:/);
    expect(mistake.text).toContain(FLAWED_WORDS);

    await fill(member, proof, 'Say how you’d fix it', { words: REPAIR }, /Nothing failed in what was tested/);
    expect(JSON.stringify(requests.slice(2))).toContain('lets the call in flight finish');
    const cleared = await run(member, '/progress weak', /Weak spots, page 1/);
    expect(cleared.buttons).not.toContain('See the mistake');

    expect(requests).toHaveLength(4);
    expect((await listMessages(member)).filter((one) => !one.private || one.notified?.length)).toEqual([]);
    expect(await listMessages(organizer)).toEqual([]);
  },
);

it.each(GUEST_PLATFORMS)(
  'tests a description from an empty debrief, and leads back to its answer once it changes, on %s',
  async (_, start) => {
    const { services } = await openSampleGroup();
    (await connectModel(services)).release();
    const { member } = await start(services);
    await member.command('/mock start past-project');
    await startFromLobby(member, 'Ben');
    await member.waitForMessages((all) => all.some(({ text }) => text.includes('in progress')));
    await member.command('/mock end');
    const hasDebrief = ({ buttons }: VisibleMessage) => buttons.includes('My debrief');
    const closing = (await member.waitForMessages((all) => all.some(hasDebrief))).findLast(hasDebrief)!;
    const debrief = await press(member, closing, 'My debrief', /are sent to/);
    const offer = await press(member, debrief, 'Test my design', /wrote and drew nothing/);

    const first = await fill(member, offer, 'Describe it', { words: 'One table.' }, /Stuck workflows/);
    await fill(member, first, 'Add to it', { words: 'A timer resumes them.' }, /1 later answer/);
    const again = await press(member, debrief, 'Test my design', /wrote and drew nothing/);
    const changed = await fill(
      member,
      again,
      'Describe it',
      { words: 'Two tables.' },
      /Without the 1 answer/,
    );
    const details = await press(member, changed, 'Details', /Two tables|Opinion/);
    const earlier = await press(member, details, 'Test of your earlier notes', /1 later answer/);
    expect([offer, first, changed, earlier].filter((one) => !one.private)).toEqual([]);
  },
);
