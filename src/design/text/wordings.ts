/**
 * Lists other wordings of a phrase that mean the same, so that each setting needs only a few patterns. For example,
 * `max ~200 conns/node` leads to `200 connections per instance`.
 */

type Rule = readonly [
  pattern: RegExp,
  replacement: string | ((match: string, ...groups: string[]) => string),
];

const NUMBER_WORDS = 'zero one two three four five six seven eight nine ten eleven twelve'.split(' ');
const MACHINES = 'box|boxe|host|machine|vm|container|pod|server|node|instance';
const UNITS_OF_WORK =
  'req|request|query|call|message|msg|job|lookup|op|operation|txn|tx|transaction|event|record|item|task|invocation|command';
const THINGS_PER_SECOND = `(?:${UNITS_OF_WORK}|querie|publishe|searche|order|upload|click|view|update|ping|post|notification|payment|login|doc)s?`;

const PUNCTUATION: readonly Rule[] = [
  [/^\((.*)\)$|\.$/, '$1'],
  [/(?<=[a-z])_(?=[a-z_]+ ?[=: ] ?\d)/gi, ' '],
  [/(?<=[a-z]|\bp\d\d)\s*(?:=|:\s)\s*|(?<=^[a-z ]+):(?=\d[^:]*$)(?<!zipf:|hot:|exp:|fixed:)/i, ' '],
  [
    /[~≈]\s?|\b(?:approx\.?|approximately|roughly|around|about|avg\.?|(?:on )?average|mean|typical(?:ly)?(?= \d)|(?<=\d ?m?s )typical(?:ly)?|steady|sustained)(?= |$)/gi,
    '',
  ],
  [/^(\d+)-(?=[a-z]{3})/i, '$1 '],
];

const VOCABULARY: readonly Rule[] = [
  [/\bw\/o\b|\bwithout(?: an?y?\b)?/gi, 'no'],
  [/^(?:w\/|with|has|uses?|using|runs? on|running|plus|and|but) /i, ''],
  [/^(?:only |just )?(?:an? )?single[ -](?!digit)/i, '1 '],
  [
    new RegExp(`\\b(${NUMBER_WORDS.join('|')})(?= [a-z])`, 'gi'),
    (word) => String(NUMBER_WORDS.indexOf(word.toLowerCase())),
  ],
  [/\bsub-?(?:ms|millisecond)\b|^< ?1 ?ms$/i, '1 ms'],
  [/\bsingle[ -]digit (?:ms|milliseconds?)\b/i, '1 to 9 ms'],
  [/(?<=^\d[\d,]*k? )(?:max|async(?:hronous)?(?= read replica)) /i, ''],
  [/ behind (?:the |an? )?(?:[ane]?lb|load balancer)$/i, ''],
  [/(?<=\bper (?:read|write)) (?:query|txn|transaction|request|op|operation)$/i, ''],
  [/^(?:fleet|cluster) of (\d[\d,]*)$/i, '$1 instances'],
  [/(?<=standby) in (?:another|a second|a different) (?:az|zone|availability zone)$/i, ''],
  [/\btwice\b/i, '2 times'],
  [/(?<=^retr\w+ )once\b/i, '1 times'],
  [/^[x×] ?(\d+)$/i, '$1 instances'],
  [/\b(?:conns?|cxns?)\b/gi, 'connections'],
  [/\b(?:db|database|pooled) (?=connections)/i, ''],
  [/\bcache (?=hit|miss)/i, ''],
  [/scal(?:es?|ing) up to/i, 'scales to'],
  [/\b(?:worker threads|goroutines)\b/i, 'threads'],
  [/(?<=\d[km]? )(?:\w+ )?(?:at a time|in[ -]flight|in parallel|concurrently)/i, 'at once'],
  [
    new RegExp(`\\b(?:concurrent|simultaneous|parallel) (?:${UNITS_OF_WORK}|querie|execution)s?\\b`, 'i'),
    'at once',
  ],
  [
    new RegExp(
      `(?<=\\d ?[kmb]?) ?${THINGS_PER_SECOND} ?(?:/ ?|per |an? )(?=s\\b|sec|min|h\\b|hour|day)`,
      'i',
    ),
    '/',
  ],
  [new RegExp(`(?: ?/ ?| per | an? | on each | each )(?:${MACHINES})\\b`, 'i'), ' per instance'],
  [new RegExp(` ?/ ?(?=(?:${UNITS_OF_WORK}|shard|broker|replica|worker|consumer)$)`, 'i'), ' per '],
  [
    new RegExp(`(?<=^\\d[\\d,]*k? )(?:(?:app|web|api|ec2|stateless|identical) )?(?:${MACHINES})s?\\b`, 'i'),
    'instances',
  ],
];

const QUALIFIERS: readonly Rule[] = [
  [new RegExp(` (?:per|each|an?|for each) (?:${UNITS_OF_WORK})$`, 'i'), ''],
  // A time can be per anything that the component processes, such as `2 s per image`.
  [
    /(?<=\d ?(?:ms|s|secs?|seconds?)(?: (?:of )?cpu(?: time)?)?) (?:per|an?) (?!read|write|miss|hit|batch|kb|mb|gb|row|retry)[a-z]+$/i,
    '',
  ],
  [/^(?:max(?:imum|\.)?|up to|at most|capped at|only|just) (?:of )?| max(?:imum)?$/i, ''],
  [/(?<=[a-z] \d+) (?:attempts|tries|failures|instances)$/i, ''],
];

const EACH_INSTANCE =
  /^(?:each|per[ -](?:instance|node|shard))(?: (?:with|has|handles|processes|runs|holds|allows))? | (?:each|apiece|per (?:instance|shard|replica|broker|worker|consumer))$/i;
const ALL_INSTANCES = /^total | (?:in )?total$| overall$/i;
const AMOUNT = String.raw`\d\S*(?: (?:ms|s|secs?|seconds?|min|minutes?|h|hours?|days?|[kmgt]b|[rqt]ps))?`;
/** `min 4` is not 4 minutes. */
const NAME_THEN_AMOUNT = new RegExp(`^(?!min )(\\D+) (${AMOUNT})$`, 'i');
const AMOUNT_THEN_NAME = new RegExp(`^(${AMOUNT}) (\\D+)$`, 'i');

export interface Wording {
  readonly text: string;
  /** What the original said about the amount, if this wording leaves that out. */
  readonly scope?: 'each' | 'total';
  /** The wording keeps the original's order and all of its qualifiers, such as `max` and `per request`. */
  readonly isComplete?: boolean;
}

const applyRules = (text: string, rules: readonly Rule[]): string =>
  rules.reduce(
    (result, [pattern, replacement]) =>
      (typeof replacement === 'string'
        ? result.replace(pattern, replacement)
        : result.replace(pattern, replacement)
      )
        .replace(/\s+/g, ' ')
        .trim(),
    text,
  );

/** The longest valid phrase is a mixed distribution. The limit bounds the time that the patterns can take. */
const MAX_PHRASE_LENGTH = 220;
/** The parser asks about the same few phrases many times in a row. */
const recentWordings = new Map<string, readonly Wording[]>();
const MAX_RECENT_PHRASES = 500;

/** Lists the phrase as written and then in ever plainer words. The list is empty if the phrase is too long. */
export function listWordings(phrase: string): readonly Wording[] {
  const known = recentWordings.get(phrase);
  if (known !== undefined) return known;
  const written = phrase.trim().replace(/\s+/g, ' ');
  if (written.length > MAX_PHRASE_LENGTH) return [];
  const punctuated = applyRules(written, PUNCTUATION);
  const standard = applyRules(punctuated, VOCABULARY);
  const plain = applyRules(standard, QUALIFIERS);
  const scope: Wording['scope'] = EACH_INSTANCE.test(plain)
    ? 'each'
    : ALL_INSTANCES.test(plain)
      ? 'total'
      : undefined;
  const bare = applyRules(plain.replace(EACH_INSTANCE, '').replace(ALL_INSTANCES, ''), QUALIFIERS);
  const reordered = [bare.replace(NAME_THEN_AMOUNT, '$2 $1'), bare.replace(AMOUNT_THEN_NAME, '$2 $1')];
  const wordings = [
    ...[written, punctuated, applyRules(punctuated, QUALIFIERS), standard, plain].map((text) => ({
      text,
      isComplete: [written, punctuated, standard].includes(text),
    })),
    ...[bare, ...reordered.flatMap((text) => [text, applyRules(text, VOCABULARY)])].map((text) => ({
      text,
      scope,
    })),
  ].filter(({ text }, i, all) => all.findIndex((one) => one.text === text) === i);
  if (recentWordings.size >= MAX_RECENT_PHRASES) recentWordings.clear();
  recentWordings.set(phrase, wordings);
  return wordings;
}

/** Returns the first match of a pattern in any wording of a phrase. */
export function matchWording(pattern: RegExp, phrase: string): RegExpExecArray | undefined {
  for (const { text } of listWordings(phrase)) {
    const match = pattern.exec(text);
    if (match) return match;
  }
  return undefined;
}
