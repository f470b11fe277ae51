/**
 * An episode is one flow performed by two users in a fresh channel. Each step records the messages that the
 * channel must end up with and the data that the bot must store, so that the audit can flag anything missing
 * or extra.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type {
  LoadTestChannel,
  LoadTestPlatform,
  LoadTestUser,
  PostedBotMessage,
  UserAction,
} from './platforms.ts';

/** Recognizes one kind of bot message. */
export interface MessageMatcher {
  readonly name: string;
  matches(message: PostedBotMessage): boolean;
  /** Whether Discord gets it as a private follow-up, which has no deduplication key. */
  readonly isFollowUp?: boolean;
}

/**
 * An expected count. The bounds differ when a user retried an unacknowledged action, which the bot may have
 * received anyway.
 */
export interface CountRange {
  min: number;
  max: number;
}

/** The tables in the output of `/privacy export`. */
export type ExportedTables = Readonly<Record<string, readonly Record<string, unknown>[] | undefined>>;

/**
 * Data that the bot confirmed to a user and must therefore have stored. Claims with the same name and user
 * add up.
 */
export interface StoredDataClaim extends CountRange {
  readonly name: string;
  readonly person: string;
  count(tables: ExportedTables): number;
}

export interface EpisodeOptions {
  /** The time after which a reply counts as lost. */
  readonly timeoutMs: number;
  /** Resolves when the user should act. Users who have seen the bot fail wait a little. */
  beforeAct(): Promise<unknown>;
  /** Called once by every flow, while it has an interaction in progress. */
  halfway(): Promise<unknown>;
}

class ReplyLostError extends Error {}

export const createMatcher = (name: string, pattern: RegExp, to?: LoadTestUser): MessageMatcher => ({
  name: to ? `${name} for ${to.name}` : name,
  matches: ({ text, only }) => only === to?.id && pattern.test(text),
});

/** Matches the replies in which the bot reports a failure, after which the user tries again. */
export const RETRY_REQUEST_PATTERN =
  /I can’t save anything|display my reply: the disk|I restarted several times|couldn’t check your permissions|compute limit for chat|I can’t accept this one|handling too many requests/;

/** Matches the place in the judge's queue. Discord replaces it with the verdict, and on Slack it stays. */
export const QUEUE_NOTICE_PATTERN = /number \d+\W* in the queue/;

export class Episode {
  readonly name: string;
  readonly platform: LoadTestPlatform;
  readonly channel: LoadTestChannel;
  readonly people: readonly [manager: LoadTestUser, other: LoadTestUser];
  readonly options: EpisodeOptions;
  readonly expected = new Map<string, MessageMatcher & CountRange>();
  readonly claims: StoredDataClaim[] = [];
  readonly acts = { acknowledged: 0, unacknowledged: 0 };
  readonly webRequests = { dropped: 0, refusedOnFullDisk: 0 };
  /** The observations that must be the same in every deployment. */
  readonly transcript: string[] = [];
  /** The time from each acknowledged action to its reply. */
  readonly latenciesMs: number[] = [];
  /** A description of the reply that never arrived, if any. */
  lost: string | undefined;
  readonly #ownsDirectMessages: boolean;
  readonly #startedAt = Date.now();

  constructor(
    name: string,
    { platform, names, workspace, isNew = false }: UserPair,
    episodeOptions: EpisodeOptions,
  ) {
    this.#ownsDirectMessages = isNew;
    this.platform = platform;
    this.channel = platform.channel(names[0], workspace);
    this.name = `${name} of ${names[0]} in ${this.channel.id}`;
    this.people = [this.channel.member(names[0]), this.channel.member(names[1])];
    this.options = episodeOptions;
    if (isNew)
      for (const user of this.people)
        this.expect({ ...createMatcher('a welcome', /^\W*Welcome!/, user), isFollowUp: true }, 0, 1);
  }

  /** Returns the bot's messages in the channel, and those that it sent directly to new users, oldest first. */
  listMessages(): PostedBotMessage[] {
    const inChannel = this.channel.listMessages();
    if (!this.#ownsDirectMessages) return inChannel;
    // The export comes after the episode, and is checked by its contents. On Slack, its file has no text.
    const direct = this.people
      .flatMap((user) => user.listDirectMessages())
      .filter(({ text, images }) => !text.includes('all of your data') && (text !== '' || images.length > 0));
    return [...inChannel, ...direct].sort((a, b) => a.at - b.at);
  }

  /**
   * Returns the bot's refusals, by default those that ask for a retry. They include direct messages, which is how Discord
   * refuses a plain message, and how Slack refuses a press on a private copy.
   */
  listRefusals(pattern = RETRY_REQUEST_PATTERN): PostedBotMessage[] {
    const direct = this.people
      .flatMap((user) => user.listDirectMessages())
      .filter(({ at }) => at >= this.#startedAt);
    return [...this.channel.listMessages(), ...direct].filter(({ text }) => pattern.test(text));
  }

  /**
   * Checks whether, from the time `since` on, the bot both asked for a retry and refused one. A request that it gave up
   * on after several crashes has then taken effect without a reply.
   */
  wasAbandoned(refusal: MessageMatcher, since: number): boolean {
    const isRecent = ({ at }: PostedBotMessage) => at >= since;
    return this.listRefusals().some(isRecent) && this.listMessages().filter(isRecent).some(refusal.matches);
  }

  expect(matcher: MessageMatcher, min: number, max = min): void {
    const before = this.expected.get(matcher.name) ?? { min: 0, max: 0 };
    this.expected.set(matcher.name, { ...matcher, min: before.min + min, max: before.max + max });
  }

  expectStored(
    { id }: LoadTestUser,
    name: string,
    count: StoredDataClaim['count'],
    min = 1,
    max = min,
  ): void {
    this.claims.push({ person: id, name, count, min, max });
  }

  /**
   * Polls `probe` until it returns a result.
   *
   * @throws ReplyLostError on timeout.
   */
  async waitFor<T>(description: string, probe: () => T | undefined | false): Promise<T> {
    for (const deadline = Date.now() + this.options.timeoutMs; Date.now() < deadline; await sleep(40)) {
      const found = probe();
      if (found) return found;
    }
    throw new ReplyLostError(description);
  }

  /**
   * Repeats an action until it is acknowledged. From then on the bot owes a reply, so the user only waits.
   *
   * @throws ReplyLostError on timeout.
   */
  async actUntilAnswered<T>(
    description: string,
    user: LoadTestUser,
    act: UserAction,
    probe: () => T | undefined | false,
  ) {
    const countRetryRequests = () =>
      this.listRefusals().filter(({ only = user.id }) => only === user.id).length;
    for (let tries = 1, deadline = Date.now() + this.options.timeoutMs; Date.now() < deadline; tries++) {
      await this.options.beforeAct();
      const lateResult = tries > 1 && probe();
      if (lateResult) return { found: lateResult, tries: tries - 1 };
      const [before, at] = [countRetryRequests(), Date.now()];
      const acknowledged = await user.perform(act);
      this.acts[acknowledged ? 'acknowledged' : 'unacknowledged']++;
      if (acknowledged) await this.waitFor(description, () => probe() || countRetryRequests() > before);
      const found = probe();
      if (found) {
        this.latenciesMs.push(Date.now() - at);
        return { found, tries };
      }
      await sleep(1000);
    }
    throw new ReplyLostError(`an acknowledgement for ${description}`);
  }

  /**
   * Performs an action that the bot answers with one new message.
   *
   * @param retryAnswer Matches the reply that a repeated action gets instead.
   */
  async actAndAwaitReply(
    user: LoadTestUser,
    act: UserAction,
    answer: MessageMatcher,
    retryAnswer?: MessageMatcher,
  ): Promise<PostedBotMessage & { readonly tries: number }> {
    const existingIds = new Set(this.listMessages().map(({ id }) => id));
    const { found, tries } = await this.actUntilAnswered(answer.name, user, act, () =>
      this.listMessages().find((message) => !existingIds.has(message.id) && answer.matches(message)),
    );
    this.expect(answer, 1, tries);
    if (retryAnswer) this.expect(retryAnswer, 0, tries - 1);
    return { ...found, tries };
  }

  /**
   * Like `actAndAwaitReply`, for a flow that must go on in its channel. Discord gets the late reply to an
   * unacknowledged action as a direct message, from which nothing is shared.
   */
  actAndAwaitReplyInChannel(user: LoadTestUser, act: UserAction, answer: MessageMatcher) {
    const matches = (message: PostedBotMessage) =>
      answer.matches(message) && !user.listDirectMessages().some(({ id }) => id === message.id);
    return this.actAndAwaitReply(
      user,
      act,
      { ...answer, matches },
      { ...answer, name: `${answer.name}, late` },
    );
  }

  /** Waits for one message that the bot posts on its own. */
  awaitBotPost(matcher: MessageMatcher): Promise<PostedBotMessage> {
    this.expect(matcher, 1);
    return this.waitFor(matcher.name, () => this.listMessages().find(matcher.matches));
  }

  refresh({ id }: PostedBotMessage): PostedBotMessage {
    const message = this.listMessages().find((item) => item.id === id);
    if (!message) throw new ReplyLostError('a message that was taken away');
    return message;
  }
}

export interface UserPair {
  readonly platform: LoadTestPlatform;
  readonly names: readonly [string, string];
  readonly workspace: number;
  /** Whether the users take part in only one flow, so that all of their direct messages belong to it. */
  readonly isNew?: boolean;
}

/** Creates `count` pairs of users on each platform. On Discord they are spread over four servers. */
export const createUserPairs = (platforms: readonly LoadTestPlatform[], count: number): UserPair[] =>
  platforms.flatMap((platform) =>
    Array.from(
      { length: count },
      (_, i): UserPair => ({
        platform,
        names: [`Ana ${platform.name} ${i}`, `Ben ${platform.name} ${i}`],
        workspace: i % 4,
      }),
    ),
  );

export const getPairUsers = (pairs: readonly UserPair[]) =>
  pairs.flatMap(({ platform, names, workspace }) => names.map((name) => platform.person(name, workspace)));

export type UserFlow = (episode: Episode, rng: () => number) => Promise<void>;

export async function runEpisode(
  flow: UserFlow,
  pair: UserPair,
  episodeOptions: EpisodeOptions,
  rng: () => number,
): Promise<Episode> {
  const episode = new Episode(flow.name, pair, episodeOptions);
  await flow(episode, rng).catch((error: Error) => {
    // The fake clients also throw when a button is missing.
    episode.lost = error.message;
  });
  return episode;
}
