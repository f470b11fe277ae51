/** The wall clock of one run. Once it is stopped, no scheduled action runs and every sleep ends. */
export class RealTimeClock {
  readonly #startMs = performance.now();
  readonly #timers = new Map<NodeJS.Timeout, (() => void) | undefined>();
  #lastUs = 0;
  isStopped = false;
  /** The longest delay with which a timer has fired. */
  maxLagMs = 0;

  /** Returns strictly increasing whole microseconds, from which the checkers derive the order of events. */
  nowUs(): number {
    this.#lastUs = Math.max(this.#lastUs + 1, Math.round((performance.now() - this.#startMs) * 1000));
    return this.#lastUs;
  }

  /**
   * Calls `action` after the delay, or `onStop` if the clock stops first. Returns a function that cancels
   * both.
   */
  schedule(delayMs: number, action: () => void, onStop?: () => void): () => void {
    if (this.isStopped) {
      onStop?.();
      return () => {};
    }
    const dueMs = performance.now() + delayMs;
    const timer = setTimeout(() => {
      this.maxLagMs = Math.max(this.maxLagMs, performance.now() - dueMs);
      this.#timers.delete(timer);
      action();
    }, delayMs);
    this.#timers.set(timer, onStop);
    return () => {
      this.#timers.delete(timer);
      clearTimeout(timer);
    };
  }

  sleep(delayMs: number): Promise<void> {
    return new Promise((resolve) => this.schedule(delayMs, resolve, resolve));
  }

  stop(): void {
    this.isStopped = true;
    for (const [timer, onStop] of this.#timers) {
      clearTimeout(timer);
      onStop?.();
    }
    this.#timers.clear();
  }
}
