/**
 * A form opens before anything can be looked up, so the values that it shows may be out of date. Its id therefore carries
 * a short hash of each one, and only the fields that differ from what was shown are saved.
 */

import { hash } from 'node:crypto';
import type { ActionInteraction } from '../../../bot/command.ts';
import type { FormField } from '../../../chat/index.ts';

/** A platform may return a menu's choices in any order. */
const hashField = (name: string, value: unknown): string =>
  hash('sha256', `${name}=${[value].flat().sort().join(' ').trim()}`).slice(0, 8);

export const hashShownFields = (fields: readonly FormField[]): string =>
  fields.map(({ name, value }) => hashField(name, value)).join('.');

/** @param shown What `hashShownFields` returned for the form. */
export const keepEditedFields = (interaction: ActionInteraction, shown: string): ActionInteraction => ({
  ...interaction,
  fields: Object.fromEntries(
    Object.entries(interaction.fields).filter(([name, value]) => !shown.includes(hashField(name, value))),
  ),
});
