/** Checked alternatives to non-null assertions. Prefer a type that rules out the missing value; use these where no type can. */

/** An array whose first element is known to exist. */
export type NonEmptyArray<T> = readonly [T, ...T[]];

export function isNonEmpty<T>(items: readonly T[]): items is NonEmptyArray<T> {
  return items.length > 0;
}

/**
 * Returns a value that an invariant guarantees to be present.
 *
 * @param description What the value is, such as "the current leader". It appears in the error message.
 * @throws Error if the value is null or undefined, which indicates a bug.
 */
export function requireDefined<T>(value: T | null | undefined, description: string): T {
  if (value === undefined || value === null) throw new Error(`Expected ${description} to be defined.`);
  return value;
}

/**
 * Looks up a key that an invariant guarantees to be in the map.
 *
 * @throws Error if the key is missing, which indicates a bug.
 */
export function getOrThrow<K, V>(map: ReadonlyMap<K, V>, key: K): V {
  const value = map.get(key);
  if (value === undefined) throw new Error(`Expected the map to contain ${String(key)}.`);
  return value;
}

/**
 * Returns the element at an index that an invariant guarantees to be in range. A negative index counts from the end.
 *
 * @throws RangeError if there is no such element, which indicates a bug.
 */
export function getElementOrThrow<T>(items: readonly T[], index: number): T {
  const item = items.at(index);
  if (item === undefined)
    throw new RangeError(`Index ${index} is out of range for ${items.length} elements.`);
  return item;
}
