import { validateAndResolveRunConfig } from '@quorum/sim';
import { afterAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { encodeDiscordReply } from '../../../../adapters/discord/encode.ts';
import { getDiscordMessageText } from '../../../../adapters/discord/message.ts';
import { parseArticleToRichText } from '../../../../adapters/web/rich-text.ts';
import { createContinueButton } from '../../../../src/bot/links.ts';
import { extractSimulateCommands } from '../../../../src/content/lessons/pages.ts';
import { createQuestionBank } from '../../../../src/content/questions/bank.ts';
import { NO_QUESTION_GENERATORS } from '../../../../src/content/questions/generated.ts';
import { listUnits } from '../../../../src/content/syllabus.ts';
import { askActions, learnActions } from '../../../../src/features/course/actions.ts';
import type { CourseApi } from '../../../../src/features/course/api.ts';
import { listReadPages } from '../../../../src/features/course/index.ts';
import {
  getCurriculum,
  getGlossary,
  getLessonSearch,
} from '../../../../src/features/course/rules/curriculum.ts';
import { recognizeRequest } from '../../../../src/features/course/rules/requests.ts';
import { parseSimulateCommandLine } from '../../../../src/features/course/views/embedded-run.ts';
import { createTokenBudget } from '../../../../src/infra/llm/token-budget.ts';
import { startWorkers } from '../../../../src/infra/start-workers.ts';
import { getLanguageModelSettings, readConfig } from '../../../../src/lib/config.ts';
import { allCommands, fullBank, type Member, TestGroup } from '../../../support/group/index.ts';
import { answerQuestion, linkAccounts, play } from '../../../support/group/steps.ts';
import { createFakeLlmClient, startFakeLlmServer } from '../../../support/models/llm-server.ts';
import { sampleSweep } from '../../../support/runner/sweep.ts';

const realWorkers = startWorkers();
afterAll(() => realWorkers.close());

let group: TestGroup;
let ana: Member;
beforeEach(async () => {
  group = await TestGroup.open({ platform: 'page', startsAt: '2027-01-04T12:00Z', publicUrl: undefined });
  ana = group.join('Ana');
});

describe('course commands', () => {
  it('leads with Continue and the units’ cards, and offers an interview date', async () => {
    ana = ana.openDirectMessages();
    expect(await ana.forgePress('learn:place')).toContain('has expired');
    await ana.run('/learn');
    expect(ana.buttons[0]).toEqual(createContinueButton());
    expect(await ana.choose('Open a unit', 'sagas')).toContain('Sagas and the outbox');
    await ana.run('/learn');
    await ana.fill('Set up study plan', { interview: '2027-01-14', remind: '08:30' });
    expect(await ana.run('/settings')).toContain('Daily reminder: **08:30');
    expect(await ana.run('/learn')).toContain('10 days until your interview');
  });

  it('keeps the reading position across a restart and account linking, ends a lesson with Continue and erases on request', {
    tags: 'slow',
  }, async () => {
    const group = await TestGroup.open({ isOnDisk: true });
    const [ben, benOnDiscord] = [group.join('Ben', {}, { platform: 'page' }), group.join('Ben')];
    await benOnDiscord.run('/learn raft');
    await play(ben, '/learn Raft', 'Next ▶');
    await group.restart();
    await linkAccounts(benOnDiscord, ben);
    await benOnDiscord.run('/learn');
    expect(await benOnDiscord.press('Resume reading')).toContain('Leader election');
    while (benOnDiscord.replyText.includes('[Next ▶]')) await benOnDiscord.press('Next ▶');
    expect(benOnDiscord.buttons).toContainEqual(createContinueButton());
    expect(await benOnDiscord.run('/learn consensus')).toMatch(/1 of \d lessons read/);
    await benOnDiscord.run('/privacy export');
    expect(benOnDiscord.readFile('.json')).toContain('leader-election');
    const id = await ben.getLearnerId();
    await group.store.learners.erase(id);
    expect(await group.store.pageViews.listByLearner(id)).toEqual([]);
  });

  it('navigates from the catalog to a run, its lesson, related lessons and the exercise', {
    tags: 'slow',
  }, async () => {
    await ana.run('/simulate');
    await ana.choose('Choose a scenario', 'raft');
    await ana.press('Details');
    await ana.choose('All presets', 'figure-8');
    await ana.press('Details');
    expect(await ana.press('Lesson')).toMatch(/^Entries from earlier terms/);
    expect(ana.findControl('Exercise').action).toBe('exercise:open:leader-election');
    expect(await ana.press('Related')).toMatch(/Read next:.*DynamoDB/);
    await ana.choose('Open a related lesson', 'dynamodb');
    expect(await ana.press('Related')).toMatch(/Mentioned in:.*Raft/);
    expect(await ana.forgePress('learn:open:saga:0')).toMatch(/^Saga/);
    await expect(ana.run('/learn concensus')).rejects.toThrow('[Consensus: overview]');
    expect(await ana.run('/learn fencing tokens')).toMatch(/^Fencing/);
  });

  it('fits every page into one Discord message with its diagram, and refers only to runs that exist', {
    tags: 'slow',
  }, async () => {
    const { scenarios, learning } = group.services;
    // Every diagram is simulated, because its caption counts toward the limit. Its pixels don't, and they are slow to draw.
    const pagesPerDrawnDiagram = 7;
    const withPixels = (await TestGroup.open({ workers: realWorkers })).join('Dev');
    const withoutPixels = group.join('Dev', {}, { platform: 'discord' });
    let pageCount = 0;
    const search = await getLessonSearch(group.services);
    const course = getCurriculum(group.services);
    for (const lesson of sampleSweep(course.lessons, 8)) {
      for (const { id } of lesson.pages) {
        const dev = pageCount++ % pagesPerDrawnDiagram === 0 ? withPixels : withoutPixels;
        expect(await dev.forgePress(`learn:read:${lesson.id}:${id}`)).toContain('[Related]');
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
        (one) => !one.outcomes && course.findLessonForQuestion(one) === lesson,
      )) {
        const { runCommand } = (await search.findAnswer(`quiz/${question.id}`))!;
        if (runCommand) runLines.push(runCommand);
      }
      for (const line of new Set(runLines))
        expect
          .soft(() => {
            const { runConfig } = parseSimulateCommandLine(line, { scenarios, commands: allCommands });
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
    Object.assign(group.services, { model: createFakeLlmClient(server, behavior) });
    return { shown: await group.join('Marguerite').run(`/ask ${question}`), requests: server.requests };
  }

  it('stops one member’s 50 questions at their share of a small budget, quotes the lessons instead, and says so once', {
    tags: 'slow',
  }, async () => {
    const server = await startFakeLlmServer(JSON.stringify({ answer: ANSWER, citations: [1] }));
    onTestFinished(server.close);
    const config = readConfig({ MODEL_URL: server.url, MODEL_NAME: 'ollama', MODEL_TOKENS_PER_DAY: '20000' });
    const budget = createTokenBudget(group.store.modelUsage, getLanguageModelSettings(config)!.caps, () => 0);
    Object.assign(group.services, { model: createFakeLlmClient(server, 'ollama', budget) });
    const replies = [];
    for (let i = 0; i < 50; i++) replies.push(await ana.run(`/ask ${QUESTION}`));
    expect(replies[0]).toContain('wrote this');
    expect(replies.flatMap((one, i) => (one.includes('usage limit') ? i : []))).toEqual([
      server.requests.length,
    ]);
    expect(replies.at(-1)).toMatch(/partition/);
    expect(replies.at(-1)).not.toContain('language model');
    expect(await group.join('Latecomer').run(`/ask ${QUESTION}`)).toContain('wrote this');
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
    ['/ask best pizza in town', /^I couldn’t find an answer.*“pizza”/],
    ['"(*', /^I’m not sure/],
    ['why '.repeat(1000), /limited to 400 characters/],
    ['hi there', /^Hello!.*\n\[How it works\]/],
    ['ok, thanks a lot!', /^Glad to help/],
    ['finally understand sharding, thank you', /^Glad to help/],
    ['thanks! what is write skew?', /^Write skew\n/],
    ['how do I open the whiteboard', /\*\*Interview\*\* page/],
    ['how do I share my drawing in the interview?', /whiteboard/],
    ['qiuz', /Did you mean `quiz`/],
    ['/simulat raft', /Did you mean `simulate`/],
    ['/what is static stability', /control plane/],
  ])('responds appropriately to example %#', async (text, expectedReply) => {
    // Some of these replies are refusals.
    expect(await ana.mentionBot(text).catch((error) => error.message)).toMatch(expectedReply);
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
    ['how do I use this bot?', 'run:/daily now'],
    ['I want a coding exercise on circuit breakers', 'exercise:open:circuit-breaker'],
  ])('offers an action for "%s"', async (text, action) => {
    await ana.mentionBot(text);
    expect(ana.buttons[0]?.action).toBe(action);
    expect(await ana.press(ana.buttons[0]!.label)).not.toBe('');
  });

  it('runs a simulation that has one plain match at once', async () => {
    const text = '/ask show me a simulation of raft with 3 nodes';
    expect(await ana.mentionBot(text)).toContain('nodes=3');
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
    expect(await recognizeRequest(text, group.services)).toBeUndefined();
  });

  it('does not run a command with side effects from a command link', async () => {
    const fay = group.join('Fay', {}, { platform: 'slack' });
    // The first reply ends with the welcome's buttons.
    await fay.run('/help');
    await fay.run('/help settings');
    expect(fay.buttons).toEqual([]);
    await fay.forgePress('type:/settings public=off');
    expect((await fay.loadLearner()).hidden).toBeFalsy();
  });
});

describe('answers that could be used to cheat', () => {
  const QUIZ = 'quiz/rag-error-codes';
  const DEEP_DIVE = 'dive/ticket-sales/seat-race';
  const QUESTION = 'A support assistant uses vector search but for error E4012 the right page is missing';
  const show = (id: string) => ana.forgePress(`ask:show:${id}`);

  it('offers titles when no answer is clear, and opens one with a press', async () => {
    expect(await ana.run(`/ask ${QUESTION}`)).toContain('I didn’t find a clear answer');
    expect(ana.buttons.map(({ action }) => action)).toContain(`ask:show:${QUIZ}`);
    expect(await show(QUIZ)).toContain('Run a keyword search');
    expect(await show('quiz/gone')).toContain('Please ask again');
  });

  it('withholds a question of the learner’s own quiz', async () => {
    await ana.forgePress('quiz:drill:rag-error-codes');
    expect(await show(QUIZ)).toContain('unavailable');
    expect(await ana.run(`/ask ${QUESTION}`)).not.toContain('support assistant');
  });

  it('withholds an open daily question', async () => {
    vi.spyOn(group.store.dailyPosts, 'listOpenQuestions').mockResolvedValue(['rag-error-codes']);
    expect(await show(QUIZ)).toContain('unavailable');
  });

  it('quotes only lessons during an exam', async () => {
    vi.spyOn(group.store.exams, 'isTakingExam').mockResolvedValue(true);
    for (const id of [QUIZ, DEEP_DIVE]) expect(await show(id)).toContain('unavailable');
    expect(await show('caching/trade-offs')).toContain('A cache trades freshness');
  });
});

it('starts the estimation lesson’s quiz with a generated drill', async () => {
  expect(await play(ana, '/learn estimation', 'Quiz me')).toMatch(/About how many/);
});

describe('course endpoints', () => {
  const call = <Name extends keyof CourseApi>(
    endpoint: Name,
    input: CourseApi[Name]['input'],
    member = ana,
  ) => member.callEndpoint<CourseApi[Name]['output']>(endpoint, input);

  it('builds every lesson into an article with all of its pages, tables and simulations', {
    tags: 'slow',
  }, async () => {
    const { topics } = await call('learn/outline', {});
    const { lessons } = getCurriculum(group.services);
    expect(topics.flatMap((topic) => topic.lessons.map(({ id }) => id))).toEqual(lessons.map(({ id }) => id));
    for (const { id, pages } of lessons) {
      const { sections, runs } = await call('learn/lesson', { id });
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
    const { alt } = await call('learn/figure', {
      lessonId: 'caching',
      figureId: 'hot-keys',
      theme: 'light',
    });
    expect(alt).toMatch(/100% busy.* Recorded simulation\. Four cache nodes/);
  });

  it('tells a lesson’s story with the same reasons in chat, in an answer and on the web', {
    tags: 'slow',
  }, async () => {
    const { pages, scenario } = getCurriculum(group.services).get('saga')!;
    const preset = 'orchestrated-compensate';
    const { id } = pages.find(({ diagram }) => diagram?.story?.preset === preset)!;
    const { reason } = scenario!.stories![preset]!.moments[0]!;
    const { moments } = await call('learn/figure', { lessonId: 'saga', figureId: id, theme: 'light' });
    expect(moments).toContain(reason);
    for (const action of [`learn:read:saga:${id}`, askActions.show.id({ answerId: `saga/${id}` })])
      expect(await ana.forgePress(action)).toContain(moments);
  });

  it('finds a page by its story’s reasons', async () => {
    const { pages, scenario } = getCurriculum(group.services).get('saga')!;
    const page = pages.find(({ diagram }) => diagram?.story?.preset === 'orchestrated-compensate');
    const { reason } = scenario!.stories!['orchestrated-compensate']!.moments[0]!;
    const search = await getLessonSearch(group.services);
    expect(search.findMostSimilar(reason, (passage) => passage.page === page)?.markdown).toContain(reason);
  });

  it('tells the story of a featured run from a page’s menu in one Discord message', {
    tags: 'slow',
  }, async () => {
    const { scenarios } = group.services;
    const user = group.join('Ben', {}, { platform: 'discord' });
    const choices = getCurriculum(group.services).lessons.flatMap(({ id, pages }) =>
      pages.flatMap((page) =>
        page.runCommands.flatMap((line, index) =>
          line !== page.diagram?.command &&
          parseSimulateCommandLine(line, { scenarios, commands: allCommands }).hasStory
            ? { lessonId: id, page, index }
            : [],
        ),
      ),
    );
    const longest = choices.sort((a, b) => b.page.markdown.length - a.page.markdown.length).slice(0, 8);
    expect(longest).not.toEqual([]);
    for (const { lessonId, page, index } of longest) {
      const action = learnActions.run.id({ lessonId, pageId: page.id });
      await user.forge({ kind: 'choose', action, values: [String(index)] });
      expect(user.replyText).toMatch(/^1\. \*\*/m);
      expect.soft(encodeDiscordReply(user.reply!.blocks, { extras: 'first' }).parts.length, action).toBe(1);
    }
  });

  it('shares reading progress with chat, and only with its owner', async () => {
    await ana.run('/learn raft');
    const { readSections } = await call('learn/read', {
      lessonId: 'raft',
      pageId: 'log-replication',
    });
    expect(readSections.raft).toEqual(['raft', 'log-replication']);
    await ana.run('/learn');
    expect(await ana.press('Resume reading')).toMatch(/^Log replication/);
    expect((await call('learn/progress', {}, group.join('Kim'))).readSections.raft).toEqual([]);
  });

  it('searches the deep dives as well as the lessons', async () => {
    const question = 'how do I stop two people from booking the same seat?';
    const { results, isClear } = await call('learn/search', { question });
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
    const { terms } = await call('learn/lesson', { id });
    expect(terms.flatMap(({ names }) => names)).not.toContain(name);
  });

  it('keeps terms out of only lessons that exist', () => {
    const ids = getGlossary(group.services).entries.flatMap(({ notIn }) => notIn);
    expect(ids.filter((id) => !getCurriculum(group.services).get(id))).toEqual([]);
  });

  it.each([
    [3, false],
    [4, true],
  ])('with %i of 5 right in its quiz, counts a lesson as read: %s', async (rightCount, isRead) => {
    const questions = fullBank.questions.filter(
      ({ id, kind }) => id.startsWith('raft-') && kind === 'choice',
    );
    await group.restart({
      bank: createQuestionBank(questions.slice(0, 5)),
      generators: NO_QUESTION_GENERATORS,
    });
    await ana.run('/quiz');
    for (let i = 0; i < 5; i++) {
      if (i > 0) await ana.press('Next');
      await answerQuestion(ana, i < rightCount);
    }
    await group.restart({ bank: fullBank });
    expect((await ana.run('/learn consensus')).includes('✓ read')).toBe(isRead);
  });

  it('leads through a unit’s sections across lessons, skips those that were read, and ends with Continue', async () => {
    const open = () => ana.forgePress(learnActions.unit.id({ unitId: 'estimation-and-caching' }));
    await call('learn/read', { lessonId: 'interview-method', pageId: 'requirements' });
    expect(await open()).toMatch(/^The agenda[\s\S]*section 1 of/);
    expect(await ana.press('Next ▶')).toContain('section 3 of');
    const { readSections } = await call('learn/unit', { id: 'estimation-and-caching' });
    expect(readSections).toEqual([
      'interview-method#the-agenda',
      'interview-method#requirements',
      'estimation#traffic-from-users-to-peak-load',
    ]);
    for (const section of listUnits()[0]!.sections)
      if (section.lessonId !== 'unique-ids') await call('learn/read', section);
    expect(await open()).toMatch(/^Trade-offs/);
    expect(ana.buttons.filter(({ style }) => style === 'primary')).toEqual([createContinueButton()]);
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
      expect(listReadPages([], answers, group.services)).toEqual([]);
    }
  });

  it.each([
    ['learn/unit', { id: 'no-such-unit' }],
    ['learn/lesson', { id: '../README' }],
    ['learn/read', { lessonId: 'raft', pageId: 'no-such-page' }],
    ['learn/figure', { lessonId: 'raft', figureId: 'sources', theme: 'light' }],
    ['learn/search', { question: 'why '.repeat(101) }],
  ])('rejects bad input to %s', async (endpoint, input) => {
    expect(await group.bot.callEndpoint({ ...ana.createEvent({}), endpoint, input })).toMatchObject({
      failure: 'invalid',
    });
  });
});
