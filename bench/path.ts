import { once } from 'node:events';
import { type Profiler, Session } from 'node:inspector/promises';
import { relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isMainThread, parentPort, Worker } from 'node:worker_threads';
import {
  ApplicationCommandOptionType,
  ApplicationCommandType,
  ComponentType,
  InteractionType,
  MessageFlags,
} from 'discord.js';
import { decodeInteraction, type Heard } from '../adapters/discord/decode.ts';
import { encode } from '../adapters/discord/encode.ts';
import { createBot } from '../src/bot/index.ts';
import type { Block } from '../src/chat/index.ts';
import { codeRoot } from '../src/content.ts';
import { openCore } from '../src/core.ts';
import type { Draw } from '../src/draw/index.ts';
import type { Task } from '../src/draw/tasks.ts';
import work from '../src/draw/worker.ts';
import { keysOf } from '../src/questions/wording.ts';
import type { Row } from './row.ts';

const GUILD = '100000000000000001';
const CHANNEL = '100000000000000002';
const ANA = '100000000000000003';

/**
 * Through how many files a command or a tap goes between Discord's decoder and its encoder: those of which a function runs, by
 * V8's coverage, the drawing thread's included. Prints them with these functions, in the order of the project.
 */
export async function benchPath(): Promise<Row[]> {
  const quiet = () => {};
  const log = { debug: quiet, info: quiet, warn: quiet, error: quiet };
  const { tools, commands } = await openCore('file::memory:', log, {
    now: Date.now,
    outbox: () => undefined,
  });
  const drawing = watched(tools.draw);
  const bot = createBot(commands, { ...tools, draw: drawing.draw }, log);
  const answered = async (heard: Heard) => {
    const { incoming } = decodeInteraction(heard)!;
    bot.plan(incoming);
    const reply = await bot.handle(incoming);
    if (!reply || reply.refused) throw new Error(`no answer: ${JSON.stringify(reply)}`);
    encode(reply.blocks, { extras: 'last' });
    return reply.blocks;
  };
  const measure = async (name: string, most: number, heard: Heard, shows: Block['kind']): Promise<Row> => {
    drawing.files.length = 0;
    const files = await called(async () => {
      if (!(await answered(heard)).some(({ kind }) => kind === shows))
        throw new Error(`${name}: no ${shows}`);
    });
    const all = new Map([...files, ...drawing.files]);
    console.log(`\n${name}`);
    for (const [file, functions] of [...all].sort(([a], [b]) => (a < b ? -1 : 1)))
      console.log(`  ${file}  ${functions.join(' ')}`);
    return { name, value: all.size, unit: 'files', target: `<= ${most}`, ok: all.size <= most };
  };
  const [one, other] = tools.learning.bank.questions.flatMap((question) =>
    question.kind === 'choice' && !question.run ? [question] : [],
  );
  const right = keysOf(one!)[one!.options.findIndex((option) => option.right)];
  const asked = await answered(press(`quiz:drill:${one!.id}:${other!.id}`));
  const tap = asked
    .flatMap((block) => (block.kind === 'buttons' ? block.buttons : []))
    .find(({ action }) => action.endsWith(`:${right}`))!;
  const rows = [
    await measure('/simulate', 60, command('simulate', { scenario: 'raft' }), 'image'),
    await measure('an answer that earns points', 28, press(tap.action), 'text'),
    await measure('/leaderboard', 28, command('leaderboard'), 'image'),
  ];
  await tools.draw.close();
  await tools.store.close();
  return rows;
}

type Called = readonly (readonly [file: string, functions: readonly string[]])[];

/** The project's files of which a function is called meanwhile, with these functions' names. */
async function called(work: () => Promise<void>): Promise<Called> {
  const session = new Session();
  session.connect();
  await session.post('Profiler.enable');
  await session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: false });
  await work();
  const { result } = await session.post('Profiler.takePreciseCoverage');
  session.disconnect();
  // what begins with the file is the module itself
  const ran = ({ ranges: [whole] }: Profiler.FunctionCoverage) => whole!.count > 0 && whole!.startOffset > 0;
  return result
    .filter(({ url }) => url.startsWith('file:') && !/node_modules|\/bench\//.test(url))
    .map(({ url, functions }) => {
      const names = functions.filter(ran).map(({ functionName }) => functionName || '()');
      return [relative(codeRoot, fileURLToPath(url)).replace(/\.js$/, '.ts'), names] as const;
    })
    .filter(([, names]) => names.length > 0);
}

/** What the drawing thread does is done once more in a thread of ours, which tells the files it calls. */
function watched(draw: Draw): { readonly draw: Draw; readonly files: Called[number][] } {
  const files: Called[number][] = [];
  const thread = new Worker(new URL(import.meta.url));
  thread.unref();
  const also = async <T>(done: Promise<T>, task: Task): Promise<T> => {
    thread.postMessage(task);
    const [found] = (await once(thread, 'message')) as [Called];
    files.push(...found);
    return done;
  };
  return {
    files,
    draw: {
      ...draw,
      timeline: (recipe, options = {}) =>
        also(draw.timeline(recipe, options), { kind: 'timeline', recipe, options }),
      chart: (name, view, theme = 'dark') =>
        also(draw.chart(name, view, theme), { kind: 'chart', name, view, theme } as Task),
    },
  };
}

if (!isMainThread)
  parentPort?.on('message', async (task: Task) => {
    const time = { ms: 10_000, latest: 60_000 };
    // what is read first is no part of the path
    await work({ task: { kind: 'check' }, ...time });
    parentPort?.postMessage(await called(async () => void (await work({ task, ...time }))));
  });

let events = 0;

const interaction = (what: object) =>
  ({
    id: `${++events}`,
    guild_id: GUILD,
    channel: { id: CHANNEL, type: 0 },
    member: { user: { id: ANA, username: 'ana' }, permissions: '0' },
    locale: 'en-GB',
    authorizing_integration_owners: { 0: GUILD },
    ...what,
  }) as unknown as Heard;

const command = (name: string, options: Readonly<Record<string, string>> = {}) =>
  interaction({
    type: InteractionType.ApplicationCommand,
    data: {
      id: '1',
      type: ApplicationCommandType.ChatInput,
      name,
      options: Object.entries(options).map(([name, value]) => ({
        type: ApplicationCommandOptionType.String,
        name,
        value,
      })),
    },
  });

const press = (action: string) =>
  interaction({
    type: InteractionType.MessageComponent,
    data: { component_type: ComponentType.Button, custom_id: action },
    message: { id: '1', flags: MessageFlags.Ephemeral },
  });
