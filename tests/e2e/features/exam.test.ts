// @module-tag slow
// @module-tag browser

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { openStore, type Store } from '../../../src/app/store/index.ts';
import type { PlatformAdapter } from '../../../src/chat/adapter.ts';
import { loadQuestionBank } from '../../../src/content/questions/bank.ts';
import { getOptionKeys } from '../../../src/content/questions/option-keys.ts';
import { EXAM_RULES } from '../../../src/features/exam/rules/item-selection.ts';
import { startFakeDiscord } from '../../support/discord/index.ts';
import { qualifyForCertificate } from '../../support/exam/exam.ts';
import { createUpload, type TestChatUser, type VisibleMessage } from '../../support/platforms/test-chat.ts';
import { BotProcess } from '../../support/processes/process.ts';
import { createSlackTestChat } from '../../support/slack/driver.ts';
import { FakeSlackServer } from '../../support/slack/server.ts';
import { manifestScopes } from '../../support/slack/start.ts';
import { createBrowserFixture, createWebTestChat } from '../../support/web/web-driver.ts';

const RESTART_AT_QUESTION = 12;

const bank = await loadQuestionBank('questions');

/** Simulates an examinee who knows the question bank up to level 4 and guesses on generated questions. */
function createExaminee(person: TestChatUser, platform: string, store: Store) {
  const loadAttempt = async () =>
    (await store.exams.listRecent(9)).findLast(({ scope }) => scope.startsWith(platform))!;
  const waitForPrivateReply = async (pattern: RegExp, minImages = 0) => {
    const isMatch = (m: VisibleMessage) => pattern.test(m.text) && m.images.length >= minImages;
    const messages = await person.waitForMessages((seen) => seen.some(isMatch));
    expect(messages.findLast(isMatch)?.private, `${platform} ${pattern}: ${messages.at(-1)?.text}`).toBe(
      true,
    );
    return messages.findLast(isMatch)!;
  };
  const submitForm = async (
    message: VisibleMessage,
    label: string,
    ...submission: Parameters<TestChatUser['submit']>
  ) => {
    await person.press(message, label);
    await person.getOpenForm();
    await person.submit(...submission);
  };
  /** Answers questions until question `to` is shown or the exam ends. */
  const answerQuestions = async (from: number, to = Number.POSITIVE_INFINITY): Promise<VisibleMessage> => {
    const shown = await waitForPrivateReply(new RegExp(`Question ${from}\\b|Knowledge exam: `));
    if (from === to || shown.text.includes('Knowledge exam: ')) return shown;
    const { instanceId, at } = (await loadAttempt()).items.at(-1)!;
    await sleep(Math.max(0, at + EXAM_RULES.doubleTapWindowMs - Date.now()));
    const question = bank.get(instanceId);
    expect([shown.text, ...shown.images.map(({ alt }) => alt)].join()).not.toContain(
      `seed ${instanceId.split('#')[1]}`,
    );
    if (question?.level === 5) await person.press(shown, 'I don’t know');
    else if (question?.kind === 'number')
      await submitForm(shown, 'Answer', { number: `${question.answer.value}` });
    else if (question?.kind === 'multi')
      await submitForm(shown, 'Answer', {
        options: getOptionKeys(question)
          .filter((_, i) => question.options[i]!.isCorrect)
          .join(),
      });
    else if (!shown.buttons.includes('A')) await submitForm(shown, 'Answer', { number: '12' });
    else await person.press(shown, 'A');
    return answerQuestions(from + 1, to);
  };
  return { person, loadAttempt, waitForPrivateReply, submitForm, answerQuestions };
}

async function startThreeExaminees() {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-exam-'));
  const [discord, slack, browser] = await Promise.all([
    startFakeDiscord(),
    FakeSlackServer.start(manifestScopes),
    createBrowserFixture(),
  ]);
  const quorum = await BotProcess.createForPlatforms(join(folder, 'quorum.db'), discord, slack);
  const store = await openStore(quorum.env.DATABASE_URL!);
  const externalAdapter = { url: quorum.url, async close() {} } as PlatformAdapter & { url: string };
  const chats = {
    page: createWebTestChat(browser, externalAdapter),
    slack: createSlackTestChat(slack, externalAdapter, async () => {}),
    discord,
  };
  onTestFinished(async () => {
    await quorum.kill();
    for (const one of [...Object.values(chats), browser, store]) await one.close();
    rmSync(folder, { recursive: true, force: true });
  });
  await quorum.start();
  const examinees = Object.entries(chats).map(([platform, one]) =>
    createExaminee(one.person('Ana'), platform, store),
  );
  return {
    quorum,
    store,
    runForEach: <T>(action: (one: (typeof examinees)[number]) => Promise<T>) =>
      Promise.all(examinees.map(action)),
  };
}

it('resumes an exam after kill -9 and issues a certificate on Discord, Slack and the web app', async () => {
  const { quorum, store, runForEach } = await startThreeExaminees();
  const fetchIssuerKeys = async () =>
    ((await (await fetch(`${quorum.url}/certificates/issuer.json`)).json()) as { keys: string[] }).keys;
  const [key] = await fetchIssuerKeys();
  const before = await runForEach(async ({ person, waitForPrivateReply, answerQuestions, loadAttempt }) => {
    await person.command('/assess');
    await person.press(await waitForPrivateReply(/Certificate progress/), 'Knowledge exam');
    await person.press(await waitForPrivateReply(/60 minutes/), 'Start exam');
    await answerQuestions(1, RESTART_AT_QUESTION);
    return loadAttempt();
  });
  await quorum.kill();
  await quorum.start();
  expect(await fetchIssuerKeys()).toEqual([key]);
  const after = await runForEach(async ({ person, waitForPrivateReply, loadAttempt }) => {
    await person.command('/assess');
    await person.press(await waitForPrivateReply(/Your exam is in progress/), 'Resume exam');
    await waitForPrivateReply(
      new RegExp(`already in progress.*Question ${RESTART_AT_QUESTION}.* minutes left`, 's'),
    );
    return loadAttempt();
  });
  // A slow restart counts as an outage, which adds time.
  expect(after).toEqual(
    before.map((one) => ({ ...one, lastReachableAt: expect.any(Number), outageMs: expect.any(Number) })),
  );

  await runForEach(async ({ person, waitForPrivateReply, answerQuestions, loadAttempt, submitForm }) => {
    const end = await answerQuestions(RESTART_AT_QUESTION);
    expect(end.text).toMatch(/\d+ points/);
    await person.press(end, '4');
    await waitForPrivateReply(/4 out of 5/);
    await person.command('/assess design');
    await person.press(await waitForPrivateReply(/when you start/), 'Start design exam');
    await submitForm(await waitForPrivateReply(/Speeds and prices/), 'Write design', { design: 'on vote' });
    await waitForPrivateReply(/didn’t use up your attempt/);
    const { learner, scope } = await loadAttempt();
    await qualifyForCertificate(store, learner, scope);
    await person.press(end, 'View progress');
    await person.press(await waitForPrivateReply(/6 of 6/), 'My certificate');
    await submitForm(await waitForPrivateReply(/You’ve earned the certificate/), 'Enter name', {
      name: 'Zoë Okafor',
    });
    const { images: minImages } = await waitForPrivateReply(/Save the .json file/, 1);
    await person.command('/assess verify');
    await submitForm(
      await waitForPrivateReply(/Enter the certificate/),
      'Enter code or file',
      {},
      { file: createUpload('mine.png', minImages[0]!.bytes) },
    );
    await waitForPrivateReply(/Valid: .*Zoë Okafor/);
  });
});
