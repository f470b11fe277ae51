import { expect, it } from 'vitest';
import * as z from 'zod';
import type { CommandRegistry, RequestContext } from '../../../src/bot/command.ts';
import type { ChatEvent } from '../../../src/chat/index.ts';
import { isCommandInThread, routeEvent } from '../../../src/pipeline/route.ts';

const word = z.string().optional();
const ownText = z.string().max(5000).optional();
const wholeInput = ownText.meta({ takesWholeInput: true });
const createEcho = (name: string, shape: z.ZodRawShape) => ({
  name,
  input: z.object(shape),
  policy: { check() {} },
  run: (input: object) => ({ name, ...input }),
});
const commands = new Map(
  [
    createEcho('leaderboard', {}),
    createEcho('simulate', { scenario: word, preset: word }),
    createEcho('ask', { question: wholeInput }),
    {
      name: 'design',
      subcommands: { submit: createEcho('submit', { problem: wholeInput, design: ownText }) },
    },
  ].map((command) => [command.name, command]),
) as unknown as CommandRegistry;

async function run(event: object) {
  const match = routeEvent(event as ChatEvent, commands);
  return 'run' in match ? match.run({ chatEvent: { channelRef: {}, ...event } } as RequestContext) : match;
}

async function expectToRun(text: string, expected: object) {
  const [, name, argumentText] = /^\/?(\S*)\s*(.*)$/s.exec(text)!;
  expect(await run({ kind: 'command', name, argumentText }), text).toEqual(expected);
  expect(await run({ kind: 'message', text }), text).toEqual(expected);
}

const DESIGN = 'on buy:\n  # *only* `once`, _really_\n  total = a * b';

it.each(['`', '``', '```', '*', '**', '***', '_', '__', '*_', '**`'])(
  'runs a command formatted with %s',
  async (marker) => {
    const format = (line: string) =>
      line.replaceAll('<', marker).replaceAll('>', [...marker].reverse().join(''));
    await expectToRun(format('<leaderboard>'), { name: 'leaderboard' });
    const simulation = { name: 'simulate', scenario: 'raft', preset: 'a_b' };
    for (const line of [
      '<simulate raft preset=a_b>',
      '</quorum simulate raft preset=a_b>',
      '</simulate> raft <preset=a_b>',
      '</quorum> <simulate> <raft> preset=<a_b>',
      'simulate <raft a_b>',
    ])
      await expectToRun(format(line), simulation);
    const options = { scenario: format('<raft>'), preset: 'a_b' };
    expect(await run({ kind: 'command', name: 'simulate', options })).toEqual(simulation);
    for (const line of ['<design submit payments>', 'design <submit> <payments>'])
      for (const design of [`\n${DESIGN}`, ` \`\`\`${DESIGN}\`\`\``])
        await expectToRun(format(line) + design, { name: 'submit', problem: `payments${design}` });
  },
);

it.each(['```sh\n/leaderboard\n```', '```leaderboard\n```', '* leaderboard*', '** ** leaderboard'])(
  'runs the mention %j',
  async (text) => expect(await run({ kind: 'message', text })).toEqual({ name: 'leaderboard' }),
);

it('keeps a learner’s own text as it was written', async () => {
  const name = 'submit';
  await expectToRun(`\`\`\`\ndesign submit payments\n${DESIGN}\n\`\`\``, {
    name,
    problem: `payments\n${DESIGN}`,
  });
  await expectToRun(`design submit *payments* design="${DESIGN}"`, {
    name,
    problem: 'payments',
    design: DESIGN,
  });
  const options = { design: '`a` *b*' };
  expect(await run({ kind: 'command', name: 'design', subcommand: name, options })).toEqual({
    name,
    ...options,
  });
  for (const question of ['`fsync` or *not*', '**why** is it slow', '*design* a cache']) {
    await expectToRun(`*ask* ${question}`, { name: 'ask', question });
    expect(await run({ kind: 'message', text: question })).toEqual({ name: 'ask', question });
  }
});

it.each([
  ['`/ask what is a quorum`', true],
  ['*simulate* `raft`', true],
  ['`/leaderboard` reads from `redis`', false],
  ['`/users/1`', false],
  ['**design** a cache first', false],
])('tells whether %j in a thread is a command', (text, isCommand) =>
  expect(isCommandInThread(text, commands, false)).toBe(isCommand),
);
