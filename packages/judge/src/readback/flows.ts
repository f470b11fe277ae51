/** Tells a flow as numbered steps. What it says about order and atomicity must agree with `interpreter/program.ts`. */
import { capitalize, formatCountWithNoun, joinWithAnd } from '@quorum/util';
import { lowerFirst, uniq } from 'es-toolkit';
import { type Contract, findContract, getContract, isOrdered } from '../catalog/contracts.ts';
import {
  endsFlow,
  endsTransaction,
  findLoopQuery,
  isExit,
  isTransactionEnd,
  listInTransaction,
} from '../notation/branches.ts';
import { findRoutingKey, isLocalComponent, listLocalUses, runsOnEveryInstance } from '../notation/memory.ts';
import { findStore, getComponent, listColumns, listNewNames } from '../notation/names.ts';
import { flattenStatements, isTableStatement, toRowQuery } from '../notation/queries.ts';
import {
  FAILED_STATUS,
  type Flow,
  type FlowDesign,
  RETRY_STATUS,
  type Statement,
  type StatementOf,
} from '../notation/syntax.ts';
import type { Brief } from '../problem/brief.ts';
import { formatSpokenDuration } from '../units/spoken-duration.ts';
import { type AddNote, joinParts, type Part, quote, type ReadbackSentence } from './sentence.ts';
import { type Action, describeTableStatement } from './statements.ts';
import {
  describeCondition,
  describeDelay,
  describePeriod,
  describeString,
  describeValue,
  isList,
  joinPhrases,
  listValues,
  mergeScopes,
  type Scope,
  type Source,
} from './values.ts';
import { describeCommand, describeWait, describeWorkflowStart, listWorkflowNotes } from './workflows.ts';

const NOTES = {
  steps:
    'Steps run in order. Each read or write is atomic by itself, but others can act between two steps, and a crash there leaves the earlier ones done. A step that finds or writes nothing, or is refused, stops its flow only where that is stated.',
  requests:
    'Requests run concurrently, and one can arrive twice. A client that gets no reply may retry from step 1, or give up.',
  afterReply:
    'The client doesn’t wait for the steps after a reply. If a crash loses them, nothing retries them.',
  atLeastOnce:
    '“At least once” means that a flow starts over after a crash, and that a duplicate can run later or at the same time.',
  message:
    'A message carries every value that its sender knew. The sender doesn’t wait for it to be handled.',
  change:
    'Every committed insert or update is delivered, even if its writer then crashes, with the values that the row had then. The writer doesn’t wait for that. Deletes are not delivered.',
  changeOrDelete:
    'A flow that asks for deletes gets every committed insert, update and delete, even if its writer then crashes. A deleted row comes with its last values. Expired rows are not delivered.',
  everyWrite: 'A write is delivered even if it changes no value.',
  changedRowsOnly: 'In DynamoDB, a write that changes no value is not delivered.',
  timer:
    'A timer fires once per period, however many instances there are. A run that crashes is not resumed, and one that pauses can overlap the next.',
  routing:
    'A crash or a rebalance gives a value a new owner, whose memory has nothing for it. After a rebalance, the old owner still finishes its runs and handles its own messages.',
  lease:
    'Only one run of any flow holds the lease on a value at a time, but a run that pauses can lose it and carry on unaware.',
  locks:
    'Others can act between the parts of a transaction, but see none of its writes until it commits. A lock makes them wait to write or lock that row, but not to read it. A read without a lock sees the latest commit, unless it is said to be stale.',
  snapshot:
    'Others can act between the parts of a transaction at repeatable read or serializable, but it sees only what was committed before its first part, and they see none of its writes until it commits. If it would write or lock a row that has been written since, it is undone and starts again.',
  sleep:
    'Outside a workflow, a run keeps its locks and its lease while it waits, and a crash ends it as at any other step.',
  handledTimeout:
    'A call that times out may have taken effect already, may take effect later, even after the steps that handle the timeout, or may never arrive.',
  timeout:
    'Without `on timeout`, a call to a third party that times out ends its flow as a crash does, and can still take effect later.',
};

const ISOLATION_NOTES = {
  'repeatable read':
    'At repeatable read, two transactions that write different rows both commit, even if each has missed the other’s write.',
  serializable:
    'Serializable transactions are undone and start again as needed to give the result of running them one at a time. That doesn’t cover writes in other transactions, or outside one.',
};

const REPEATED_CALLS = {
  always: 'with the same values has no further effect',
  'by key': 'takes effect again, unless it has the same idempotency key',
  never: 'takes effect again, with or without an idempotency key',
};

const TRIGGER_SOURCES: Record<Flow['trigger']['kind'] | 'workflow', Source> = {
  operation: { before: 'the request’s' },
  message: { before: 'the message’s' },
  change: { before: 'the change’s' },
  timer: { before: 'the' },
  workflow: { before: 'the workflow’s' },
};

/** A list of steps that is being told: a flow, the inside of a transaction, or a branch. */
interface Block {
  /** The number of the step that contains it, with a period, or nothing for the flow itself. */
  readonly prefix: string;
  /** `rules` is missing if no store offers the transaction that the design asks for. */
  transaction?: { readonly rules?: Contract['transactions'] };
  readonly isCompensation?: boolean;
  scope: Scope;
  stepCount: number;
  /** How many steps have touched a store, a queue or a third party. */
  actionCount: number;
  hasReplied: boolean;
}

export const hasEffect = ({ verb }: Statement) => !['select', 'compute', 'if', 'return'].includes(verb);

export function describeLimits({ concurrency, maxRunsPerSecond }: Flow): Part {
  const limits = [
    ...(concurrency ? [`${formatCountWithNoun(concurrency, 'run')} at once`] : []),
    ...(maxRunsPerSecond ? [`${formatCountWithNoun(maxRunsPerSecond, 'run')} per second`] : []),
  ];
  return limits.length > 0 && `with at most ${joinWithAnd(limits)} on all instances together`;
}

/** A description that begins with who does what, as "A fan picks a seat." does, says it best. */
function describeRequest({ operations }: Brief, operation: string): string {
  const [event] = /^(?:An?|The(?! reply)) [^,.]+/.exec(operations[operation]?.description ?? '') ?? [];
  return event
    ? `When ${lowerFirst(event)} (${quote(operation)})`
    : `When a client requests ${quote(operation)}`;
}

export class FlowNarrator {
  readonly #brief: Brief;
  readonly #design: FlowDesign;
  readonly #flow: Flow;
  readonly #addNote: AddNote;
  readonly #sentences: ReadbackSentence[] = [];
  readonly #triggerScope: Scope;

  constructor(brief: Brief, design: FlowDesign, flow: Flow, addNote: AddNote) {
    this.#brief = brief;
    this.#design = design;
    this.#flow = flow;
    this.#addNote = addNote;
    this.#triggerScope = {
      trigger: TRIGGER_SOURCES[flow.workflow ? 'workflow' : flow.trigger.kind],
      sources: new Map(),
    };
  }

  narrate(): { title: string; sentences: ReadbackSentence[] } {
    const flow = this.#flow;
    const { trigger, statements, line } = flow;
    this.#addNote(NOTES.steps, line);
    const title = joinParts(', ', this.#describeTrigger(), this.#describeInstance(), describeLimits(flow));
    const block: Block = {
      prefix: '',
      scope: this.#triggerScope,
      stepCount: 0,
      actionCount: 0,
      hasReplied: false,
    };
    this.#addOptions(block);
    const needsReply = trigger.kind === 'operation' && !endsFlow(statements);
    const reply: Statement = { verb: 'return', status: 'ok', values: [], text: 'return', line };
    this.#addBlock(needsReply ? [...statements, reply] : statements, block);
    if (this.#sentences.length === 0)
      this.#addStep(block, line, `${capitalize(this.#subject)} does nothing.`);
    return { title, sentences: this.#sentences };
  }

  /** The service is named once, in the first sentence. */
  get #subject(): string {
    const { service } = this.#flow;
    if (this.#sentences.length > 0) return 'it';
    return service === 'api'
      ? 'the API'
      : service === 'worker'
        ? 'a worker'
        : `the ${quote(service)} service`;
  }

  #describeTrigger(): string {
    const { trigger, workflow, line } = this.#flow;
    if (workflow) {
      for (const note of listWorkflowNotes(workflow)) this.#addNote(note, line);
      return describeWorkflowStart(workflow);
    }
    switch (trigger.kind) {
      case 'operation':
        this.#addNote(NOTES.requests, line);
        return describeRequest(this.#brief, trigger.operation);
      case 'message': {
        if (isLocalComponent(this.#design, trigger.queue))
          return `When a message in ${quote(trigger.queue)} is due (once, unless a crash has lost it, and in any order)`;
        this.#addNote(NOTES.atLeastOnce, line);
        const { key } = getComponent(this.#design, trigger.queue);
        const order = key
          ? `one at a time and in order for each ${joinWithAnd(key.map(quote))}`
          : 'concurrently and in any order';
        return `When a message arrives from ${quote(trigger.queue)} (at least once, ${order})`;
      }
      case 'change': {
        this.#addNote(NOTES.atLeastOnce, line);
        if (!trigger.isInsertOnly) {
          const { changeStream } = findContract(this.#design, trigger.table) ?? {};
          this.#addNote(trigger.hasDeletes ? NOTES.changeOrDelete : NOTES.change, line);
          if (changeStream)
            this.#addNote(changeStream.hasEveryWrite ? NOTES.everyWrite : NOTES.changedRowsOnly, line);
        }
        const condition =
          trigger.where &&
          ` and ${describeCondition(trigger.where, { ...this.#triggerScope, hasRow: true })}`;
        const order = isOrdered(this.#design, this.#flow)
          ? 'one at a time and in order for each row'
          : 'concurrently and in any order';
        const writes = trigger.isInsertOnly ? 'inserted' : 'inserted or changed';
        return `After a row of ${quote(trigger.table)} is ${trigger.hasDeletes ? 'inserted, changed or deleted' : writes}${condition ?? ''} (at least once, ${order})`;
      }
      case 'timer':
        if (!runsOnEveryInstance(this.#design, this.#flow)) this.#addNote(NOTES.timer, line);
        return capitalize(describePeriod(trigger.periodSeconds));
    }
  }

  /** Says which instance runs the flow, if it is routed or uses an instance's memory. */
  #describeInstance(): Part {
    const [design, flow] = [this.#design, this.#flow];
    const { trigger, routing, line } = flow;
    if (runsOnEveryInstance(design, flow)) return 'on every instance';
    if (!routing && listLocalUses(design, flow).length === 0) return undefined;
    const key = findRoutingKey(design, flow);
    if (!key)
      return trigger.kind === 'message' && isLocalComponent(design, trigger.queue)
        ? 'on the instance that sent it'
        : 'on any instance';
    this.#addNote(NOTES.routing, line);
    const turns = routing?.isSerial ? ', which has one run at a time for that value' : '';
    return `on the instance that owns its ${joinWithAnd(key.map(quote))}${turns}`;
  }

  #addLease(block: Block, name: string, line: number): void {
    this.#addNote(NOTES.lease, line);
    const value = describeValue({ kind: 'name', name }, block.scope);
    this.#addStep(
      block,
      line,
      `${block.actionCount > 0 ? 'Then it' : capitalize(this.#subject)} waits for the lease (an expiring lock) on ${value}, and keeps it through its last step.`,
    );
    this.#learn(block, ['token'], { before: 'its lease’s fencing' });
  }

  #addOptions(block: Block): void {
    const { batchSeconds, lease, line } = this.#flow;
    if (batchSeconds !== undefined)
      this.#addStep(
        block,
        line,
        `${capitalize(this.#subject)} waits up to ${formatSpokenDuration(batchSeconds)} to collect a batch of these, so that it can combine their writes to the same row.`,
      );
    const query = toRowQuery(this.#flow);
    if (query) {
      const { predicate } = this.#describeAction(query, block);
      const step = this.#addStep(
        block,
        line,
        `${this.#introduceAction(block, true)} ${predicate}. It takes the remaining steps for each row, independently of the others.`,
      );
      this.#learn(block, listColumns(this.#design, query.table), {
        before: 'the',
        after: `from step ${step}`,
      });
    }
    if (lease) this.#addLease(block, lease, line);
  }

  /** Returns the step's number. */
  #addStep(block: Block, line: number, ...parts: Part[]): string {
    const step = `${block.prefix}${++block.stepCount}`;
    this.#sentences.push({ step, line, text: joinParts(' ', ...parts) });
    return step;
  }

  #learn(block: Block, names: readonly string[], source: Source): void {
    const sources = new Map([...block.scope.sources, ...names.map((name) => [name, source] as const)]);
    block.scope = { ...block.scope, sources };
  }

  /** Returns the words before a step's predicate, which say how it relates to the steps before it. */
  #introduceAction(block: Block, isFollowed: boolean): string {
    const subject = this.#subject;
    const position = block.actionCount++;
    if (block.transaction) return position === 0 ? 'It' : 'Then it';
    if (block.hasReplied && !block.prefix) return 'After the reply, in a separate step, it';
    if (position === 0) return `${capitalize(subject)}${isFollowed && subject !== 'it' ? ' first' : ''}`;
    if (block.prefix && block.stepCount === 0) return 'In a separate step, it';
    return position === 1 ? 'Then, in a separate step, it' : 'Next, in another step, it';
  }

  #addBlock(statements: readonly Statement[], block: Block): void {
    for (const [index, statement] of statements.entries()) {
      const rest = statements.slice(index + 1);
      if (statement.verb === 'return') {
        const isLast = !this.#isReply(statement) || rest.length === 0;
        const predicate = this.#describeReturn(statement, block);
        // The end of a flow goes without saying, unless it keeps later statements from running.
        if (predicate !== 'stops' || block.prefix || rest.length > 0)
          this.#addStep(
            block,
            statement.line,
            block.stepCount > 0 ? 'Then it' : capitalize(this.#subject),
            `${block.prefix && predicate !== 'stops' ? `${predicate} and stops` : predicate}.`,
            isLast && rest.length > 0 && 'What the design lists after this never runs.',
          );
        if (isLast) return;
        block.hasReplied = true;
        this.#addNote(NOTES.afterReply, statement.line);
      } else if (statement.verb === 'if')
        this.#addBranches(statement, block, [], describeCondition(statement.condition, block.scope));
      else if (statement.verb === 'commit' || statement.verb === 'rollback')
        this.#addStep(
          block,
          statement.line,
          `It ${statement.verb === 'commit' ? 'commits' : 'rolls back'} the transaction.`,
        );
      else if (statement.verb === 'loop') this.#addLoop(statement, block);
      else if (statement.verb === 'lease') this.#addLease(block, statement.name, statement.line);
      else if (statement.verb === 'transaction') this.#addTransaction(statement, block, rest);
      else if (statement.verb === 'compensate') this.#addCompensation(statement, block);
      else if (statement.verb === 'compute') this.#addComputation(statement, block);
      else this.#addAction(statement, block, rest);
      if (endsTransaction([statement])) block.transaction = undefined;
    }
  }

  #addComputation({ results, line }: StatementOf<'compute'>, block: Block): void {
    const values = results.map(({ name, value }) => `${describeValue(value, block.scope)} as ${quote(name)}`);
    const step = this.#addStep(
      block,
      line,
      `${this.#introduceAction(block, false)} takes ${joinWithAnd(values)}.`,
    );
    for (const { name, value } of results)
      this.#learn(block, [name], {
        before: 'the',
        after: `from step ${step}`,
        isList: isList(value, block.scope),
      });
  }

  #addAction(statement: ActionStatement, block: Block, rest: readonly Statement[]): void {
    const action = this.#describeAction(statement, block);
    const { predicate, details = [], failure = 'that fails', isConditional, givesLists } = action;
    const isFollowed = rest.some(({ verb }) => verb !== 'return' && verb !== 'if');
    const goesOn =
      isConditional &&
      !statement.exit &&
      !block.transaction?.rules?.isCanceledByCondition &&
      rest[0]?.verb !== 'if' &&
      rest.some(hasEffect);
    const parts = [
      `${this.#introduceAction(block, isFollowed)} ${predicate}.`,
      ...details,
      goesOn && `It goes on even if ${failure}.`,
    ];
    const learn = (step: string) => this.#learnOutcome(statement, block, step, givesLists);
    const before = block.scope;
    if (statement.exit) this.#addBranches(statement, block, parts, failure, learn);
    else learn(this.#addStep(block, statement.line, ...parts));
    if (statement.onTimeout) this.#addTimeout(statement.onTimeout, block, before, statement.line);
  }

  /** @param before What the flow knew before the call, which is the block's latest step. */
  #addTimeout(branch: readonly Statement[], block: Block, before: Block['scope'], line: number): void {
    const answered = block.scope;
    const opening = `If the call in step ${block.prefix}${block.stepCount} times out, it`;
    block.scope = { ...before, outcome: answered.outcome };
    const { scope } = this.#addBranch(branch, block, branch[0]?.line ?? line, opening);
    block.scope = endsFlow(branch) ? answered : mergeScopes(answered, scope);
  }

  #learnOutcome(statement: ActionStatement, block: Block, step: string, isList?: boolean): void {
    if (
      (statement.verb === 'send' && !statement.command) ||
      (statement.verb === 'wait' && !this.#flow.workflow)
    )
      return;
    this.#learn(block, listNewNames(this.#brief, statement), {
      before: 'the',
      after: `from step ${step}`,
      isList,
    });
    const [found, notFound] =
      statement.verb === 'call' || statement.verb === 'send'
        ? ['was accepted', 'was refused']
        : statement.verb === 'wait'
          ? ['ended as awaited', 'timed out']
          : statement.verb === 'select'
            ? ['found something', 'found nothing']
            : ['wrote something', 'wrote nothing'];
    const outcome = { found: `step ${step} ${found}`, notFound: `step ${step} ${notFound}` };
    block.scope = { ...block.scope, outcome };
  }

  /**
   * Adds a step with its branches. One that only returns stays in the step's own sentence.
   *
   * @param learn Adds what the step makes known if it succeeds.
   */
  #addBranches(
    { exit = [], otherwise, line }: Statement,
    block: Block,
    parts: readonly Part[],
    condition: string,
    learn?: (step: string) => void,
  ): void {
    const opening = `If ${condition}, ${parts.length > 0 ? 'it' : this.#subject}`;
    const taken = this.#addBranch(exit, block, line, joinParts(' ', ...parts, opening));
    learn?.(taken.step);
    const other =
      otherwise &&
      this.#addBranch(otherwise, block, line, `If step ${taken.step}’s condition does not hold, it`);
    const scopes = [
      ...(endsFlow(exit) ? [] : [taken.scope]),
      ...(endsFlow(otherwise) ? [] : [other?.scope ?? block.scope]),
    ];
    block.scope = scopes.length > 0 ? scopes.reduce(mergeScopes) : block.scope;
  }

  /** Returns the number of the step that introduces the branch, and what the flow knows at its end. */
  #addBranch(branch: readonly Statement[], block: Block, line: number, opening: string) {
    const end = isTransactionEnd(branch[0]) ? branch[0]?.verb : undefined;
    const steps = branch.slice(end ? 1 : 0);
    const leaves = end !== undefined || isExit(branch);
    const rules = block.transaction?.rules;
    const undoing = rules?.canRollBack ? 'rolls back' : 'keeps any earlier writes';
    const leaving = leaves && rules && (end === 'commit' ? 'commits' : undoing);
    const [first, second] = steps;
    if (!first || (first.verb === 'return' && !second)) {
      const ending = first ? [this.#describeReturn(first, block), 'stops'] : ['goes on'];
      const actions = uniq([...(leaving ? [leaving] : []), ...ending]);
      return { step: this.#addStep(block, line, `${opening} ${joinWithAnd(actions)}.`), scope: block.scope };
    }
    const course = endsFlow(branch)
      ? 'takes these steps instead of the rest'
      : 'takes these steps before it goes on';
    const detour = leaving
      ? `${leaving}, and ${course}, outside the transaction`
      : `${course}${rules ? ', still in the transaction' : ''}`;
    const step = this.#addStep(block, line, `${opening} ${detour}:`);
    const inside = {
      ...block,
      prefix: `${step}.`,
      stepCount: 0,
      actionCount: block.transaction ? 0 : Math.min(block.actionCount, 1),
      transaction: leaves ? undefined : block.transaction,
    };
    this.#addBlock(steps, inside);
    return { step, scope: inside.scope };
  }

  #addLoop(loop: Statement, block: Block): void {
    const queryStep = `${block.prefix}${block.stepCount}`;
    const step = this.#addStep(
      block,
      loop.line,
      `It takes these steps for each row from step ${queryStep}, one row after another, until the rows run out or the flow stops:`,
    );
    const inside = { ...block, prefix: `${step}.`, stepCount: 0, actionCount: 1 };
    const names = findLoopQuery(this.#flow.statements, loop)?.outputs.map(({ name }) => name) ?? [];
    this.#learn(inside, names, { before: 'the current row’s' });
    this.#addBlock(loop.exit ?? [], inside);
    block.scope = mergeScopes(block.scope, inside.scope);
  }

  #addCompensation({ exit = [], line }: Statement, block: Block): void {
    const step = this.#addStep(
      block,
      line,
      `${capitalize(this.#subject)} registers a compensation, which runs only if the workflow later fails or is canceled, and before any earlier one:`,
    );
    this.#addBlock(exit, {
      ...block,
      prefix: `${step}.`,
      stepCount: 0,
      actionCount: 0,
      isCompensation: true,
    });
  }

  #addTransaction(
    { statements, isolation, line }: StatementOf<'transaction'>,
    block: Block,
    rest: readonly Statement[],
  ): void {
    const { rules, predicate } = this.#describeTransaction(listInTransaction(statements), isolation);
    if (rules?.isInteractive) this.#addNote(isolation ? NOTES.snapshot : NOTES.locks, line);
    if (rules && isolation) this.#addNote(ISOLATION_NOTES[isolation], line);
    const step = this.#addStep(
      block,
      line,
      `${this.#introduceAction(block, rest.some(hasEffect))} ${predicate}:`,
    );
    const inside = { ...block, prefix: `${step}.`, stepCount: 0, actionCount: 0, transaction: { rules } };
    this.#addBlock(statements, inside);
    const outcome = rules?.isCanceledByCondition
      ? { found: `step ${step} succeeded`, notFound: `step ${step} failed` }
      : inside.scope.outcome;
    block.scope = { ...inside.scope, outcome };
  }

  /** A design that the Paths test would refuse is read back too, but is promised nothing that its stores lack. */
  #describeTransaction(
    statements: readonly Statement[],
    isolation: string | undefined,
  ): {
    rules?: Contract['transactions'];
    predicate: string;
  } {
    const stores = uniq(
      statements.filter(isTableStatement).flatMap(({ table }) => findStore(this.#design, table) ?? []),
    );
    const names = joinWithAnd(stores.map(({ name }) => quote(name)));
    const refuse = (reason: string) => ({
      predicate: `asks for one transaction around these steps, but ${reason}`,
    });
    if (statements.some(({ verb }) => verb === 'call' || verb === 'send'))
      return refuse('no transaction can include a call or a message');
    if (stores.length > 1) return refuse(`no transaction spans ${names}`);
    const rules = stores[0] && getContract(stores[0])?.transactions;
    if (!rules) return refuse(names ? `${names} has no transactions` : 'they use no store');
    if (isolation && !rules.isInteractive) return refuse(`${names} has no isolation levels`);
    if (rules.isInteractive)
      return {
        rules,
        predicate: `runs these steps in one ${isolation ? `${isolation} transaction, which reads from a snapshot, and` : 'transaction,'} whose writes commit together or not at all, and lock their rows until then`,
      };
    const failure = rules.isCanceledByCondition
      ? 'writes nothing if any of its conditions fails'
      : 'has no rollback';
    return {
      rules,
      predicate: `runs these steps as one atomic transaction, which lets nothing happen in between and ${failure}`,
    };
  }

  #describeAction(statement: ActionStatement, { scope, transaction }: Block): Action {
    switch (statement.verb) {
      case 'insert':
      case 'update':
      case 'delete':
      case 'select': {
        const all = flattenStatements(this.#flow.statements);
        const isOneStep = transaction?.rules?.isInteractive === false;
        return describeTableStatement(statement, {
          design: this.#design,
          scope,
          isInTransaction: transaction !== undefined,
          isLockRelevant: !isOneStep && all.slice(all.indexOf(statement) + 1).some(hasEffect),
        });
      }
      case 'wait':
        if (!this.#flow.workflow) this.#addNote(NOTES.sleep, statement.line);
        return describeWait(statement, scope);
      case 'send': {
        if (statement.command) return describeCommand(statement, this.#design, scope);
        const { queue, delay, line } = statement;
        this.#addNote(NOTES.message, line);
        return {
          predicate: joinParts(
            ', ',
            `sends a message to ${quote(queue)}${isLocalComponent(this.#design, queue) ? ' in its own memory' : ''}`,
            delay && describeDelay(delay, scope),
          ),
        };
      }
      case 'run':
        throw new Error('Reading a design replaces each `run` with its steps.');
      case 'call': {
        const { name, idempotencyKey, line } = statement;
        const { party, deduplicates = 'never' } = this.#brief.calls[name] ?? {};
        this.#addNote(`A repeated call to ${quote(name)} ${REPEATED_CALLS[deduplicates]}.`, line);
        if (!statement.onTimeout) {
          if (party && !this.#flow.workflow) this.#addNote(NOTES.timeout, line);
        } else if (party || this.#flow.workflow) this.#addNote(NOTES.handledTimeout, line);
        else this.#addNote(`${quote(name)} is no call to a third party, so it never times out.`, line);
        const key = idempotencyKey
          ? `with ${joinPhrases(listValues(idempotencyKey, scope))} as the idempotency key`
          : deduplicates === 'by key' && 'with no idempotency key';
        return { predicate: joinParts(', ', `calls ${quote(name)}`, key), failure: 'the call is refused' };
      }
    }
  }

  #isReply({ status }: StatementOf<'return'>): boolean {
    return this.#flow.trigger.kind === 'operation' && status !== RETRY_STATUS;
  }

  /** Only a request has a reply, and only its first reply counts. */
  #describeReturn(
    { status, values }: StatementOf<'return'>,
    { hasReplied, isCompensation, scope }: Block,
  ): string {
    const { kind } = this.#flow.trigger;
    if (isCompensation) return 'goes on to any earlier compensations';
    if (this.#flow.workflow && status === FAILED_STATUS) return 'runs its compensations';
    if (hasReplied || kind === 'timer') return 'stops';
    if (status === RETRY_STATUS)
      return kind === 'operation'
        ? 'tells the client to retry'
        : `asks for the ${kind} to be delivered again`;
    if (kind !== 'operation') return 'stops';
    return values.length > 0
      ? `replies with ${joinPhrases(listValues(values, scope))}`
      : `replies ${describeString(status)}`;
  }
}

/** A statement that touches a store, a queue or a third party. */
type ActionStatement = Exclude<
  Statement,
  {
    verb:
      | 'compute'
      | 'if'
      | 'lease'
      | 'return'
      | 'transaction'
      | 'compensate'
      | 'loop'
      | 'commit'
      | 'rollback';
  }
>;
