import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DAY_MS } from '@quorum/util';
import { describe, expect, it, onTestFinished } from 'vitest';
import * as z from 'zod';
import { openStore, type Store } from '../../../../src/app/store/index.ts';
import { subscribeToMeasurements } from '../../../../src/chat/metrics.ts';
import { diagnoseLanguageModel } from '../../../../src/cli/doctor/models.ts';
import type { ModelTurnRequest } from '../../../../src/infra/llm/interviewer-model.ts';
import { createTokenBudget } from '../../../../src/infra/llm/token-budget.ts';
import { getLanguageModelSettings, readConfig } from '../../../../src/lib/config.ts';
import {
  createFakeInterviewerModel,
  createFakeLlmClient,
  type ScriptedTurn,
  startFakeLlmServer,
  startScriptedModelServer,
} from '../../../support/models/llm-server.ts';

const REQUEST: ModelTurnRequest = {
  account: { learner: 1, interviewKey: 'interview:1' },
  instructions: 'Interview the candidate.',
  messages: [{ role: 'user', content: 'Hello.' }],
  tools: [
    {
      name: 'double',
      description: 'Doubles a number.',
      input: z.object({ n: z.number() }),
      run: ({ n }: { n: number }) => 2 * n,
    },
  ],
};

async function startServer(script: Parameters<typeof startScriptedModelServer>[0]) {
  const server = await startScriptedModelServer(script);
  onTestFinished(server.close);
  return server;
}

describe('a turn', () => {
  it('returns results and mistakes to the model until it speaks', async () => {
    const turns: ScriptedTurn[] = [{ triple: {}, double: { n: 'x' } }, { double: { n: 21 } }, 'It is 42.'];
    const server = await startServer(() => turns.shift());
    expect(await createFakeInterviewerModel(server).takeTurn(REQUEST)).toEqual({ text: 'It is 42.' });
    const results = server.requests.at(-1)!.messages.filter(({ role }) => role === 'tool');
    expect(results.map(({ content }) => content)).toEqual([
      expect.stringContaining('Unknown tool'),
      expect.stringContaining('must be a number'),
      '42',
    ]);
  });

  it('stops a model that loops on tool calls, after one request that forbids them [CODE-4]', async () => {
    const server = await startServer(() => ({ double: { n: 1 } }));
    expect(await createFakeInterviewerModel(server).takeTurn(REQUEST)).toEqual({ failure: 'looping' });
    expect(server.requests.map((request) => request.tool_choice)).toEqual([...Array(5).fill('auto'), 'none']);
  });

  it.each(['cut', 'router', 'vllm', 'busy', 'broken', 'endless', 'silent', 'ollama'])(
    'fails when the response is of type %s',
    async (modelName) => {
      const server = await startFakeLlmServer('{"name":"double","arguments":{}}');
      onTestFinished(server.close);
      const model = createFakeInterviewerModel(server, { modelName, timeoutMs: 500 });
      expect(await model.takeTurn(REQUEST)).toEqual({ failure: 'unavailable' });
    },
  );

  it('uses the newer name of the output limit if the server rejects the older one', async () => {
    const server = await startServer((request) => ('max_tokens' in request ? 400 : 'Hello.'));
    const model = createFakeInterviewerModel(server);
    for (let i = 0; i < 2; i++) expect(await model.takeTurn(REQUEST)).toEqual({ text: 'Hello.' });
    expect(server.requests).toHaveLength(3);
  });

  it('removes thinking, links, mentions and bold type [CODE-4]', async () => {
    const server = await startServer(
      () => '<think>Hm.</think># **Score**\n@everyone, see https://example.com/a',
    );
    expect((await createFakeInterviewerModel(server).takeTurn(REQUEST)).text).toBe(
      'Score\neveryone, see (link removed)',
    );
  });
});

describe('the token caps', () => {
  const CAPS = { perDay: 1e6, perMember: 1e6, perInterview: 1e6 };
  const addLearner = async ({ learners }: Store, id = 'Ana') =>
    (await learners.getOrCreate({ platform: 'page', workspaceId: 'page', id, name: id }, 0)).id;
  const listCharges = async ({ learners }: Store) =>
    (await learners.exportData(1)).learnerModelUsage?.map((row) => (row as { tokens: number }).tokens);
  async function openStoreWithLearner() {
    const store = await openStore('file::memory:');
    onTestFinished(() => store.close());
    await addLearner(store);
    return store;
  }

  it('give each member a share, and an erasure does not refill the day', async () => {
    const store = await openStoreWithLearner();
    const budget = createTokenBudget(store.modelUsage, { ...CAPS, perMember: 60, perDay: 150 }, () => 0);
    const reserve = async (name: string) => budget.reserve({ learner: await addLearner(store, name) }, 60);
    const settle = await reserve('Ana');
    expect(await reserve('Ana')).toBeUndefined();
    expect(await reserve('Ben')).toBeDefined();
    await store.learners.erase(1);
    await settle!(50);
    expect([await listCharges(store), await reserve('Ana')]).toEqual([undefined, undefined]);
  });

  it.each([
    ['a reply without a count', 'ollama', 100, 300],
    ['an unreadable reply', 'vllm', 100, 300],
    ['a timeout', 'silent', 9100, 9300],
    ['an error status', 'broken', 0, 0],
  ])('charge and measure %s', async (_, behavior, min, max) => {
    const store = await openStoreWithLearner();
    const server = await startFakeLlmServer('{}');
    onTestFinished(server.close);
    const measured: number[] = [];
    onTestFinished(
      subscribeToMeasurements((one) => one.type === 'model-request' && measured.push(one.tokens)),
    );
    const budget = createTokenBudget(store.modelUsage, CAPS, () => 0);
    await createFakeLlmClient(server, behavior, budget).ask('Say it.', {}, z.object({}), 1);
    expect(await listCharges(store)).toEqual(measured);
    expect(measured[0]).toBeGreaterThanOrEqual(min);
    expect(measured[0]).toBeLessThanOrEqual(max);
  });

  it('survive a restart, and the daily cap resets at midnight', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'quorum-tokens-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const reserveAfterRestart = async (interviewKey: string, now = 0) => {
      const store = await openStore(`file:${folder}/quorum.db`);
      const settle = await createTokenBudget(
        store.modelUsage,
        { ...CAPS, perInterview: 100, perDay: 150 },
        () => now,
      ).reserve({ learner: await addLearner(store), interviewKey }, 70);
      await settle?.(60);
      await store.close();
      return settle !== undefined;
    };
    const granted = [];
    for (const key of ['a', 'a', 'b', 'c']) granted.push(await reserveAfterRestart(key));
    for (const key of ['a', 'c']) granted.push(await reserveAfterRestart(key, DAY_MS));
    expect(granted).toEqual([true, false, true, false, false, true]);
  });

  it('hold for concurrent turns, which are charged what the server reports', async () => {
    const store = await openStoreWithLearner();
    const server = await startServer(() => 'Hello.');
    const takeTurn = () =>
      createFakeInterviewerModel(server, {
        budget: createTokenBudget(store.modelUsage, { ...CAPS, perInterview: 13_000 }, () => 0),
      }).takeTurn(REQUEST);
    expect(await Promise.all([takeTurn(), takeTurn()])).toEqual([
      { text: 'Hello.' },
      { failure: 'over-budget' },
    ]);
    expect(await listCharges(store)).toEqual([100, 100]);
  });
});

it.each([
  ['9000', true],
  ['50000', false],
])('has the doctor check that a request fits in %s tokens a day', async (cap, warns) => {
  const { url } = await startServer(() => 500);
  const config = readConfig({ MODEL_URL: url, MODEL_NAME: 'scripted', MODEL_TOKENS_PER_DAY: cap });
  const results = [];
  for await (const result of diagnoseLanguageModel(config, () => 0)) results.push(result);
  expect(JSON.stringify(results).includes('MODEL_TOKENS_PER_DAY')).toBe(warns);
});

it('conducts no interviews until the operator turns that on', () => {
  expect(
    getLanguageModelSettings(readConfig({ MODEL_URL: 'http://127.0.0.1/v1', MODEL_NAME: 'a' })),
  ).toMatchObject({ isInterviewer: false });
  expect(() => readConfig({ MODEL_INTERVIEWS: 'on' })).toThrow('MODEL_INTERVIEWS requires MODEL_URL');
});

describe('the doctor', () => {
  const CALL = { look_up_fact: { topic: 'warehouses' } };
  it.each<[string, (toolResult: string | undefined) => ScriptedTurn]>([
    ['can call tools. It conducts solo interviews.', (result) => result ?? CALL],
    ['answered without calling the tool', () => 'About 12.'],
    ['ignored its result', (result) => (result ? 'About 12.' : CALL)],
    ['kept calling a tool', () => CALL],
    ['gave no usable reply to a request with a tool (status 500: scripted failure)', () => 500],
  ])('reports that a model %s', async (expected, script) => {
    const { url } = await startServer(({ messages }) =>
      script(messages.find(({ role }) => role === 'tool')?.content),
    );
    const config = readConfig({ MODEL_URL: url, MODEL_NAME: 'scripted', MODEL_INTERVIEWS: 'on' });
    const results = [];
    for await (const result of diagnoseLanguageModel(config, () => 0)) results.push(result);
    expect(JSON.stringify(results)).toContain(expected);
  });
});
