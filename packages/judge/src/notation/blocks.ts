/** Parses the block of a flow. SQL marks its branches, loops and transactions with keywords, and the notation with indentation. */
import { isEqual } from 'es-toolkit';
import { endsFlow, endsTransaction, findTransaction } from './branches.ts';
import { readColumns, readCondition } from './expressions.ts';
import { ELSE_IF_WORDS, type Line, splitIntoLines, startsTransaction } from './lines.ts';
import { isTableStatement, mapBranches } from './queries.ts';
import { assertOwnQualifiers } from './sql/clauses.ts';
import { fail, splitStatements, startsWith, withTokens } from './sql/lines.ts';
import { type Loop, readLoopQuery } from './sql/loops.ts';
import {
  acceptSilentStatement,
  readDeclaration,
  readDiagnostics,
  readReturnedQuery,
} from './sql/procedures.ts';
import { choose, FOUND, hoistSubquery, ONE, StatementReader } from './sql/queries.ts';
import { explainUnsupportedSql } from './sql/rewrites.ts';
import { FlowScope, findFields, type Outcome } from './sql/scope.ts';
import { negate } from './sql/values.ts';
import { FORMS, readIsolation, readStep, VERBS } from './statements.ts';
import type { Condition, Statement } from './syntax.ts';
import { explainMisplacedTimeout, measureTimeoutKeyword, startsTimeoutClause } from './timeouts.ts';
import { collectError, NotationSyntaxError } from './token-reader.ts';
import { findWord, isWord, markAsSql, type Token } from './tokens.ts';

const MAX_DEPTH = 6;

/** The keyword of a branch that can follow the steps of another on their line. */
type Follower = 'else' | 'on timeout';

const NESTING_MESSAGE =
  'Steps that share a line with their `if`, `else` or `on timeout` cannot branch or start a transaction. Put each on a line of its own, indented below it.';

const isEnd = (line: Line | undefined, word: string) =>
  startsWith(line, 'end') && isWord(line?.tokens[1], word);

/** Removes the next line if it is `END` with this word. Nothing else may be on it. */
function acceptEnd(pending: Line[], word: string): void {
  const line = isEnd(pending[0], word) && pending.shift();
  if (line && line.tokens.length > 2) fail(line, `Put a semicolon after \`END ${word.toUpperCase()}\`.`);
}

/** Whether a line below `DECLARE` is a statement, although `CALL screen` has the shape of a name and a type. */
const isStatement = (first: Token | undefined) =>
  isWord(first, ...VERBS, ...'with perform begin for raise get set null declare'.split(' '));

/** Returns the lines of a branch, which follow the token at this index or are indented below it. */
function listBranch(line: Line, index: number): readonly Line[] {
  const inline = line.tokens.slice(index + 1);
  return inline.length > 0 ? [withTokens(line, inline)] : line.block;
}

/** Removes the first lines for which a test holds. */
function takeWhile(lines: Line[], test: (line: Line) => boolean): Line[] {
  const end = lines.findIndex((line) => !test(line));
  return lines.splice(0, end === -1 ? lines.length : end);
}

/** Returns why a line that belongs to no branch or loop cannot start a statement. */
function explainStrayLine(line: Line): string | undefined {
  if (startsWith(line, 'while', 'loop', 'foreach'))
    return `There is no \`${line.tokens[0]?.value.toUpperCase()}\` without a query. Go through the rows of a query with \`FOR r IN query LOOP … END LOOP\`, or write \`return retry\` to try again.`;
  if (startsWith(line, 'for') || isEnd(line, 'loop'))
    return 'A loop must be `for each row in (query):` or `FOR r IN query LOOP … END LOOP`, with its statements indented below it.';
  // A procedure commits when it returns, but a branch that returns from a transaction rolls back.
  if (startsWith(line, 'end') && line.tokens.length === 1)
    return 'A flow needs no `BEGIN … END` around it. For a transaction, write `BEGIN`, and `COMMIT` before each `RETURN` that keeps its writes.';
  if (startsWith(line, 'exception'))
    return '`EXCEPTION` can handle only the `unique_violation` of a block that has one `INSERT`. Write `INSERT … ON CONFLICT DO NOTHING` and test `FOUND`, or end a write with `else` and the steps to take.';
  if (startsWith(line, 'case') && line.tokens.some((token) => isWord(token, 'when')))
    return 'There is no `CASE` statement. Write `IF … THEN … ELSIF … END IF`.';
  if (isEnd(line, 'if') || startsWith(line, 'else', ...ELSE_IF_WORDS))
    return 'This line belongs to no `IF`. Indent it as far as its `IF`, and the statements between them further.';
  return undefined;
}

/** A `send` and a plain `wait` always succeed. */
function canHaveElse(statement: Statement): boolean {
  if (statement.verb === 'send') return statement.command !== undefined;
  if (statement.verb === 'wait') return statement.signal !== undefined && statement.delay !== undefined;
  return isTableStatement(statement) || statement.verb === 'call';
}

const isAtTimeout = ({ line, position }: StatementReader): boolean =>
  measureTimeoutKeyword(line.tokens, position) > 0;

function acceptTimeout(reader: StatementReader): boolean {
  const { tokens } = reader.line;
  const length = measureTimeoutKeyword(tokens, reader.position);
  if (length === 0) return reader.accept('on timeout');
  for (const { value } of tokens.slice(reader.position, reader.position + length)) reader.expect(value);
  return true;
}

const isBegin = (statement: Statement): boolean =>
  statement.verb === 'transaction' && statement.statements.length === 0;

function refuse({ line }: Statement, message: string): never {
  throw new NotationSyntaxError(message, line);
}

/**
 * Moves the statements after each `BEGIN` into its transaction, up to the one that ends it on every path.
 *
 * @throws NotationSyntaxError if a transaction doesn't end, or a statement can never run.
 */
function nestTransactions(statements: readonly Statement[]): Statement[] {
  const nested: Statement[] = [];
  const pending = [...statements];
  for (let next = pending.shift(); next; next = pending.shift()) {
    if (next.verb === 'transaction' && isBegin(next)) {
      const block = pending.splice(0, pending.findIndex((one) => endsTransaction([one])) + 1);
      const last = block.at(-1) ?? refuse(next, 'This transaction has no `COMMIT`.');
      const intruder = block.find((one) => isBegin(one) || one.verb === 'return');
      if (intruder)
        refuse(
          intruder,
          `The transaction on line ${next.line} is still open. Put \`COMMIT\` before this line.`,
        );
      if (last.verb === 'commit') block.pop();
      if (block.length === 0) refuse(next, 'This transaction has no statements.');
      next = { ...next, statements: block };
    }
    if (pending[0] && next.otherwise && endsFlow([next]))
      refuse(pending[0], 'Both branches of the `if` return, so this statement would never run.');
    nested.push(next);
  }
  return nested;
}

/** The steps of one SQL statement need no transaction of their own inside another. */
function mergeTransactions(flow: readonly Statement[], block = flow): Statement[] {
  return block.flatMap((statement) => {
    if (statement.verb !== 'transaction')
      return { ...statement, ...mapBranches(statement, (branch) => mergeTransactions(flow, branch)) };
    const statements = mergeTransactions(flow, statement.statements);
    return statement.isImplicit && findTransaction(flow, statement)
      ? statements
      : { ...statement, statements };
  });
}

/** Returns an `if`. A branch can be empty in SQL, as with `THEN NULL`, but the judge's first branch never is. */
function createIf(
  head: Statement & { verb: 'if' },
  exit: Statement[],
  otherwise: Statement[] = [],
): Statement[] {
  if (exit.length > 0) return [{ ...head, exit, ...(otherwise.length > 0 && { otherwise }) }];
  // A comparison with null is neither true nor false, and goes to the `ELSE` too.
  const condition: Condition =
    head.condition.kind === 'found'
      ? negate(head.condition)
      : { kind: 'null', value: choose(head.condition, ONE), isNegated: false };
  return otherwise.length > 0 ? [{ ...head, condition, exit: otherwise, text: `ELSE of ${head.text}` }] : [];
}

/** Reads the statements of one flow, in order. A line with a mistake is left out, so that one pass finds them all. */
class BlockReader {
  readonly loops: Loop[] = [];
  readonly #scope: FlowScope;
  readonly #errors: NotationSyntaxError[];
  #depth = -1;
  /** The innermost loop that encloses the statement in progress. */
  #loop: Pick<Loop, 'continues'> | undefined;

  constructor(lines: readonly Line[], errors: NotationSyntaxError[]) {
    this.#scope = new FlowScope(lines);
    this.#errors = errors;
  }

  /** @param levels An `else if` is not indented, so it doesn't count as nesting. */
  readBlock(lines: readonly Line[], levels = 1): Statement[] {
    const pending = lines.flatMap(splitStatements);
    if (pending[0] && this.#depth + levels > MAX_DEPTH)
      fail(pending[0], `Blocks can nest at most ${MAX_DEPTH} deep. Return early, or use \`else if\`.`);
    const errorCount = this.#errors.length;
    const statements: Statement[] = [];
    this.#depth += levels;
    for (let line = pending.shift(); line; line = pending.shift()) {
      try {
        statements.push(...this.#readStatement(line, pending, statements));
      } catch (error) {
        if (!(error instanceof NotationSyntaxError)) throw error;
        this.#errors.push(explainError(line, error));
      }
    }
    this.#depth -= levels;
    // A line that was left out may have ended a transaction.
    const nested =
      this.#errors.length === errorCount && collectError(this.#errors, () => nestTransactions(statements));
    return nested || statements.filter((one) => !isBegin(one));
  }

  /** Reads the alternatives that a run chooses between, and works out what `FOUND` refers to where they rejoin. */
  #readBranches(...readers: (() => Statement[])[]): Statement[][] {
    const scope = this.#scope;
    const before = scope.outcome;
    const outcomes: Outcome[] = [];
    const branches = readers.map((read) => {
      scope.outcome = before;
      const branch = read();
      if (!endsFlow(branch)) outcomes.push(scope.outcome);
      return branch;
    });
    const [first = before] = outcomes;
    const isPlain = outcomes.every((one) => one === 'statement' || one === 'call');
    scope.outcome = outcomes.every((one) => isEqual(one, first)) ? first : isPlain ? 'statement' : 'lost';
    return branches;
  }

  /**
   * @param pending The lines after this one. Those that belong to the same statement are removed.
   * @param earlier The statements before it in its block.
   */
  #readStatement(line: Line, pending: Line[], earlier: Statement[]): Statement[] {
    const reader = new StatementReader(line, this.#scope);
    if (startsWith(line, 'if')) {
      const others = takeWhile(pending, (one) => startsWith(one, 'else', ...ELSE_IF_WORDS));
      collectError(this.#errors, () => acceptEnd(pending, 'if'));
      return this.#readIf(reader, others);
    }
    if (startsTimeoutClause(line.tokens)) fail(line, explainMisplacedTimeout(earlier.at(-1)?.verb));
    const loop = this.#acceptLoop(reader, pending);
    if (loop) return loop;
    const stray = explainStrayLine(line);
    if (stray) {
      // The lines that follow can't be placed either.
      pending.length = 0;
      fail(line, stray);
    }
    if (startsTransaction(line.tokens))
      return this.#acceptHandledInsert(line, pending) ?? [this.#readBegin(reader, pending)];
    if (reader.acceptSql('declare')) {
      if (isStatement(reader.peek()))
        reader.fail('`DECLARE` takes a variable, whose name cannot start a statement.');
      const others = takeWhile(
        pending,
        ({ indent, tokens }) =>
          indent > line.indent && !isStatement(tokens[0]) && !isWord(tokens[1], ':', '='),
      );
      const readers = [reader, ...others.map((one) => new StatementReader(one, this.#scope))];
      return readers.flatMap((one) => (one.isAtEnd ? [] : readDeclaration(one)));
    }
    if (reader.acceptSql('get diagnostics', 'get current diagnostics'))
      return [readDiagnostics(reader, earlier)];
    if (reader.acceptSql('return query')) {
      // It adds rows to the reply and goes on, so it is a reply only if nothing else follows.
      const isLast = startsWith(pending[0], 'return')
        ? pending[0]?.tokens.length === 1 && pending.shift()
        : this.#depth === 0 && !pending[0];
      return readReturnedQuery(reader, Boolean(isLast));
    }
    // They are removed first, so that a mistake in the call doesn't make them look misplaced.
    const branches = startsWith(line, 'call')
      ? takeWhile(pending, (one) => startsTimeoutClause(one.tokens) || startsWith(one, 'else'))
      : [];
    return this.#readWithExit(reader, branches);
  }

  /** @param others The lines of its `ELSIF` and `ELSE`. */
  #readIf(reader: StatementReader, [next, ...others]: readonly Line[]): Statement[] {
    const { line } = reader;
    if (!reader.acceptSql(...ELSE_IF_WORDS)) reader.expect('if');
    const head = reader.finish({ verb: 'if', condition: readCondition(reader) });
    assertOwnQualifiers(reader);
    const query = hoistSubquery(reader);
    const isSql = reader.acceptSql('then');
    if (!isSql) reader.expect(':');
    const lines = listBranch(line, reader.position - 1);
    const elseLines =
      startsWith(next, 'else') && next ? listBranch(next, Number(isWord(next.tokens[1], ':'))) : undefined;
    if ((isSql && lines.length === 0) || elseLines?.length === 0)
      fail(line, 'Indent the statements of each branch below it.');
    markAsSql(next?.tokens[0]);
    const readElse = (): Statement[] => {
      if (elseLines)
        return this.readBlock([...elseLines, ...others], Number(!startsWith(elseLines[0], 'if')));
      return next ? this.#readIf(new StatementReader(next, this.#scope), others) : [];
    };
    const [exit = [], otherwise] = this.#readBranches(
      () => (isSql ? this.readBlock(lines) : this.#readBranch(reader)),
      readElse,
    );
    // A line that has a mistake may have been a branch's only one.
    return [
      ...query,
      ...(this.#errors.length > 0
        ? [{ ...head, exit, ...(next && { otherwise }) }]
        : createIf(head, exit, otherwise)),
    ];
  }

  /** Reads `FOR r IN query LOOP … END LOOP`, `for each row in (query):`, or a query that is followed by `for each row:`. */
  #acceptLoop(reader: StatementReader, pending: Line[]): Statement[] | undefined {
    const { line } = reader;
    const { tokens } = line;
    const [second] = pending;
    const isBeforeBody =
      startsWith(second, 'for') &&
      isWord(second?.tokens[1], 'each') &&
      second?.tokens.slice(0, 6).some((token) => isWord(token, ':') && token.line === second.number) &&
      !second?.tokens.some((token, index) => isWord(token, 'where') || (isWord(token, '(') && index > 2));
    const isSql = startsWith(line, 'for') && isWord(tokens.at(-1), 'loop') && isEnd(second, 'loop');
    if (
      !isBeforeBody &&
      !isSql &&
      !(isWord(tokens.at(-1), ':') && isWord(tokens[4], '(') && reader.acceptSql('for each row in'))
    )
      return undefined;
    const heading = (isBeforeBody && second) || line;
    if (isBeforeBody) pending.shift();
    else if (isSql) acceptEnd(pending, 'loop');
    markAsSql(heading.tokens[0]);
    const { query, record } = isBeforeBody
      ? { query: this.#readWithExit(reader), record: undefined }
      : readLoopQuery(reader, isSql);
    const body = isBeforeBody ? listBranch(heading, findWord(heading.tokens, [':'])) : line.block;
    const outer = this.#loop;
    const loop = {
      continues: [],
      fields: findFields(body).get(record ?? '') ?? [],
      body,
      line: heading.number,
    };
    this.#loop = loop;
    if (record) this.#scope.records.set(record, '');
    this.#scope.outcome = 'statement';
    const exit = this.readBlock(body);
    if (record) this.#scope.records.delete(record);
    this.#loop = outer;
    this.loops.push(loop);
    // In SQL, `FOUND` now tells whether the loop had any rows.
    if (isSql) this.#scope.outcome = 'lost';
    return [...query, { verb: 'loop', exit, text: 'for each row', line: heading.number }];
  }

  /** Reads `BEGIN`, and the `SET TRANSACTION` after it. `nestTransactions` fills in its statements. */
  #readBegin(reader: StatementReader, pending: Line[]): Statement {
    reader.acceptSql('begin transaction', 'begin work', 'begin', 'start transaction');
    let level = readIsolation(reader);
    reader.expectEnd();
    const setting = pending[0] && new StatementReader(pending[0], this.#scope);
    if (setting?.acceptSql('set transaction')) {
      pending.shift();
      level = {
        ...level,
        ...(setting.isAt('isolation') && { isolation: undefined }),
        ...readIsolation(setting),
      };
      setting.expectEnd();
    }
    return reader.finish({ verb: 'transaction', statements: [], ...level });
  }

  /** Reads `BEGIN INSERT …; EXCEPTION WHEN unique_violation THEN … END`, which does what `ON CONFLICT DO NOTHING` does. */
  #acceptHandledInsert(begin: Line, pending: Line[]): Statement[] | undefined {
    const rest = begin.tokens.slice(1);
    const lines = [...(rest.length > 0 ? [withTokens(begin, rest)] : []), ...pending];
    const middle = startsWith(lines[1], 'return') ? 2 : 1;
    const end = lines.findIndex((one) => startsWith(one, 'end') && one.tokens.length === 1);
    const [first, handler] = [lines[0], lines[middle]];
    const reader = handler && new StatementReader(handler, this.#scope);
    if (
      !first ||
      !startsWith(first, 'insert') ||
      end < middle ||
      !reader?.acceptSql('exception when unique_violation then')
    )
      return undefined;
    pending.splice(0, end + 1 - (lines.length - pending.length));
    const [insert, other] = this.#readWithExit(new StatementReader(first, this.#scope));
    const handling = [...listBranch(reader.line, reader.position - 1), ...lines.slice(middle + 1, end)];
    if (
      insert?.verb !== 'insert' ||
      insert.onConflict ||
      insert.exit ||
      other ||
      handling.some((one) => startsWith(one, 'when'))
    )
      fail(reader.line, explainStrayLine(reader.line) ?? '');
    const [exit = [], otherwise] = this.#readBranches(
      () => this.readBlock(handling),
      () => this.readBlock(lines.slice(1, middle)),
    );
    const test = {
      verb: 'if',
      condition: negate(FOUND),
      text: 'WHEN unique_violation',
      line: reader.line.number,
    } as const;
    return [{ ...insert, onConflict: 'nothing' }, ...createIf(test, exit, otherwise)];
  }

  #readStep(reader: StatementReader): Statement[] {
    reader.beginStatement();
    if (acceptSilentStatement(reader)) return [];
    if (!this.#loop || !reader.acceptSql('continue')) return readStep(reader);
    this.#loop.continues.push(reader.lineNumber);
    const stop: Statement = { ...reader.finish({ verb: 'return', status: 'ok', values: [] }) };
    if (!reader.acceptSql('when')) return [stop];
    const head = reader.finish({ verb: 'if', condition: readCondition(reader) });
    return [...hoistSubquery(reader), { ...head, exit: [stop] }];
  }

  /**
   * Reads a statement that has a line of its own, with its exit or its block.
   *
   * @param callBranches The lines below a call that start with its `on timeout` or its `else`.
   */
  #readWithExit(reader: StatementReader, callBranches: readonly Line[] = []): Statement[] {
    const { line } = reader;
    const steps = this.#readStep(reader);
    const [first] = steps;
    if (first?.verb === 'transaction' && !first.isImplicit) {
      reader.expect(':');
      reader.expectEnd();
      if (line.block.length === 0) reader.fail('Indent the statements of the transaction below this line.');
      return [{ ...first, statements: this.readBlock(line.block) }];
    }
    if (first?.verb === 'compensate') {
      reader.expect(':');
      const { outcome } = this.#scope;
      const exit = this.#readBranch(reader);
      this.#scope.outcome = outcome;
      return [{ ...first, exit }];
    }
    // Only the formulas of its own results can follow the step whose failure an `else` handles.
    const index = steps.findLastIndex(({ verb }) => verb !== 'compute');
    const fallible =
      reader.subquery && !isWord(line.tokens[0], 'insert', 'update', 'delete', 'with')
        ? undefined
        : steps[index];
    if (fallible?.verb === 'call') {
      const readers = [reader, ...callBranches.map((one) => new StatementReader(one, this.#scope))];
      return steps.with(
        index,
        readers.reduce<Statement>((call, one) => this.#readCallBranches(call, one), fallible),
      );
    }
    if (isAtTimeout(reader)) reader.fail(explainMisplacedTimeout(first?.verb));
    if (fallible && canHaveElse(fallible) && reader.accept('else')) {
      const [exit] = this.#readBranches(
        () => this.#readElse(reader),
        () => [],
      );
      return steps.with(index, { ...fallible, exit });
    }
    if (reader.isAt('else') && (fallible?.verb === 'if' || fallible?.verb === 'transaction'))
      reader.fail('This statement takes several steps, so it has no `else`. Test `FOUND` on the next line.');
    reader.expectEnd();
    return steps;
  }

  /** Returns a call with the `else` and the `on timeout` on the rest of a line, which can come in either order. */
  #readCallBranches(call: Statement, reader: StatementReader): Statement {
    const repeated = isAtTimeout(reader)
      ? call.onTimeout && 'on timeout'
      : call.exit && reader.isAt('else') && 'else';
    if (repeated) reader.fail(`A call can have only one \`${repeated}\`.`);
    const isElse = !call.exit && !isAtTimeout(reader) && reader.accept('else');
    if (!isElse && (call.onTimeout || !acceptTimeout(reader))) {
      reader.expectEnd();
      return call;
    }
    const [branch] = this.#readBranches(
      () => (isElse ? this.#readElse(reader, 'on timeout') : this.#readTimeout(reader)),
      () => [],
    );
    const result = { ...call, ...(isElse ? { exit: branch } : { onTimeout: branch }) };
    if (isElse || reader.isAt('else') || isAtTimeout(reader)) return this.#readCallBranches(result, reader);
    reader.expectEnd();
    return result;
  }

  #readTimeout(reader: StatementReader): Statement[] {
    // The colon is optional, but completions and menus must suggest nothing else.
    const canOmitColon = reader.isAtEnd ? reader.line.block.length > 0 : isWord(reader.peek(), ...VERBS);
    if (!canOmitColon) reader.expect(':');
    const steps = this.#readBranch(reader, 'else');
    const last = steps.at(-1);
    // It would be unclear whether this is the `else` of that step, or of the call that timed out.
    if (reader.isAt('else') && last && canHaveElse(last)) reader.fail(NESTING_MESSAGE);
    return steps;
  }

  /** @param follower The other branch of the same statement, which the caller reads if it comes next. */
  #readInlineSteps(reader: StatementReader, follower?: Follower): Statement[] {
    const steps: Statement[] = [];
    do {
      if (isWord(reader.peek(), 'if', 'transaction', 'begin', 'compensate')) reader.fail(NESTING_MESSAGE);
      steps.push(...this.#readStep(reader));
    } while (reader.accept(';'));
    if (isAtTimeout(reader)) {
      if (follower !== 'on timeout') reader.fail(explainMisplacedTimeout(reader.line.tokens[0]?.value));
    } else if (reader.isAt('else')) {
      if (follower !== 'else') reader.fail(NESTING_MESSAGE);
    } else if (follower !== 'on timeout') reader.expectEnd();
    return steps;
  }

  /** Reads the steps on the rest of the line, or else those in the block below it. */
  #readBranch(reader: StatementReader, follower?: Follower): Statement[] {
    const { block } = reader.line;
    return reader.isAtEnd && block.length > 0
      ? this.readBlock(block)
      : this.#readInlineSteps(reader, follower);
  }

  /** Reads what follows the first `else`: any number of `on (columns) STEPS else`, and then the steps for all other cases. */
  #readElse(reader: StatementReader, follower?: Follower): Statement[] {
    const { position, lineNumber } = reader;
    const refusedBy = reader.isAt('on') && reader.accept('on') ? readColumns(reader) : undefined;
    const text = `else ${reader.getTextFrom(position)}`;
    if (reader.isAt(':')) reader.accept(':');
    if (!refusedBy) return this.#readBranch(reader, follower);
    if (reader.isAtEnd)
      reader.fail(`Write the steps of \`${text}\` on the same line, with \`;\` between them.`);
    const condition = { kind: 'found', isNegated: true, refusedBy } as const;
    const exit = this.#readInlineSteps(reader, 'else');
    const others = reader.accept('else') ? this.#readElse(reader) : [];
    if ([exit, others].some(([first]) => first?.verb === 'commit'))
      reader.fail(
        'A taken key aborts its transaction, so a write that has `else on` cannot `COMMIT` in an exit.',
      );
    return [{ verb: 'if', condition, exit, text, line: lineNumber }, ...others];
  }
}

/** Whether a suggested statement parses. It may be the first line of an `if`, without its block. */
function canParse(text: string): boolean {
  const lines = splitIntoLines(text.replace(/(\bthen|:|\belse)$/i, '$1 return'));
  const errors: NotationSyntaxError[] = [];
  new BlockReader(lines, errors).readBlock(lines);
  return errors.length === 0;
}

/** Says why SQL that the judge lacks is refused, or else adds the form of the statement. */
function explainError({ tokens, number }: Line, error: NotationSyntaxError): NotationSyntaxError {
  const explanation = explainUnsupportedSql(tokens, error, canParse);
  if (explanation) return error.reword(explanation);
  const verb = VERBS.find((one) => one === tokens[0]?.value);
  const isBeforeExit = !tokens
    .slice(0, error.unexpected?.position)
    .some((token) => isWord(token, 'else', 'then', ':', 'timeout'));
  if (verb && error.unexpected && error.line === number && isBeforeExit) {
    error.message += ` The form is \`${FORMS[verb]}\`.`;
    error.verb = verb;
  }
  return error;
}

/** Reads the block of a flow, and adds its mistakes to `errors`. `sql/loops.ts` decides how each loop runs. */
export function readFlowBlock(
  lines: readonly Line[],
  errors: NotationSyntaxError[],
): { statements: Statement[]; loops: Loop[] } {
  const reader = new BlockReader(lines, errors);
  return { statements: mergeTransactions(reader.readBlock(lines)), loops: reader.loops };
}
