/**
 * An open-loop load generator. Each command is sent when it is due, regardless of earlier ones, and its
 * latency is measured from that time (Tene, "How NOT to Measure Latency", 2013).
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { createRandomStream, pickRandom } from '@quorum/sim';
import type { ChatUser } from '../../src/chat/index.ts';
import type { TestDeployment } from './deployment.ts';
import { chooseAnswerButton, GRADE_PATTERN, pressButton, QUESTION_PATTERN, typeCommand } from './flows.ts';
import type {
  LoadTestChannel,
  LoadTestPlatform,
  LoadTestUser,
  PostedBotMessage,
  UserAction,
} from './platforms.ts';

interface SimulatedLearner {
  readonly user: LoadTestUser;
  readonly channel: LoadTestChannel;
  /** The current message of the learner's quiz or review. */
  session?: PostedBotMessage;
}

interface TrafficCommand {
  readonly act: UserAction;
  answered(): boolean;
}

type CommandFactory = (learner: SimulatedLearner, rng: () => number) => TrafficCommand;

function createTypedCommand(
  { channel }: SimulatedLearner,
  line: string,
  isReply: (message: PostedBotMessage) => boolean,
): TrafficCommand {
  const [last] = channel.listMessages(1);
  return {
    act: typeCommand(line),
    answered: () => channel.listMessages(2).some((m) => m.id > (last?.id ?? '') && isReply(m)),
  };
}

/** Creates the next click in a quiz or review of five questions from the bank, or starts a new one. */
const createStudyCommand: CommandFactory = (learner, rng) => {
  const { session, channel } = learner;
  const hasVerdict = GRADE_PATTERN.test(session?.text ?? '');
  const label =
    session && (hasVerdict ? session.buttons.find((item) => item === 'Next') : chooseAnswerButton(session));
  if (!session || !label || label === 'Show answer')
    return createTypedCommand(learner, rng() < 0.3 ? '/review count=5' : '/quiz from=bank', (message) => {
      learner.session = message;
      return (
        QUESTION_PATTERN.test(message.text) ||
        /No reviews are due|nothing to review|done for today/.test(message.text)
      );
    });
  const answered = () => {
    learner.session = channel.listMessages().find(({ id }) => id === session.id)!;
    return GRADE_PATTERN.test(learner.session.text) !== hasVerdict;
  };
  return { act: pressButton(session, label), answered };
};

const hasImage = ({ images }: PostedBotMessage) => images.length > 0;
const SCENARIOS = [
  'raft preset=leader-crash',
  'raft preset=partition',
  'paxos',
  'two-phase-commit',
  'quorum',
  'saga',
];
const createSimulateCommand: CommandFactory = (learner, rng) =>
  createTypedCommand(
    learner,
    `/simulate ${pickRandom(SCENARIOS, rng)} seed=${Math.floor(rng() * 1e9)}`,
    hasImage,
  );
const expectTextReply =
  (line: string, pattern: RegExp): CommandFactory =>
  (learner) =>
    createTypedCommand(learner, line, ({ text }) => pattern.test(text));

/**
 * The weight of each kind of command. Slack's upload and post limits leave room only for quiz clicks in one
 * workspace.
 */
type TrafficMix = readonly (readonly [count: number, wish: CommandFactory, on?: LoadTestPlatform['name']])[];
export const QUIZ_CLICK_MIX: TrafficMix = [
  [68, createStudyCommand],
  [10, createStudyCommand, 'Slack'],
];
export const FULL_TRAFFIC_MIX: TrafficMix = [
  ...QUIZ_CLICK_MIX,
  [10, createSimulateCommand],
  [4, expectTextReply('/ask question="can a raft leader return old data"', /leader/)],
  [3, expectTextReply('/help command=quiz', /quiz/)],
  [3, expectTextReply('/settings set', /UTC|zone/)],
  [1, expectTextReply('/leaderboard period=all', /leaderboard/i)],
  [1, expectTextReply('/progress me', /\d+% of/)],
];

/** Latencies in milliseconds from when a command was due. Infinity means that it never happened. */
export interface CommandTiming {
  readonly acknowledged: number;
  readonly answered: number;
  /** Set if the bot asked the user to try again, which does not count as an answer. */
  readonly busy?: true;
}

const INITIAL_USERS = { Discord: 200, Slack: 20 };
const TIMEOUT_MS = 60_000;
const BUSY_PATTERN = /I can’t accept this one|handling too many requests/;

export class TrafficGenerator {
  /** The simulated users. A new one is added whenever all of them are waiting for a reply. */
  readonly people: ChatUser[] = [];
  readonly #idle: Record<LoadTestPlatform['name'], SimulatedLearner[]> = { Discord: [], Slack: [] };
  readonly #platforms: readonly LoadTestPlatform[];
  readonly #servers: number;
  readonly #random = createRandomStream(1, 'traffic');

  constructor({ platforms }: TestDeployment, servers: number) {
    this.#platforms = platforms;
    this.#servers = servers;
    for (const { name } of platforms)
      this.#idle[name] = Array.from({ length: INITIAL_USERS[name] }, () => this.#addLearner(name));
  }

  /** Sends `count` commands at `rate` commands per second. */
  async send(mix: TrafficMix, count: number, rate: number): Promise<CommandTiming[]> {
    const all = mix.flatMap(([share, createCommand, platformName = 'Discord']) =>
      Array.from({ length: share }, () => ({ wish: createCommand, on: platformName })),
    );
    // Each command gets its own seed, so that every deployment is asked for the same simulations.
    const commands = Array.from({ length: count }, (_, i) => ({
      ...all[(i * 37) % all.length]!,
      seed: this.#random(),
    }));
    const sent: Promise<CommandTiming>[] = [];
    const startTime = performance.now();
    for (const { wish: createCommand, on: platformName, seed } of commands.sort((a, b) => a.seed - b.seed)) {
      const due = startTime + (sent.length * 1000) / rate;
      const delayMs = due - performance.now();
      if (delayMs > 0) await sleep(delayMs);
      sent.push(
        this.#sendOne(platformName, due, (learner) =>
          createCommand(learner, createRandomStream(0, `${seed}`)),
        ),
      );
    }
    return Promise.all(sent);
  }

  async #sendOne(
    platformName: LoadTestPlatform['name'],
    due: number,
    createCommand: (learner: SimulatedLearner) => TrafficCommand,
  ): Promise<CommandTiming> {
    const learner = this.#idle[platformName].shift() ?? this.#addLearner(platformName);
    const { act, answered } = createCommand(learner);
    const [before] = learner.channel.listMessages(1);
    const getElapsedMs = () => performance.now() - due;
    if (!(await learner.user.perform(act))) return { acknowledged: Infinity, answered: Infinity };
    const acknowledged = getElapsedMs();
    do {
      await sleep(Math.max(10, getElapsedMs() / 10));
      if (getElapsedMs() > TIMEOUT_MS) return { acknowledged, answered: Infinity };
      if (
        learner.channel.listMessages(1).some(({ id, text }) => id !== before?.id && BUSY_PATTERN.test(text))
      ) {
        this.#idle[platformName].push(learner);
        return { acknowledged, answered: Infinity, busy: true };
      }
    } while (!answered());
    this.#idle[platformName].push(learner);
    return { acknowledged, answered: getElapsedMs() };
  }

  #addLearner(platformName: LoadTestPlatform['name']): SimulatedLearner {
    const platform = this.#platforms.find(({ name }) => name === platformName)!;
    const [name, workspace] = [`Learner ${this.people.length}`, (this.people.length * 47) % this.#servers];
    const channel = platform.channel(name, workspace);
    this.people.push(platform.person(name, workspace));
    return { channel, user: channel.member(name) };
  }
}
