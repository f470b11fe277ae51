/** Builds the platform-independent part of the application: the store, content, worker pool and commands. */

import { join } from 'node:path';
import type { Command } from '../bot/command.ts';
import { subscribeToFormDrafts } from '../bot/form-drafts.ts';
import type { AppLogger, Bot } from '../chat/adapter.ts';
import type { Platform } from '../chat/index.ts';
import type { SecretKeys } from '../chat/keys.ts';
import { getProblemCatalog } from '../content/problems/index.ts';
import {
  createQuestionGeneratorRegistry,
  createWorkerQuestionGenerator,
  loadQuestionBank,
  type QuestionBank,
  type QuestionGeneratorRegistry,
} from '../content/questions/index.ts';
import { loadRecordingLibrary } from '../content/recordings/index.ts';
import { createAssistantTokens, createGuestSessions } from '../features/account/index.ts';
import { createSubjectResolver, getLessonQuiz } from '../features/course/index.ts';
import {
  createDailyScheduler,
  createReminderTracker,
  type DailyScheduler,
  findSectionLink,
  followGroupTimezone,
} from '../features/daily/index.ts';
import { describeFixVerdict } from '../features/design/index.ts';
import { type CertificateKeyStore, openCertificateKeyStore } from '../features/exam/index.ts';
import { buildRoutine } from '../features/help/index.ts';
import { rankWeakProblems } from '../features/interview/index.ts';
import { createStudyPlanAdvisor } from '../features/plan/index.ts';
import { createLearningService } from '../features/practice/index.ts';
import { CHAT_GRADING_LIMITS, createGradingService, type GradingLimits } from '../grader/index.ts';
import { type AppCluster, openAppCluster } from '../infra/cluster/index.ts';
import { loadCommands, loadScenarios, projectRoot } from '../infra/content-loader.ts';
import { createLanguageModelClient } from '../infra/llm/index.ts';
import { createInterviewerModel } from '../infra/llm/interviewer-model.ts';
import { createTokenBudget } from '../infra/llm/token-budget.ts';
import { timelineViewRenderJob } from '../infra/render/jobs.ts';
import { startWorkers } from '../infra/start-workers.ts';
import type { LanguageModelSettings } from '../lib/config.ts';
import { ConfigError } from '../lib/config-error.ts';
import { createPendingWork } from '../lib/pending-work.ts';
import { createAllowlist } from '../pipeline/allowlist.ts';
import { createBot } from '../pipeline/index.ts';
import { routeEvent } from '../pipeline/route.ts';
import { loadHomeChannels } from '../pipeline/visibility.ts';
import { withWelcomeMessage } from '../pipeline/welcome.ts';
import type { AppServices, FeatureServices } from './services.ts';
import { openStore } from './store/index.ts';
import type { UpgradeContext } from './store/migrate.ts';

export interface AppCore {
  readonly bot: Bot;
  readonly cluster: AppCluster;
  readonly issuer: CertificateKeyStore;
  readonly services: AppServices;
  readonly commands: readonly Command<FeatureServices>[];
  /** Creates the scheduler, which posts on the connected platforms and runs every command's `onTick`. */
  createScheduler(getPlatforms: () => readonly Platform[]): DailyScheduler;
}

/** Parts that a test or a tool can supply. Each defaults to the real one. */
interface ReplaceableParts extends Pick<AppServices, 'random' | 'workers' | 'store' | 'scenarios'> {
  readonly bank: QuestionBank;
  readonly generators: QuestionGeneratorRegistry;
  readonly commands: AppCore['commands'];
  readonly gradingLimits: Partial<GradingLimits>;
  /** Resolves after this many milliseconds on the clock of `now`. */
  sleep(ms: number): Promise<unknown>;
}

export interface AppCoreOptions
  extends Pick<AppServices, 'now' | 'messenger' | 'embeddings'>,
    Partial<ReplaceableParts> {
  readonly upgrade?: UpgradeContext;
  readonly secrets?: SecretKeys;
  readonly publicUrl?: string;
  readonly accessToken?: string;
  /** The web app's address on this machine, if this process serves it. */
  readonly localUrl?: string;
  readonly allowedWorkspaces?: readonly string[];
}

/**
 * Opens the database, creates the worker pool, loads all content and creates the bot. Invalid content is logged
 * and skipped.
 *
 * @param databaseUrl The value of `DATABASE_URL`.
 * @param model The optional language model, from the `MODEL_*` settings.
 * @throws ConfigError if the database cannot be opened.
 */
export async function createAppCore(
  databaseUrl: string,
  log: AppLogger,
  options: AppCoreOptions,
  model?: LanguageModelSettings,
): Promise<AppCore> {
  const { now, messenger, secrets, embeddings, publicUrl, accessToken, localUrl, allowedWorkspaces } =
    options;
  const { workers = startWorkers(), random = Math.random, gradingLimits = CHAT_GRADING_LIMITS } = options;
  // Loading modules blocks this thread. On a busy machine, a connection that was opened meanwhile would time out.
  const store =
    options.store ?? (await openStore(databaseUrl, options.upgrade).catch(throwDatabaseConfigError));
  const [scenarios, commands] = await Promise.all([
    options.scenarios ?? loadScenarios(),
    options.commands ?? loadCommands<Command<FeatureServices>>(),
  ]);
  const bank = options.bank ?? (await loadQuestionBank(join(projectRoot, 'questions')));
  for (const problem of bank.loadErrors) log.warn({ problem }, 'skipped an invalid question');
  for (const problem of getProblemCatalog().errors) log.warn({ problem }, 'skipped an invalid problem');
  for (const problem of loadRecordingLibrary().loadErrors)
    log.warn({ problem }, 'skipped an invalid recording');
  const cluster = await openAppCluster(databaseUrl, log, { now }).catch(throwDatabaseConfigError);
  subscribeToFormDrafts(cluster);
  const learning = createLearningService({
    store,
    bank,
    generators:
      options.generators ??
      createQuestionGeneratorRegistry(scenarios, createWorkerQuestionGenerator(workers)),
    rankWeakProblems: (learner) => rankWeakProblems(learner, store),
  });
  const issuer = openCertificateKeyStore(store.certificateKeys, { ...secrets, url: publicUrl });
  const allowlist =
    allowedWorkspaces &&
    createAllowlist(allowedWorkspaces, {
      log,
      now,
      messenger,
      async isOwnDataRequest(event) {
        // A message in a thread may go to its interview, whatever it says.
        if (event.kind === 'message' && event.channelRef.thread) return false;
        const match = routeEvent(
          event,
          new Map((commands as readonly Command[]).map((one) => [one.name, one])),
        );
        return (
          'command' in match &&
          match.command.name === 'privacy' &&
          (await store.learners.find(event.user)) !== undefined
        );
      },
    });
  const services: AppServices = {
    allowlist,
    cluster,
    store,
    scenarios,
    workers,
    grading: createGradingService(gradingLimits, (view) => workers.run(timelineViewRenderJob, view)),
    learning,
    questionGuide: { getLessonQuiz, findSectionLink, describeFixVerdict },
    subjects: createSubjectResolver({ scenarios, learning }),
    reminders: createReminderTracker(store.learners),
    followGroupTimezone: (member) => followGroupTimezone(member, store),
    planAdvisor: createStudyPlanAdvisor({ store, scenarios, learning }),
    ...(model && createLanguageModels(model, { store, now }, log)),
    ...(publicUrl &&
      accessToken && {
        guestSessions: createGuestSessions({ publicUrl, accessToken }, { store, now, messenger, allowlist }),
      }),
    ...(localUrl && {
      assistantTokens: createAssistantTokens(
        { url: publicUrl ?? localUrl, accessToken },
        { store, now, messenger, allowlist },
      ),
    }),
    now,
    random,
    messenger,
    issuer,
    embeddings,
  };
  await loadHomeChannels(services, log);
  return {
    bot: trackRequests(
      withWelcomeMessage(createBot(commands, services, log, options.sleep), store, (event) =>
        buildRoutine({ ...event, store, now }),
      ),
    ),
    services,
    commands,
    cluster,
    issuer,
    createScheduler: (getPlatforms) =>
      createDailyScheduler({
        ...services,
        log,
        getPlatforms,
        scheduledJobs: commands.flatMap((command) =>
          command.onTick ? [async (messenger) => command.onTick?.({ ...services, messenger })] : [],
        ),
      }),
  };
}

/** An adapter stops waiting for a slow request when it closes, but the request goes on using the store. */
function trackRequests(bot: Bot): Bot {
  const { track, waitUntilIdle } = createPendingWork();
  return {
    ...bot,
    handle: (event, onProgress) => track(bot.handle(event, onProgress)),
    callEndpoint: (request) => track(bot.callEndpoint(request)),
    complete: (request) => track(bot.complete(request)),
    waitUntilIdle,
  };
}

/** The three share one budget, and each has its own circuit breaker. */
function createLanguageModels(
  { endpoint, turnEndpoint, isInterviewer, caps }: LanguageModelSettings,
  { store, now }: Pick<AppServices, 'store' | 'now'>,
  log: AppLogger,
) {
  const budget = createTokenBudget(store.modelUsage, caps, now);
  const logFailure = (why: string) =>
    log.warn({ model: endpoint.modelName, why }, 'the language model request failed');
  const createTurnModel = () => createInterviewerModel(turnEndpoint, budget, now, logFailure);
  return {
    model: createLanguageModelClient(endpoint, budget, now, logFailure),
    translatorModel: createTurnModel(),
    ...(isInterviewer && { interviewerModel: createTurnModel() }),
  };
}

function throwDatabaseConfigError(error: Error): never {
  throw new ConfigError(`DATABASE_URL: ${error.message.split('\n')[0]}`);
}
