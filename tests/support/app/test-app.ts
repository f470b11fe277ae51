import { createScenarioRegistry } from '@quorum/sim';
import { expect } from 'vitest';
import { createAppCore } from '../../../src/app/create-core.ts';
import type { AppServices, FeatureServices } from '../../../src/app/services.ts';
import type { Store } from '../../../src/app/store/index.ts';
import type { Command } from '../../../src/bot/command.ts';
import type { Bot, Outbox } from '../../../src/chat/adapter.ts';
import {
  type Button,
  type ChatEvent,
  type Form,
  type Platform,
  type Reply,
  toPlainText,
} from '../../../src/chat/index.ts';
import { createQuestionBank } from '../../../src/content/questions/bank.ts';
import { NO_QUESTION_GENERATORS } from '../../../src/content/questions/generated.ts';
import { parseQuestion } from '../../../src/content/questions/parse.ts';
import type { LearningService } from '../../../src/features/practice/learning.ts';
import type { ChartViews } from '../../../src/infra/render/index.ts';
import { openStore } from '../database/engine.ts';
import { createErrorCollectingLog } from '../runner/log.ts';
import { createErrorList } from '../runner/unexpected-errors.ts';
import { SAMPLE_QUESTION_SOURCES } from './questions.ts';
import { createFakeWorkers, type FakeWorkers } from './workers.ts';

/**
 * The bot on a real store, for tests of commands. Charts are recorded as view data instead of being rendered.
 */
export interface TestApp {
  readonly bot: Bot;
  readonly services: AppServices;
  readonly store: Store;
  readonly learning: LearningService;
  readonly workers: FakeWorkers;
  readonly charts: { [K in keyof ChartViews]: ChartViews[K][] };
  /** The internal errors that were logged. Any that a test leaves here fails it. */
  readonly errors: string[];
}

export const sampleBank = createQuestionBank(
  Object.entries(SAMPLE_QUESTION_SOURCES).map(([kind, source]) =>
    parseQuestion(source, `questions/x/${kind}.md`),
  ),
);

export const SAMPLE_CONTENT = { bank: sampleBank, generators: NO_QUESTION_GENERATORS, random: () => 0.5 };

export async function createTestApp(
  url: string,
  commands: readonly Command<FeatureServices>[],
  now: () => number,
  outbox: (platform: Platform) => Outbox | undefined = () => undefined,
  /** Replaces the bot's wait for further messages. By default it does not wait. */
  sleep: (ms: number) => Promise<unknown> = async () => {},
): Promise<TestApp> {
  const store = await openStore(url);
  const errors = createErrorList();
  const scenarios = createScenarioRegistry([]);
  const workers = createFakeWorkers(scenarios);
  const parts = { ...SAMPLE_CONTENT, store, commands, scenarios, workers, now, outbox, sleep };
  // This URL only chooses the cluster, which is a single process.
  const { bot, services } = await createAppCore('file::memory:', createErrorCollectingLog(errors), parts);
  return { bot, services, store, learning: services.learning, workers, charts: workers.charts, errors };
}

let eventCount = 0;

/** A test user who sends events straight to the bot and sees only its latest reply. */
export class TestUser {
  readonly name: string;
  readonly platform: Platform;
  readonly site: () => TestApp;
  channel = 'general';
  direct = false;
  thread: string | undefined;
  reply: Reply | undefined;
  lastEvent: ChatEvent | undefined;
  constructor(site: () => TestApp, name: string, platform: Platform = 'page') {
    this.site = site;
    this.name = name;
    this.platform = platform;
  }

  get space(): string {
    return this.platform === 'page' ? 'page' : 'g1';
  }

  async sendEvent(fields: object): Promise<string> {
    const { platform, space, name, channel, direct, thread } = this;
    const channelRef = {
      platform,
      workspaceId: space,
      channel,
      ...(direct && { isDirect: true }),
      ...(thread && { thread }),
    };
    const user = { platform, workspaceId: space, id: name, name };
    this.lastEvent = { id: `p${++eventCount}`, channelRef, user, ...fields } as ChatEvent;
    this.reply = await this.site().bot.handle(this.lastEvent);
    return this.replyText;
  }

  /** Calls one of the web app's endpoints, and throws its message if it fails. */
  async callEndpoint<Output>(endpoint: string, input: object): Promise<Output> {
    const place = { platform: this.platform, workspaceId: this.space };
    const result = await this.site().bot.callEndpoint({
      endpoint,
      input,
      id: `p${++eventCount}`,
      user: { ...place, id: this.name, name: this.name },
      channelRef: { ...place, channel: this.channel },
    });
    if ('failure' in result) throw new Error(result.message);
    return result.output as Output;
  }

  get replyText(): string {
    return toPlainText(this.reply?.blocks ?? []);
  }

  get buttons(): readonly Button[] {
    return (this.reply?.blocks ?? []).flatMap((b) => (b.kind === 'buttons' ? b.buttons : []));
  }

  file(extension: string): string {
    const found = (this.reply?.blocks ?? []).find((b) => b.kind === 'file' && b.name.endsWith(extension));
    if (found?.kind !== 'file') throw new Error(`no ${extension} file in\n${this.replyText}`);
    return new TextDecoder().decode(found.bytes);
  }

  runCommand = (line: string) => {
    const [name = '', ...rest] = line.slice(1).split(' ');
    return this.sendEvent({ kind: 'command', name, argumentText: rest.join(' ') });
  };

  button(label: string): Button {
    const found = this.buttons.find((b) => b.label === label);
    if (!found) throw new Error(`no button ${label} in\n${this.replyText}`);
    return found;
  }

  press = (label: string) => {
    const { action, disabled } = this.button(label);
    if (disabled) throw new Error(`${label} is disabled in\n${this.replyText}`);
    return this.sendEvent({ kind: 'press', action });
  };

  /** Enters a code from another account and confirms the link. */
  async linkAccount(code: string): Promise<string> {
    await this.runCommand(`/settings link ${code}`);
    return this.press('Link accounts');
  }

  /** Chooses a value in the select that has the given placeholder. */
  choose(placeholder: string, value: string): Promise<string> {
    return this.sendEvent({ kind: 'choose', action: this.findSelectAction(placeholder), values: [value] });
  }

  findSelectAction(placeholder: string): string {
    for (const block of this.reply?.blocks ?? [])
      if (block.kind === 'select' && block.placeholder === placeholder) return block.action;
    throw new Error(`no list ${placeholder} in\n${this.replyText}`);
  }

  form(label: string): Form {
    const plan = this.site().bot.getAckMode({
      ...this.lastEvent!,
      kind: 'press',
      action: this.button(label).action,
    } as ChatEvent);
    if (plan.type !== 'form') throw new Error(`${label} opens no form`);
    return plan.form;
  }

  /** Submits a form with its default values, overridden by `changed`. */
  async fill(label: string, changed: Record<string, string | string[]>): Promise<string> {
    const { action, fields } = this.form(label);
    const unknown = Object.keys(changed).filter((name) => !fields.some((field) => field.name === name));
    if (unknown.length > 0) throw new Error(`the form has no field ${unknown.join(', ')}`);
    const defaults = Object.fromEntries(
      fields.flatMap((f) => (f.value === undefined ? [] : [[f.name, f.value]])),
    );
    return this.sendEvent({ kind: 'submit', action, fields: { ...defaults, ...changed } });
  }

  async learner() {
    const { platform, space, name } = this;
    const found = await this.site().store.learners.find({ platform, workspaceId: space, id: name });
    expect(found).toBeDefined();
    return found!;
  }

  /** Answers the level 2 sample question. */
  async answerQuiz(isCorrect: boolean): Promise<void> {
    await this.runCommand('/quiz consensus level=2 count=1');
    const line = this.replyText.split('\n').find((l) => /^\*\*[A-E]\*\* One$/.test(l));
    await this.press(isCorrect ? line!.charAt(2) : 'I don’t know');
  }
}
