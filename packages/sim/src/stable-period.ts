import type { LiveSimulationState } from './scenario.ts';
import type { TraceEvent } from './trace.ts';

/**
 * Tracks how long the system has been free of faults, since liveness can be required only after faults end.
 * Loss, duplication, and reordering last until their rate is reset to zero. Changed delays, slow disks, and
 * Byzantine nodes never end.
 */
export class FaultFreePeriodTracker {
  #lastFaultUs = 0;
  #isPartitioned = false;
  readonly #paused = new Set<string>();
  readonly #activeRateFaults = new Set<string>();
  #isPermanentlyDisturbed: boolean;

  /** Pass true if the parameters rule out a stable period, for example with constant message loss. */
  constructor(isDisturbed = false) {
    this.#isPermanentlyDisturbed = isDisturbed;
  }

  observe(event: TraceEvent): void {
    if (event.kind !== 'fault') return;
    // A policy has no event for its end, and its last late message can arrive well after that.
    const lingersMs = event.fault === 'message-policy' ? event.durationMs + event.byMs : 0;
    this.#lastFaultUs = Math.max(this.#lastFaultUs, event.at + lingersMs * 1000);
    switch (event.fault) {
      case 'partition':
      case 'cut':
        this.#isPartitioned = true;
        break;
      case 'heal':
        this.#isPartitioned = false;
        break;
      case 'pause':
        for (const id of event.nodes) this.#paused.add(id);
        break;
      case 'resume':
      case 'crash':
        for (const id of event.nodes) this.#paused.delete(id);
        break;
      case 'loss':
      case 'duplicate':
      case 'reorder':
        if (event.rate > 0) this.#activeRateFaults.add(event.fault);
        else this.#activeRateFaults.delete(event.fault);
        break;
      case 'delay':
      case 'slow-disk':
      case 'byzantine':
        this.#isPermanentlyDisturbed = true;
        break;
    }
  }

  /**
   * Returns the time since which the network has been healthy and `actors` (all of them by default) have been up,
   * or undefined if that is not the case now.
   */
  getStableSinceUs(world: LiveSimulationState, actors = world.actors): number | undefined {
    const isDisturbed =
      this.#isPartitioned ||
      this.#isPermanentlyDisturbed ||
      this.#paused.size > 0 ||
      this.#activeRateFaults.size > 0;
    return isDisturbed || actors.some((a) => !world.isUp(a.id)) ? undefined : this.#lastFaultUs;
  }
}
