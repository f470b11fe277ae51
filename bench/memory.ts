import { randomUUID } from 'node:crypto';
import { loadScenarios } from '../src/infra/content-loader.ts';
import { getElementOrThrow } from '../src/lib/invariants.ts';
import { BenchmarkBotProcess } from './bot-process.ts';
import type { BenchmarkResult } from './result.ts';

const MINUTES = 20;
const USER_COUNT = 6;
const ACTION_INTERVAL_MS = 1000;

/**
 * Simulates six web users who together perform one action per second, covering runs, steps, faults,
 * animations, quizzes and leaderboards.
 */
export async function benchmarkMemoryUse(): Promise<BenchmarkResult[]> {
  const scenarios = await loadScenarios();
  const simulateCommands = scenarios.ids.flatMap((id) =>
    Object.keys(scenarios.get(id).presets).map((preset) => `/simulate ${id} preset=${preset}`),
  );
  const otherCommands = [
    '/quiz',
    '/quiz topic=consensus',
    '/review',
    '/progress',
    '/leaderboard',
    '/help',
    '/settings',
  ];
  const bot = await BenchmarkBotProcess.start();
  try {
    const initialMb = bot.readResidentMemoryMb();
    const guests = await Promise.all(
      Array.from({ length: USER_COUNT }, (_, i) => Guest.join(bot.url, `Guest ${i + 1}`)),
    );
    let peakMb = initialMb;
    for (let n = 0; n < (MINUTES * 60_000) / ACTION_INTERVAL_MS; n++) {
      const guest = getElementOrThrow(guests, n % USER_COUNT);
      const turn = Math.floor(n / USER_COUNT);
      if (turn % 3 === 0)
        await guest.write(`${simulateCommands[(n * 7) % simulateCommands.length]} seed=${n}`);
      else if (turn % 3 === 1) await guest.press(n);
      else await guest.write(getElementOrThrow(otherCommands, n % otherCommands.length));
      await new Promise((resolve) => setTimeout(resolve, ACTION_INTERVAL_MS));
      peakMb = Math.max(peakMb, bot.readResidentMemoryMb());
    }
    const finalMb = bot.readResidentMemoryMb();
    return [
      { name: 'at startup', value: initialMb, unit: 'MB' },
      {
        name: `after ${MINUTES} minutes of mixed use`,
        value: finalMb,
        unit: 'MB',
        target: '<= 350',
        ok: finalMb <= 350,
      },
      { name: 'peak', value: peakMb, unit: 'MB' },
    ];
  } finally {
    bot.stop();
  }
}

interface Message {
  readonly id: string;
  readonly blocks: readonly { readonly buttons?: readonly { action: string; disabled?: boolean }[] }[];
}

/** A web user who stays subscribed to the event stream. */
class Guest {
  readonly #url: string;
  readonly #headers: Readonly<Record<string, string>>;

  private constructor(url: string, cookie: string) {
    this.#url = url;
    this.#headers = { cookie, 'content-type': 'application/json' };
  }

  static async join(url: string, name: string): Promise<Guest> {
    const joined = await fetch(`${url}/api/join`, { method: 'POST', body: JSON.stringify({ name }) });
    const cookie = joined.headers.getSetCookie().map((c) => c.split(';')[0]);
    const guest = new Guest(url, cookie.join('; '));
    void guest.#listen();
    return guest;
  }

  write(text: string): Promise<void> {
    return this.#sendEvent({ kind: 'write', channel: 'general', text });
  }

  /**
   * Presses a button on one of the channel's latest messages, such as a step, a fault, an animation or a quiz
   * answer.
   */
  async press(index: number): Promise<void> {
    const response = await fetch(`${this.#url}/api/history?channel=general`, { headers: this.#headers });
    const { messages } = (await response.json()) as { messages: Message[] };
    const buttons = messages.slice(-6).flatMap((message) =>
      message.blocks
        .flatMap((block) => block.buttons ?? [])
        .filter((button) => !button.disabled)
        .map((button) => ({ message: message.id, action: button.action })),
    );
    const button = buttons[index % Math.max(1, buttons.length)];
    if (button) await this.#sendEvent({ kind: 'press', ...button });
  }

  async #sendEvent(event: object): Promise<void> {
    const body = JSON.stringify({ id: randomUUID(), ...event });
    await fetch(`${this.#url}/api/event`, { method: 'POST', headers: this.#headers, body }).then((r) =>
      r.text(),
    );
  }

  async #listen(): Promise<void> {
    const stream = await fetch(`${this.#url}/api/stream`, { headers: this.#headers }).catch(() => undefined);
    try {
      for await (const chunk of stream?.body ?? []) void chunk;
    } catch {
      // The stream fails when the bot is stopped, which is expected.
    }
  }
}
