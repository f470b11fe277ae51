/** Members run errands, and interrupt them at random. docs/contributing/testing.md says how to run a walk. */
import { createRandomStream, pickRandom, shuffleList } from '@quorum/sim';
import { DAY_MS, MINUTE_MS } from '@quorum/util';
import Sqlite from 'better-sqlite3';
import { createStore } from '../../src/app/store/index.ts';
import { migrateDatabase } from '../../src/app/store/migrate.ts';
import { formatUtcDateTime, toPlainText } from '../../src/chat/index.ts';
import { BusyError } from '../../src/chat/user-error.ts';
import { createSqliteDatabase } from '../../src/infra/db/sqlite/database.ts';
import { MARKED_UP_SUFFIX, MARKED_UP_TEXT } from '../support/app/typed-text.ts';
import type { ChatMessage, Control } from '../support/group/chat.ts';
import { type Member, TestGroup } from '../support/group/index.ts';
import { linkAccounts } from '../support/group/steps.ts';
import { ERRANDS, type Errand } from './errands.ts';
import { getReaderId, type Step, watchProperties } from './properties.ts';

const SLOW_JOB = /judge|probe|stress|audit|attack|budget|fit-sizes|puzzle-edit|published-solution/;
const SENTENCES = [
  'How many users are there?',
  'I would shard by user ID.',
  'I led it, and we cut latency by 40%.',
];
const CHATTER = ['Yes, that works for me.', 'Congrats!', 'Oh, neat.', 'B', 'Thanks!', 'What is a quorum?'];
const rejectAsBusy = () => Promise.reject(new BusyError('The walk skips slow work.'));

export class Walk {
  /** A report of the first time that each property broke. */
  readonly failures = new Map<string, string>();
  /** One entry for each step: a line that names it, and then the messages that it showed. */
  readonly transcript: string[] = [];
  /** The first is the organizer, and the last is the second one's account on the other platform. */
  readonly #members: readonly Member[];
  readonly #group: TestGroup;
  readonly #random: () => number;
  readonly #properties: ReturnType<typeof watchProperties>;
  #lastStep: Step = {};
  #lastShown: readonly ChatMessage[] = [];

  /** Opens a group whose season has begun. Odd seeds play on Slack, and even ones on Discord. */
  static async open(seed: number): Promise<Walk> {
    const sqlite = new Sqlite(':memory:');
    const database = createSqliteDatabase(sqlite);
    sqlite.pragma('foreign_keys = OFF');
    await migrateDatabase(database);
    sqlite.pragma('foreign_keys = ON');
    const platform = seed % 2 ? 'slack' : 'discord';
    const group = await TestGroup.open({ seed, platform, store: createStore(database) });
    const run = group.workers.run.bind(group.workers);
    group.workers.run = (job, input) => (SLOW_JOB.test(job.name) ? rejectAsBusy() : run(job, input));
    const walk = new Walk(seed, group, sqlite);
    await walk.#restart(0);
    await walk.#run(walk.#members[0]!, '/daily post at=09:00 timezone=UTC content=season');
    await walk.#wait(120);
    return walk;
  }

  private constructor(seed: number, group: TestGroup, sqlite: Sqlite.Database) {
    this.#group = group;
    this.#random = createRandomStream(seed, 'walk');
    this.#members = [
      ...['Anastasia', 'Benedict', 'Cordelia', 'Demetrius'].map((name, i) =>
        group.join(name + MARKED_UP_SUFFIX, { id: `U${i}`, isManager: i === 0 }),
      ),
      group.join('Bennington', { id: 'U1', isManager: false }, { platform: seed % 2 ? 'discord' : 'slack' }),
    ];
    group.chat.usersBlockingDms.add('U3');
    this.#properties = watchProperties(group, this.#members, sqlite, (property, evidence) => {
      const steps = this.transcript.slice(-8).map((entry) => entry.split('\n')[0]);
      const report = [`Seed ${seed} broke "${property}": ${evidence.slice(0, 800)}`, ...steps].join('\n  ');
      if (!this.failures.has(property)) this.failures.set(property, report);
    });
  }

  /** Takes at least this many steps. */
  async wander(stepCount: number): Promise<void> {
    // Each walk dwells on a few errands, so that they meet each other, and erasure doesn't cut every history short.
    const errands = shuffleList(ERRANDS, this.#random).slice(0, 5);
    while (this.transcript.length < stepCount) {
      await this.runErrand(this.#pick(errands), this.#pick([0.1, 0.3, 0.5]));
      while (this.#roll(0.94)) await this.#improvise();
      await this.#properties.checkStandings();
    }
  }

  /** Returns the members who played A, B and C. Random steps interrupt each of theirs with the given probability. */
  async runErrand({ steps }: Errand, interruptionRate = 0): Promise<Member[]> {
    const cast = this.#shuffleMembers().slice(0, 3);
    const { revision } = this.#group.chat;
    for (const step of steps) {
      if (this.#roll(interruptionRate / 20)) break;
      while (this.#roll(interruptionRate)) await this.#improvise();
      const [, role = '', wish = '', isOptional] = /^(\w+) ?(.*?)(\?)?$/.exec(step)!;
      const member = role === 'O' ? this.#members[0] : cast['ABC'.indexOf(role)];
      if (!member) await this.#wait(role === 'meet' ? await this.#getMinutesToBooking() : Number(wish));
      else if (wish.startsWith('/')) await this.#run(member, wish);
      else if (wish === 'say') await this.#say(member);
      else if (wish === 'submit') await this.#submit(member);
      else if (wish.startsWith('submit for ')) await this.#submit(member, wish.split(' ')[2]);
      else if (wish === 'follow') await this.#follow(member);
      else if (!(isOptional && member.hasOpenForm)) {
        // Only a unit's opening or simulation may be older than the errand.
        const since = wish === 'Interview each other' ? 0 : revision;
        const find = (pattern: string) =>
          member.controls.find(
            ({ label, message }) => message.revision > since && new RegExp(`^(${pattern})$`).test(label),
          );
        if (!find(wish) && !isOptional) await this.#use(member, find('More'));
        await this.#use(member, find(wish));
      }
    }
    await this.#properties.checkStandings();
    return cast;
  }

  /** Everyone leaves, for longer than any booking or time limit lasts. */
  async finish(): Promise<void> {
    // A pair's first turn can be paused for a week, and their second then waits for three days.
    await this.#wait(11 * 1440);
    await this.#properties.checkStandings();
    await this.#properties.checkClosed();
  }

  /** Returns how many team interviews have counted for each member. */
  countCredits(members = this.#members): Promise<number[]> {
    const count = async (member: Member) => {
      const rounds = await this.#group.store.attendance.listByLearner(await member.getLearnerId());
      return rounds.filter(({ countedAs }) => countedAs === 'team').length;
    };
    return Promise.all(members.map(count));
  }

  /** Returns how many answers have been posted in a thread and then deleted. */
  countWithdrawals(): number {
    return this.#properties.countWithdrawals();
  }

  #roll = (probability: number) => this.#random() < probability;
  #pick = <T>(list: readonly T[]) => pickRandom(list, this.#random) as T;

  /** Erased members come last, because their names can be watched for only while they stay away. */
  #shuffleMembers(): Member[] {
    const rank = (member: Member) => Number(this.#properties.erased.has(member));
    return shuffleList(this.#members.slice(0, -1), this.#random).sort((a, b) => rank(a) - rank(b));
  }

  async #getMinutesToBooking(): Promise<number> {
    const times = (await this.#group.store.lobbies.listOpen()).map(({ startsAt }) => startsAt ?? 0);
    return Math.max(1, Math.ceil((Math.max(...times) - this.#group.now) / MINUTE_MS));
  }

  #improvise(): Promise<void> {
    if (this.#roll(0.04)) return this.#wait(this.#pick([2, 6, 15, 70, 240, 1440, 1440, 4500, 10_100]));
    if (this.#roll(0.01)) return this.#restart(this.#pick([0, 10, 1500]));
    const another = this.#roll(0.2) ? this.#pick(this.#members) : this.#shuffleMembers()[0]!;
    const last = this.#lastStep.member;
    const member = last && !this.#properties.erased.has(last) && this.#roll(0.7) ? last : another;
    const otherAccount = this.#members.find((one) => one !== member && one.user.id === member.user.id);
    if (otherAccount && this.#roll(0.02))
      return this.#perform('links accounts', () => linkAccounts(otherAccount, member), {
        member,
        action: 'merge',
      });
    if (!member.hasOpenForm && this.#roll(0.1)) return this.#chat(member);
    if (member.hasOpenForm || this.#roll(0.45)) return this.#follow(member);
    if (this.#roll(0.3)) return this.#runAnyCommand(member);
    if (this.#roll(0.15)) return this.#say(member);
    return this.#use(member, this.#pick(member.controls.slice(0, this.#pick([10, 30, 1000]))));
  }

  #follow(member: Member): Promise<void> {
    if (member.hasOpenForm) return this.#submit(member);
    // Some replies offer the button that led to them, which would trap the member.
    const controls = member.controls.filter(({ action }) => action !== this.#lastStep.action);
    return this.#use(member, this.#pick(controls.filter(({ message }) => message === controls[0]?.message)));
  }

  async #runAnyCommand(member: Member): Promise<void> {
    const { bot } = this.#group;
    const { name, subcommands = [], options } = this.#pick(bot.commands);
    const subcommand = pickRandom(subcommands, this.#random);
    const specs = subcommand?.options ?? options;
    let line = `/${name} ${subcommand?.name ?? ''}`.trim();
    for (const { name: option, type, required, choices, min = 1 } of specs) {
      if (type === 'file' || !(required || this.#roll(1 / (specs.length + 1)))) continue;
      const request = { name, subcommand: subcommand?.name, option, partialValue: '', enteredOptions: {} };
      const offered =
        choices ?? (await bot.complete({ ...member.createEvent({}), ...request })).map(({ value }) => value);
      const mention = `<@${this.#shuffleMembers()[0]!.user.id}>`;
      const string =
        option === 'with'
          ? mention
          : (this.#pick(offered) ?? this.#invent(option) ?? this.#write(member, line));
      const values = {
        string,
        member: mention,
        channel: '<#general>',
        boolean: this.#roll(0.5),
        integer: min,
        number: min,
      };
      line += ` ${option}=${values[type]}`;
    }
    const elsewhere = this.#roll(0.15) && member.user.id !== 'U3' && member.openDirectMessages();
    await this.#run(member, line, elsewhere || member);
  }

  /** Returns a value for an option or a field that needs a certain format. */
  #invent(name: string): string | undefined {
    if (/zone/.test(name)) return this.#pick(['UTC', 'America/Los_Angeles', 'Asia/Kolkata']);
    if (/^(at|time|daily|remind|ends)$/.test(name)) return this.#pick(['03:00', '18:30', '23:30']);
    if (/^(days|rest)$/.test(name)) return this.#pick(['mon-fri', 'sat,sun']);
    if (/number|figure|hours|level/.test(name)) return this.#pick(['2', '5', '12']);
    if (!/^(interview|date|until|off|holidays)$/.test(name)) return undefined;
    return formatUtcDateTime(this.#group.now + this.#pick([3, 30, 80]) * DAY_MS).slice(0, 10);
  }

  #write = (member: Member, source: string) =>
    `${this.#pick(SENTENCES)} ${this.#properties.createMarker(member, source)} ${MARKED_UP_TEXT}`;

  #run(member: Member, action: string, visitor = member): Promise<void> {
    const run = () => visitor.run(action).finally(() => (member.reply = visitor.reply));
    return this.#perform(`runs ${action} in ${visitor.channelRef.channel}`, run, { member, action });
  }

  #say(member: Member): Promise<void> {
    const words = this.#write(member, 'say');
    return this.#perform(`says "${words}"`, () => member.say(words), { member });
  }

  /** Replies to a recent message, which is usually Quorum's, without naming it. */
  async #chat(member: Member): Promise<void> {
    const target = this.#pick(member.messages.filter((one) => !getReaderId(one)).slice(-8));
    // An erased member's name can be watched for only while they stay away.
    if (!target || this.#properties.erased.has(member)) return;
    const words = this.#pick(CHATTER);
    const reply = () => this.#properties.checkSilence(member, target, () => member.replyTo(target, words));
    await this.#perform(`replies "${words}" to ${target.messageId}`, reply, { member });
  }

  async #use(member: Member, control: Control | undefined): Promise<void> {
    if (!control) return;
    const { action, label, message, options } = control;
    const choice = options && this.#pick(options);
    await this.#perform(
      `uses [${label}]${choice ? ` ${choice.label}` : ''} on ${message.messageId}`,
      () => (choice ? member.choose(control, choice.value) : member.press(control)),
      { member, action, isOffered: this.#lastShown.includes(message) && Boolean(getReaderId(message)) },
    );
  }

  async #submit(member: Member, audience?: string): Promise<void> {
    if (!member.hasOpenForm) return;
    const { action, title, fields } = member.form;
    const values: Record<string, string | string[]> = {};
    const hasChoices = action.startsWith('daily:team-write') && this.#roll(0.5);
    for (const field of fields) {
      const { name, kind, value, required } = field;
      if (action.startsWith('daily:say:post') && name === 'answer' && !audience && this.#roll(0.2)) continue;
      // A thread takes only answers of ten words.
      const padding = action.startsWith('daily:say:post') ? ' and so on'.repeat(3) : '';
      if (name === 'choices' || name === 'right')
        values[name] = hasChoices ? { choices: 'This one\nThat one', right: 'B' }[name] : '';
      else if (name === 'link')
        values[name] = `meet.example/${this.#properties.createMarker(member, 'link')}`;
      else if (kind === 'paragraph')
        values[name] = `${value ? `${value}\n# ` : ''}${this.#write(member, `${action} ${name}`)}${padding}`;
      else if (name === 'audience' && (audience || this.#roll(0.3))) values[name] = audience ?? 'me';
      else if (value?.length || (!required && this.#roll(0.5))) continue;
      else if ('options' in field) values[name] = this.#pick(field.options).value;
      else if (kind === 'line') values[name] = this.#invent(name) ?? '3';
      else if (required) values[name] = kind === 'channel' ? ['general'] : [];
    }
    // Back to form returns a member's text even if they have lost their role since they wrote it.
    const isOffered = member === this.#lastStep.member && !this.#lastStep.action?.startsWith('form:');
    const step = { member, action, isOffered };
    await this.#perform(`submits "${title}" ${JSON.stringify(values)}`, () => member.submit(values), step);
  }

  #wait(minutes: number): Promise<void> {
    return this.#perform(`waits ${minutes} minutes`, async () => {
      const group = this.#group;
      const end = group.now + minutes * MINUTE_MS;
      while (group.now < end) {
        const active = await group.store.interviews.listActive();
        // A pause can last for days, and ticking through each of its minutes would take longer than the walk.
        if (active.length > 0 && active.every(({ state }) => state.clock.status === 'paused'))
          group.now = Math.max(group.now, Math.min(group.now + DAY_MS / 4, end - 10 * MINUTE_MS));
        const left = (end - group.now) / MINUTE_MS;
        await group.advance({ minutes: active.length > 0 ? Math.min(left, 5) : left });
      }
    });
  }

  #restart(minutes: number): Promise<void> {
    return this.#perform(`restarts after ${minutes} minutes`, async () => {
      this.#group.now += minutes * MINUTE_MS;
      await this.#group.restart();
      const stubs = {
        grade: rejectAsBusy,
        replay: rejectAsBusy,
        getJavaUnavailableReason: async () => undefined,
      };
      Object.assign(this.#group.services.grading, stubs);
      await this.#group.tick();
    });
  }

  async #perform(description: string, act: () => Promise<unknown>, step: Step = {}): Promise<void> {
    const { member } = step;
    const group = this.#group;
    const revisions = Object.values(group.chats).map((chat) => [chat, chat.revision] as const);
    const index = this.transcript.length;
    this.transcript.push(
      `${index}. ${formatUtcDateTime(group.now)} ${member?.user.name ?? 'Quorum'} ${description}`,
    );
    if (member) member.reply = undefined;
    await act().catch((error) => {
      if (!(member?.reply?.isRejection && member.reply.private)) throw error;
    });
    // Members take a few seconds, which keeps them under the rate limits and lets the scheduler tick.
    await group.advance({ minutes: step.action?.startsWith('privacy:erased') ? 1 : 0.1 });
    const shown = revisions.flatMap(([chat, since]) =>
      chat.messages.filter(({ revision, author }) => revision > since && !author),
    );
    for (const message of shown)
      this.transcript[index] +=
        `\n    ${message.messageId} to ${getReaderId(message) ?? 'all'}: ${toPlainText(message.blocks).replaceAll('\n', ' ¶ ')}`;
    this.#lastStep = step;
    this.#lastShown = member ? shown : [];
    await this.#properties.checkStep(step, shown);
  }
}
