import type { AdmissionGate } from './gates.ts';
import { OUTCOME_REFUSED } from './outcomes.ts';

interface ConnectionGateSpec {
  readonly instances: number;
  /** The number of connections that users want to keep open. */
  readonly demand: number;
  readonly capacityPerInstance: number;
  /** The number of new connections that one instance accepts per second. */
  readonly handshakesPerSecond: number;
}

/**
 * Models long-lived connections as a quantity rather than one by one, because there can be millions. A message
 * from or to a user who is not connected is refused. The users of a lost instance all reconnect at once, and the
 * other instances accept them as fast as their handshake rate and their spare capacity allow.
 */
export class ConnectionGate implements AdmissionGate {
  readonly ticket = -1;
  readonly used = {};
  readonly usedCapacity = new Float64Array(1);
  readonly #spec: ConnectionGateSpec;
  readonly #rng: () => number;
  #instances: number;
  #connected: number;
  #updatedAtUs = 0;
  #usedSeconds = 0;

  constructor(spec: ConnectionGateSpec, rng: () => number) {
    this.#spec = spec;
    this.#rng = rng;
    this.#instances = spec.instances;
    this.#connected = Math.min(spec.demand, spec.instances * spec.capacityPerInstance);
  }

  admit(nowUs: number): number {
    this.#advance(nowUs);
    const { demand } = this.#spec;
    return this.#connected >= demand || this.#rng() * demand < this.#connected ? 0 : -OUTCOME_REFUSED;
  }

  leave(): void {}

  onInstanceDown(nowUs: number): void {
    this.#advance(nowUs);
    this.#connected -= this.#connected / this.#instances;
    this.#instances--;
  }

  onInstanceUp(nowUs: number): void {
    this.#advance(nowUs);
    this.#instances++;
  }

  #advance(nowUs: number): void {
    const { demand, capacityPerInstance, handshakesPerSecond } = this.#spec;
    const seconds = (nowUs - this.#updatedAtUs) / 1e6;
    const capacity = this.#instances * capacityPerInstance;
    this.#updatedAtUs = nowUs;
    this.#connected = Math.min(
      demand,
      capacity,
      this.#connected + seconds * handshakesPerSecond * this.#instances,
    );
    if (capacity > 0) this.#usedSeconds += (seconds * this.#connected) / capacity;
    this.usedCapacity[0] = this.#usedSeconds;
  }
}
