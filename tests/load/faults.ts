/** Injects a shuffled list of faults one at a time. A fault counts only once it has actually occurred. */
import { setTimeout as sleep } from 'node:timers/promises';
import { pickRandom } from '@quorum/sim';
import type { BotProcess } from '../support/processes/process.ts';
import { KILLED_REASON, type UncertainWindow } from './audit.ts';
import type { TestDeployment } from './deployment.ts';
import { canFillDisk, type FreeSpace, fillDisk, fillTables } from './full-disk.ts';
import type { LoadTestPlatform } from './platforms.ts';

interface ApiFailure {
  readonly status: 429 | 500 | 'closed';
  /** Whether the platform carried out the request before failing. */
  readonly done: boolean;
}

/** Injects one fault. Resolves with the affected component, or with undefined if the fault missed. */
type InjectFault = () => Promise<string | undefined>;

/** The probability that the pending fault hits a given API call. */
const FAULT_PROBABILITY = 0.3;
/** How long a delivery is held back so that a later one can overtake it. */
const MAX_DELIVERY_DELAY_MS = 700;
/** How long the bot may need on a loaded machine to record that a platform accepted a message. */
const RECORD_DELAY_MS = 1000;
/**
 * Kills come in series, with a pause between them. A new process spends its first seconds on its search index, and the
 * judge has a low priority, so on a small machine, steady kills would keep its queue from ever emptying.
 */
const KILL_SERIES = { length: 4, pauseMs: 90_000 };
/** After a full disk, the bot gets this long before a kill to store the events that arrived meanwhile. */
const UNSTORED_EVENT_MS = 4000;

export class FaultInjector {
  /** The number of injected faults, by kind and then by affected component. */
  readonly injectedCounts: Record<string, Record<string, number>> = {};
  readonly uncertainWindows: UncertainWindow[] = [];
  /** Each injected fault, with the time at which its injection ended, in the format of the bot's log. */
  log = '';
  /** The number of failed process starts, which are retried as a service manager would retry them. */
  failedStarts = 0;
  readonly #deployment: TestDeployment;
  readonly #random: () => number;
  /** Pending while a process or the database is restarting. */
  #outage: Promise<unknown> = Promise.resolve();
  #restart: Promise<unknown> = Promise.resolve();
  #lastDatabaseOutage = { from: 0, to: 0 };
  #killCount = 0;
  /** The earliest time for the next kill, in epoch milliseconds. */
  #nextKillAt = 0;
  #onCall: ((target: LoadTestPlatform['name']) => ApiFailure | undefined) | undefined;
  #onDelivery: ((platform: LoadTestPlatform, send: () => void) => void) | undefined;

  constructor(deployment: TestDeployment, random: () => number) {
    this.#deployment = deployment;
    this.#random = random;
    const maybeFail = (target: LoadTestPlatform['name']) =>
      random() < FAULT_PROBABILITY ? this.#onCall?.(target) : undefined;
    deployment.discord.rest.chooseFault = () => {
      const failure = maybeFail('Discord');
      return failure && { status: failure.status, afterwards: failure.done };
    };
    deployment.slack.chooseFault = () => {
      const { status, done = false } = maybeFail('Slack') ?? {};
      const from = Date.now();
      // The fake Slack carries out the call before anything else runs.
      if (done)
        queueMicrotask(() =>
          this.uncertainWindows.push([from, Date.now(), 'Slack took it and reported a failure']),
        );
      return status && (status === 429 ? { status, retryAfter: 1 } : { status, done });
    };
    for (const platform of deployment.platforms)
      platform.transmit = (send) => (this.#onDelivery ? this.#onDelivery(platform, send) : send());
  }

  /** Resolves when at least one bot process is running. */
  waitUntilUp(): Promise<unknown> {
    return this.#deployment.processes.length > 1 ? Promise.resolve() : this.#restart;
  }

  /**
   * Injects at least `count` faults, and then repeats them for as long as `needsMore` says so. It stops early if all
   * users finish, and resolves once everything is running again.
   */
  async injectFaults(
    count: number,
    usersFinished: Promise<unknown>,
    needsMore: () => boolean,
  ): Promise<void> {
    const kinds = this.#listFaultKinds();
    const totalShare = kinds.reduce((sum, [, share]) => sum + share, 0);
    const deck = kinds
      .flatMap(([name, share, inject]) =>
        Array.from({ length: Math.ceil((count * share) / totalShare) }, () => ({
          name,
          strike: inject,
          place: this.#random(),
        })),
      )
      .sort((a, b) => a.place - b.place);
    for (const [name, share] of kinds) if (share > 0) this.injectedCounts[name] = {};
    for (let i = 0; i < deck.length || (count > 0 && needsMore()); i++) {
      const { name, strike: inject } = deck[i % deck.length]!;
      let target: string | undefined | false;
      while (target === undefined)
        target = await Promise.race([inject(), usersFinished.then(() => false as const)]);
      if (target === false) break;
      this.log += `${JSON.stringify({ time: new Date(), fault: name, target })}\n`;
      this.injectedCounts[name]![target] = (this.injectedCounts[name]![target] ?? 0) + 1;
    }
    this.#onCall = this.#onDelivery = undefined;
    await this.#outage;
  }

  #listFaultKinds(): (readonly [name: string, share: number, strike: InjectFault])[] {
    const restarts = this.#deployment.postgres ? 3 : 0;
    return [
      ['kill -9', 14, () => this.#kill()],
      ['database restarted', restarts, () => this.#restartDatabase('fast')],
      ['database crashed', restarts, () => this.#restartDatabase('immediate')],
      ['disk full', canFillDisk ? 8 : 0, () => this.#fillDisk(fillDisk)],
      ['disk full for some tables', 3 * restarts, () => this.#fillDisk(fillTables)],
      ['socket dropped', 20, () => this.#dropSocket()],
      ['429, told to wait', 100, () => this.#fail({ status: 429, done: false })],
      ['500, not done', 130, () => this.#fail({ status: 500, done: false })],
      ['500, done', 130, () => this.#fail({ status: 500, done: true })],
      ['connection closed, not done', 130, () => this.#fail({ status: 'closed', done: false })],
      ['connection closed, done', 130, () => this.#fail({ status: 'closed', done: true })],
      ['delivered twice', 240, () => this.#deliverTwice()],
      ['overtaken by a later delivery', 100, () => this.#reorderDelivery()],
    ];
  }

  /**
   * Fails the next API call. Without a failure, it only waits for a call, which is a moment when the bot is
   * busy.
   */
  #fail(failure?: ApiFailure): Promise<LoadTestPlatform['name']> {
    return new Promise((resolve) => {
      this.#onCall = (target) => {
        this.#onCall = undefined;
        resolve(target);
        return failure;
      };
    });
  }

  #intercept(): Promise<{ venue: LoadTestPlatform; send(): void }> {
    return new Promise((resolve) => {
      this.#onDelivery = (platform, send) => {
        this.#onDelivery = undefined;
        resolve({ venue: platform, send });
      };
    });
  }

  /** Duplicates a delivery. The copy arrives immediately, during handling, or seconds after the reply. */
  async #deliverTwice(): Promise<string> {
    const { venue: platform, send } = await this.#intercept();
    send();
    setTimeout(send, this.#random() ** 4 * 5000);
    return platform.name;
  }

  async #reorderDelivery(): Promise<string | undefined> {
    const delayed = await this.#intercept();
    const overtaken = new Promise<string>((done) => {
      this.#onDelivery = (platform, send) => {
        send();
        if (platform === delayed.venue) done(platform.name);
      };
    });
    const target = await Promise.race([overtaken, sleep(MAX_DELIVERY_DELAY_MS, undefined)]);
    this.#onDelivery = undefined;
    delayed.send();
    return target;
  }

  /** Drops a socket while a delivery is in flight. */
  async #dropSocket(): Promise<string | undefined> {
    const { venue: platform, send } = await this.#intercept();
    const { discord, slack } = this.#deployment;
    send();
    await sleep(this.#random() * 5);
    if (platform.name === 'Slack' && slack.openSockets === 0) return undefined;
    (platform.name === 'Slack' ? slack : discord.gateway).drop();
    return platform.name;
  }

  async #waitUntilBusy(): Promise<void> {
    await this.#outage;
    await this.#fail();
    await sleep(this.#random() ** 2 * 30);
  }

  async #kill(): Promise<string> {
    await sleep(Math.max(0, this.#nextKillAt - Date.now()));
    await this.#waitUntilBusy();
    const victim = pickRandom(this.#deployment.processes, this.#random)!;
    // Nothing can be recorded during a database outage, and the bot's next attempt may come a second after its end.
    const { from, to } = this.#lastDatabaseOutage;
    const at = Date.now() - to < 2 * RECORD_DELAY_MS ? from : Date.now();
    await victim.kill();
    // The window extends past the kill, because the platform is still reading what the process sent.
    this.uncertainWindows.push([at - RECORD_DELAY_MS, Date.now() + 100, KILLED_REASON]);
    this.#outage = this.#restart = this.#revive(victim);
    if (++this.#killCount % KILL_SERIES.length === 0) this.#nextKillAt = Date.now() + KILL_SERIES.pauseMs;
    return 'ours';
  }

  async #revive(victim: BotProcess): Promise<void> {
    for (let tries = 1; ; tries++, this.failedStarts++) {
      try {
        return await victim.start();
      } catch (error) {
        if (tries === 5) throw error;
      }
    }
  }

  async #fillDisk(
    fill: (deployment: TestDeployment, random: () => number) => Promise<FreeSpace>,
  ): Promise<string> {
    await this.#waitUntilBusy();
    const from = Date.now();
    const freeSpace = await fill(this.#deployment, this.#random);
    // No other fault comes meanwhile, because a duplicate of an event that couldn't be recorded is answered again.
    await sleep(1000 + this.#random() * 3000);
    await freeSpace();
    this.#lastDatabaseOutage = { from, to: Date.now() };
    this.#nextKillAt = Math.max(this.#nextKillAt, Date.now() + UNSTORED_EVENT_MS);
    return 'ours';
  }

  async #restartDatabase(mode: 'fast' | 'immediate'): Promise<string> {
    await this.#waitUntilBusy();
    const server = this.#deployment.postgres!;
    const from = Date.now();
    this.#outage = server
      .stop(mode)
      .then(() => sleep(this.#random() * 1000))
      .then(server.start)
      .then(() => (this.#lastDatabaseOutage = { from, to: Date.now() }));
    return 'ours';
  }
}
