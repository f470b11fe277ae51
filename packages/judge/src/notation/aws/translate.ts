/** Rewrites the lines that use the words of `spellings.ts` in the notation, before they are parsed. Others stay as they are. */
import { formatTruncatedInlineCode } from '@quorum/util';
import { isEqual, uniq } from 'es-toolkit';
import { isInCase, type Line, splitIntoLines } from '../lines.ts';
import { type AwsNote, type AwsProduct, COMPONENT_TYPES, type Mistake } from '../syntax.ts';
import { isWord, joinTokens, MAX_TOKENS_PER_LINE, type Token } from '../tokens.ts';
import { compilePattern, listNames, matchStart } from './patterns.ts';
import { PRODUCTS, SETTINGS, type Spelling, STATEMENTS, TRIGGERS } from './spellings.ts';

/** This bounds the time that the patterns take. */
const MAX_LINE_LENGTH = 800;
const FILLER = /^(?:[\s,()+./]|::|(?:with|and|for(?! each))\b)+/i;
/** The start of a setting that the parser knows, or of a symbol, such as the editor's cursor. */
const OWN_SETTING =
  /^(?:[\d,.]+ ?(?:vcpu|gb|shard|replica|node|partition|instance|at a time|\W*$)|(?:standby|shield|kinesis|key|primary|unique|index|where|starts|loaded|newest|split|ttl|leases?|for|routed|batch|at|in|after)\b|\W)/i;
const UNKNOWN_SETTING =
  'The judge doesn’t know this setting here, so it can’t tell whether it hides a bug. Remove it, or put it in a comment after `#`.';
/** The parser reads these as SQL's verbs, and `items.ts` then gives them their own meaning. */
const ITEM_VERBS = new Map([
  ['putitem', 'insert'],
  ['updateitem', 'update'],
]);
const isItemVerb = ({ source }: Token) => ITEM_VERBS.has(source.trim().toLowerCase());

const listGroups = (match: RegExpExecArray) => match.slice(1).filter((group) => group !== undefined);

const fillIn = (template: NonNullable<Spelling['means']>, groups: string[]): string =>
  typeof template === 'string' ? template.replaceAll('$1', () => groups[0] ?? '') : template(...groups);

/** Returns a text up to its first comma that is outside parentheses and numbers. */
function takeClause(text: string): string {
  let depth = 0;
  for (const { 0: mark, index } of text.matchAll(/[()]|,(?!\d{3}\b)/g)) {
    if (depth === 0 && mark !== '(') return text.slice(0, index);
    depth += Number(mark === '(') - Number(mark === ')');
  }
  return text;
}

/** Removes the clauses that start with a word that only `spellings.ts` writes, and returns the rest of the last. */
function extract(clauses: string[], word: string): string | undefined {
  const index = clauses.findIndex((clause) => clause.split(' ')[0] === word);
  if (index === -1) return undefined;
  const rest = clauses.splice(index, 1)[0]?.slice(word.length + 1);
  return extract(clauses, word) ?? rest;
}

interface KeySchema {
  readonly kind: 'key' | 'gsi' | 'lsi';
  partition: string[];
  sort: string[];
  where?: string;
}

/** Reads `(a, b)` or `((a, b), c)`. */
function toKeySchema(kind: KeySchema['kind'], text: string): KeySchema {
  const columns = listNames(text);
  const length = listNames(/\( ?\(.*?\)/.exec(text)?.[0] ?? '').length || 1;
  return { kind, partition: columns.slice(0, length), sort: columns.slice(length) };
}

function formatKeySchema({ kind, partition, sort, where = '' }: KeySchema): string {
  const columns = [...(partition.length > 1 ? [`(${partition.join(', ')})`] : partition), ...sort];
  return `${kind === 'key' ? 'key' : 'index'} (${columns.join(', ')}) ${where}`;
}

/** Notes on a rewritten statement or trigger what the learner wrote, since that is what a verdict must quote. */
function keepOriginal(kind: 'statement' | 'trigger', written: Token[], rewritten: Token[]): Token[] {
  const [first, ...rest] = rewritten;
  if (!first || rewritten === written) return rewritten;
  const text = joinTokens(written).replace(/ ?:$/, '');
  if (kind === 'trigger') return [{ ...first, original: { text: takeClause(text) } }, ...rest];
  const [verb = text] = /^(?:batch |condition )?[\w-]+/i.exec(text) ?? [];
  return [{ ...first, original: { text, awsRequest: { verb, isItemWrite: isItemVerb(first) } } }, ...rest];
}

const isComponentLine = ({ tokens }: Line) => isWord(tokens[1], ':') && tokens.length > 2;

export class AwsTranslation {
  readonly lines: Line[];
  readonly notes: AwsNote[] = [];
  /** What is refused is left out of its line, so that the rest of the design can still be checked. */
  readonly refusals: Mistake[] = [];
  /** By the name of the component. */
  readonly products = new Map<string, AwsProduct>();
  hasChanges = false;
  readonly #groups: { queue: string; names: string[]; line: number }[] = [];
  readonly #deduplications: { queue: string; names: string[]; line: number }[] = [];
  readonly #subscriptions: { queue: string; topic: string; line: number }[] = [];
  /** The number of the line in progress. */
  #line = 1;

  constructor(lines: readonly Line[]) {
    // Components come last, because a `send` can give a queue its key.
    const translated = lines
      .map((line) => (isComponentLine(line) ? line : this.#translateTopLevel(line)))
      .map((line) =>
        isComponentLine(line)
          ? { ...line, tokens: this.#change(line.tokens, (text) => this.#translateComponent(text)) }
          : line,
      )
      .filter(({ tokens }) => tokens.length > 0);
    for (const { queue, line } of [...this.#groups, ...this.#deduplications].filter(
      (one) => !this.products.has(one.queue),
    ))
      this.#refuse(
        queue,
        `A standard queue has no order or deduplication. Write \`${queue}: SQS FIFO\`.`,
        line,
      );
    for (const { topic, line } of this.#subscriptions)
      if (this.products.get(topic)?.title === 'SQS')
        this.#refuse(
          `subscribed to ${topic}`,
          `SQS gives a message to one consumer. Write \`${topic}: SNS\`.`,
          line,
        );
    this.lines = [...translated, ...this.#createFanOuts()];
  }

  #refuse(written: string, advice: string, line = this.#line): void {
    if (this.refusals.some((one) => one.line === line && one.message.endsWith(advice))) return;
    const message = `${formatTruncatedInlineCode(written.trim())} can’t be judged. ${advice}`;
    this.refusals.push({ line, message, kind: 'refused spelling' });
  }

  #change(tokens: Token[], translate: (text: string) => string): Token[] {
    const [first] = tokens;
    const text = joinTokens(tokens);
    if (!first || tokens.length > MAX_TOKENS_PER_LINE || text.length > MAX_LINE_LENGTH) return tokens;
    this.#line = first.line;
    const result = translate(text);
    if (result.toLowerCase() === text.toLowerCase() && !isItemVerb(first)) return tokens;
    this.hasChanges = true;
    return (splitIntoLines(result)[0]?.tokens ?? []).map((token, index) => {
      const { line, column } = (index > 0 && tokens.find(({ value }) => value === token.value)) || first;
      return { ...token, line, column, value: (index === 0 && ITEM_VERBS.get(token.value)) || token.value };
    });
  }

  /** @param line The whole line of which the text is a part. */
  #rewrite(spellings: readonly Spelling[], text: string, line = text): string {
    let result = text;
    for (const { words, means = '', refusal, when } of spellings) {
      const pattern = compilePattern(words);
      if (result.search(pattern) === -1 || when?.(result, line) === false) continue;
      for (const match of [...result.matchAll(pattern)].reverse()) {
        const before = result.slice(0, match.index);
        const isInString = before.split("'").length % 2 === 0;
        if (isInString) continue;
        if (refusal) this.#refuse(match[0], fillIn(refusal, listGroups(match)));
        result = before + fillIn(means, listGroups(match)) + result.slice(match.index + match[0].length);
      }
    }
    return result;
  }

  /**
   * @param isAws The line is known to use the words of AWS, even if no setting does.
   * @returns The clauses that the settings mean, and those that are not judged, or undefined if the line needs no change.
   */
  #readSettings(places: readonly string[], text: string, isAws = false) {
    const settings = SETTINGS.filter(({ on }) => on.some((one) => one === 'any' || places.includes(one)));
    const [clauses, unjudged, unknown]: [string[], string[], string[]] = [[], [], []];
    let hasMatch = isAws;
    const readNext = (rest: string): string => {
      for (const { words, means, refusal, when } of settings) {
        const match = matchStart(words, rest);
        if (!match || when?.(text, ...listGroups(match)) === false) continue;
        hasMatch = true;
        if (refusal) this.#refuse(match[0], fillIn(refusal, listGroups(match)));
        else if (means === undefined) unjudged.push(match[0]);
        else if (means) clauses.push(fillIn(means, listGroups(match)));
        return match[0];
      }
      const clause = takeClause(rest);
      (OWN_SETTING.test(clause) ? clauses : unknown).push(clause.replace(/^lease on/i, 'with $&'));
      return clause;
    };
    for (let rest = text.replace(FILLER, ''); rest; )
      rest = rest.slice(readNext(rest).length).replace(FILLER, '');
    if (!hasMatch) return undefined;
    for (const clause of unknown)
      this.refusals.push({
        line: this.#line,
        kind: 'refused spelling',
        message: `${formatTruncatedInlineCode(clause)} can’t be judged. ${UNKNOWN_SETTING}`,
      });
    this.notes.push(...unjudged.map((written) => ({ line: this.#line, written })));
    return { clauses, unjudged };
  }

  #translateComponent(text: string): string {
    const [, label = '', written = ''] = /^(.*?) ?: ?(.*)/.exec(text) ?? [];
    const name = label.toLowerCase();
    const rest = written.replace(/^(?:amazon|aws)(?:::|[ _-])?/i, '');
    const product = PRODUCTS.find(({ words }) => matchStart(words, rest));
    const type = product ? product.type : COMPONENT_TYPES.find((one) => matchStart(one, rest));
    const word = (product || type) && matchStart(product?.words ?? type ?? '', rest)?.[0];
    if (!word) return text;
    const { title = word, takenFor, pricedAs, refusal } = product ?? {};
    if (refusal) {
      this.#refuse(word, refusal);
      return `${name}: ${type}`;
    }
    const groups = this.#groups.filter(({ queue }) => queue === name);
    const ids = this.#deduplications.filter(({ queue }) => queue === name).map(({ names }) => names);
    const isAws = rest !== written || (product && word !== type) || groups.length + ids.length > 0;
    const read = this.#readSettings(
      type ? [type, title, 'component'] : [title, 'left out'],
      rest.slice(word.length),
      isAws,
    );
    if (!read) return text;
    const line = this.#line;
    // The settings of a product that is not judged are not judged either, so they are listed with it.
    if (product)
      this.notes.push({ line, written: `${name}: ${takenFor ? word : rest}`, takenFor, isLeftOut: !type });
    if (!type) return '';
    const { clauses, unjudged } = read;
    const timeout = extract(clauses, 'timeout');
    const hasRedrive = extract(clauses, 'redrive') !== undefined;
    const ownId = extract(clauses, 'deduplication');
    if (ownId) ids.push(listNames(ownId));
    const [deduplicationId] = ids;
    if (ids.some((one) => !isEqual(one, deduplicationId)))
      this.#refuse(name, 'Give all of its messages the same names as their deduplication ID.');
    const checked = [
      ...(hasRedrive ? ['DLQ'] : []),
      ...(deduplicationId ? [`deduplication id (${deduplicationId.join(', ')})`] : []),
    ];
    this.notes.push(...checked.map((one) => ({ line, written: one })));
    if (timeout && type === 'queue') this.notes.push({ line, written: `visibility timeout ${timeout} s` });
    this.products.set(name, {
      title,
      written: word,
      ...(pricedAs && { pricedAs }),
      settings: [...unjudged, ...checked],
      ...(deduplicationId && { deduplicationId }),
      ...(timeout && { timeoutSeconds: Number(timeout) }),
    });
    if (title === 'Kinesis') clauses.unshift('kinesis');
    if (extract(clauses, 'failover') !== undefined) clauses.unshift('1 replica');
    if (hasRedrive)
      this.notes.push({
        line,
        written: name,
        takenFor:
          'a queue whose dead letters are all redriven. SQS doesn’t do that by itself, so someone must after an outage',
      });
    const topic = extract(clauses, 'topic')?.toLowerCase();
    if (topic) this.#subscriptions.push({ queue: name, topic, line });
    const ownKey = extract(clauses, 'key');
    const isFifo = extract(clauses, 'fifo') !== undefined;
    const group = extract(clauses, 'group') ?? ownKey;
    const key = group ? listNames(group) : groups[0]?.names;
    if (isFifo && !key)
      this.#refuse(
        'FIFO',
        'It keeps order only within a group. Name one, as in `SQS FIFO, message group id account`.',
      );
    if (key && type === 'queue' && !isFifo && !ownKey)
      this.#refuse(name, `A group keeps its order only in a FIFO queue. Write \`${name}: SQS FIFO\`.`);
    for (const other of groups.filter(({ names }) => !isEqual(names, key)))
      this.#refuse(
        other.names.join(', '),
        `Every message in \`${name}\` is grouped by \`${key}\`. Give the value that name, with \`select VALUE as ${key?.[0]}\`.`,
        other.line,
      );
    return [`${name}: ${type}`, ...clauses, ...(key ? [`key (${key.join(', ')})`] : [])].join(', ');
  }

  /** Returns a flow for each topic, which sends to the queues that are subscribed to it. */
  #createFanOuts(): Line[] {
    const createLine = (text: string, number: number, block: Line[] = []): Line => ({
      number,
      indent: 0,
      block,
      tokens: (splitIntoLines(text)[0]?.tokens ?? []).map((token) => ({ ...token, line: number, column: 1 })),
    });
    return uniq(this.#subscriptions.map(({ topic }) => topic)).map((topic) => {
      const sends = this.#subscriptions.flatMap((one) =>
        one.topic === topic ? createLine(`send to ${one.queue}`, one.line) : [],
      );
      return createLine(`on message in ${topic}:`, sends[0]?.number ?? 1, sends);
    });
  }

  /** Joins each partition key with its sort key. They belong to the index before them, or else to the table. */
  #joinKeys(clauses: readonly string[]): string[] {
    const table = toKeySchema('key', '');
    const indexes: KeySchema[] = [];
    const others: string[] = [];
    for (const clause of clauses) {
      const [, first = '', rest = ''] = /^(?:primary )?(\w*)(.*)/i.exec(clause) ?? [];
      const word = first.toLowerCase();
      const current = indexes.at(-1) ?? table;
      if (word === 'key' && rest.endsWith(')')) Object.assign(table, toKeySchema(word, rest));
      else if (word === 'gsi' || word === 'lsi') indexes.push(toKeySchema(word, rest));
      else if (word === 'where') current.where = clause;
      else if (word !== 'partition' && word !== 'sort') others.push(clause);
      else if (current[word].length === 0) current[word] = listNames(rest);
      else
        this.#refuse(
          `${word} key${rest}`,
          'Write the table’s keys first, and then each index as `GSI (partition key a, sort key b)`.',
        );
    }
    for (const index of indexes) {
      if (index.kind === 'lsi') {
        index.sort = [...index.partition, ...index.sort].filter((one) => !table.partition.includes(one));
        index.partition = table.partition;
      } else if (index.partition.length === 0)
        this.#refuse('GSI', 'Give it its keys, as in `GSI (partition key a, sort key b)`.');
      else if (isEqual(index.partition, table.partition))
        this.#refuse(
          'GSI',
          'An index that has the table’s partition key is local here, and so allows consistent reads. Write `LSI` instead.',
        );
    }
    return [
      ...[table, ...indexes].filter(({ partition }) => partition.length > 0).map(formatKeySchema),
      ...others,
    ];
  }

  #translateDeclaration(text: string): string {
    const [, head, place = '', rest = ''] =
      /^((table|cache) [\w-]+(?: of [\w-]+)?(?: in [\w-]+)?)(.*)/i.exec(text) ?? [];
    const clauses = this.#readSettings([place.toLowerCase()], rest)?.clauses;
    return clauses ? [head, ...this.#joinKeys(clauses)].join(', ') : text;
  }

  #translateTrigger(written: string): string {
    const text = this.#rewrite(TRIGGERS, written);
    const head = takeClause(text);
    const clauses =
      /^(?:on|every) .*:$/i.test(text) && this.#readSettings(['flow'], text.slice(head.length, -1))?.clauses;
    return clauses ? `${[head, ...clauses].join(', ')}:` : text;
  }

  #translateTopLevel(line: Line): Line {
    const tokens = isWord(line.tokens[0], 'table', 'cache')
      ? this.#change(line.tokens, (text) => this.#translateDeclaration(text))
      : keepOriginal(
          'trigger',
          line.tokens,
          this.#change(line.tokens, (text) => this.#translateTrigger(text)),
        );
    return { ...line, tokens, block: line.block.map((one) => this.#translateSteps(one)) };
  }

  #translateStep(written: string, line: string): string {
    const text = this.#rewrite(STATEMENTS, written, line);
    const [, queue = '', rest = ''] = /^send to ([\w-]+)(.*)/i.exec(text) ?? [];
    const clauses = rest && this.#readSettings(['send'], rest)?.clauses;
    if (!clauses) return text;
    const group = extract(clauses, 'group');
    if (group) this.#groups.push({ queue: queue.toLowerCase(), names: listNames(group), line: this.#line });
    const id = extract(clauses, 'deduplication');
    if (id) this.#deduplications.push({ queue: queue.toLowerCase(), names: listNames(id), line: this.#line });
    // A message carries every name, so a list of them changes nothing.
    return [`send to ${queue}`, ...clauses.filter((one) => !/^:\w+$/.test(one))].join(' ');
  }

  /** Translates each of the statements that share a line, and then its block. */
  #translateSteps(line: Line): Line {
    if (line.tokens.length > MAX_TOKENS_PER_LINE) return line;
    const all = this.#change(line.tokens, (text) =>
      text.replace(/ (?:on|catch) (?:ConditionalCheckFailed|TransactionCanceled)(?:Exception)?\b/i, ' else'),
    );
    const whole = joinTokens(all);
    const tokens: Token[] = [];
    const step: Token[] = [];
    const endStep = () => {
      const written = step.splice(0);
      const rewritten = this.#change(written, (text) => this.#translateStep(text, whole));
      tokens.push(...keepOriginal('statement', written, rewritten));
    };
    for (const token of all) {
      const endsHeading = isWord(token, ':') && (!step[0] || isWord(step[0], 'if', 'compensate'));
      const opensQuery = isWord(token, '(') && isWord(step[0], 'for');
      const closesQuery = isWord(all[0], 'for') && isWord(token, ')') && token === all.at(-2);
      if (
        endsHeading ||
        opensQuery ||
        closesQuery ||
        (isWord(token, 'else', 'then', ';') && !isInCase(step))
      ) {
        endStep();
        tokens.push(token);
      } else step.push(token);
    }
    endStep();
    return { ...line, tokens, block: line.block.map((one) => this.#translateSteps(one)) };
  }
}
