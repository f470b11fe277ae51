/** A token bucket that starts full and refills continuously. */
export class TokenBucket {
  readonly #capacity: number;
  readonly #tokensPerUs: number;
  #tokens: number;
  #refilledAtUs = 0;

  constructor(capacity: number, tokensPerUs: number) {
    this.#capacity = capacity;
    this.#tokensPerUs = tokensPerUs;
    this.#tokens = capacity;
  }

  take(nowUs: number): boolean {
    this.#tokens = Math.min(this.#capacity, this.#tokens + (nowUs - this.#refilledAtUs) * this.#tokensPerUs);
    this.#refilledAtUs = nowUs;
    if (this.#tokens < 1) return false;
    this.#tokens -= 1;
    return true;
  }
}
