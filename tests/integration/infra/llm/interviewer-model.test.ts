import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DAY_MS } from '@quorum/util';
import { describe, expect, it, onTestFinished } from 'vitest';
import * as z from 'zod';
import { openStore } from '../../../../src/app/store/index.ts';
import { diagnoseLanguageModel } from '../../../../src/cli/doctor/models.ts';
import type { ModelTurnRequest } from '../../../../src/infra/llm/interviewer-model.ts';
import { createTokenBudget } from '../../../../src/infra/llm/token-budget.ts';
import { getInterviewerModelSettings, readConfig } from '../../../../src/lib/config.ts';
import {
  createFakeInterviewerModel,
  type ScriptedTurn,
  startFakeLlmServer,
  startScriptedModelServer,
} from '../../../support/llm-server.ts';

const REQUEST: ModelTurnRequest = {
  interviewKey: 'interview:1',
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
      expect.stringContaining('expected number'),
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
  it('survive a restart, and the daily cap resets at midnight', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'quorum-tokens-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const reserveAfterRestart = async (interviewKey: string, now = 0) => {
      const store = await openStore(`file:${folder}/quorum.db`);
      const settle = await createTokenBudget(
        store.modelUsage,
        { perInterview: 100, perDay: 150 },
        () => now,
      ).reserve(interviewKey, 70);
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
    const store = await openStore('file::memory:');
    onTestFinished(() => store.close());
    const server = await startServer(() => 'Hello.');
    const takeTurn = () =>
      createFakeInterviewerModel(server, {
        budget: createTokenBudget(store.modelUsage, { perInterview: 13_000, perDay: undefined }, () => 0),
      }).takeTurn(REQUEST);
    expect(await Promise.all([takeTurn(), takeTurn()])).toEqual([
      { text: 'Hello.' },
      { failure: 'over-budget' },
    ]);
    expect(await store.modelUsage.add(REQUEST.interviewKey, 0, 0)).toBe(100);
  });
});

it('conducts no interviews until the operator turns that on', () => {
  expect(
    getInterviewerModelSettings(readConfig({ MODEL_URL: 'http://127.0.0.1/v1', MODEL_NAME: 'a' })),
  ).toBeUndefined();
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
