/**
 * Opens a form in response to a click. A trigger id opens only one form, no matter how often or by which
 * process it is used.
 */
import { LRUCache } from 'lru-cache';
import type { AppLogger } from '../../src/chat/adapter.ts';
import type { ClusterCoordination } from '../../src/chat/cluster.ts';
import type { Form } from '../../src/chat/index.ts';
import { getSlackErrorCode } from './api.ts';
import { type DecodedSlackPayload, serializeModalMetadata } from './decode.ts';
import { encodeSlackModal } from './form.ts';
import { toSlackErrorLogFields } from './refusal.ts';
import type { SlackWorkspace } from './workspace.ts';

const OPENED_TOPIC = 'slack form opened';

/**
 * Remembers, in every process, the keys of the latest events that opened a form. They usually skip the inbox, and once
 * the form has been sent, its button may give a reply instead, which a used trigger doesn't prevent.
 */
export function createOpenedFormLog(cluster: ClusterCoordination | undefined) {
  const keys = new LRUCache<string, true>({ max: 1000 });
  cluster?.subscribe<string>(OPENED_TOPIC, (key) => keys.set(key, true));
  return {
    has: (key: string) => keys.has(key),
    add(key: string): void {
      keys.set(key, true);
      void cluster?.publish(OPENED_TOPIC, key);
    },
  };
}

/** Resolves to undefined if the form is open, or to an explanation for the user. It never rejects. */
export async function openSlackForm(
  delivery: DecodedSlackPayload,
  form: Form,
  { api, botIdentity }: SlackWorkspace,
  log: AppLogger,
) {
  try {
    await api.client.views.open({
      trigger_id: delivery.surface.triggerId ?? '',
      view: encodeSlackModal(form, serializeModalMetadata(delivery), botIdentity.missingScopes),
    });
    return undefined;
  } catch (error) {
    const code = getSlackErrorCode(error);
    // The trigger was already used, so this is a duplicate and the form is open.
    if (code === 'exchanged_trigger_id') return undefined;
    log.warn({ ...toSlackErrorLogFields(error), form: form.action }, 'failed to open a form');
    return code === 'expired_trigger_id'
      ? 'The form took too long to open. Please click the button again.'
      : "Slack couldn't open the form. Please click the button again.";
  }
}
