/** Building blocks for converting stored values. Each leaves a value of any other shape as it is. */
import { isPlainObject } from 'es-toolkit/predicate';

export type Converter = (stored: unknown) => unknown;
/** Maps each former name to the current one. */
export type Renames = Readonly<Record<string, string>>;

export const renameValue =
  (renames: Renames = {}): Converter =>
  (stored) =>
    typeof stored === 'string' && Object.hasOwn(renames, stored) ? renames[stored] : stored;

/** Renames an object's fields, and then converts those that `fields` lists by their current names. */
export const convertObject =
  (renames: Renames = {}, fields: Readonly<Record<string, Converter>> = {}): Converter =>
  (stored) => {
    if (!isPlainObject(stored)) return stored;
    const rename = renameValue(renames);
    const result = Object.fromEntries(Object.entries(stored).map(([name, value]) => [rename(name), value]));
    for (const [name, convert] of Object.entries(fields))
      if (name in result) result[name] = convert(result[name]);
    return result;
  };

export const convertEach =
  (convert: Converter): Converter =>
  (stored) =>
    Array.isArray(stored) ? stored.map(convert) : stored;

export const convertJson =
  (convert: Converter): Converter =>
  (stored) =>
    typeof stored === 'string' ? JSON.stringify(convert(JSON.parse(stored))) : stored;
