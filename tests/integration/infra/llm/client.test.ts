import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import * as z from 'zod';
import { createLanguageModelClient } from '../../../../src/infra/llm/index.ts';
import { requestLlmFeedback } from '../../../../src/infra/llm/opinion.ts';
import { UNLIMITED_BUDGET } from '../../../../src/infra/llm/token-budget.ts';
import { openSampleGroup } from '../../../support/group/index.ts';
import {
  createFakeLlmClient,
  type FakeLlmServer,
  PARSEABLE_LLM_BEHAVIORS,
  startFakeLlmServer,
  UNPARSEABLE_LLM_BEHAVIORS,
} from '../../../support/models/llm-server.ts';

const MINUTE_MS = 60_000;

describe('language model client', () => {
  let server: FakeLlmServer;
  beforeAll(async () => {
    server = await startFakeLlmServer('{"word":"fence"}');
  });
  afterAll(() => server.close());
  const schema = z.object({ word: z.string() });
  const createTestModel = (modelName: string, failures: string[] = [], now = () => 0) =>
    createLanguageModelClient(
      {
        url: server.url,
        modelName,
        apiKey: undefined,
        timeoutMs: modelName === 'silent' ? 200 : MINUTE_MS,
      },
      UNLIMITED_BUDGET,
      now,
      (reason) => failures.push(reason),
    );

  it.each(PARSEABLE_LLM_BEHAVIORS)('parses a response in the style of %s', async (name) => {
    expect(await createTestModel(name).ask('Say it.', {}, schema, 1)).toEqual({ word: 'fence' });
  });

  it.each(UNPARSEABLE_LLM_BEHAVIORS)(
    'reports a failure and returns nothing for a response of type %s',
    async (name) => {
      const failures: string[] = [];
      expect(await createTestModel(name, failures).ask('Say it.', {}, schema, 1)).toBeUndefined();
      expect(failures).toHaveLength(1);
    },
  );

  it('stops calling the endpoint after three failures and tries again a minute later', async () => {
    let now = 0;
    const failingModel = createTestModel('broken', [], () => now);
    const before = server.requests.length;
    for (let i = 0; i < 5; i++) await failingModel.ask('Say it.', {}, schema, 1);
    expect(server.requests.length - before).toBe(3);
    now += MINUTE_MS;
    await failingModel.ask('Say it.', {}, schema, 1);
    expect(server.requests.length - before).toBe(4);
  });
});

it('gives an opinion on a free-text answer on request without affecting the grade', async () => {
  const group = await openSampleGroup();
  const server = await startFakeLlmServer('{"opinion":"It never says why the next round goes better."}');
  onTestFinished(server.close);
  Object.assign(group.services, { model: createFakeLlmClient(server) });
  const ana = group.join('Ana');
  await ana.run('/quiz clocks level=5 count=1');
  expect(await ana.fill('Answer', { words: 'Nobody wins, so they vote again.' })).not.toContain('next round');
  expect(ana.replyText).toContain('your answer are sent to a model server');
  expect(await ana.press('Get AI feedback')).toMatch(
    /doesn’t affect your grade.*next round.*Grade my answer/s,
  );
});

it.each([
  ['You chose the right isolation level.', 'You chose the right isolation level.'],
  ['You correctly used R + W > N.', 'You correctly used R + W > N.'],
  [
    'A write to 2 of 3 avoids single points of failure.',
    'A write to 2 of 3 avoids single points of failure.',
  ],
  ['# **Good**\n@@everyone <<!here> https://example.com', 'Good everyone !here> (link removed)'],
])('shows the opinion %j, without links or mentions [CODE-4]', async (opinion, shown) => {
  const server = await startFakeLlmServer(JSON.stringify({ opinion }));
  onTestFinished(server.close);
  expect((await requestLlmFeedback(createFakeLlmClient(server), 'Explain.', ['Quorums.'], 1)).text).toBe(
    shown,
  );
});
