/** Decides which consumers of a queue or log share its messages and which get their own copy. */
import { type Design, type DesignCall, getDesignComponent } from './design.ts';

const CONSUMER_GROUP = /^(?:in\s+)?(?:the\s+)?(?:consumer[\s-]group|group[.\s]id)[\s=:]+(\S.*)$/i;

/** Returns the group that a phrase such as `consumer group billing` names, in lowercase. */
export const parseConsumerGroup = (phrase: string): string | undefined =>
  CONSUMER_GROUP.exec(phrase.trim())?.[1]?.toLowerCase();

/**
 * Returns a key for the subscription through which an arrow's consumer receives messages. Consumers with the
 * same key compete for one copy of each message.
 *
 * A consumer group can be named on the arrow or on the consumer's line. Without one, the consumers of a queue
 * compete and all others get their own copy. An arrow with a percentage always gets that share for itself.
 */
export function getSubscriptionKey(design: Design, call: DesignCall): string {
  const group = [...call.label.split(','), ...(getDesignComponent(design, call.to).notes ?? [])]
    .map(parseConsumerGroup)
    .find((name) => name !== undefined);
  if (call.share >= 1 && group !== undefined) return `group ${group}`;
  if (call.share >= 1 && getDesignComponent(design, call.from).kind === 'queue') return 'queue';
  return `arrow ${design.calls.indexOf(call)}`;
}

/** Groups the arrows that leave a queue or log by their subscription. */
export function listSubscriptions(design: Design, name: string): readonly (readonly DesignCall[])[] {
  const byKey = new Map<string, DesignCall[]>();
  for (const call of design.calls.filter(({ from }) => from === name)) {
    const key = getSubscriptionKey(design, call);
    byKey.set(key, [...(byKey.get(key) ?? []), call]);
  }
  return [...byKey.values()];
}
