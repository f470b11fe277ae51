import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { UsageError } from '../../../../src/cli/command-line.ts';
import {
  getCurriculum,
  getGlossary,
  getLessonSearch,
} from '../../../../src/features/course/rules/curriculum.ts';
import { loadListedQuestions } from '../../../../src/features/course/rules/search/answers.ts';
import { createLessonSearch } from '../../../../src/features/course/rules/search/lesson-search.ts';
import type { EmbeddingModel } from '../../../../src/infra/embeddings/index.ts';
import { loadCourseContent, measureAskAccuracy, readAskCases } from '../../../../tools/eval/ask.ts';
import {
  getRealModel,
  isModelUnavailable,
  MODEL_REQUIRED_MESSAGE,
} from '../../../support/models/embedding-model.ts';
import { readSearchQueries } from '../../../support/models/search-queries.ts';

const content = await loadCourseContent();
const search = await getLessonSearch(content);

describe('lesson search', () => {
  it('finds the right lesson for the queries that it was tuned on', { tags: 'slow' }, async () => {
    const { top1, answerable } = await measureAskAccuracy(content, readSearchQueries('open'));
    expect(top1 / answerable).toBeGreaterThanOrEqual(0.85);
  });

  it.each([
    ['a user saves his address and then reads the previous one from a replica', /^(consistency|rds)$/],
    ['two proposers keep outbidding each other forever', /^paxos$/],
    ['fencing tokn purpose', /^lock$/],
    ['is redlock ok for a cron job', /^lock$/],
    ['write skew example pls', /^isolation$/],
    ['how do i explain paxos in 2 min on a whiteboard', /^paxos$/],
    ['how do i explain paxos on a whiteboard', /^paxos$/],
  ])('is not defeated by the unfamiliar words in "%s"', async (question, lessonId) => {
    expect((await search.ask(question)).answers[0]?.lesson?.id).toMatch(lessonId);
  });

  it.each([
    ['how does sharding work?', 'sharding'],
    ['SQL vs NoSQL, when do I use which?', 'data-modeling'],
    ['how does a load balancer work?', 'load-balancing'],
    ['token bucket vs leaky bucket', 'rate-limiting'],
    ['what are the Amazon leadership principles?', 'leadership-principles'],
    ['what is a bloom filter?', 'probabilistic-data-structures'],
    ['websockets vs long polling', 'real-time-delivery'],
    ['can etcd end up with split brain', 'raft', 'consensus-overview'],
  ])('answers the newcomer’s question "%s"', async (question, ...expected) => {
    const { results } = await measureAskAccuracy(content, [{ id: '', question, expected }]);
    expect(expected).toContain(results[0]?.offered[0]);
  });

  it('shows the right lesson and declines off-topic questions in the model-written set', {
    tags: 'slow',
  }, async () => {
    const cases = readAskCases('tests/fixtures/search-queries/model-written.tsv');
    const { shown, answerable, declined, offTopic } = await measureAskAccuracy(content, cases);
    expect(shown / answerable).toBeGreaterThanOrEqual(0.92);
    expect(declined / offTopic).toBeGreaterThanOrEqual(0.8);
  });

  it('answers nearly every on-topic question in the tuning sets, including chatty ones', {
    tags: 'large',
  }, async () => {
    const cases = ['chatty', 'model-written'].flatMap((name) =>
      readAskCases(`tests/fixtures/search-queries/${name}.tsv`),
    );
    const { unanswered, answerable, declined, offTopic } = await measureAskAccuracy(content, [
      ...cases,
      ...readSearchQueries('open'),
    ]);
    expect(unanswered / answerable).toBeLessThan(0.03);
    expect(declined / offTopic).toBeGreaterThanOrEqual(0.75);
  });

  it.each([
    'cheap ferry to paxos in june',
    'explain photosynthesis on a whiteboard',
    'inner join returns duplicate rows',
  ])('declines "%s"', async (question) => {
    expect((await search.ask(question)).answers).toEqual([]);
  });

  it.each([
    ['should I update the cache or the database first?', 'caching/invalidation'],
    ['if R + W > N, do I get strong consistency?', 'quorum/why-quorums-aren-t-linearizable'],
    ['does a bigger queue help when the service is overloaded?', 'bulkhead/why-a-long-queue-doesn-t-help'],
    ['how do services find each other?', 'service-discovery/service-registries'],
    ['how do I stop two people from booking the same seat?', 'dive/ticket-sales/seat-race'],
  ])('answers "%s" with %s', async (question, id) => {
    const { answers, isClear } = await search.ask(question, { isEligible: () => true });
    expect([answers[0]?.id, isClear]).toEqual([id, true]);
  });

  it('lists questions only for sections and deep dives that exist', async () => {
    for (const id of loadListedQuestions().keys()) expect.soft(await search.findAnswer(id), id).toBeDefined();
  });

  it('quotes a quiz question with its right answer, and without wrong options or traps', async () => {
    const choice = await search.findAnswer('quiz/rag-error-codes');
    expect(choice?.markdown).toMatch(/E4012[\s\S]*Run a keyword search[\s\S]*Hybrid search/);
    expect(choice?.markdown).not.toContain('larger cross-encoder');
    const written = await search.findAnswer('quiz/raft-leader-read-stale');
    expect(written?.markdown).toContain('Use ReadIndex');
    expect(written?.markdown).not.toContain('There is only one leader');
  });

  it.each(['how does Kafka differ from SQS?', 'How is Kafka different from SQS?', 'sqs vs kafka'])(
    'compares a log with a queue for "%s"',
    async (question) => {
      expect((await search.ask(question)).answers[0]?.markdown).toMatch(/is a log.*is a queue/);
    },
  );

  it('falls back to keywords if the model does not answer', async () => {
    const result = await search.ask('why are election timeouts randomized', {
      model: { name: 'down', embed: async () => undefined },
    });
    expect([result.method, result.answers[0]?.lesson?.id]).toEqual(['keywords', 'raft']);
  });

  it('searches a sample of the lessons by meaning, given the model', async ({ skip }) => {
    skip(isModelUnavailable, MODEL_REQUIRED_MESSAGE);
    const realModel = await getRealModel();
    // Without the name of the corpus, the sample doesn't replace the saved vectors of the whole course.
    const model: EmbeddingModel = { name: realModel.name, embed: (texts) => realModel.embed(texts) };
    const course = getCurriculum(content);
    const lessons = course.lessons.filter(({ id }) => id === 'bulkhead' || id === 'saga');
    const sample = await createLessonSearch(
      { ...course, lessons },
      content.learning.bank,
      getGlossary(content),
    );
    const question = 'undo the earlier steps when a payment fails';
    // A call that times out on a busy machine keeps the vectors that it finished, and the next one continues.
    await expect
      .poll(
        async () => {
          await sample.prepare(model);
          return sample.ask(question, { model });
        },
        { timeout: 300_000 },
      )
      .toMatchObject({ method: 'meaning and keywords' });
    const { answers } = await sample.ask(question, { model });
    expect(answers[0]?.lesson?.id).toBe('saga');
    expect((await sample.ask('my printer is offline', { model })).answers).toEqual([]);
  });

  it('declines off-topic questions that share words with a lesson, given the model', {
    tags: 'large',
  }, async ({ skip }) => {
    skip(isModelUnavailable, MODEL_REQUIRED_MESSAGE);
    const offTopic = ['where do I start?', 'regex for an email address', 'my printer is offline'];
    const cases = [
      ...readSearchQueries('open'),
      ...offTopic.map((question) => ({ id: '', question, expected: [] })),
    ];
    const accuracy = await measureAskAccuracy(content, cases, await getRealModel());
    expect(accuracy.declined).toBe(accuracy.offTopic);
    expect(accuracy.top1 / accuracy.answerable).toBeGreaterThanOrEqual(0.85);
  });

  it('quotes only a clear answer, given the model', { tags: 'large' }, async ({ skip }) => {
    skip(isModelUnavailable, MODEL_REQUIRED_MESSAGE);
    const model = await getRealModel();
    await search.prepare(model);
    expect((await search.ask('how do i clear the npm cache', { model })).answers).toEqual([]);
    expect((await search.ask('locked myself out of my apartment', { model })).isClear).toBe(false);
    expect((await search.ask('how does raft elect a leader', { model })).isClear).toBe(true);
  });
});

describe('evaluation files', () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-ask-'));
  afterAll(() => rmSync(folder, { recursive: true }));
  const parse = (source: string) => {
    writeFileSync(join(folder, 'cases.tsv'), source);
    return readAskCases(join(folder, 'cases.tsv'));
  };

  it('reads a file that a spreadsheet exported', () => {
    expect(
      parse('\ufeffid\tquestion\texpect\r\na\twhy?\traft|topic:consensus\r\n\r\nb\tpizza\tnone\r\n'),
    ).toEqual([
      { id: 'a', question: 'why?', expected: ['raft', 'consensus-overview'] },
      { id: 'b', question: 'pizza', expected: [] },
    ]);
  });

  it.each(['', 'id\tquestion\texpect\n', 'a,why?,raft', 'a\twhy?\t', 'a\t\traft'])('rejects %j', (source) => {
    expect(() => parse(source)).toThrow(UsageError);
  });
});
