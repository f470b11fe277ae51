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

/**
 * Returns the current spelling of a stored union tag or enum value.
 *
 * @param currentTags Maps each former value to the current one.
 */
export const renameLegacyTag = <Tag extends string>(
  stored: Tag,
  currentTags: Readonly<Record<string, NoInfer<Tag>>>,
): Tag => currentTags[stored] ?? stored;
