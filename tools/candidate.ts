/** A user who earns a certificate from a running server, for `try-package`. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { generateRunQuestion } from '@quorum/sim';
import Database from 'better-sqlite3';
import { loadQuestionBank } from '../src/content/questions/bank.ts';
import { createQuestionGeneratorRegistry } from '../src/content/questions/generated.ts';
import { getOptionKeys } from '../src/content/questions/option-keys.ts';
import type { DesignApi } from '../src/features/design/api.ts';
import type { ExamApi, RunningExam } from '../src/features/exam/api.ts';
import { EXAM_RULES } from '../src/features/exam/rules/item-selection.ts';
import type { ExerciseApi } from '../src/features/exercises/api.ts';
import type { PlanApi } from '../src/features/plan/api.ts';
import type { QuizApi, QuizResponse } from '../src/features/practice/api.ts';
import type { PuzzlesApi } from '../src/features/puzzles/api.ts';
import { getBreakItTask, getLearnerBreakItVariant } from '../src/grader/break-tasks.ts';
import { loadScenarios } from '../src/infra/content-loader.ts';
import { readTextFile } from '../src/lib/text-file.ts';
import { type WebSession, WebUser } from '../tests/support/web/web-user.ts';
import { PROJECT_ROOT } from './checkout.ts';

type Api = DesignApi & ExamApi & ExerciseApi & PlanApi & PuzzlesApi & QuizApi;

const REPLY_TIMEOUT_MS = 300_000;
const EXERCISES = ['leader-election', 'timeout-retry', 'vector-clock'];
/** One move solves each of these. */
const BUG_HUNTS = ['same-token', 'wrong-balance'];
const JUMP_MENU = /^exercise:moment:[^:]+:m$/;

const bank = await loadQuestionBank(join(PROJECT_ROOT, 'questions'));
const scenarios = await loadScenarios();
const generators = createQuestionGeneratorRegistry(scenarios, async (scenario, generator, seed) =>
  generateRunQuestion(scenarios.get(scenario), generator, seed),
);

/** They must be the server's first user. They act only through the web API, but read the database to know the answers. */
export class Candidate extends WebUser {
  readonly #databaseUrl: string;

  constructor(url: string, session: WebSession, databaseUrl: string) {
    super(url, session);
    this.#databaseUrl = databaseUrl;
  }

  /** Like `call`, but typed. */
  request<Name extends keyof Api>(name: Name, input: Api[Name]['input']): Promise<Api[Name]['output']> {
    return this.call(name, input) as Promise<Api[Name]['output']>;
  }

  /** Waits for the server to answer a chat event, and checks the last message. */
  async expectReply(event: Promise<void>, pattern: RegExp): Promise<void> {
    await event;
    const signal = AbortSignal.timeout(REPLY_TIMEOUT_MS);
    // The first pause also keeps the user within the rate limit.
    do await sleep(250, undefined, { signal });
    while (await this.#queryValue('select 1 from inbox'));
    assert.match(JSON.stringify((await this.readMessages()).at(-1)), pattern);
  }

  async readLearnerId(): Promise<number> {
    return Number(await this.#queryValue('select min(id) from learners'));
  }

  async passAllButDesignExam(): Promise<void> {
    await this.#solveBugHunts();
    await this.#passExercises();
    await this.#passKnowledgeExam();
  }

  async #solveBugHunts(): Promise<void> {
    for (const id of BUG_HUNTS) {
      const { par } = getLearnerBreakItVariant(getBreakItTask(scenarios, id), await this.readLearnerId());
      const [fault, atUs] = par.answer.split('@');
      await this.expectReply(this.send(`/exercise break ${id}`), /exercise:move:/);
      // Each step draws a picture, so this first jumps as far as the menu allows.
      const menu = (await this.readMessages())
        .at(-1)
        ?.blocks.find(({ action = '' }) => JUMP_MENU.test(action));
      const nearest = menu?.options?.findLast(({ value }) => Number(value) <= Number(atUs));
      await this.expectReply(this.choose(JUMP_MENU, nearest?.value), /exercise:move:/);
      while (!JSON.stringify(await this.readMessages()).includes(`exercise:move:${id}:m:${atUs}`))
        await this.expectReply(this.press(/^exercise:moment:.*:S$/), /exercise:move:/);
      await this.expectReply(this.choose('exercise:move:', fault), /You broke it/);
    }
  }

  async #passExercises(): Promise<void> {
    for (const exercise of EXERCISES) {
      // A reference solution would be recognized, and wouldn't count.
      const file = join(PROJECT_ROOT, 'tests/fixtures/independent-solutions', exercise, 'follows-hints.js');
      const source = readTextFile(file);
      const result = await this.request('exercise/submit', { exercise, language: 'typescript', source });
      assert(result.attempt && result.report.verdict === 'pass', `${exercise}: ${JSON.stringify(result)}`);
    }
  }

  async #passKnowledgeExam(): Promise<void> {
    let exam = await this.request('assess/begin', {});
    while (exam.running) {
      const { attemptId, questionNumber } = exam.running;
      const [response] = await Promise.all([
        this.#findAnswer(exam.running),
        sleep(EXAM_RULES.doubleTapWindowMs),
      ]);
      exam = await this.request('assess/answer', { attemptId, questionNumber, response });
    }
    assert.equal(exam.report?.title, 'Knowledge exam: passed', JSON.stringify(exam));
  }

  async #findAnswer({ attemptId, input }: RunningExam): Promise<QuizResponse> {
    const items = await this.#queryValue(
      `select cast(items as text) from exam_attempts where id = ${attemptId}`,
    );
    const { instanceId } = JSON.parse(String(items)).at(-1);
    const question = bank.get(instanceId) ?? (await generators.getQuestion(instanceId));
    if (question?.kind === 'number') return { type: 'text', text: String(question.answer.value) };
    if (question && 'options' in question && 'options' in input) {
      const keys = getOptionKeys(question).filter((_, i) => question.options[i]?.isCorrect);
      if (keys.every((key) => input.options.some((one) => one.key === key))) return { type: 'options', keys };
    }
    return { type: 'skip' };
  }

  async #queryValue(text: string): Promise<unknown> {
    const db = new Database(this.#databaseUrl.slice('file:'.length), { readonly: true });
    const value = db.prepare(text).pluck().get();
    db.close();
    return value;
  }
}
