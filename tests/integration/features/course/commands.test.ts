import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { validateAndResolveRunConfig } from '@quorum/sim';
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { encodeDiscordReply } from '../../../../adapters/discord/encode.ts';
import { getDiscordMessageText } from '../../../../adapters/discord/message.ts';
import { parseArticleToRichText } from '../../../../adapters/web/rich-text.ts';
import { type AppCore, createAppCore } from '../../../../src/app/create-core.ts';
import { createBot } from '../../../../src/bot/index.ts';
import { createContinueButton } from '../../../../src/bot/links.ts';
import { withWelcomeMessage } from '../../../../src/bot/welcome.ts';
import type { Platform } from '../../../../src/chat/index.ts';
import { extractSimulateCommands } from '../../../../src/content/lessons/pages.ts';
import { getQuestionKindHandler } from '../../../../src/content/questions/index.ts';
import { listUnits } from '../../../../src/content/syllabus.ts';
import { askActions, learnActions } from '../../../../src/features/course/actions.ts';
import type { CourseApi } from '../../../../src/features/course/api.ts';
import { getCurriculum, getGlossary, getLessonSearch } from '../../../../src/features/course/course.ts';
import { parseSimulateCommandLine } from '../../../../src/features/course/embedded-run.ts';
import { listReadPages } from '../../../../src/features/course/index.ts';
import { recognizeRequest } from '../../../../src/features/course/requests.ts';
import { followGroupTimezone } from '../../../../src/features/daily/index.ts';
import { createStudyPlanAdvisor } from '../../../../src/features/plan/index.ts';
import { createLearningService } from '../../../../src/features/practice/learning.ts';
import { createTokenBudget } from '../../../../src/infra/llm/token-budget.ts';
import { getLanguageModelSettings, readConfig } from '../../../../src/lib/config.ts';
import { type TestApp, TestUser } from '../../../support/app/test-app.ts';
import { createFakeWorkers } from '../../../support/app/workers.ts';
import { openStore, resolveTestDatabaseUrl } from '../../../support/database/engine.ts';
import { createFakeLlmClient, startFakeLlmServer } from '../../../support/models/llm-server.ts';
import { sampleSweep } from '../../../support/runner/sweep.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorum-portal-'));
const databaseUrl = `file:${join(folder, 'quorum.db')}`;
const loggedErrors: unknown[] = [];
const log = { debug() {}, info() {}, warn() {}, error: (details: object) => void loggedErrors.push(details) };
let core: AppCore;
let now = Date.UTC(2027, 0, 4, 12);
const createUser = (name: string, platform?: Platform) =>
  new TestUser(() => ({ bot: core.bot, store: core.services.store }) as TestApp, name, platform);

async function restart() {
  await core.services.store.close();
  const store = await openStore(databaseUrl);
  const sources = {
    ...core.services,
    store,
    learning: createLearningService({ ...core.services.learning, store }),
  };
  const tools: AppCore['services'] = {
    ...sources,
    planAdvisor: createStudyPlanAdvisor(sources),
    followGroupTimezone: (member) => followGroupTimezone(member, store),
  };
  core = { ...core, services: tools, bot: withWelcomeMessage(createBot(core.commands, tools, log), store) };
}

beforeAll(async () => {
  core = await createAppCore(await resolveTestDatabaseUrl(databaseUrl), log, {
    now: () => now++,
    messenger: () => undefined,
  });
});
afterAll(async () => {
  const { store, workers, grading } = core.services;
  await Promise.all([core.cluster.close(), store.close(), workers.close(), grading.close()]);
  rmSync(folder, { recursive: true });
  expect(loggedErrors).toEqual([]);
});

describe('course commands', () => {
  it('leads with Continue and the units’ cards, and offers an interview date', async () => {
    const ana = createUser('Ana');
    ana.direct = true;
    expect(await ana.sendEvent({ kind: 'press', action: 'learn:place' })).toContain('has expired');
    await ana.runCommand('/learn');
    expect(ana.buttons[0]).toEqual(createContinueButton());
    expect(await ana.choose('Open a unit', 'sagas')).toContain('Sagas and the outbox');
    await ana.runCommand('/learn');
    await ana.fill('Set up study plan', { interview: '2027-01-14', remind: '08:30' });
    expect(await ana.runCommand('/settings')).toContain('Daily reminder: **08:30');
    expect(await ana.runCommand('/learn')).toContain('10 days until your interview');
  });

  it('keeps the reading position across a restart and account linking, ends a lesson with Continue and erases on request', {
    tags: 'slow',
  }, async () => {
    const ben = createUser('Ben');
    const benOnDiscord = createUser('Ben', 'discord');
    await benOnDiscord.runCommand('/learn raft');
    const code = /code is \*\*([\w-]+)/.exec(await benOnDiscord.runCommand('/settings link'))![1];
    await ben.runCommand('/learn Raft');
    await ben.press('Next ▶');
    await restart();
    await ben.linkAccount(code!);
    await benOnDiscord.runCommand('/learn');
    expect(await benOnDiscord.press('Resume reading')).toContain('Leader election');
    while (benOnDiscord.replyText.includes('[Next ▶]')) await benOnDiscord.press('Next ▶');
    expect(benOnDiscord.buttons).toContainEqual(createContinueButton());
    expect(await benOnDiscord.runCommand('/learn consensus')).toMatch(/1 of \d lessons read/);
    await benOnDiscord.runCommand('/privacy export');
    expect(benOnDiscord.file('.json')).toContain('leader-election');
    const { id } = await ben.learner();
    await core.services.store.learners.erase(id);
    expect(await core.services.store.pageViews.listByLearner(id)).toEqual([]);
  });

  it('navigates from the catalog to a run, its lesson, related lessons and the exercise', {
    tags: 'slow',
  }, async () => {
    const cleo = createUser('Cleo');
    await cleo.runCommand('/simulate');
    await cleo.choose('Choose a scenario', 'raft');
    await cleo.press('Details');
    await cleo.choose('All presets', 'figure-8');
    await cleo.press('Details');
    expect(await cleo.press('Lesson')).toMatch(/^Entries from earlier terms/);
    expect(cleo.button('Exercise').action).toBe('exercise:open:leader-election');
    expect(await cleo.press('Related')).toMatch(/Read next:.*DynamoDB/);
    await cleo.choose('Open a related lesson', 'dynamodb');
    expect(await cleo.press('Related')).toMatch(/Mentioned in:.*Raft/);
    expect(await cleo.sendEvent({ kind: 'press', action: 'learn:open:saga:0' })).toMatch(/^Saga/);
    expect(await cleo.runCommand('/learn concensus')).toContain('Did you mean `/learn consensus`');
    expect(await cleo.runCommand('/learn fencing tokens')).toMatch(/^Fencing/);
  });

  it('fits every page into one Discord message with its diagram, and refers only to runs that exist', {
    tags: 'slow',
  }, async () => {
    const { scenarios, learning, store } = core.services;
    // Every diagram is simulated, because its caption counts toward the limit. Its pixels don't, and they are slow to draw.
    const pagesPerDrawnDiagram = 7;
    const bot = createBot(core.commands, { ...core.services, workers: createFakeWorkers(scenarios) }, log);
    const withPixels = createUser('Dev', 'discord');
    const withoutPixels = new TestUser(() => ({ bot, store }) as TestApp, 'Dev', 'discord');
    let pageCount = 0;
    const search = await getLessonSearch(core.services);
    const course = getCurriculum(core.services);
    for (const lesson of sampleSweep(course.lessons, 8)) {
      for (const { id } of lesson.pages) {
        const dev = pageCount++ % pagesPerDrawnDiagram === 0 ? withPixels : withoutPixels;
        expect(await dev.sendEvent({ kind: 'press', action: `learn:read:${lesson.id}:${id}` })).toContain(
          '[Related]',
        );
        const { parts } = encodeDiscordReply(dev.reply!.blocks, { extras: 'first' });
        expect
          .soft(
            parts.map(({ body }) => getDiscordMessageText(body).length <= 2000),
            `${lesson.id}: ${id}`,
          )
          .toEqual([true]);
      }
      const runLines = lesson.pages.flatMap(({ runCommands }) => runCommands);
      for (const question of learning.bank.questions.filter(
        (one) => course.findLessonForQuestion(one) === lesson,
      )) {
        const { runCommand } = (await search.findAnswer(`quiz/${question.id}`))!;
        if (runCommand) runLines.push(runCommand);
      }
      for (const line of new Set(runLines))
        expect
          .soft(() => {
            const { runConfig } = parseSimulateCommandLine(line, { scenarios, commands: core.commands });
            validateAndResolveRunConfig(scenarios.get(runConfig.scenario), runConfig);
          }, line)
          .not.toThrow();
    }
  });
});

describe('answers from a language model', () => {
  const QUESTION = 'how does Kafka differ from SQS?';
  const ANSWER = 'Kafka keeps records, and SQS deletes them.';

  async function askWithModel(modelReply: object, { behavior = 'ollama', question = QUESTION } = {}) {
    const server = await startFakeLlmServer(JSON.stringify(modelReply));
    onTestFinished(server.close);
    const bot = createBot(
      core.commands,
      { ...core.services, model: createFakeLlmClient(server, behavior) },
      log,
    );
    const user = new TestUser(() => ({ bot, store: core.services.store }) as TestApp, 'Marguerite');
    return { shown: await user.runCommand(`/ask ${question}`), requests: server.requests };
  }

  it('stops one member’s 50 questions at their share of a small budget, quotes the lessons instead, and says so once', {
    tags: 'slow',
  }, async () => {
    const server = await startFakeLlmServer(JSON.stringify({ answer: ANSWER, citations: [1] }));
    onTestFinished(server.close);
    const { store } = core.services;
    const config = readConfig({ MODEL_URL: server.url, MODEL_NAME: 'ollama', MODEL_TOKENS_PER_DAY: '20000' });
    const budget = createTokenBudget(store.modelUsage, getLanguageModelSettings(config)!.caps, () => 0);
    const bot = createBot(
      core.commands,
      { ...core.services, model: createFakeLlmClient(server, 'ollama', budget) },
      log,
    );
    const user = new TestUser(() => ({ bot, store }) as TestApp, 'Spender');
    const replies = [];
    for (let i = 0; i < 50; i++) replies.push(await user.runCommand(`/ask ${QUESTION}`));
    expect(replies[0]).toContain('wrote this');
    expect(replies.flatMap((one, i) => (one.includes('usage limit') ? i : []))).toEqual([
      server.requests.length,
    ]);
    expect(replies.at(-1)).toMatch(/partition/);
    expect(replies.at(-1)).not.toContain('language model');
    const other = new TestUser(() => ({ bot, store }) as TestApp, 'Latecomer');
    expect(await other.runCommand(`/ask ${QUESTION}`)).toContain('wrote this');
  });

  it('names the model, cites only supplied passages, and sends nothing about the learner', {
    tags: 'slow',
  }, async () => {
    const { shown, requests } = await askWithModel({ answer: `# **${ANSWER}**`, citations: [1, 1, 99, 0] });
    expect(shown).toMatch(/^Kafka keeps records.*\n.*A language model \(ollama\) wrote this/);
    expect(shown.match(/\[Source: .*?\]/g)).toEqual([expect.stringContaining('Trade-offs')]);
    const [instructions, data] = requests[0]!.messages;
    expect(instructions!.content).not.toContain(QUESTION);
    expect(JSON.parse(data!.content)).toEqual({ question: QUESTION, passages: expect.any(Array) });
    expect(JSON.stringify(requests)).not.toMatch(/Marguerite/i);
  });

  it.each([
    ['times out', ANSWER, [1], 'silent'],
    ['fails', ANSWER, [1], 'broken'],
    ['cites nothing', ANSWER, [], 'ollama'],
    ['invents its citations', ANSWER, [0, 1.5, 99], 'ollama'],
    ['writes nothing', ' ', [1], 'ollama'],
    ['writes a link', 'See https://example.com.', [1], 'ollama'],
    ['writes a domain', 'Sign in at example.com first.', [1], 'ollama'],
    ['writes a mention', 'Hello, <!channel> and @everyone.', [1], 'ollama'],
  ])('quotes the lesson if the model %s', async (_, answer, citations, behavior) => {
    const { shown } = await askWithModel({ answer, citations }, { behavior });
    expect(shown).toMatch(/Kafka is a log[\s\S]*See also/);
  });

  it.each(['best pizza in town', 'what is write skew?'])('does not send "%s"', async (question) => {
    expect((await askWithModel({ answer: ANSWER, citations: [1] }, { question })).requests).toEqual([]);
  });
});

describe('free-text questions', () => {
  it.each([
    ['hi, what is a quorum', /^Quorum\n[\s\S]*Taught in [\s\S]*\[Read the lesson\]/],
    ['dynamodb vs s3 for locks', /lock\.json[\s\S]*See also/],
    ['What is write skew?', /^Write skew\n[\s\S]*Taught in [\s\S]*Transaction isolation levels/],
    ['what does DLQ stand for', /^Dead-letter queue\n/],
    ['define fencing tokens', /^Fencing token\n/],
    ['best pizza in town', /^I couldn’t find an answer.*“pizza”/],
    ['"(*', /^I couldn’t find an answer/],
    ['why '.repeat(1000), /limited to 400 characters/],
    ['hi there', /^Hello! Use/],
    ['ok, thanks a lot!', /^Glad to help/],
    ['qiuz', /Did you mean `quiz`/],
    ['/simulat raft', /Did you mean `simulate`/],
    ['/what is static stability', /control plane/],
  ])('responds appropriately to example %#', async (text, expectedReply) => {
    expect(await createUser('Eve').sendEvent({ kind: 'message', text })).toMatch(expectedReply);
  });

  it.each([
    ['where do I start?', 'plan:setup'],
    ['I have an Amazon interview in 4 weeks, what should I study?', 'plan:setup:28'],
    ['Hi! My onsite is ten days away', 'plan:setup:10'],
    ['my interview is tomorrow', 'plan:setup:1'],
    ['I have a system design interview at AWS in 2 weeks', 'plan:setup:14'],
    ['give me a mock interview', 'mock:solo'],
    ['mock interview on TinyURL, please', 'mock:solo:url-shortener'],
    ['can we do a mock interview about parking lots?', 'mock:solo'],
    ['I’d like to practice behavioral questions', 'mock:behavioral'],
    ['how do I design a URL shortener?', 'mock:section:url-shortener'],
    ['design a messaging product like WhatsApp', 'mock:section:chat'],
    ['quiz me', 'quiz:start'],
    ['quiz me on caching', 'learn:quiz:storage:caching'],
    ['give me a consensus quiz', 'learn:quiz:consensus'],
    ['/ask show me a simulation of resharding', 'type:/simulate kinesis preset=split'],
    ['how do I delete my data?', 'type:/help privacy'],
    ['how do I change my time zone', 'type:/help settings'],
    ['how do points work?', 'type:/leaderboard'],
    ['what does /assess do?', 'type:/help assess'],
    ['how do I use this bot?', 'type:/help'],
    ['how do I open the whiteboard', 'type:/help mock'],
    ['how do I share my drawing in the interview?', 'type:/help mock'],
    ['I want a coding exercise on circuit breakers', 'exercise:open:circuit-breaker'],
  ])('offers an action for "%s"', async (text, action) => {
    // Each case has its own user, because an interview in progress hides its problem's model answer.
    const gus = createUser(`Gus ${now}`);
    await gus.sendEvent({ kind: 'message', text });
    expect(gus.buttons[0]?.action).toBe(action);
    const replyText = await gus.sendEvent({ kind: 'press', action });
    // A button that opens a form sends no reply.
    expect(replyText !== '' || core.bot.getAckMode(gus.lastEvent!).type === 'form').toBe(true);
    expect(gus.reply?.isRejection).toBeUndefined();
  });

  it('runs a simulation that has one plain match at once', async () => {
    const text = '/ask show me a simulation of raft with 3 nodes';
    expect(await createUser('Sim').sendEvent({ kind: 'message', text })).toContain('nodes=3');
  });

  it.each([
    'how do I design a cache key?',
    'how do I estimate storage for 30 days in my interview',
    'how should I structure a system design interview',
    'what is a behavioral interview',
    'where do I start reading a Kinesis shard',
    'should I mock the database in tests',
    'my interview is tomorrow and i still dont get consistent hashing',
    'i have an onsite in 2 weeks, how deep do they go on dynamodb',
  ])('treats "%s" as a question', async (text) => {
    expect(await recognizeRequest(text, core.services)).toBeUndefined();
  });

  it('says how to reach the web app when sign-in links are not set up', async () => {
    const reply = await createUser('Hal', 'slack').runCommand('/ask how do I open the web app?');
    expect(reply).toContain('ask the person who runs Quorum for the web app’s address');
  });

  it('does not run a command with side effects from a command link', async () => {
    const fay = createUser('Fay', 'slack');
    // The first reply ends with the welcome's buttons.
    await fay.runCommand('/help');
    await fay.runCommand('/help settings');
    expect(fay.buttons).toEqual([]);
    await fay.sendEvent({ kind: 'press', action: 'type:/settings public=off' });
    expect((await fay.learner()).hidden).toBeFalsy();
  });
});

describe('answers that could be used to cheat', () => {
  const QUIZ = 'quiz/rag-error-codes';
  const DEEP_DIVE = 'dive/ticket-sales/seat-race';
  const show = (user: TestUser, id: string) => user.sendEvent({ kind: 'press', action: `ask:show:${id}` });
  afterEach(() => void vi.restoreAllMocks());

  it('offers titles when no answer is clear, and opens one with a press', async () => {
    const user = createUser('Unsure');
    const question = 'A support assistant uses vector search but for error E4012 the right page is missing';
    expect(await user.runCommand(`/ask ${question}`)).toContain('I didn’t find a clear answer');
    expect(user.buttons.map(({ action }) => action)).toContain(`ask:show:${QUIZ}`);
    expect(await show(user, QUIZ)).toContain('Run a keyword search');
    expect(await show(user, 'quiz/gone')).toContain('Please ask again');
  });

  it('withholds a question of the learner’s own quiz', async () => {
    const user = createUser('Quizzed');
    await user.sendEvent({ kind: 'press', action: 'quiz:drill:rag-error-codes' });
    expect(await show(user, QUIZ)).toContain('unavailable');
    await user.runCommand(
      '/ask A support assistant uses vector search but for error E4012 the right page is missing',
    );
    expect(user.replyText).not.toContain('support assistant');
  });

  it('withholds an open daily question', async () => {
    vi.spyOn(core.services.store.dailyPosts, 'listOpenQuestions').mockResolvedValue(['rag-error-codes']);
    expect(await show(createUser('Member'), QUIZ)).toContain('unavailable');
  });

  it('quotes only lessons during an exam', async () => {
    vi.spyOn(core.services.store.exams, 'isTakingExam').mockResolvedValue(true);
    const user = createUser('Examinee');
    for (const id of [QUIZ, DEEP_DIVE]) expect(await show(user, id)).toContain('unavailable');
    expect(await show(user, 'caching/trade-offs')).toContain('A cache trades freshness');
  });
});

it.each([
  ['/plan', 'Play a puzzle'],
  ['/learn', 'Model answers,Play a puzzle'],
])(
  'offers a puzzle, a problem and a mock interview after a first %s',
  { tags: 'slow' },
  async (line, first) => {
    const user = createUser(`First ${line}`, 'discord');
    await user.runCommand(line);
    const blocks = [...user.reply!.blocks, ...(user.reply!.privateFollowUp ?? [])];
    const offers = blocks
      .flatMap((block) => (block.kind === 'buttons' ? block.buttons : []))
      .filter(({ action }) => /^(design|mock):/.test(action));
    expect(offers.map(({ label }) => label).join()).toBe(
      `${first},Solve a problem,Interview in a public thread`,
    );
    for (const { action } of offers) {
      await user.sendEvent({ kind: 'press', action });
      expect(user.reply!.isRejection, user.replyText).toBeUndefined();
    }
  },
);

it('starts the estimation lesson’s quiz with a generated drill', async () => {
  const user = createUser('estimator');
  await user.runCommand('/learn estimation');
  expect(await user.press('Quiz me')).toMatch(/About how many/);
});

describe('course endpoints', () => {
  const request = (name: string, endpoint: string, input: unknown) =>
    core.bot.callEndpoint({
      endpoint,
      input,
      id: `call-${now}`,
      user: { platform: 'page', workspaceId: 'page', id: name, name },
      channelRef: { platform: 'page', workspaceId: 'page', channel: 'general' },
    });
  async function call<Name extends keyof CourseApi>(
    name: string,
    endpoint: Name,
    input: CourseApi[Name]['input'],
  ) {
    const result = await request(name, endpoint, input);
    if (!('output' in result)) throw new Error(result.message);
    return result.output as CourseApi[Name]['output'];
  }

  it('builds every lesson into an article with all of its pages, tables and simulations', {
    tags: 'slow',
  }, async () => {
    const { topics } = await call('Ida', 'learn/outline', {});
    const { lessons } = getCurriculum(core.services);
    expect(topics.flatMap((topic) => topic.lessons.map(({ id }) => id))).toEqual(lessons.map(({ id }) => id));
    for (const { id, pages } of lessons) {
      const { sections, runs } = await call('Ida', 'learn/lesson', { id });
      expect(new Set(sections.map((section) => section.id)).size, id).toBe(pages.length);
      const markdown = sections
        .map(({ beforeDiagram, afterDiagram }) => `${beforeDiagram}\n${afterDiagram}`)
        .join('\n');
      expect(JSON.stringify(parseArticleToRichText(markdown)), id).not.toMatch(/```|\|---/);
      expect(
        runs.map(({ command }) => command),
        id,
      ).toEqual(expect.arrayContaining(extractSimulateCommands(markdown)));
    }
  });

  it('gives a recorded chart’s result and setup in its alt text', async () => {
    const { alt } = await call('Lee', 'learn/figure', {
      lessonId: 'caching',
      figureId: 'hot-keys',
      theme: 'light',
    });
    expect(alt).toMatch(/100% busy.* Recorded simulation\. Four cache nodes/);
  });

  it('tells a lesson’s story with the same reasons in chat, in an answer and on the web', {
    tags: 'slow',
  }, async () => {
    const { pages, scenario } = getCurriculum(core.services).get('saga')!;
    const preset = 'orchestrated-compensate';
    const { id } = pages.find(({ diagram }) => diagram?.story?.preset === preset)!;
    const { reason } = scenario!.stories![preset]!.moments[0]!;
    const { moments } = await call('Lee', 'learn/figure', { lessonId: 'saga', figureId: id, theme: 'light' });
    expect(moments).toContain(reason);
    for (const action of [`learn:read:saga:${id}`, askActions.show.id({ answerId: `saga/${id}` })])
      expect(await createUser('Lee').sendEvent({ kind: 'press', action })).toContain(moments);
  });

  it('finds a page by its story’s reasons', async () => {
    const { pages, scenario } = getCurriculum(core.services).get('saga')!;
    const page = pages.find(({ diagram }) => diagram?.story?.preset === 'orchestrated-compensate');
    const { reason } = scenario!.stories!['orchestrated-compensate']!.moments[0]!;
    const search = await getLessonSearch(core.services);
    expect(search.findMostSimilar(reason, (passage) => passage.page === page)?.markdown).toContain(reason);
  });

  it('tells the story of a featured run from a page’s menu in one Discord message', {
    tags: 'slow',
  }, async () => {
    const { scenarios, store } = core.services;
    const bot = createBot(core.commands, { ...core.services, workers: createFakeWorkers(scenarios) }, log);
    const user = new TestUser(() => ({ bot, store }) as TestApp, 'Menu', 'discord');
    const choices = getCurriculum(core.services).lessons.flatMap(({ id, pages }) =>
      pages.flatMap((page) =>
        page.runCommands.flatMap((line, index) =>
          line !== page.diagram?.command &&
          parseSimulateCommandLine(line, { scenarios, commands: core.commands }).hasStory
            ? { lessonId: id, page, index }
            : [],
        ),
      ),
    );
    const longest = choices.sort((a, b) => b.page.markdown.length - a.page.markdown.length).slice(0, 8);
    expect(longest).not.toEqual([]);
    for (const { lessonId, page, index } of longest) {
      const action = learnActions.run.id({ lessonId, pageId: page.id });
      expect(await user.sendEvent({ kind: 'choose', action, values: [String(index)] })).toMatch(/^1\. \*\*/m);
      expect.soft(encodeDiscordReply(user.reply!.blocks, { extras: 'first' }).parts.length, action).toBe(1);
    }
  });

  it('shares reading progress with chat, and only with its owner', async () => {
    const jo = createUser('Jo');
    await jo.runCommand('/learn raft');
    const { readSections } = await call('Jo', 'learn/read', {
      lessonId: 'raft',
      pageId: 'log-replication',
    });
    expect(readSections.raft).toEqual(['raft', 'log-replication']);
    await jo.runCommand('/learn');
    expect(await jo.press('Resume reading')).toMatch(/^Log replication/);
    expect((await call('Kim', 'learn/progress', {})).readSections.raft).toEqual([]);
  });

  it('searches the deep dives as well as the lessons', async () => {
    const question = 'how do I stop two people from booking the same seat?';
    const { results, isClear } = await call('Ida', 'learn/search', { question });
    expect([results[0]?.problemId, isClear]).toEqual(['ticket-sales', true]);
  });

  it.each([
    ['interview-method', 'L7'],
    ['caching', 'Cold start'],
    ['kafka', 'Group commit'],
    ['kafka', 'Rebalancing'],
    ['isolation', 'Consistency'],
    ['lock', 'throttling'],
  ])('gives no definition in %s for its own sense of “%s”', async (id, name) => {
    const { terms } = await call('Ida', 'learn/lesson', { id });
    expect(terms.flatMap(({ names }) => names)).not.toContain(name);
  });

  it('keeps terms out of only lessons that exist', () => {
    const ids = getGlossary(core.services).entries.flatMap(({ notIn }) => notIn);
    expect(ids.filter((id) => !getCurriculum(core.services).get(id))).toEqual([]);
  });

  it.each([
    [3, false],
    [4, true],
  ])('with %i of 5 right in its quiz, counts a lesson as read: %s', async (rightCount, isRead) => {
    const { learning } = core.services;
    const name = `Quiz ${rightCount}`;
    const user = createUser(name);
    await user.runCommand('/learn');
    const learner = await user.learner();
    const ids = learning.bank.questions
      .filter(({ id, kind }) => id.startsWith('raft-') && kind === 'choice')
      .slice(0, 5)
      .map(({ id }) => id);
    let item = await learning.openSession(learner, 'quiz', ids, {}, now);
    while (item) {
      const {
        question,
        displayOrder,
        sessionItem: { session, position },
      } = item;
      const kind = getQuestionKindHandler(question);
      if (kind.selectionMode !== 'one') throw new Error('Expected a single-choice question.');
      const response = displayOrder
        .map((part) => kind.createAnswer([part]))
        .find((answer) => kind.score(question, answer).score === Number(position < rightCount))!;
      await learning.submitAnswer(item, response, {
        learner,
        scope: 'page:page',
        eventKey: `${name} ${position}`,
        now,
      });
      item = await learning.presentItem(session.id, position + 1, now);
    }
    expect((await user.runCommand('/learn consensus')).includes('✓ read')).toBe(isRead);
  });

  it('leads through a unit’s sections across lessons, skips those that were read, and ends with Continue', async () => {
    const una = createUser('Una');
    const open = () =>
      una.sendEvent({ kind: 'press', action: learnActions.unit.id({ unitId: 'estimation-and-caching' }) });
    await call('Una', 'learn/read', { lessonId: 'interview-method', pageId: 'requirements' });
    expect(await open()).toMatch(/^The agenda[\s\S]*section 1 of/);
    expect(await una.press('Next ▶')).toContain('section 3 of');
    const { readSections } = await call('Una', 'learn/unit', { id: 'estimation-and-caching' });
    expect(readSections).toEqual([
      'interview-method#the-agenda',
      'interview-method#requirements',
      'estimation#traffic-from-users-to-peak-load',
    ]);
    for (const section of listUnits()[0]!.sections)
      if (section.lessonId !== 'unique-ids') await call('Una', 'learn/read', section);
    expect(await open()).toMatch(/^Trade-offs/);
    expect(una.buttons.filter(({ style }) => style === 'primary')).toEqual([createContinueButton()]);
  });

  it.each(['daily', 'plan'])('doesn’t count a unit’s questions as its reading in the mode %s', (mode) => {
    for (const { questions } of listUnits()) {
      const answers = questions.map(({ id }) => ({
        question: id,
        topic: '',
        mode,
        session: 1,
        day: '',
        at: 1,
        score: 1,
      }));
      expect(listReadPages([], answers, core.services)).toEqual([]);
    }
  });

  it.each([
    ['learn/unit', { id: 'no-such-unit' }],
    ['learn/lesson', { id: '../README' }],
    ['learn/read', { lessonId: 'raft', pageId: 'no-such-page' }],
    ['learn/figure', { lessonId: 'raft', figureId: 'sources', theme: 'light' }],
    ['learn/search', { question: 'why '.repeat(101) }],
  ])('rejects bad input to %s', async (endpoint, input) => {
    expect(await request('Ida', endpoint, input)).toMatchObject({ failure: 'invalid' });
  });
});
