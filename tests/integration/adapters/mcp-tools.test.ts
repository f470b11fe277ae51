/** The tools as an assistant sees them, with every real command behind them. */
import { readFileSync } from 'node:fs';
import type { Tool } from '@modelcontextprotocol/client';
import { afterAll, beforeAll, expect, it } from 'vitest';
import * as z from 'zod';
import { acceptLooseArguments } from '../../../adapters/mcp/schemas.ts';
import { consistencyCheckMcpTool } from '../../../src/app/check-history-tool.ts';
import { createSampleCore, type TestCore } from '../../support/app/test-app.ts';
import { allCommands, allScenarios } from '../../support/group/index.ts';
import { LOST_CHARGE_DESIGN } from '../../support/judge/judged-designs.ts';
import { findOwnProblemId, LOCKER_PROBLEM } from '../../support/judge/own-problems.ts';
import { connectMcpClient, getResultMessages, getResultText } from '../../support/platforms/mcp-client.ts';

let core: TestCore;
let mcp: Awaited<ReturnType<typeof connectMcpClient>>;
let tools: Tool[];
beforeAll(async () => {
  core = await createSampleCore({
    commands: [...allCommands, consistencyCheckMcpTool],
    scenarios: allScenarios,
  });
  mcp = await connectMcpClient(core.bot);
  ({ tools } = await mcp.client.listTools());
});
afterAll(async () => {
  await mcp.adapter.close();
  await core.close();
});

async function read(tool: string, args?: object): Promise<string> {
  const result = await mcp.call(tool, args);
  expect(result.isError, getResultText(result)).toBe(false);
  return getResultText(result);
}

const readFile = (path: string) => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');

it('offers a model at most 11 tools, all of which are documented', () => {
  const names = tools.map(({ name }) => name);
  expect(names.length).toBeLessThanOrEqual(11);
  expect(names.filter((name) => !readFile('docs/setup/mcp.md').includes(`| \`${name}\` |`))).toEqual([]);
});

it('lists every tool and action that the skill names', () => {
  const known = tools.flatMap(({ name, inputSchema }) => [
    name,
    ...((inputSchema.properties?.action as { enum?: string[] } | undefined)?.enum ?? []),
  ]);
  const named = readFile('plugin/skills/quorum/SKILL.md').match(/(?<=`)[a-z]+(?:_[a-z]+)+(?=`)/g)!;
  expect(named.filter((name) => !known.includes(name))).toEqual([]);
});

/**
 * What the three vendors' references have in common. Anthropic's "Structured outputs schema rules" exclude numeric and
 * length limits, and like OpenAI's "Structured Outputs" require closed objects. Google's `Schema` has a single type for
 * each value and only string enums, and its `parametersJsonSchema` takes `additionalProperties`.
 */
const description = z.string().optional();
const portableSchema: z.ZodType = z.lazy(() =>
  z.discriminatedUnion('type', [
    z.strictObject({ type: z.literal('string'), description, enum: z.array(z.string()).min(1).optional() }),
    z.strictObject({ type: z.enum(['integer', 'number', 'boolean']), description }),
    z.strictObject({ type: z.literal('array'), description, items: portableSchema }),
    z.strictObject({
      type: z.literal('object'),
      description,
      properties: z.record(z.string().regex(/^[a-z]\w{0,63}$/), portableSchema),
      required: z.array(z.string()),
      additionalProperties: z.literal(false),
    }),
  ]),
);

it('keeps its schemas to what OpenAI, Anthropic and Google all support', () => {
  for (const { name, inputSchema } of tools) {
    expect(name).toMatch(/^[a-z]\w{0,63}$/);
    expect(portableSchema.safeParse(inputSchema).error?.issues, name).toBeUndefined();
  }
});

it('returns the brief, the starter, the notation and the translation rules in one call', async () => {
  expect(await read('design_brief', { problem: null })).toContain('`payments`');
  const own = findOwnProblemId(
    await read('design_problem', { file: JSON.stringify({ name: 'a.problem', content: LOCKER_PROBLEM }) }),
  );
  for (const problem of ['payments', own])
    expect(await read('design_brief', { problem })).toMatch(
      /# Starter.*\non \w+.*# Translation rules.*# The design notation/s,
    );
  expect(getResultText(await mcp.call('design_brief', { problem: 'payments:follow-up' }))).toContain(
    'first to unlock',
  );
});

it('asks about a decision whose quote is null', async () => {
  const quotes = JSON.stringify([{ decision: 'storage', quote: null }]);
  const questions = await read('design_translate', {
    problem: 'payments',
    design: LOST_CHARGE_DESIGN,
    quotes,
  });
  expect(questions).toContain('Where is the data kept');
});

it('presses buttons, chooses from menus and submits forms with one tool, whatever fills its unused arguments', async () => {
  const unused = { values: [], fields: '{}' };
  const use = (...args: Parameters<typeof mcp.follow>) => mcp.follow(...args).then(getResultMessages);
  const puzzle = getResultMessages(await mcp.call('design_review', { puzzle: '', level: 'Easy' }));
  expect((await use(puzzle, '1 can break', unused))[0]?.text).toContain('Break it');
  const problems = getResultMessages(await mcp.call('design_submit'));
  const brief = await use(problems, 'choose', { values: 'payments', fields: null });
  const form = await use(brief, 'Write design', unused);
  expect((await use(form, 'submit', unused))[0]?.text).toContain('Rejected');
  expect((await use(form, 'submit', { fields: '{"design":"","file":null}' }))[0]?.text).toContain(
    'The form was empty',
  );
});

it('reads null as absent', async () => {
  expect(await read('design_submit', { problem: 'payments', design: null, file: null })).toContain('Status:');
});

it('gives a translator the rules and the notation during a scored interview, but not the brief', async () => {
  await read('command', { line: '/mock start payments' });
  expect(await read('design_brief')).toMatch(/^## Translation rules.*# The design notation/s);
  expect((await mcp.call('design_brief', { problem: 'payments' })).isError).toBe(true);
});

const looseSchema = acceptLooseArguments(
  z
    .strictObject({
      seed: z.int().max(9),
      animate: z.boolean(),
      design: z.string(),
      initial: z.string(),
      values: z.array(z.string()),
      quotes: z.array(z.object({ quote: z.string() })),
      file: z.object({ content: z.string(), encoding: z.string().optional() }),
    })
    .partial(),
);

it.each([
  [{ seed: '', animate: 'null', design: ' ', values: null, quotes: '[]', file: {}, other: null }, {}],
  [{ file: { content: '', encoding: 'utf8' }, quotes: '' }, {}],
  [
    { seed: '0', animate: 'False', values: 1 },
    { seed: 0, animate: false, values: ['1'] },
  ],
  [
    { design: '"a\\nb"', values: '["1.0"]' },
    { design: 'a\nb', values: ['1.0'] },
  ],
  [{ quotes: '{"quote":"\\"OK\\""}' }, { quotes: [{ quote: '"OK"' }] }],
  [
    { initial: 'null', design: '{"a":1}' },
    { initial: 'null', design: '{"a":1}' },
  ],
  [{ seed: 'seven' }, undefined],
  [{ seed: '10' }, undefined],
  [{ file: { path: 'a.design' } }, undefined],
])('reads the arguments %j as %j', (args, expected) => {
  expect(looseSchema.safeParse(args).data).toEqual(expected);
});
