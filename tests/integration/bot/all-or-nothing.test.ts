/**
 * Nothing replays a request from the web app's views or from an assistant. Each action here therefore meets a disk that
 * fills up at its first write, then at its second, and so on. It must leave all of its effects or none.
 */
import { isDeepStrictEqual } from 'node:util';
import SqliteClient from 'better-sqlite3';
import { omit } from 'es-toolkit';
import { afterAll, describe, expect, it } from 'vitest';
import { readPuzzle } from '../../../src/content/puzzles.ts';
import { publishedSolutionJob } from '../../../src/features/exercises/jobs.ts';
import { loadExercise } from '../../../src/grader/index.ts';
import { isInSharedTransaction } from '../../../src/infra/db/sql/shared-transaction.ts';
import type { WorkerPool } from '../../../src/infra/workers/pool.ts';
import { createUnpublishedSolution } from '../../support/grader/grading.ts';
import { type Member, openSampleGroup } from '../../support/group/index.ts';
import { earnPoints, loadOwnInterview, skipToTopic } from '../../support/group/steps.ts';
import { createUnlistedDesign, LOST_CHARGE_DESIGN } from '../../support/judge/judged-designs.ts';
import { LOCKER_PROBLEM, RIGHT_LOCKER_DESIGN } from '../../support/judge/own-problems.ts';

const disk = { writesLeft: Number.POSITIVE_INFINITY };
const statementPrototype = Object.getPrototypeOf(new SqliteClient(':memory:').prepare('select 1'));
for (const method of ['run', 'all']) {
  const original = statementPrototype[method];
  statementPrototype[method] = function (this: SqliteClient.Statement, ...args: unknown[]) {
    const isWrite = this.source === 'commit' || !(this.readonly || this.source.startsWith('begin'));
    if (isWrite && disk.writesLeft-- <= 0)
      throw new SqliteClient.SqliteError('database or disk is full', 'SQLITE_FULL');
    return original.apply(this, args);
  };
  afterAll(() => {
    statementPrototype[method] = original;
  });
}

/** Prepares a learner, and returns the action to interrupt. */
type Flow = (ana: Member) => Promise<() => Promise<unknown>>;

const PAYMENTS = { problem: 'payments', followUp: 0 };
const DESIGN = createUnlistedDesign(4);
const FIRST_ITEM = { sessionId: 1, position: 0 };

const saveProblem = (ana: Member) =>
  ana.callEndpoint<{ id: string }>('design/save-problem', { text: LOCKER_PROBLEM });

const finishPuzzle: Flow = async (ana) => {
  const { id, answer } = readPuzzle('shelter-adoption');
  const act = (revision: number, kind: string, index: number) =>
    ana.callEndpoint('design/puzzle-act', { id, revision, action: { kind, index } });
  await act(0, 'call', answer.requirement);
  await act(1, 'move', 0);
  await act(2, 'move', 1);
  return () => act(3, 'fix', answer.fix);
};

const WEB_FLOWS: Readonly<Record<string, Flow>> = {
  async 'solving a problem'(ana) {
    return () => ana.callEndpoint('design/submit', { ...PAYMENTS, text: DESIGN });
  },
  async 'failing a problem'(ana) {
    return () => ana.callEndpoint('design/submit', { ...PAYMENTS, text: LOST_CHARGE_DESIGN });
  },
  async 'confirming a translation'(ana) {
    const id = await ana.group.store.designTranslations.replace(await ana.getLearnerId(), PAYMENTS, {
      design: DESIGN,
    });
    return () => ana.callEndpoint('design/confirm', { id });
  },
  async 'saving a description for a test'(ana) {
    return () => ana.callEndpoint('design/start-test', { ...PAYMENTS, text: 'I use a queue.' });
  },
  'saving a problem': async (ana) => () => saveProblem(ana),
  async 'deleting a problem with its designs'(ana) {
    const { id } = await saveProblem(ana);
    await ana.callEndpoint('design/submit', { problem: id, followUp: 0, text: RIGHT_LOCKER_DESIGN });
    return () => ana.callEndpoint('design/delete-problem', { id });
  },
  'finishing a puzzle': finishPuzzle,
  async 'submitting a wrong design in an interview'(ana) {
    await ana.run('/mock start payments');
    await skipToTopic(ana, 'design');
    return () => ana.callEndpoint('mock/submit-design', { interviewId: 1, text: LOST_CHARGE_DESIGN });
  },
  async 'repairing a design in an interview'(ana) {
    await ana.run('/mock start payments');
    await skipToTopic(ana, 'design');
    await ana.fill('Write it down', { text: LOST_CHARGE_DESIGN });
    await ana.press('Done');
    return () => ana.callEndpoint('mock/submit-design', { interviewId: 1, text: DESIGN });
  },
  async 'answering a question'(ana) {
    await ana.callEndpoint('quiz/start', {});
    return () => ana.callEndpoint('quiz/answer', { ...FIRST_ITEM, response: { type: 'skip' } });
  },
  async 'undoing an answer'(ana) {
    await earnPoints(ana);
    return () => ana.callEndpoint('quiz/undo', FIRST_ITEM);
  },
  async 'passing the stages of an exercise'(ana) {
    const { services, workers } = ana.group;
    const { id, stages } = await loadExercise('vector-clock');
    const grade = { verdict: 'pass', done: stages.map((stage) => stage.id), stages: [], passed: 1, seeds: 1 };
    Object.assign(services.grading, { grade: async () => grade });
    workers.stub(publishedSolutionJob, () => false);
    const source = await createUnpublishedSolution(id);
    return () => ana.callEndpoint('exercise/submit', { exercise: id, language: 'typescript', source });
  },
  async 'saving a plan'(ana) {
    await earnPoints(ana);
    return () => ana.callEndpoint('plan/save', { interviewDate: 'tomorrow', level: 4, hoursPerWeek: 5 });
  },
};

const conduct = (ana: Member, action: string, input = {}) =>
  ana.callEndpoint('mock/interviewer', { action, ...input });

const ASSISTANT_FLOWS: Readonly<Record<string, Flow>> = {
  async 'solving a problem'(ana) {
    return () => ana.run(`/design submit payments\n${DESIGN}`);
  },
  'finishing a puzzle': finishPuzzle,
  'starting a quiz': async (ana) => () => ana.run('/quiz'),
  'starting an interview': async (ana) => () => ana.run('/mock start payments'),
  async 'relaying a message'(ana) {
    await conduct(ana, 'start', { problem: 'payments' });
    return () =>
      conduct(ana, 'record_message', {
        previousTurn: 'Any questions?',
        message: 'How many buyers are there?',
      });
  },
  async 'ending an interview whose verdict is held'(ana) {
    await ana.run('/mock start payments');
    await skipToTopic(ana, 'design');
    await ana.fill('Write it down', { text: LOST_CHARGE_DESIGN });
    expect((await loadOwnInterview(ana)).state.design.awaiting.kind).toBe('prediction');
    return () => ana.run('/mock end');
  },
  async 'ending an interview with a missed deep dive'(ana) {
    await ana.run('/mock start payments');
    await skipToTopic(ana, (await loadOwnInterview(ana)).state.deepDives[0]!);
    await ana.fill('Answer', { words: 'Not sure.' });
    return () => ana.run('/mock end');
  },
  async 'changing several settings'(ana) {
    await earnPoints(ana);
    return () => ana.run('/settings timezone=Pacific/Auckland interview=tomorrow easy=sun remind=19:00');
  },
};

/** Every attempt would otherwise run the same jobs again. */
const jobOutputs = new Map<string, Promise<unknown>>();

async function prepare(flow: Flow, platform: 'page' | 'mcp') {
  const group = await openSampleGroup({ platform });
  const run: WorkerPool['run'] = group.workers.run.bind(group.workers);
  Object.assign(group.workers, {
    run(...call: Parameters<typeof run>) {
      expect(isInSharedTransaction()).toBe(false);
      const key = JSON.stringify(call);
      return jobOutputs.get(key) ?? jobOutputs.set(key, run(...call)).get(key);
    },
  });
  let hasFailed = false;
  const { handle } = group.bot;
  // A chat event that has failed runs again only if the inbox recovers it.
  group.bot = {
    ...group.bot,
    handle: (event) => handle({ ...event, crashedAttemptCount: Number(hasFailed) }),
  };
  const ana = platform === 'mcp' ? group.join('Ana').openDirectMessages() : group.join('Ana');
  await ana.run('/help');
  const action = await flow(ana);
  const id = await ana.getLearnerId();
  // Every attempt at the action is the same request.
  group.createEventId = () => 'action';
  return {
    group,
    /** Resolves with the reply or the error's message. */
    async act() {
      const reply = await action().catch((error: Error) => error.message);
      hasFailed = disk.writesLeft < 0;
      return reply;
    },
    readTables: () => group.store.learners.exportData(id),
  };
}

/**
 * Leaves out random ids, and what is meant to be saved apart from the action: the learner's text, which must survive a
 * failure, and what showing a reply or today's plan stores.
 */
const describeEffects = (tables: Readonly<Record<string, readonly object[]>>): unknown =>
  JSON.parse(JSON.stringify(omit(tables, ['drafts', 'designs', 'savedReplies'])), (key, value) => {
    if (key === 'dayPlan' || (key === 'id' && typeof value === 'string')) return undefined;
    return value;
  });

async function expectAllOrNothing(flow: Flow, platform: 'page' | 'mcp'): Promise<void> {
  const reference = await prepare(flow, platform);
  const nothing = describeEffects(await reference.readTables());
  await reference.act();
  const everything = describeEffects(await reference.readTables());
  expect(everything).not.toEqual(nothing);
  await reference.act();
  expect(describeEffects(await reference.readTables())).toEqual(everything);
  expect(reference.group.errors).toEqual([]);

  let subject: typeof reference | undefined;
  for (let allowedWrites = 0, hasFailed = true; hasFailed; allowedWrites++) {
    subject ??= await prepare(flow, platform);
    const { group, act, readTables } = subject;
    const before = await readTables();
    disk.writesLeft = allowedWrites;
    const reply = await act();
    hasFailed = disk.writesLeft < 0;
    disk.writesLeft = Number.POSITIVE_INFINITY;
    // The failed write is logged.
    if (hasFailed) group.errors.splice(0);

    const after = await readTables();
    if (isDeepStrictEqual(describeEffects(after), describeEffects(before))) {
      expect(reply).toContain('I can’t save anything right now because the disk is full.');
      // The next round is this one's retry.
      if (isDeepStrictEqual(after, before)) continue;
      await act();
    }
    expect(describeEffects(await readTables()), `after ${allowedWrites} writes`).toEqual(everything);
    subject = undefined;
  }
}

describe.skipIf(process.env.TEST_ENGINE === 'postgres').each([
  ['page', WEB_FLOWS],
  ['mcp', ASSISTANT_FLOWS],
] as const)('on the platform %s', (platform, flows) => {
  for (const [index, [name, flow]] of Object.entries(flows).entries())
    it(`saves all or nothing, and only once, when ${name}`, { tags: index === 0 ? [] : 'slow' }, () =>
      expectAllOrNothing(flow, platform),
    );
});
