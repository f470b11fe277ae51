/** Sends costly inputs to every command, form and endpoint, and measures how long each blocks the main thread. */
import { randomUUID } from 'node:crypto';
import { startWebAdapter } from '../../adapters/web/index.ts';
import { createAppCore } from '../../src/app/create-core.ts';
import { preloadContent } from '../../src/app/preload.ts';
import type { Messenger } from '../../src/chat/adapter.ts';
import type { ChannelRef, MessageBlock, Reply } from '../../src/chat/index.ts';
import { startWorkers } from '../../src/infra/start-workers.ts';
import { createBot } from '../../src/pipeline/index.ts';
import { measureLongestBlock } from './block-meter.ts';
import { COSTLY_INPUTS, NO_TEXT } from './inputs.ts';
import { generateCostlyRequests } from './requests.ts';
import { type FuzzedBot, FuzzSession, getActionName, type Outcome, THREAD_ID } from './session.ts';
import { exploreTargets, type FuzzTarget, listCommandTargets } from './targets.ts';

export interface Block {
  readonly target: string;
  readonly input: string;
  readonly blockMs: number;
}

/** The time that a job spends in a worker is not what is measured, so a short budget only speeds up the run. */
const SLOW_BUDGET_MS = 1500;

/**
 * @param filter Limits the run to the targets whose names match.
 * @param onBlock Receives each measurement at once, because a whole run takes minutes.
 * @returns Every measurement, the forms that were never reached, and the internal errors that inputs caused.
 */
export async function fuzzBot(filter: RegExp, onBlock: (block: Block) => void) {
  const { app, webAppUrl, errors, close } = await startBot();
  const blocks: Block[] = [];
  const measure: Measure = async (target, input, send) => {
    const { result, blockMs } = await measureLongestBlock(send);
    blocks.push({ target, input, blockMs });
    onBlock({ target, input, blockMs });
    return result;
  };
  try {
    // This is each command's first use, so whatever is loaded on demand counts here.
    const explored = await exploreTargets(app, (session, step) =>
      measure(step, 'ordinary use', () => session.take(step)),
    );
    const targets = [...listCommandTargets(app), ...explored.targets].filter(({ name }) => filter.test(name));
    const followedUp = new Set<string>();
    for (const target of targets) await fuzzTarget(target, app, measure, followedUp);
    await fuzzWebApp(webAppUrl, measure);
    return { blocks, targetCount: targets.length, unreachedForms: explored.unreachedForms, errors };
  } finally {
    await close();
  }
}

type Measure = (target: string, input: string, send: () => Promise<Outcome>) => Promise<Outcome>;

/** @param followedUp The pairs of a button and an input that have been tried, under this target or another. */
async function fuzzTarget(target: FuzzTarget, app: FuzzedBot, measure: Measure, followedUp: Set<string>) {
  let session: FuzzSession | undefined;
  let length = target.maxLength;
  for (const input of length === 0 ? [NO_TEXT] : COSTLY_INPUTS) {
    const current: FuzzSession = session ?? (await reachTarget(target, app));
    const send = () => {
      const text = input.build(length);
      return measure(target.name, input.name, () => target.send(current, text));
    };
    let outcome = await send();
    // A text that is refused for its length costs nothing, so the longest one that is accepted is sent as well.
    while (findStatedLimit(outcome) < length) {
      length = findStatedLimit(outcome);
      outcome = await send();
    }
    session = outcome.refusal === undefined ? undefined : current;

    // The text may have been saved, and the reply's buttons may read it again.
    for (const name of outcome.buttons.map(getActionName)) {
      const key = `${name} ${input.name}`;
      if (followedUp.has(key) || SIMULATING_BUTTONS.test(name)) continue;
      followedUp.add(key);
      session = undefined;
      await measure(`${target.name}, then ${name}`, input.name, () => current.take(name));
    }
  }
}

const MAX_TRIES = 100;

async function reachTarget({ name, steps, button }: FuzzTarget, app: FuzzedBot): Promise<FuzzSession> {
  for (let tries = 0; tries < MAX_TRIES; tries++) {
    const session = new FuzzSession(app);
    for (const step of steps) await session.take(step);
    if (button === undefined || session.findButton(button)) return session;
  }
  throw new Error(`${steps.join(', ')} does not lead to ${name}.`);
}

/** These run stock content or repeat the simulation that the target has just run, which takes long and adds nothing. */
const SIMULATING_BUTTONS = /^(?:simulate:|learn:)/;

/** Returns the limit that a refusal states for the whole text, or infinity if it states none. */
function findStatedLimit({ refusal = '' }: Outcome): number {
  const stated = /(?<!A line can have )(?:up to|at most|limited to|<=) ?([\d,]+) characters/.exec(
    refusal,
  )?.[1];
  return stated === undefined ? Number.POSITIVE_INFINITY : Number(stated.replaceAll(',', ''));
}

/** The client runs in this thread too, so the results include the time that it takes to send each request. */
async function fuzzWebApp(url: string, measure: Measure): Promise<void> {
  for (const { path, input, body, contentType } of generateCostlyRequests()) {
    // Each request comes from a new member, so that no rate limit refuses it unread.
    const joined = await fetch(`${url}/api/join`, {
      method: 'POST',
      body: JSON.stringify({ name: 'Mallory' }),
    });
    const headers = {
      cookie: joined.headers.getSetCookie()[0]?.split(';')[0] ?? '',
      'content-type': contentType,
    };
    await measure(`POST ${path}`, input, async () => {
      await (await fetch(url + path, { method: 'POST', headers, body })).text();
      return { buttons: [] };
    });
  }
}

async function startBot() {
  const errors: string[] = [];
  const error = ({ err }: { err?: Error }) => void errors.push(String(err?.stack));
  const log = { debug() {}, info() {}, warn() {}, error };
  const posted: MessageBlock[] = [];
  const post = async (channelRef: ChannelRef, reply: Reply) => {
    posted.push(...reply.blocks);
    return { channelRef, messageId: randomUUID() };
  };
  const messenger: Messenger = {
    platform: 'page',
    post,
    async edit({ channelRef }, reply) {
      await post(channelRef, reply);
      await reply.thread?.onOpened?.({ ...channelRef, thread: THREAD_ID });
    },
    delete: async () => {},
    findByDedupeKey: async () => undefined,
    checkCanPost: async () => undefined,
    sendDirect: ({ workspaceId, id }, reply) => post({ platform: 'page', workspaceId, channel: id }, reply),
  };
  const { services, commands } = await createAppCore('file::memory:', log, {
    now: Date.now,
    messenger: () => messenger,
  });
  preloadContent(services);
  const workers = startWorkers({ slowJobBudgetMs: SLOW_BUDGET_MS });
  // With a constant in place of random numbers, the same steps always lead to the same question.
  const bot = createBot(commands, { ...services, workers, random: () => 0.3 }, log, async () => {});
  const webApp = await startWebAdapter({
    bot,
    log,
    host: '127.0.0.1',
    port: 0,
    store: services.store.webChat,
  });
  const close = async () => {
    for (const resource of [webApp, workers, services.workers, services.grading, services.store])
      await resource.close();
  };
  return { app: { bot, commands, posted }, webAppUrl: webApp.url, errors, close };
}
