import type { OperationValue } from '@quorum/sim';
import { SANDBOX_MESSAGE_CODE_TABLE } from '../javascript/codes.ts';
import { formatSubmissionMessageLabel, getSubmissionMessageType } from '../message.ts';
import {
  createRunLimitError,
  describeHandlerCall,
  type SubmissionNodeAction,
  type SubmissionNodeEvent,
  type SubmissionProgram,
  type SubmissionRunOptions,
  SubmittedProgramError,
} from '../program.ts';
import type { SubmissionPipeConnection } from './channel.ts';
import {
  countPrimitiveValues,
  type JsonLinesAction,
  parseProgramResponse,
  sanitizeProgramOutput,
} from './response.ts';

/**
 * Limits per run on the characters in all responses, and in those that the grader retains as objects, which
 * take up to 20 times as much memory.
 */
const MAX_CHARACTERS = { total: 64e6, parsed: 2e6 };

type Connection = Pick<SubmissionPipeConnection, 'exchange' | 'markCorrupted'> &
  Partial<Pick<SubmissionPipeConnection, 'readErrorOutput'>>;

/**
 * A program that speaks the JSON-lines protocol. Messages between its nodes and their disk writes are stored
 * as JSON text.
 */
export class JsonLinesProgram implements SubmissionProgram {
  readonly #connection: Connection;
  #run!: SubmissionRunOptions;
  #totalCharacters = 0;
  #parsedCharacters = 0;

  constructor(connection: Connection) {
    this.#connection = connection;
  }

  beginRun(run: SubmissionRunOptions): void {
    this.#run = run;
    this.#totalCharacters = this.#parsedCharacters = 0;
  }

  handleEvent(node: string, event: SubmissionNodeEvent): readonly SubmissionNodeAction[] {
    try {
      const response = this.#connection.exchange(
        `{"kind":"${event.kind}","node":"${node}","now":${event.now / 1000},"random":${event.random},${this.#formatEventFields(node, event)}}`,
      );
      this.#totalCharacters += response.length;
      if (this.#totalCharacters > MAX_CHARACTERS.total)
        throw createRunLimitError(
          `the nodes sent and persisted more than ${MAX_CHARACTERS.total / 1e6} MB in one run.`,
        );
      const actions = parseProgramResponse(response)
        .filter((action) => action.do !== 'note' || this.#run.isRecorded)
        .map((action) => this.#toProgramAction(action));
      if (!this.#run.isRecorded) return actions;
      return [...this.#readErrorOutput().map((text) => ({ do: 'note' as const, text })), ...actions];
    } catch (error) {
      this.#connection.markCorrupted();
      if (!(error instanceof SubmittedProgramError)) throw error;
      error.message = `${describeHandlerCall(node, event)}: ${error.message}`;
      error.output = [...this.#readErrorOutput(), ...error.output];
      throw error;
    }
  }

  #readErrorOutput(): string[] {
    return this.#connection.readErrorOutput?.() ?? [];
  }

  #formatEventFields(node: string, event: SubmissionNodeEvent): string {
    const { nodes, isRecorded } = this.#run;
    switch (event.kind) {
      case 'message':
        return `"from":"${event.from}","body":${nodes.includes(event.from) ? event.body : JSON.stringify(event.body)}`;
      case 'timer':
        return `"timer":${JSON.stringify(event.timer)}`;
      case 'client':
        return `"request":${JSON.stringify(event.request)}`;
      default: {
        const saved = event.kind === 'restart' ? `,"saved":${event.saved}` : '';
        return `"peers":${JSON.stringify(nodes.filter((other) => other !== node))},"recorded":${isRecorded}${saved}`;
      }
    }
  }

  #toProgramAction(action: JsonLinesAction): SubmissionNodeAction {
    const { nodes, isRecorded } = this.#run;
    switch (action.do) {
      case 'send': {
        const { to, body, ref } = action;
        this.#assertNodeExists(to, 'send');
        return {
          do: 'send',
          to,
          type: getSubmissionMessageType(body).slice(0, 200),
          body: nodes.includes(to) ? (ref ?? toJson(body)) : this.#retainValue(body),
          label: isRecorded ? sanitizeProgramOutput(formatSubmissionMessageLabel(body), 200) : '',
        };
      }
      case 'persist':
        return {
          do: 'persist',
          valueCount: action.values ?? countPrimitiveValues(action.data),
          image: toJson(action.data),
        };
      case 'reply':
        return { ...action, value: this.#retainValue(action.value) };
      case 'redirect':
        if (action.to !== null) this.#assertNodeExists(action.to, 'redirect');
        return action;
      case 'apply':
        return { do: 'apply', entries: [{ index: action.index, command: toJson(action.command) }] };
      case 'report':
        return { do: 'report', kind: action.kind, json: toJson(action.data) };
      case 'note':
        return {
          do: 'note',
          text: sanitizeProgramOutput(action.text, SANDBOX_MESSAGE_CODE_TABLE.MAX_NOTE_LENGTH),
        };
      default:
        return action;
    }
  }

  #assertNodeExists(to: string, actionName: string): void {
    const { nodes, otherNodes } = this.#run;
    if (!nodes.includes(to) && !otherNodes.includes(to))
      throw new SubmittedProgramError(
        `${actionName}: unknown node ${sanitizeProgramOutput(to, 40)}. Available nodes: ${[...nodes, ...otherNodes].join(', ')}`,
      );
  }

  #retainValue(value: unknown): OperationValue {
    this.#parsedCharacters += toJson(value).length;
    if (this.#parsedCharacters > MAX_CHARACTERS.parsed)
      throw createRunLimitError(
        `the nodes sent more than ${MAX_CHARACTERS.parsed / 1e6} MB to clients and services in one run.`,
      );
    return value as OperationValue;
  }

  endRun(): void {}

  /** The connection is closed by whoever opened it. */
  close(): void {}
}

function toJson(value: unknown): string {
  countPrimitiveValues(value);
  return JSON.stringify(value);
}
