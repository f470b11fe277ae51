import { createScenarioRegistry } from '@quorum/sim';
import { requireDefined } from '@quorum/util';
import { type AppCoreOptions, createAppCore } from '../../../src/app/create-core.ts';
import type { FeatureServices } from '../../../src/app/services.ts';
import type { Command } from '../../../src/bot/command.ts';
import type { Messenger } from '../../../src/chat/adapter.ts';
import {
  type Button,
  type ChatEvent,
  type ChatUser,
  type Form,
  type Platform,
  type Reply,
  toPlainText,
} from '../../../src/chat/index.ts';
import { createQuestionBank } from '../../../src/content/questions/bank.ts';
import { NO_QUESTION_GENERATORS } from '../../../src/content/questions/generated.ts';
import { parseQuestion } from '../../../src/content/questions/parse.ts';
import { openStore } from '../database/engine.ts';
import { createErrorCollectingLog } from '../runner/log.ts';
import { createErrorList } from '../runner/unexpected-errors.ts';
import { SAMPLE_QUESTION_SOURCES } from './questions.ts';
import { createFakeWorkers } from './workers.ts';

export type TestApp = Awaited<ReturnType<typeof createTestApp>>;

export const sampleBank = createQuestionBank(
  Object.entries(SAMPLE_QUESTION_SOURCES).map(([kind, source]) =>
    parseQuestion(source, `questions/x/${kind}.md`),
  ),
);

export const SAMPLE_CONTENT = { bank: sampleBank, generators: NO_QUESTION_GENERATORS, random: () => 0.5 };

/**
 * Builds the application in this process, with any parts replaced.
 *
 * @param errors Collects the internal errors that are logged. Any that a test leaves there fails it.
 */
export async function createTestCore(options: AppCoreOptions, errors = createErrorList()) {
  // Given a store, this URL only chooses the cluster, which is a single process.
  const core = await createAppCore('file::memory:', createErrorCollectingLog(errors), options);
  return { ...core, store: core.services.store, learning: core.services.learning, errors };
}

/** Builds a bot with only these commands. Charts are recorded as view data instead of being rendered. */
export async function createTestApp(
  url: string,
  commands: readonly Command<FeatureServices>[],
  now: () => number,
  messenger: (platform: Platform) => Messenger | undefined = () => undefined,
  /** Replaces the bot's wait for further messages. By default it does not wait. */
  sleep: (ms: number) => Promise<unknown> = async () => {},
) {
  const store = await openStore(url);
  const scenarios = createScenarioRegistry([]);
  const workers = createFakeWorkers(scenarios);
  const parts = { ...SAMPLE_CONTENT, store, commands, scenarios, workers, now, messenger, sleep };
  return { ...(await createTestCore(parts)), workers };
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

  get user(): ChatUser {
    return { platform: this.platform, workspaceId: this.space, id: this.name, name: this.name };
  }

  async sendEvent(fields: object): Promise<string> {
    const { platform, space, user, channel, direct, thread } = this;
    const channelRef = {
      platform,
      workspaceId: space,
      channel,
      ...(direct && { isDirect: true }),
      ...(thread && { thread }),
    };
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
    for (const block of this.reply?.blocks ?? [])
      if (block.kind === 'select' && block.placeholder === placeholder)
        return this.sendEvent({ kind: 'choose', action: block.action, values: [value] });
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
    return requireDefined(await this.site().store.learners.find(this.user), `the learner ${this.name}`);
  }

  /** Answers the level 2 sample question. */
  async answerQuiz(isCorrect: boolean): Promise<void> {
    await this.runCommand('/quiz consensus level=2 count=1');
    const line = this.replyText.split('\n').find((l) => /^\*\*[A-E]\*\* One$/.test(l));
    await this.press(isCorrect ? line!.charAt(2) : 'I don’t know');
  }
}
