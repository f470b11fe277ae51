/**
 * Commands in an open loop: each is sent when it is due, whatever became of those before it, and its times count from
 * then (Tene, “How NOT to Measure Latency”, 2013).
 */
import { setTimeout as pause } from 'node:timers/promises';
import type { Person } from '../../src/chat/index.ts';
import { pick, stream } from '../../src/sim/chance.ts';
import type { Deployment } from './deployment.ts';
import { answerTo, presses, QUESTION, types, VERDICT } from './flows.ts';
import type { Act, Channel, Member, Shown, Venue } from './venues.ts';

interface Learner {
  readonly who: Member;
  readonly channel: Channel;
  /** their quiz or review as it stands */
  session?: Shown;
}

interface Command {
  readonly act: Act;
  answered(): boolean;
}

type Wish = (learner: Learner, random: () => number) => Command;

function typed({ channel }: Learner, line: string, fits: (message: Shown) => boolean): Command {
  const [last] = channel.shown(1);
  return {
    act: types(line),
    answered: () => channel.shown(2).some((m) => m.id > (last?.id ?? '') && fits(m)),
  };
}

/** The next tap of a quiz or a review of five written questions. */
const study: Wish = (learner, random) => {
  const { session, channel } = learner;
  const judged = VERDICT.test(session?.text ?? '');
  const label = session && (judged ? session.buttons.find((one) => one === 'Next') : answerTo(session));
  if (!session || !label || label === 'Show the answer')
    return typed(learner, random() < 0.3 ? '/review count=5' : '/quiz from=bank', (message) => {
      learner.session = message;
      return (
        QUESTION.test(message.text) || /Nothing (?:is due|to review)|enough for today/.test(message.text)
      );
    });
  const answered = () => {
    learner.session = channel.shown().find(({ id }) => id === session.id)!;
    return VERDICT.test(learner.session.text) !== judged;
  };
  return { act: presses(session, label), answered };
};

const pictured = ({ images }: Shown) => images.length > 0;
const SCENARIOS = [
  'raft preset=leader-crash',
  'raft preset=partition',
  'paxos',
  'two-phase-commit',
  'quorum',
  'saga',
];
const simulate: Wish = (learner, random) =>
  typed(learner, `/simulate ${pick(SCENARIOS, random)} seed=${Math.floor(random() * 1e9)}`, pictured);
const drawing =
  (line: string): Wish =>
  (learner) =>
    // Who came because all others were waiting has no progress to draw.
    typed(learner, line, (m) => pictured(m) || m.text.includes('You have not answered a question yet'));
const reading =
  (line: string, words: RegExp): Wish =>
  (learner) =>
    typed(learner, line, ({ text }) => words.test(text));

/** How many of each; Slack's limits on uploads and posts leave one workspace room for taps alone. */
type Mix = readonly (readonly [count: number, wish: Wish, on?: Venue['name']])[];
export const TAPS: Mix = [
  [68, study],
  [10, study, 'Slack'],
];
export const MIXED: Mix = [
  ...TAPS,
  [10, simulate],
  [4, reading('/ask question="can a raft leader return old data"', /leader/)],
  [3, reading('/help command=quiz', /quiz/)],
  [3, reading('/settings set', /UTC|zone/)],
  [1, drawing('/leaderboard period=all')],
  [1, drawing('/progress me')],
];

/** ms from when it was due; Infinity for never */
export interface Timing {
  readonly acknowledged: number;
  readonly answered: number;
  /** told to try again, which is no answer */
  readonly busy?: true;
}

const PEOPLE = { Discord: 200, Slack: 20 };
const PATIENCE = 60_000;
const BUSY = /I am busy|Too many pictures/;

export class Traffic {
  /** who is there from the start; where all of them are waiting for an answer, somebody new comes */
  readonly people: Person[] = [];
  readonly #idle: Record<Venue['name'], Learner[]> = { Discord: [], Slack: [] };
  readonly #venues: readonly Venue[];
  readonly #servers: number;
  readonly #random = stream(1, 'traffic');

  constructor({ venues }: Deployment, servers: number) {
    this.#venues = venues;
    this.#servers = servers;
    for (const { name } of venues)
      this.#idle[name] = Array.from({ length: PEOPLE[name] }, () => this.#newcomer(name));
  }

  /** @param rate commands a second */
  async send(mix: Mix, count: number, rate: number): Promise<Timing[]> {
    const all = mix.flatMap(([share, wish, on = 'Discord']) =>
      Array.from({ length: share }, () => ({ wish, on })),
    );
    // Dice of its own for each, so that every deployment is asked for the same runs.
    const deck = Array.from({ length: count }, (_, i) => ({
      ...all[(i * 37) % all.length]!,
      dice: this.#random(),
    }));
    const sent: Promise<Timing>[] = [];
    const began = performance.now();
    for (const { wish, on, dice } of deck.sort((a, b) => a.dice - b.dice)) {
      const due = began + (sent.length * 1000) / rate;
      const early = due - performance.now();
      if (early > 0) await pause(early);
      sent.push(this.#one(on, due, (learner) => wish(learner, stream(0, `${dice}`))));
    }
    return Promise.all(sent);
  }

  async #one(on: Venue['name'], due: number, wish: (learner: Learner) => Command): Promise<Timing> {
    const learner = this.#idle[on].shift() ?? this.#newcomer(on);
    const { act, answered } = wish(learner);
    const [before] = learner.channel.shown(1);
    const since = () => performance.now() - due;
    if (!(await learner.who.does(act))) return { acknowledged: Infinity, answered: Infinity };
    const acknowledged = since();
    do {
      await pause(Math.max(10, since() / 10));
      if (since() > PATIENCE) return { acknowledged, answered: Infinity };
      if (learner.channel.shown(1).some(({ id, text }) => id !== before?.id && BUSY.test(text))) {
        this.#idle[on].push(learner);
        return { acknowledged, answered: Infinity, busy: true };
      }
    } while (!answered());
    this.#idle[on].push(learner);
    return { acknowledged, answered: since() };
  }

  #newcomer(on: Venue['name']): Learner {
    const venue = this.#venues.find(({ name }) => name === on)!;
    const [name, space] = [`Learner ${this.people.length}`, (this.people.length * 47) % this.#servers];
    const channel = venue.channel(name, space);
    this.people.push(venue.person(name, space));
    return { channel, who: channel.member(name) };
  }
}
