import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createRandomStream } from '@quorum/sim';
import { onTestFinished } from 'vitest';
import type { Platform } from '../../../src/chat/index.ts';
import { loadQuestionBank } from '../../../src/content/questions/bank.ts';
import {
  createQuestionGeneratorRegistry,
  type GenerateQuestionFunction,
} from '../../../src/content/questions/generated.ts';
import { getOptionKeys } from '../../../src/content/questions/option-keys.ts';
import type { CertificateView } from '../../../src/features/exam/certificate/image.ts';
import { openCertificateKeyStore } from '../../../src/features/exam/certificate/keys.ts';
import assess from '../../../src/features/exam/commands/index.ts';
import { examImageJob } from '../../../src/features/exam/jobs.ts';
import exercise from '../../../src/features/exercises/commands/index.ts';
import quiz from '../../../src/features/practice/commands/quiz/index.ts';
import review from '../../../src/features/practice/commands/review/index.ts';
import { createLearningService } from '../../../src/features/practice/learning.ts';
import { loadScenarios } from '../../../src/infra/content-loader.ts';
import { createTestApp, TestUser } from '../app/test-app.ts';
import { PIXEL_PICTURE } from '../app/workers.ts';
import { FakePlatform } from '../group/chat.ts';

const [bank, scenarios] = await Promise.all([loadQuestionBank('questions'), loadScenarios()]);

/** Generates a question without running a simulation. The exam's platform tests use real simulations. */
export const generateStubQuestion: GenerateQuestionFunction = async (_scenario, id, seed) => ({
  topic: 'aws',
  level: 3,
  prompt: `What happens next in ${id}?`,
  explanation: '',
  sources: [],
  choices: [0, 1, 2, 3].map((i) => ({ text: `Outcome ${i}`, isCorrect: i === seed % 4, explanation: '' })),
});

/** Sets up the exam with the real question bank and a clock that the test controls. */
export async function createExamFixture() {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-exam-'));
  const clock = { now: Date.UTC(2026, 2, 2, 12) };
  const database = `file:${join(folder, 'quorum.db')}`;
  const now = () => clock.now;
  const platforms = {
    page: new FakePlatform(now, 'page'),
    discord: new FakePlatform(now, 'discord'),
    slack: new FakePlatform(now, 'slack'),
  };
  const site = await createTestApp(database, [assess, quiz, review, exercise], now, (name) =>
    name === 'mcp' ? undefined : platforms[name],
  );
  const { store, services } = site;
  const issuer = openCertificateKeyStore(store.certificateKeys, { url: 'https://quorum.example/' });
  const learning = createLearningService({
    store,
    bank,
    generators: createQuestionGeneratorRegistry(scenarios, generateStubQuestion),
  });
  const views: CertificateView[] = [];
  Object.assign(services, { scenarios, learning, issuer, random: createRandomStream(1, 'hall') });
  site.workers.stub(examImageJob, (view) => {
    views.push(view);
    return PIXEL_PICTURE;
  });
  onTestFinished(async () => {
    await store.close();
    rmSync(folder, { recursive: true });
  });
  const createExaminee = (name: string, rights = {}, platform: Platform = 'page') =>
    new Examinee(() => site, name, platform).with(clock, rights);
  /** Lets time pass while the bot is up. Advancing the clock directly is an outage. */
  const passMinutes = async (minutes: number) => {
    for (let i = 0; i < minutes; i++) {
      clock.now += 60_000;
      await assess.onTick!(services);
    }
  };
  return {
    bot: site.bot,
    store,
    tools: services,
    clock,
    issuer,
    folder,
    database,
    views,
    platforms,
    createExaminee,
    passMinutes,
  };
}

class Examinee extends TestUser {
  #clock = { now: 0 };
  #rights = {};
  /** The server or workspace that the examinee is writing in, if not the default one. */
  workspace: string | undefined;

  override get space(): string {
    return this.workspace ?? super.space;
  }

  with(clock: { now: number }, rights: object): this {
    [this.#clock, this.#rights] = [clock, rights];
    return this;
  }

  override get user() {
    return { ...super.user, ...this.#rights };
  }

  async getAttempt() {
    return (await this.site().store.exams.listByLearner((await this.learner()).id))[0]!;
  }

  async beginDesignExam(): Promise<string> {
    await this.runCommand('/assess design');
    return this.press('Start design exam');
  }

  async beginExam(): Promise<void> {
    await this.runCommand('/assess start');
    await this.press('Start exam');
  }

  /** Answers the current question after `durationMs`, correctly if it is at or below `level`. */
  async answerQuestion(level: number, durationMs = 40_000): Promise<string> {
    this.#clock.now += durationMs;
    const item = (await this.getAttempt()).items.at(-1)!;
    if (item.level > level) return this.press('I don’t know');
    const question =
      bank.get(item.instanceId) ??
      (await this.site().services.learning.generators.getQuestion(item.instanceId))!;
    if (question.kind === 'number') return this.fill('Answer', { number: String(question.answer.value) });
    const options = getOptionKeys(question).filter(
      (_, i) => 'options' in question && question.options[i]!.isCorrect,
    );
    if (question.kind === 'multi') return this.fill('Answer', { options });
    return this.press(this.buttons.find(({ action }) => action.endsWith(options[0]!))!.label);
  }

  async takeExam(level: number, durationMs?: number) {
    await this.beginExam();
    while (this.replyText.startsWith('Question')) await this.answerQuestion(level, durationMs);
    return this.getAttempt();
  }
}
