/**
 * Tells labels from settings that the parser does not know. `reads seats` only describes a call, but
 * `write-through` would change how the system behaves, so a result that ignored it could be wrong.
 */

import { parseConsumerGroup } from '../model/subscriptions.ts';

/** Word stems that name a mechanism that affects latency, capacity, availability, durability or cost. */
const MECHANISM_STEMS = [
  'shard|partition|replicat|quorum|consisten|leader|multi[- ]?(?:az|region|zone|master)|cross[- ]region',
  'active[- ](?:active|passive)|standby|fail[- ]?over|falls?[- ]?back|redundan|health[- ]?check|(?:auto-?)?scal(?:e|ing)',
  'write[- ](?:through|back|behind|around|ahead)|read[- ]through|evict|lru|lfu|ttl|coalesc|single[- ]?flight',
  'retr(?:y|ie)|time[- ]?out|timout|deadline|back[- ]?off|jitter|circuit|breaker|bulkhead|hedg|back[- ]?pressure',
  String.raw`throttl|rate[- ]?limit|shed|priorit|batch|buffer|fan(?:s|ned)?[- ]?out|scatter|parallel|concurren|a?sync(?:hronous|\b)`,
  String.raw`sticky|pool|hot\b|skew|spik|burst|peak|compress|fifo|provisioned|persisten|(?:exactly|at[- ]least|at[- ]most)[- ]once|only (?:if|when|on)`,
  'twice|immediate|all (?:instances|nodes|servers|leaves)|reads go to|(?:read|write)s (?:first|(?:over|before) (?:read|write)s)',
  '(?:two|three|four|five|six|seven|eight|nine|ten) (?:sequential|calls|queries|lookups|times|in flight)',
];
const MECHANISM = new RegExp(String.raw`\b(?:${MECHANISM_STEMS.join('|')})`, 'i');

/**
 * Everyday words for a call setting, each with the phrase to suggest. They have neither an amount nor the name of
 * a mechanism, so they would otherwise pass for labels and silently leave the call as it is.
 */
const CALL_SETTING_PARAPHRASES: readonly (readonly [RegExp, string])[] = [
  [
    /^(?:\w+ )?(?:on|if) (?:an? |the )?(?:cache )?miss(?:ing| only)?$|\bmiss(?:es)? only$|^if not cached$/i,
    'on a miss',
  ],
  [/^(?:fire[ -]and[ -]forget|(?:in )?(?:the )?background|asynchronously)$/i, 'asynchronous'],
  [/^(?:together|parallel|concurrently|at the same time|(?:all )?at once)$/i, 'in parallel'],
  [
    /^(?:non[ -]?critical|fails? open|ignores? (?:failures|errors))$|\bdegrad|^(?:with|has) (?:a )?fallback$/i,
    'optional',
  ],
  [
    /^(?:(?:on|for) )?(?:every|each|all) requests?$|^(?:before routing|called first|as a filter|middleware)$/i,
    'first',
  ],
  [/^(?:to |query )?(?:all|every) (?:instance|shard|node|replica|partition|server)s?$/i, 'to all instances'],
  [
    /^(?:only(?: on| for)?|for(?: the)?|if) reads?$|^(?:on )?reads?[ -](?:only|path|traffic)$|^on read requests$/i,
    'on reads',
  ],
  [
    /^(?:only(?: on| for)?|for(?: the)?|if) writes?$|^(?:on )?writes?[ -](?:only|path|traffic)$|^on write requests$/i,
    'on writes',
  ],
  [/^safe to repeat$/i, 'idempotent'],
];

/** Returns the call setting that text such as `fire and forget` paraphrases. */
export const suggestCallSetting = (text: string): string | undefined =>
  CALL_SETTING_PARAPHRASES.find(([pattern]) => pattern.test(text))?.[1];

/** Digits that are not an amount: a step number, an HTTP status or version, or part of a word or path. */
const INCIDENTAL_DIGITS =
  /^(?:step\s*)?\(?\d{1,2}[a-z]?[.):]\s|^step \d+|\b(?:https?|tls|returns?|port|oauth|route|layer) ?[\d.]+|\b[2-5]\d\d (?:redirect|ok|created|accepted)|(?<![\w.])(?![x×]\d|p\d\d)[a-z/][\w/.{}-]*\d[\w.]*/gi;

/** Checks whether text states an amount, as `20 ms` and `x3` do but `S3` and `GET /v1/orders` do not. */
export const containsAmount = (text: string): boolean => /\d/.test(text.replace(INCIDENTAL_DIGITS, ''));

/**
 * Checks whether text states an amount or names a mechanism. Text on an arrow is normally a label, so it counts
 * as a setting only if this is true.
 */
export const looksLikeSetting = (text: string): boolean =>
  parseConsumerGroup(text) === undefined &&
  (containsAmount(text) || MECHANISM.test(text) || suggestCallSetting(text) !== undefined);

const PURPOSE =
  /^(?:stores?|holds?|handles?|serves?|keeps?|contains?|manages?|sends?|generates?|validates?|renders?|processes|creates?|reads|writes|owns|tracks|checks|written in|built (?:with|in|on)|owned by|responsible for|source of truth|for)\b/i;
const TECHNOLOGY =
  /^(?:stateless|go(?:lang)?|java|kotlin|scala|python|ruby|rust|php|elixir|erlang|c\+\+|c#|\.net|node(?:\.?js)?|typescript|javascript|spring(?: boot)?|django|flask|fastapi|rails|express|react|ios|android|rest(?:ful)?|grpc|graphql|https?|json|docker|k8s|kubernetes|nodejs|dotnet)$/i;

/**
 * Checks whether a phrase only says what a component is for or what it is written in. Text on a component's
 * line is normally a setting, so anything else counts as one.
 */
export const isComponentDescription = (text: string): boolean =>
  TECHNOLOGY.test(text) || (PURPOSE.test(text) && !looksLikeSetting(text));

/** Returns the name in a phrase such as `async replica of orders`. */
export const parseReplicaSource = (phrase: string): string | undefined =>
  /^(?:an? )?(?:(?:async(?:hronous)?|cross[ -]region|read|standby|DR) )*(?:(?:replica|copy|follower|standby) of|replicat(?:es|ed|ing)(?: async(?:hronously)?)? from) (\S.*)$/i.exec(
    phrase,
  )?.[1];
