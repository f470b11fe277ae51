/**
 * Tells reads from writes. A cache helps only reads, and a queue suits only work whose result the caller does not
 * need, so a remedy that could be wrong is withheld when the design does not say.
 */
import {
  type Design,
  type DesignCall,
  type DesignComponent,
  getDesignComponent,
} from '../../model/design.ts';
import { getClientSettings, getReadShare } from '../../model/kinds/client.ts';
import { componentKinds } from '../../model/kinds/index.ts';
import { normalizeToLowercaseWords } from '../../text/kind-names.ts';

const READ_WORDS =
  /\b(?:read|get|fetch|search|quer|look|find|ask|gather|list|load|view|brows|check|suggest|autocomplete|recommend|rank|download|select|scan|auth|verif|validat|pric|quot)/;
const WRITE_WORDS =
  /\b(?:writ|overwrit|insert|updat|upsert|delet|sav|keep|put|post|add|increment|count|mark|record|append|reserv|book|charg|send|publish|upload)/;
/** These name work that is done for its effect, so nobody needs to wait for the result. */
const BACKGROUND_WORDS =
  /\b(?:e ?mail|mail|sms|push|notif|receipt|invoic|analytic|audit|log(?:s|ger|ging)?\b|metric|webhook|transcod|encod|thumbnail|resiz|upload|indexer|fan ?out|fulfil|worker|ses\b|sendgrid|twilio|apns|fcm)/;

/** Returns the share (0 to 1) of a data store's requests that are reads, or `undefined` for other components. */
export function getStoreReadShare({ kind, settings }: DesignComponent): number | undefined {
  if (componentKinds[kind].stores !== 'data') return undefined;
  // DynamoDB has both settings, and its `reads` are capacity units.
  if (typeof settings.writeShare === 'number') return 1 - settings.writeShare;
  return typeof settings.reads === 'number' ? settings.reads : 1;
}

/**
 * Returns the share (0 to 1) of a call's requests that the request classes make reads, or `undefined` if some of
 * its traffic has no class. The engine then obeys the classes instead of a store's own share of reads.
 */
export function getClassReadShare(design: Design, call: DesignCall): number | undefined {
  const upstream = new Set([call]);
  let [reads, total] = [0, 0];
  for (const { from, operation } of upstream) {
    const caller = getDesignComponent(design, from);
    if (operation === undefined && caller.kind !== 'client') {
      for (const earlier of design.calls) if (earlier.to === from) upstream.add(earlier);
      continue;
    }
    const client = caller.kind === 'client' ? getClientSettings(caller) : undefined;
    const share = operation === undefined ? client && getReadShare(client) : Number(operation === 'reads');
    if (share === undefined) return undefined;
    const weight = client?.requestRate.rate ?? 1;
    reads += weight * share;
    total += weight;
  }
  return total > 0 ? reads / total : undefined;
}

/** Returns the share (0 to 1) of a call's requests that are reads, or `undefined` if the design does not say. */
export function getCallReadShare(design: Design, call: DesignCall): number | undefined {
  const callee = getDesignComponent(design, call.to);
  const label = normalizeToLowercaseWords(call.label);
  const [saysRead, saysWrite] = [READ_WORDS.test(label), WRITE_WORDS.test(label)];
  const classShare = getClassReadShare(design, call);
  const storeShare = getStoreReadShare(callee);
  if (storeShare !== undefined && classShare !== undefined) return classShare;
  if (saysWrite && !saysRead) return 0;
  if (saysRead && !saysWrite) return storeShare || 1;
  if (storeShare !== undefined) return storeShare;
  const name = normalizeToLowercaseWords(callee.name);
  if (READ_WORDS.test(name)) return 1;
  if (BACKGROUND_WORDS.test(`${name} ${label}`)) return 0;
  // A write request can call a service for an answer, so its class alone does not make the call a write.
  return classShare || undefined;
}

/** A counter or a reservation is a write, but the caller acts on its result. */
const NEEDS_RESULT_WORDS = /\b(?:reserv|limit|quota|lock|seat|stock|inventor|balanc)/;

/** Checks whether the caller could answer "accepted" and leave the call for later. */
export const canDeferCall = (design: Design, call: DesignCall): boolean =>
  !call.async &&
  !call.onMiss &&
  !call.runsBeforeRouting &&
  getCallReadShare(design, call) === 0 &&
  !NEEDS_RESULT_WORDS.test(normalizeToLowercaseWords(`${call.from} ${call.to} ${call.label}`));

export const runsApplicationCode = (design: Design, name: string): boolean =>
  ['service', 'lambda'].includes(getDesignComponent(design, name).kind);
