/** Parses and checks durable workflows and their statements, of which any flow but a timer can use a plain `wait`. `interpreter/workflows.ts` says how they run. */
import { listInTransaction } from './branches.ts';
import { readDelay, readDuration } from './expressions.ts';
import { findWorkflow, flattenStatements } from './queries.ts';
import {
  FAILED_STATUS,
  type Flow,
  type FlowDesign,
  RETRY_STATUS,
  type Statement,
  type StatementBody,
  type StatementOf,
  type Workflow,
} from './syntax.ts';
import type { TokenReader } from './token-reader.ts';

/** The form of each statement, for the help and for error messages. */
export const WORKFLOW_FORMS = {
  start: 'start WORKFLOW',
  signal: 'signal SIGNAL to WORKFLOW',
  cancel: 'cancel WORKFLOW',
  wait: 'wait 10 min | :time - now | for SIGNAL [up to 10 min]',
  compensate: 'compensate: STEP; STEP',
} as const;

const readSignal = (reader: TokenReader) => reader.readWord('a signal');
const readTarget = (reader: TokenReader) => ({ verb: 'send', queue: reader.readWord('a workflow') }) as const;

export const WORKFLOW_READERS: Record<keyof typeof WORKFLOW_FORMS, (reader: TokenReader) => StatementBody> = {
  start: (reader) => ({ ...readTarget(reader), command: 'start' }),
  signal(reader) {
    const signal = readSignal(reader);
    reader.expect('to');
    return { ...readTarget(reader), command: 'signal', signal };
  },
  cancel: (reader) => ({ ...readTarget(reader), command: 'cancel' }),
  wait(reader) {
    if (!reader.accept('for')) return { verb: 'wait', delay: readDelay(reader) };
    const signal = readSignal(reader);
    return { verb: 'wait', signal, delay: reader.accept('up to') ? readDelay(reader) : undefined };
  },
  compensate: () => ({ verb: 'compensate' }),
};

/** Reads the heading of a workflow, after its first word. */
export function readWorkflow(reader: TokenReader): Omit<Flow, 'statements'> {
  const queue = reader.readWord('a new name');
  const text = reader.line.tokens[0]?.original?.text ?? reader.getTextFrom(0);
  if (reader.isAt(':'))
    reader.fail(`A workflow needs the names that identify it, as in \`workflow ${queue}, id (:order_id):\`.`);
  reader.expect(', id');
  const id = reader.readListInParentheses(
    () => reader.acceptToken('name', 'a :name') ?? reader.failUnexpected(),
  );
  const workflow: { -readonly [Key in keyof Workflow]: Workflow[Key] } = { name: queue, id };
  let service = 'worker';
  while (reader.accept(',')) {
    if (reader.accept('unique for')) workflow.uniqueSeconds = readDuration(reader);
    else if (reader.accept('cancel'))
      workflow.cancellation = reader.acceptOneOf(['at once', 'between steps']) ?? reader.failUnexpected();
    else {
      reader.expect('in');
      service = reader.readWord('a component');
    }
  }
  reader.expect(':');
  return { trigger: { kind: 'message', queue }, workflow, service, text, line: reader.line.number };
}

const listWaits = ({ statements }: Flow) =>
  flattenStatements(statements).filter((one) => one.verb === 'wait');

/** Yields the mistakes in a `start`, a `signal` or a `cancel` whose workflow exists. */
function* checkCommand(target: Flow, { queue, command, signal }: StatementOf<'send'>): Generator<string> {
  if (command === 'signal' && !listWaits(target).some((wait) => wait.signal === signal))
    yield `\`${queue}\` has no \`wait for ${signal}\`.`;
  if (command === 'cancel' && !target.workflow?.cancellation)
    yield `Canceling does not stop a step that is in flight. Say whether \`${queue}\` waits for it before compensating, by adding \`, cancel between steps\` or \`, cancel at once\` to line ${target.line}.`;
}

/** Yields a message for each way in which a statement misuses a workflow, or needs one. */
export function* checkWorkflowStatement(
  design: FlowDesign,
  flow: Flow,
  statement: Statement,
): Generator<string> {
  if (statement.verb === 'send' && statement.command) {
    const { queue } = statement;
    const target = findWorkflow(design, queue);
    if (target) yield* checkCommand(target, statement);
    else yield `There is no workflow \`${queue}\`. Declare it with \`workflow ${queue}, id (:name):\`.`;
  }
  if (statement.verb === 'wait' && statement.signal && !flow.workflow)
    yield 'Only a workflow can wait for a signal.';
  if (statement.verb === 'wait' && flow.trigger.kind === 'timer')
    yield 'A timer cannot `wait`, because its next run would overlap this one. `send` to a queue `after` the delay, or let a later run find the row.';
  if (statement.verb === 'compensate' && !(flow.workflow && flow.statements.includes(statement)))
    yield '`compensate` belongs directly in a workflow, and not in a branch, a transaction or another flow.';
  if (!flow.workflow) return;
  if (
    statement.verb === 'transaction' &&
    listInTransaction(statement.statements).some(({ verb }) => verb === 'wait')
  )
    yield 'A transaction is one step of its workflow, so it cannot `wait`.';
  if (statement.verb === 'wait' && statement.signal) {
    const isSent = flattenStatements(design.flows.flatMap(({ statements }) => statements)).some(
      (one) => one.verb === 'send' && one.queue === flow.workflow?.name && one.signal === statement.signal,
    );
    if (!isSent) yield `No flow has \`signal ${statement.signal} to ${flow.workflow.name}\`.`;
  }
  if (statement.verb === 'return' && statement.status !== 'ok' && statement.status !== FAILED_STATUS)
    yield `A workflow ends with \`return\`, or with \`return ${FAILED_STATUS}\` to run its compensations.${statement.status === RETRY_STATUS ? ' A step that times out is retried without asking.' : ''}`;
}
