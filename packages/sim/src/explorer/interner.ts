/**
 * Assigns numbers to plain data so that equal values share one, with 0 for undefined. Values are matched by
 * identity where possible and by JSON otherwise.
 */
export class ValueInterner {
  readonly values: unknown[] = [undefined];
  readonly #ids = new WeakMap<object, number>();
  readonly #byText = new Map<string, number>();

  intern(value: unknown): number {
    if (value === undefined) return 0;
    const cachedId = typeof value === 'object' && value !== null ? this.#ids.get(value) : undefined;
    if (cachedId !== undefined) return cachedId;
    const text = JSON.stringify(value);
    let id = this.#byText.get(text);
    if (id === undefined) {
      id = this.values.length;
      this.values.push(value);
      this.#byText.set(text, id);
    }
    if (typeof value === 'object' && value !== null) this.#ids.set(value, id);
    return id;
  }
}
