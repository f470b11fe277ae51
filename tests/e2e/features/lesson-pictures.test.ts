// @module-tag slow

import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { buttons, type MessageBlock } from '../../../src/chat/index.ts';
import { getProblemCatalog } from '../../../src/content/problems/index.ts';
import { learnActions } from '../../../src/features/course/actions.ts';
import { mockInterviewActions } from '../../../src/features/interview/actions.ts';
import { listAnswerPages } from '../../../src/features/interview/commands/model-answer.ts';
import type { TestCore } from '../../support/app/test-app.ts';
import { createGradingTestApp } from '../../support/grader/grading.ts';
import { press, run, waitForChange } from '../../support/platforms/guest-bot.ts';
import type { VisibleMessage } from '../../support/platforms/test-chat.ts';
import { waitFor } from '../../support/runner/wait.ts';
import { startSlackOverSocket } from '../../support/slack/start.ts';

let app: TestCore;
beforeAll(async () => {
  app = await createGradingTestApp({});
});
afterAll(async () => {
  await app.close();
  expect(app.errors).toEqual([]);
});

const FOOTER = /(?:page|section) \d+ of/;

/** Each reader has a workspace of their own, which has seen no pictures. */
async function startReader(name: string) {
  const slack = await startSlackOverSocket(app.bot);
  onTestFinished(() => slack.close());
  const { world } = slack.server;
  world.processing = [0, 0];
  const reader = slack.person(name);
  const user = { platform: 'slack', workspaceId: world.team.id, id: reader.user.id, name } as const;
  return {
    reader,
    user,
    /** Opens a page from a control that is all there is, so that no earlier page has prepared anything. */
    async open(control: MessageBlock) {
      const message = await waitForChange(reader, /(?:)/, () =>
        slack.adapter.sendDirect!(user, { blocks: [control] }),
      );
      return waitForChange(reader, FOOTER, () =>
        control.kind === 'select'
          ? reader.choose(
              message,
              control.options.map(({ value }) => value),
            )
          : reader.press(message, 'Open'),
      );
    },
    /** Waits for an upload that no message has shown, and returns its file's ID. */
    waitForPreparedPicture: () =>
      waitFor('a prepared picture', () =>
        [...world.files.keys()].find((id) => !JSON.stringify(world.messages).includes(id)),
      ),
    /** Returns the next page, and the ID of its picture's file. */
    async pressNext(page: VisibleMessage) {
      // While a picture is uploading, the current page is edited to say so.
      const otherFooter = new RegExp(`(?!${FOOTER.exec(page.text)?.[0]})${FOOTER.source}`);
      const next = await press(reader, page, 'Next ▶', otherFooter);
      const file = [...world.files.values()].find(({ bytes }) => bytes === next.images[0]?.bytes);
      return { next, fileId: file?.id };
    },
  };
}

it('uploads each next picture of a lesson in Slack, and records only the pages that were opened', async () => {
  const { reader, user, pressNext, waitForPreparedPicture } = await startReader('Ana');
  const first = await run(reader, '/learn raft', /page 1 of/);
  const prepared = await waitForPreparedPicture();
  const { store } = app.services;
  const learner = (await store.learners.find(user))!;
  expect(await store.pageViews.listByLearner(learner.id)).toMatchObject([{ lesson: 'raft', page: 'raft' }]);

  const { next, fileId } = await pressNext(first);
  expect(fileId).toBe(prepared);
  const preparedAfterNext = await waitForPreparedPicture();
  expect((await pressNext(next)).fileId).toBe(preparedAfterNext);
});

const button = (action: string) => buttons({ action, label: 'Open' });
const menu = (action: string, value: string): MessageBlock => ({
  kind: 'select',
  action,
  placeholder: 'Open',
  options: [{ value, label: value }],
});
const inRaft = (pageId: string) => ({ lessonId: 'raft', pageId });

it.each([
  ['the page menu', menu(learnActions.read.id(), 'raft:why-committed-writes-survive')],
  ['another feature’s button', button(learnActions.open.id(inRaft('raft')))],
  ['a simulation’s button', button(learnActions.about.id({ scenarioId: 'raft', preset: 'leader-crash' }))],
  ['the menu of runs', menu(learnActions.run.id(inRaft('entries-from-earlier-terms')), '0')],
  ['Show answer', button(learnActions.answer.id(inRaft('why-committed-writes-survive')))],
  ['a unit whose next section has a figure', button(learnActions.unit.id({ unitId: 'sagas' }))],
  [
    'a unit whose next section compares two runs',
    button(learnActions.unit.id({ unitId: 'real-time-delivery', index: 4 })),
  ],
])('uploads the picture that Next shows after %s', async (name, control) => {
  const { open, pressNext, waitForPreparedPicture } = await startReader(name);
  const page = await open(control);
  const prepared = await waitForPreparedPicture();
  expect((await pressNext(page)).fileId).toBe(prepared);
});

it('skips the picture of a unit’s section that was already read, as Next does', async () => {
  const { open, pressNext, waitForPreparedPicture } = await startReader('Ben');
  await open(button(learnActions.read.id({ lessonId: 'interview-method', pageId: 'requirements' })));
  const page = await open(button(learnActions.unit.id({ unitId: 'estimation-and-caching' })));
  const prepared = await waitForPreparedPicture();
  expect((await pressNext(page)).fileId).toBe(prepared);
});

it('uploads the figure on the next page of a model answer', async () => {
  const { open, waitForPreparedPicture } = await startReader('Cho');
  const pages = getProblemCatalog().problems.flatMap(listAnswerPages);
  const { args } = pages.find(({ figure, designPath }, i) => !figure && !designPath && pages[i + 1]?.figure)!;
  const page = await open(button(mockInterviewActions.section.id({ ...args, step: 'confirmed' })));
  expect(page.images).toEqual([]);
  await waitForPreparedPicture();
});
