// biome-ignore-all lint/style/noNonNullAssertion: These counters have a slot for every function or environment and are updated for every request.
import { MAIN_LAMBDA_INDEX, NEIGHBOR_LAMBDA_INDEX } from '@quorum/sim/aws/environments';
import type { LambdaFunctionParams } from './params.ts';

/**
 * Tracks requests and execution environments independently of the pool under test. It is notified of every
 * arrival, start, finish, and throttle, and records the first violation of each rule for the properties to
 * report.
 */
export class LambdaInvocationAuditor {
  readonly violations = new Map<string, string>();
  arrived = 0;
  started = 0;
  finished = 0;
  throttled = 0;
  /** The highest number of requests in flight across both functions. */
  peak = 0;
  readonly #params: LambdaFunctionParams;
  readonly #inFlight = [0, 0];
  readonly #environments = [0, 0];
  #requests = new Uint8Array(256);
  #provisionedBusy = 0;
  /**
   * For each function, the time at which the next new environment is on schedule (the virtual scheduling form
   * of GCRA).
   */
  readonly #nextScaleUpUs = [0, 0];

  constructor(params: LambdaFunctionParams) {
    this.#params = params;
    this.#environments[MAIN_LAMBDA_INDEX] = params.provisioned;
  }

  get inFlight(): number {
    return this.#inFlight[0]! + this.#inFlight[1]!;
  }

  recordArrival(): void {
    this.arrived++;
  }

  recordThrottle(): void {
    this.throttled++;
  }

  recordStart(nowUs: number, env: number, fn: number, isCold: boolean): void {
    const params = this.#params;
    this.started++;
    const functionInFlight = ++this.#inFlight[fn]!;
    const totalInFlight = this.#inFlight[0]! + this.#inFlight[1]!;
    if (totalInFlight > this.peak) this.peak = totalInFlight;
    if (env >= this.#requests.length) {
      const wider = new Uint8Array(Math.max(env + 1, this.#requests.length * 2));
      wider.set(this.#requests);
      this.#requests = wider;
    }
    if (++this.#requests[env]! > 1)
      this.#recordViolation(
        'one request per environment',
        nowUs,
        `environment ${env + 1} was handling ${this.#requests[env]} requests at once`,
      );
    if (totalInFlight > params.concurrencyLimit)
      this.#recordViolation(
        'concurrency limit respected',
        nowUs,
        `${totalInFlight} requests were in flight, but the limit is ${params.concurrencyLimit}`,
      );
    if (env < params.provisioned && fn === MAIN_LAMBDA_INDEX) {
      this.#provisionedBusy++;
      if (isCold)
        this.#recordViolation(
          'provisioned environments stay warm',
          nowUs,
          `provisioned environment ${env + 1} had to be initialized again`,
        );
    } else if (fn === MAIN_LAMBDA_INDEX && isCold && this.#provisionedBusy < params.provisioned)
      this.#recordViolation(
        'provisioned environments stay warm',
        nowUs,
        `a request had a cold start while ${params.provisioned - this.#provisionedBusy} of ${params.provisioned} provisioned environments were unused`,
      );
    if (params.reserved >= 0) {
      if (fn === MAIN_LAMBDA_INDEX && functionInFlight > params.reserved)
        this.#recordViolation(
          'reserved concurrency respected',
          nowUs,
          `the function had ${functionInFlight} requests in flight, but its reserved concurrency is ${params.reserved}`,
        );
      if (fn === NEIGHBOR_LAMBDA_INDEX && functionInFlight > params.concurrencyLimit - params.reserved)
        this.#recordViolation(
          'reserved concurrency respected',
          nowUs,
          `another function had ${functionInFlight} requests in flight and was using part of the reserved concurrency of ${params.reserved}`,
        );
    }
    if (isCold) this.#recordScaleUp(nowUs, fn);
  }

  recordFinish(nowUs: number, env: number, fn: number): void {
    this.finished++;
    this.#inFlight[fn]!--;
    if (env < this.#params.provisioned && fn === MAIN_LAMBDA_INDEX) this.#provisionedBusy--;
    if (this.#requests[env]! > 0) this.#requests[env]!--;
    else
      this.#recordViolation(
        'one request per environment',
        nowUs,
        `environment ${env + 1} finished a request that it had never received`,
      );
  }

  recordShutdown(env: number, fn: number): void {
    if (env >= this.#params.provisioned) this.#environments[fn]!--;
  }

  /** Checks that every request that arrived was throttled, has finished, or is in flight. */
  checkAccounting(nowUs: number): void {
    const unfinished = this.started - this.finished;
    if (this.arrived !== this.throttled + this.started || unfinished !== this.inFlight)
      this.#recordViolation(
        'every request is accounted for',
        nowUs,
        `${this.arrived - this.throttled - this.started} of ${this.arrived} requests were unaccounted for (${this.throttled} were throttled and ${this.started} started)`,
      );
  }

  #recordScaleUp(nowUs: number, fn: number): void {
    const environmentCount = ++this.#environments[fn]!;
    if (environmentCount > this.#params.concurrencyLimit)
      this.#recordViolation(
        'concurrency limit respected',
        nowUs,
        `a function had ${environmentCount} environments, but the limit is ${this.#params.concurrencyLimit}`,
      );
    const intervalUs = 10e6 / this.#params.scalingRate;
    const dueUs = this.#nextScaleUpUs[fn]!;
    // Allow for a rounding error, because the token bucket and this schedule use different units.
    if (dueUs - nowUs > 10e6 - intervalUs + 1e-3 * intervalUs + 1)
      this.#recordViolation(
        'scaling rate respected',
        nowUs,
        `environments were added faster than the scaling rate of ${this.#params.scalingRate} per ten seconds`,
      );
    this.#nextScaleUpUs[fn] = Math.max(nowUs, dueUs) + intervalUs;
  }

  #recordViolation(property: string, nowUs: number, text: string): void {
    if (!this.violations.has(property))
      this.violations.set(property, `at ${(nowUs / 1e6).toFixed(2)} s, ${text}`);
  }
}
