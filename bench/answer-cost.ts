/** Compares what it costs to record a quiz answer in an SQLite file. It runs both checkouts' code in this process. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { getElementOrThrow, MINUTE_MS, requireDefined } from '@quorum/util';
import { range } from 'es-toolkit';
import type { ChatEvent, ChatUser } from '../src/chat/index.ts';
import { type BenchmarkResult, computeUpperMedian } from '../tests/support/runner/benchmark-result.ts';
import { PROJECT_ROOT } from '../tools/checkout.ts';
import { expectAtMost, SAME_RATIO } from './footprint.ts';

const MEMBERS: ChatUser[] = range(50).map((i) => ({
  platform: 'discord',
  workspaceId: 'T1',
  id: `${i}`,
  name: `Member ${i}`,
}));
const HISTORY_ANSWERS_PER_MEMBER = 40;
/** The first rounds only warm up the code. */
const ROUNDS = { warmUp: 4, measured: 40 };
/** A reply of this size spills into overflow pages, which have to be overwritten when its inbox row is deleted. */
const STORED_REPLY = 'x'.repeat(6000);

/** Returns a function that has each member answer once, with the writes that a chat request makes around it. */
async function openCheckout(root: string, cleanups: (() => unknown)[]) {
  const load = (path: string) => import(pathToFileURL(join(root, path)).href);
  const { openStore }: typeof import('../src/app/store/index.ts') = await load('src/app/store/index.ts');
  const { createLearningService }: typeof import('../src/features/practice/index.ts') = await load(
    'src/features/practice/index.ts',
  );
  const { createQuestionBank }: typeof import('../src/content/questions/bank.ts') = await load(
    'src/content/questions/bank.ts',
  );
  const { seedAnswerHistory, choiceQuestions }: typeof import('../tests/load/seed-history.ts') = await load(
    'tests/load/seed-history.ts',
  );
  const folder = mkdtempSync(join(tmpdir(), 'quorum-answer-cost-'));
  cleanups.push(() => rmSync(folder, { recursive: true, force: true }));
  const url = `file:${join(folder, 'quorum.db')}`;
  await seedAnswerHistory(url, MEMBERS, HISTORY_ANSWERS_PER_MEMBER, 10);
  const store = await openStore(url);
  cleanups.push(store.close);
  const learning = createLearningService({ store, bank: createQuestionBank(choiceQuestions) });

  return async (round: number) => {
    const now = Date.now() + round * MINUTE_MS;
    const [cpuBefore, startedAt] = [process.cpuUsage(), performance.now()];
    for (const user of MEMBERS) {
      const key = `${round} ${user.id}`;
      const event = {
        kind: 'press',
        id: key,
        action: 'quiz:answer',
        user,
        channelRef: { ...user, channel: 'general' },
      } as ChatEvent;
      await store.deliveries.saveAndClaim({
        key,
        conversation: user.id,
        owner: 'bench',
        event,
        replyContext: {},
        at: now,
      });
      const learner = await store.learners.getOrCreate(user, now);
      const { id } = getElementOrThrow(choiceQuestions, round % choiceQuestions.length);
      const item = requireDefined(await learning.startDrill(learner, [id], now), 'a question');
      await learning.submitAnswer(
        item,
        { kind: 'choice', option: 0 },
        { learner, scope: 'discord:T1', eventKey: key, now },
      );
      await store.deliveries.markHandled(key, now, STORED_REPLY);
      await store.deliveries.removeAnswered(key, 'bench');
    }
    const { user, system } = process.cpuUsage(cpuBefore);
    return { 'CPU time': (user + system) / 1000, 'elapsed time': performance.now() - startedAt };
  };
}

/** The two sides take turns going first, and each figure is the median of the rounds' ratios. */
export async function compareAnswerCost(baselineRoot: string): Promise<BenchmarkResult[]> {
  const cleanups: (() => unknown)[] = [];
  try {
    const measureBaseline = await openCheckout(resolve(baselineRoot), cleanups);
    const measureOwn = await openCheckout(PROJECT_ROOT, cleanups);
    const pairs: Record<'baseline' | 'own', Awaited<ReturnType<typeof measureOwn>>>[] = [];
    for (const round of range(ROUNDS.warmUp + ROUNDS.measured))
      pairs.push(
        round % 2 === 0
          ? { baseline: await measureBaseline(round), own: await measureOwn(round) }
          : { own: await measureOwn(round), baseline: await measureBaseline(round) },
      );
    const measured = pairs.slice(ROUNDS.warmUp);
    return (['CPU time', 'elapsed time'] as const).map((kind) => {
      const formatMs = (side: 'baseline' | 'own') =>
        (computeUpperMedian(measured.map((pair) => pair[side][kind])) / MEMBERS.length).toFixed(2);
      const ratio = computeUpperMedian(measured.map(({ baseline, own }) => own[kind] / baseline[kind]));
      return expectAtMost(
        `${kind} of an answer: ${formatMs('own')} ms against ${formatMs('baseline')}`,
        ratio,
        'x',
        SAME_RATIO,
      );
    });
  } finally {
    for (const cleanUp of cleanups.reverse()) await cleanUp();
  }
}
