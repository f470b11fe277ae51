import type { FormField, NamedUser } from '../../src/chat/index.ts';
import type { WebServices } from './options.ts';
import type { WebFormField } from './wire.ts';

const MAX_SCANNED_MESSAGES = 200;

/** Lists the other users who have recently posted in a channel. */
export async function listOtherRecentPosters(
  store: WebServices['store'],
  channel: string,
  viewer: string,
): Promise<readonly NamedUser[]> {
  const { messages } = await store.listRecentMessages({ channel, viewer, limit: MAX_SCANNED_MESSAGES });
  const people = new Map(messages.map(({ from }) => [from.id, from]));
  return [...people.values()]
    .filter(({ id, bot }) => !bot && id !== viewer)
    .map(({ id, name }) => ({ id, name }));
}

/**
 * Returns a function that converts user pickers to multi-selects, because the browser has no user directory.
 */
export const createUserPickerConverter =
  (people: readonly NamedUser[]) =>
  (field: FormField): WebFormField[] => {
    if (field.kind !== 'people') return [field];
    const { maxSelected: _, value: __, ...rest } = field;
    const options = people.map(({ id, name }) => ({ value: id, label: name }));
    return options.length === 0 ? [] : [{ ...rest, kind: 'several', options }];
  };
