/**
 * Platforms close a form when it is submitted. This module lets the user reopen a rejected form with their
 * input restored.
 */

import { createHash } from 'node:crypto';
import { escapeMarkdown } from '@quorum/util';
import { partition } from 'es-toolkit/array';
import { LRUCache } from 'lru-cache';
import { deleteAccountEntries, echoLongText, getFormCacheKey } from '../bot/form-drafts.ts';
import type { ClusterCoordination } from '../chat/cluster.ts';
import {
  buttons,
  type ChatEvent,
  type Form,
  type FormField,
  getChatEventKey,
  type MessageBlock,
  text,
} from '../chat/index.ts';
import { type PlatformIdentity, toPlatformIdentity } from '../infra/db/index.ts';
import type { ButtonPressEvent } from './route.ts';

type SubmitEvent = Extract<ChatEvent, { readonly kind: 'submit' }>;

export interface RejectedFormRecovery {
  /** Remembers a form that is being shown to the user. */
  recordOpened(event: ChatEvent, form: Form): void;
  /** Returns the form that a submission belongs to, unless it was opened long ago or before a restart. */
  findOpenedForm(event: SubmitEvent): Form | undefined;
  /**
   * Returns the text that the user entered in a rejected form, and a button that reopens it. Other events
   * yield no blocks.
   */
  buildRecoveryBlocks(event: ChatEvent): readonly MessageBlock[];
  /** Returns the prefilled form behind that button, or `undefined` for another user or after a restart. */
  findRejectedForm(event: ButtonPressEvent): Form | undefined;
  /** Forgets the opened and rejected forms of these accounts, in every process. */
  clear(identities: readonly PlatformIdentity[]): Promise<void>;
}

/**
 * Forms are cached in memory for an hour. They need not be persisted, because the error reply also echoes the
 * input.
 */
const FORM_CACHE_OPTIONS = { max: 500, ttl: 3_600_000 };

/**
 * A form must open immediately in whichever process receives the click, so the cache is replicated to every
 * process.
 */
function createSharedFormCache(topic: string, cluster: ClusterCoordination) {
  const forms = new LRUCache<string, Form>(FORM_CACHE_OPTIONS);
  cluster.subscribe<[string, Form]>(topic, ([key, form]) => forms.set(key, form));
  cluster.subscribe<PlatformIdentity[]>(`${topic} cleared`, (identities) =>
    deleteAccountEntries(forms, identities),
  );
  return {
    get: (key: string) => forms.get(key),
    set(key: string, form: Form) {
      forms.set(key, form);
      void cluster.publish(topic, [key, form]);
    },
    clear(identities: readonly PlatformIdentity[]) {
      deleteAccountEntries(forms, identities);
      return cluster.publish(`${topic} cleared`, identities);
    },
  };
}

export function createRejectedFormRecovery(cluster: ClusterCoordination): RejectedFormRecovery {
  const openForms = createSharedFormCache('form opened', cluster);
  const rejectedForms = createSharedFormCache('form refused', cluster);
  const toCacheKey = ({ user }: ChatEvent, action: string) =>
    getFormCacheKey(toPlatformIdentity(user), action);
  return {
    recordOpened: (event, form) => openForms.set(toCacheKey(event, form.action), form),
    findOpenedForm: (event) => openForms.get(toCacheKey(event, event.action)),
    buildRecoveryBlocks(event) {
      if (event.kind !== 'submit') return [];
      const form = openForms.get(toCacheKey(event, event.action));
      const echoed = echoSubmittedText(event, form);
      if (form === undefined) return echoed;
      const action = `form:${createHash('sha256').update(getChatEventKey(event)).digest('hex').slice(0, 24)}`;
      rejectedForms.set(toCacheKey(event, action), {
        ...form,
        fields: form.fields.map((field) => prefillField(field, event)),
      });
      return [...echoed, buttons({ action, label: 'Back to form', style: 'primary' })];
    },
    findRejectedForm: (event) => rejectedForms.get(toCacheKey(event, event.action)),
    async clear(identities) {
      await Promise.all([openForms.clear(identities), rejectedForms.clear(identities)]);
    },
  };
}

function prefillField(field: FormField, { fields }: SubmitEvent): FormField {
  const submitted = fields[field.name];
  if (submitted === undefined || field.kind === 'file' || field.kind === 'people') return field;
  // A channel picker has no options, but submits a list.
  return 'options' in field
    ? { ...field, value: [submitted].flat() }
    : { ...field, value: typeof submitted === 'string' ? submitted : (submitted[0] ?? '') };
}

/** Longer values are echoed as code, and then as a file, because formatting them for a platform takes ever longer. */
const MAX_INLINE_ECHO_LENGTH = 400;

/**
 * Echoes the user's input in full, since no other copy exists. Fields that still have their initial value are
 * omitted.
 */
function echoSubmittedText({ fields }: SubmitEvent, form: Form | undefined): MessageBlock[] {
  const initialValues = new Map(form?.fields.map(({ name, value }) => [name, [value].flat().join()]));
  const entered = Object.entries(fields).flatMap(([name, value]): [string, string][] =>
    typeof value === 'string' && value.trim() !== '' && value !== initialValues.get(name)
      ? [[name, value.trim()]]
      : [],
  );
  if (entered.length === 0) return [];
  const [shortLines, others] = partition(
    entered,
    ([, value]) => value.length <= MAX_INLINE_ECHO_LENGTH && !value.includes('\n'),
  );
  const getLabel = (name: string) => form?.fields.find((field) => field.name === name)?.label ?? name;
  return [
    text(
      [
        'You wrote:',
        ...shortLines.map(([name, value]) => `**${getLabel(name)}** ${escapeMarkdown(value)}`),
      ].join('\n'),
    ),
    ...others.map(([name, value]) => echoLongText(value, getLabel(name))),
  ];
}
