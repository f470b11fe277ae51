// @module-tag slow

import { createRandomStream } from '@quorum/sim';
import { expect, it, onTestFinished } from 'vitest';
import type { Messenger } from '../../../src/chat/adapter.ts';
import { createGradingTestApp } from '../../support/grader/grading.ts';
import { TestGroup } from '../../support/group/index.ts';
import { play } from '../../support/group/steps.ts';
import { platformStarters } from '../../support/platforms/platforms.ts';
import type { TestChatUser, VisibleMessage } from '../../support/platforms/test-chat.ts';
import { TEST_SEED } from '../../support/runner/seed.ts';

async function waitForTextOrButton(user: TestChatUser, expectedText: string): Promise<VisibleMessage> {
  const isMatch = ({ text, buttons }: VisibleMessage) =>
    text.includes(expectedText) || buttons.includes(expectedText);
  return (await user.waitForMessages((seen) => seen.some(isMatch))).findLast(isMatch)!;
}
const pressButton = async (user: TestChatUser, label: string) =>
  user.press(await waitForTextOrButton(user, label), label);
async function submitForm(user: TestChatUser, label: string, fields: Record<string, string>) {
  await pressButton(user, label);
  await expect.poll(() => user.getOpenForm(), { timeout: 60_000 }).toBeDefined();
  await user.submit(fields);
}

it.each(['Slack', 'Discord', 'the web app'])(
  'quotes a free-text answer, lets its author grade it, then answers and reports an ordering question on %s',
  async (platform) => {
    let messenger: Messenger | undefined;
    const site = await createGradingTestApp({}, { messenger: () => messenger });
    const platformChat = await platformStarters[platform]!(site.bot);
    messenger = platformChat.adapter;
    onTestFinished(async () => void (await platformChat.close().then(site.close)));
    const { bank, generators } = site.learning;
    const listQuestions = bank.filter;
    const questionIds = ['cache-as-capacity', 'rds-failover-order'];
    bank.filter = (filter) => listQuestions(filter).filter(({ id }) => questionIds.includes(id));
    generators.filter = () => [];

    const [ana, ben] = [platformChat.person('Ana'), platformChat.person('Ben')];
    await ana.command('/quiz topic=design level=4');
    await submitForm(ana, 'Answer', {
      words: '. Then the database gets all 2,000 reads. I would not replicate the cache.'.padStart(
        // Text that nearly fills a form's box is rejected as cut off.
        platform === 'Slack' ? 2950 : 3950,
        'Let me think. ',
      ),
    });
    const feedback = await waitForTextOrButton(ana, 'You wrote');
    expect(feedback.private).toBe(true);
    expect(feedback.text).toMatch(
      /Use numbers[\s\S]*You wrote: .?Then the database gets all[\s\S]*keeps the database from being overloaded/,
    );
    expect(feedback.text.match(/You wrote/g)).toHaveLength(1);
    await submitForm(ana, 'Grade my answer', {});
    expect((await waitForTextOrButton(ana, 'Incorrect')).private).toBe(true);

    await ben.command('/quiz aws');
    const order = bank.get(questionIds[1]!);
    for (const [i, item] of (order?.kind === 'order' ? order.items : []).entries()) {
      const message = await waitForTextOrButton(ben, i === 0 ? 'comes first' : 'Undo last step');
      const label = message.buttons.find(
        (buttonLabel) => buttonLabel[2] === '·' && item.startsWith(buttonLabel.slice(4, -1)),
      )!;
      await ben.press(message, label);
      await ben.waitForMessages((seen) => !seen.some(({ buttons }) => buttons.includes(label)));
    }
    await waitForTextOrButton(ben, 'Correct.');
    await submitForm(ben, 'Report', { reason: 'useless', future: 'aside' });
    await waitForTextOrButton(ben, 'is now hidden');
    expect(site.errors).toEqual([]);
  },
);

it('orders the Quiz me questions by relevance: first the run, then its protocol, then the topic', async () => {
  const group = await TestGroup.open();
  const { learning, store } = group.services;
  const ana = group.join('Ana');
  await play(ana, '/simulate raft figure-8', 'Details', 'Quiz me');
  const { filter } = (await store.practiceSessions.getItem(1, 0))!.session;
  learning.generators.createInstanceId = async () => undefined;
  const { sessionItem } = (await learning.startQuiz(
    await ana.loadLearner(),
    { ...filter, count: 500 },
    0,
    createRandomStream(TEST_SEED, 'quiz'),
  ))!;
  const relevance = sessionItem.session.questions.map((id) => {
    const { run, topic } = learning.bank.get(id)!;
    return run?.preset === 'figure-8'
      ? 'run'
      : run?.scenario === 'raft' || id.startsWith('raft-')
        ? 'raft'
        : topic;
  });
  expect(relevance.join('')).toMatch(/^(run)+(raft)+(consensus)+$/);
});
