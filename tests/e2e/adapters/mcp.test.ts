import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { encodeToolResult } from '../../../adapters/mcp/encode.ts';
import { MCP_LIMITS } from '../../../adapters/mcp/limits.ts';
import { describeAdapterContract } from '../../contracts/adapter.ts';
import { getRequirement } from '../../support/app/interviews.ts';
import { DEADLOCKING_WALLET_DESIGN, LOST_CHARGE_DESIGN } from '../../support/judge/judged-designs.ts';
import {
  findOwnProblemId,
  LOCKER_PROBLEM,
  RIGHT_LOCKER_DESIGN,
  WRONG_LOCKER_DESIGN,
} from '../../support/judge/own-problems.ts';
import { createEchoBot } from '../../support/platforms/echo.ts';
import {
  connectMcpClient,
  createMcpTestChat,
  createToolCaller,
  getResultImages,
  getResultMessages,
  getResultText,
} from '../../support/platforms/mcp-client.ts';
import { getMcpLaunchOptions } from '../../support/processes/process.ts';

describeAdapterContract({
  name: 'an assistant',
  start: createMcpTestChat,
  singleUserReason: 'one person in one conversation: nobody to hide anything from, and no threads',
  skip: {
    'recognizes a delivery it has seen': 'MCP never redelivers a request, so a repeated call is a new one',
  },
});

describe('MCP tool calls', () => {
  it('report progress and stop working when they are canceled', async () => {
    const { adapter, client, call } = await connectMcpClient(createEchoBot());
    onTestFinished(adapter.close);
    const controller = new AbortController();
    const longCall = client.callTool(
      { name: 'echo', arguments: { words: 'for-long' } },
      { signal: controller.signal, onprogress: ({ message }) => controller.abort(message) },
    );
    await expect(longCall).rejects.toThrow('this takes long');
    await expect.poll(() => call('wait').then(getResultText), { timeout: 30_000 }).toContain('stopped');
  });

  it('are rejected before they reach the bot if an option is misspelled or a form is invalid', async () => {
    const bot = createEchoBot();
    const { adapter, call, follow } = await connectMcpClient(bot);
    onTestFinished(adapter.close);
    expect(getResultText(await call('echo', { words: 'a', lod: true }))).toBe(
      'The input can’t include `lod`. It takes `words`, `loud`.',
    );
    expect(getResultText(await call('say', { text: 'a'.repeat(MCP_LIMITS.textLength + 1) }))).toMatch(
      /^`text` can have up to [\d,]+ characters, but it has [\d,]+1\. Please shorten it\.$/,
    );
    const submission = { action: 'echo:form', fields: { words: 'a' } };
    expect(getResultText(await call('press', submission))).toContain("isn't open");
    await call('command', { line: '/show' });
    bot.received.length = 0;
    const form = getResultMessages(await call('press', { action: 'echo:form' }));
    expect(getResultText(await follow(form, 'submit', { fields: {} }))).toContain(
      'The form is still open.\n`words` is missing. It must be text.',
    );
    expect(bot.received).toEqual([]);
  });

  it('stay under one megabyte and describe an image that did not fit in text', () => {
    const image = {
      kind: 'image',
      name: 'a.png',
      mime: 'image/png',
      bytes: new Uint8Array(400_000),
    } as const;
    const toolResult = encodeToolResult([
      { id: '1', blocks: ['one', 'two'].map((alt) => ({ ...image, alt })) },
    ]);
    expect(getResultImages(toolResult)).toHaveLength(1);
    expect(getResultText(toolResult)).toMatch(/Image: two\s+a.png was omitted/);
  });
});

describe('the MCP server over stdio', { timeout: 120_000 }, () => {
  const client = new Client({ name: 'test', version: '1' });
  const { call, follow } = createToolCaller(client);
  let cwd: string;
  beforeAll(async () => {
    cwd = mkdtempSync(join(tmpdir(), 'quorum-mcp-'));
    await client.connect(new StdioClientTransport(getMcpLaunchOptions(cwd)));
  }, 120_000);
  afterAll(async () => {
    await client.close();
    rmSync(cwd, { recursive: true });
  });

  it('keeps its data separate from the chat bot', () => {
    expect(readdirSync(join(cwd, 'data'))).toEqual(['assistant']);
  });

  it('reads the problem format, saves a problem and judges against it', {
    tags: 'slow',
  }, async () => {
    expect(getResultText(await call('design_problem', { problem: 'format' }))).toContain('## Rules');
    const save = (content: string, problem?: string) =>
      call('design_problem', { problem, file: { name: 'lockers.problem', content } }).then(getResultText);
    const invalid = await save('problem "<script>"');
    expect(invalid).toMatch(/Has errors.*Line 1, column/s);
    const problem = findOwnProblemId(invalid);
    expect(await save(LOCKER_PROBLEM, problem)).toContain('Unproven');
    expect(getResultText(await call('design_submit', { problem, design: WRONG_LOCKER_DESIGN }))).toContain(
      'Rejected by the Races test',
    );
    const accepted = await call('design_submit', { problem, design: RIGHT_LOCKER_DESIGN });
    expect(getResultText(accepted)).toContain('Your problem is proven');
  });

  it('simulates a protocol with an image and verdicts, and reports invalid input as an error', {
    tags: 'slow',
  }, async () => {
    const run = await call('command', { line: '/simulate raft preset=leader-crash seed=7' });
    expect(run.isError).toBe(false);
    expect(getResultText(run)).toMatch(/seed\W+7\b/i);
    expect(getResultImages(run)[0]?.subarray(1, 4).toString()).toBe('PNG');
    expect(getResultText(run)).toContain('All 8 checks passed');
    const misspelled = await call('command', { line: '/simulate raftt' });
    expect([misspelled.isError, getResultText(misspelled)]).toEqual([
      true,
      expect.stringMatching(/^Did you mean one of these\?\n- .+ · Raft$/m),
    ]);
  });

  it('judges a design, with a diagram of the counterexample', { tags: 'slow' }, async () => {
    const { tools } = await client.listTools();
    expect(tools.find(({ name }) => name === 'design_submit')?.annotations?.readOnlyHint).not.toBe(true);
    const result = await call('design_submit', { problem: 'payments', design: LOST_CHARGE_DESIGN });
    expect(getResultText(result)).toMatch(/Rejected by the Races test.*where it goes wrong.*Attempted/s);
    expect(getResultImages(result)).toHaveLength(1);
  });

  it('states the bounds of an accepted design, and warns of its deadlock', { tags: 'slow' }, async () => {
    const result = await call('design_submit', {
      problem: 'digital-wallet',
      design: DEADLOCKING_WALLET_DESIGN,
    });
    expect(getResultText(result)).toMatch(/Accepted.*searched.*Warning:.*deadlock.*is blocked at/s);
  });

  it('accepts the examples in its own tool descriptions', { tags: 'slow' }, async () => {
    const { tools } = await client.listTools();
    const { description = '' } = tools.find(({ name }) => name === 'command')!;
    for (const line of description.match(/(?<=")\/[^"]+/g)!)
      expect((await call('command', { line })).isError, line).toBe(false);
    expect(getResultText(await call('say', { text: 'What is a fencing token?' }))).toMatch(/fencing/i);
  });

  it('erases data only through the confirmation that it offered', async () => {
    const forged = await call('press', { action: 'privacy:erased' });
    expect([forged.isError, getResultText(forged)]).toEqual([
      true,
      expect.stringContaining('was not offered'),
    ]);
    const warning = getResultMessages(await call('command', { line: '/privacy erase' }));
    expect(getResultText(await follow(warning, 'Erase everything'))).toContain('has been erased');
  });

  it('distinguishes a stale read from a fresh read', async () => {
    const checkRead = (value: number) =>
      call('check_history', {
        history: `{"process":"a","f":"write","value":1,"outcome":"ok","invoke":0,"return":10}
          {"process":"b","f":"read","value":${value},"outcome":"ok","invoke":20,"return":30}`,
      }).then(getResultText);
    expect(await checkRead(1)).toContain('**Linearizable.**');
    expect(await checkRead(0)).toMatch(/Not linearizable.*line 1.*line 2.*consistent: yes/s);
  });

  it('conducts an interview through messages, buttons and forms', { tags: 'slow' }, async () => {
    await call('command', { line: '/mock start ticket-sales' });
    const [first, second] = [getRequirement('ticket-sales'), getRequirement('ticket-sales', 1)];
    const reply = await call('say', { text: first.question });
    expect(getResultText(reply)).toContain(first.answer);
    const form = await follow(getResultMessages(reply), 'Answer');
    const fields = { words: second.question };
    expect(getResultText(await follow(getResultMessages(form), 'submit', { fields }))).toContain(
      second.answer,
    );
  });
});
