/**
 * Returns a copy of a stored object in which fields have their current names. Nested objects are left as they are.
 *
 * @param currentNames Maps each former field name to the current one.
 * @example
 * renameLegacyFields({ seed: 1, set: {} }, { set: 'settings' }); // { seed: 1, settings: {} }
 */
export function renameLegacyFields<Value extends object>(
  stored: Value,
  currentNames: Readonly<Record<string, string>>,
): Value {
  const entries = Object.entries(stored).map(([name, value]) => [
    Object.hasOwn(currentNames, name) ? currentNames[name] : name,
    value,
  ]);
  return Object.fromEntries(entries);
}
