// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import { CALLBACK_DUE_EVENT, DesignEventQueue } from './event-queue.ts';

/** What a part of the engine needs to tell the time and to make something happen later. */
export interface SimulationClock {
  /** The simulated time in microseconds since the start of the run. */
  readonly now: number;
  /** Schedules one of the events in `event-queue.ts`. It allocates nothing, so requests use this. */
  push(timeUs: number, type: number, subject: number): void;
  /** Schedules a callback, which suits rare things such as faults and health checks. */
  schedule(timeUs: number, callback: () => void): void;
}

/** Owns the simulated time, and moves it from each event to the next. */
export class EventLoop implements SimulationClock {
  now = 0;
  /** The number of events processed so far. */
  eventCount = 0;
  readonly #events = new DesignEventQueue();
  readonly #callbacks: (() => void)[] = [];
  readonly #handleEvent: (type: number, subject: number) => void;

  constructor(handleEvent: (type: number, subject: number) => void) {
    this.#handleEvent = handleEvent;
  }

  push(timeUs: number, type: number, subject: number): void {
    this.#events.push(timeUs, type, subject);
  }

  schedule(timeUs: number, callback: () => void): void {
    this.#callbacks.push(callback);
    this.#events.push(timeUs, CALLBACK_DUE_EVENT, this.#callbacks.length - 1);
  }

  /** Processes events up to `untilUs`. Returns false if it stopped early after `maxEvents` events. */
  advance(untilUs: number, maxEvents: number): boolean {
    const events = this.#events;
    for (let i = 0; i < maxEvents; i++) {
      const next = events.peekTime();
      if (next > untilUs) {
        this.now = untilUs;
        this.eventCount += i;
        return true;
      }
      this.now = next;
      const event = events.pop();
      const type = event & 15;
      const subject = event >> 4;
      if (type === CALLBACK_DUE_EVENT) this.#callbacks[subject]!();
      else this.#handleEvent(type, subject);
    }
    this.eventCount += maxEvents;
    return false;
  }
}
