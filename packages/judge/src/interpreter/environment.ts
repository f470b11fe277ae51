/** The problem's side of a run: what each client sends, what data exists and how third parties answer. */

import { getOrThrow, requireDefined } from '@quorum/util';
import { memoize, once } from 'es-toolkit';
import {
  CLIENTS,
  getReplyKey,
  History,
  type Observations,
  type Sender,
  type ThirdPartyCall,
} from '../problem/history.ts';
import type { ScriptPhase } from '../problem/specification.ts';
import {
  type Fields,
  getPromiseEnd,
  type Request,
  type Scenario,
  type Script,
  type Situation,
  type Specification,
  START_TIME,
  type Value,
} from '../problem/specification.ts';
import { getClientFields } from '../problem/values.ts';
import type { Run } from './run.ts';

/** Counting further would let a loop of calls make new states forever, and no rule needs more. */
const MAX_CALL_COUNT = 3;

/** No scenario uses up more copies of a row than this, and no request of a long run does. */
const MAX_COPIES = 8;

/** What a third party knows of the calls so far. `callStartTime` and `history` may be getters that record the read. */
export interface CallLog {
  readonly callStartTime: number;
  readonly history: History;
  findCall(id: string): ThirdPartyCall | undefined;
  recordCall(id: string, call: ThirdPartyCall): void;
}

type ScriptedRequest = Exclude<Request, string> & {
  readonly client: Sender;
  readonly as: string;
  readonly replyKey: string;
};

/** Gives a request every property, so that all have the same shape. */
function completeRequest(
  client: Sender,
  request: Exclude<Request, string>,
): ScriptedRequest & Record<keyof ScriptedRequest, unknown> {
  const { operation, as = operation } = request;
  return {
    client,
    operation,
    as,
    replyKey: getReplyKey(client, as),
    fields: request.fields,
    readClock: request.readClock,
    afterRequest: request.afterRequest,
    afterCall: request.afterCall,
    callFields: request.callFields,
    canSend: request.canSend,
    atSeconds: request.atSeconds,
    waitSeconds: request.waitSeconds,
    isOmitted: request.isOmitted,
  };
}

const listRequests = ([client, ...requests]: Script): ScriptedRequest[] =>
  requests.map((request) =>
    completeRequest(client, typeof request === 'string' ? { operation: request } : request),
  );

export class Environment {
  readonly specification: Specification;
  readonly situation: Situation;
  /** Time passes between the scripts that come before the concurrent ones. */
  readonly hasTimedSetup: boolean;
  readonly maxFaults: number;
  /** The most copies of a row that a table starts with. */
  readonly maxCopies: number;
  /** The time at which the first of a scenario's promises ends. A visit has no rules, so for it this is `Infinity`. */
  readonly firstPromiseEnd: number;
  readonly #scripts = new Map<string, readonly ScriptedRequest[]>();

  constructor(specification: Specification, situation: Situation) {
    this.maxFaults = situation.maxFaults ?? 1;
    this.maxCopies = MAX_COPIES * (situation.isLong ? situation.clients.length : 1);
    this.specification = specification;
    this.situation = situation;
    const { rules = [] }: Partial<Scenario> = situation;
    this.firstPromiseEnd = Math.min(...rules.map((rule) => getPromiseEnd(specification, rule)));
    this.hasTimedSetup =
      Boolean(situation.startSeconds) ||
      (situation.before ?? []).some(([, first]) => typeof first === 'object' && first.atSeconds);
  }

  /** Whether the clients send the same request more than once, whatever the faults. */
  readonly hasRepeatedRequest = once((): boolean => {
    const { before = [], clients } = this.situation;
    const requests = [...before, ...clients].flatMap(listRequests).map(({ client, operation, fields }) => {
      const values = {
        ...this.getFields(client),
        ...(typeof fields === 'function' ? fields([], () => []) : fields),
      };
      return JSON.stringify([
        operation,
        this.specification.operations[operation]?.fields.map((name) => values[name]),
      ]);
    });
    return new Set(requests).size < requests.length;
  });

  /** The clients that the judge adds have no values but those of their requests. */
  readonly getFields = memoize((sender: Sender): Fields => {
    const client = CLIENTS.find((one) => one === sender);
    return client ? getClientFields(this.specification, this.situation, client) : {};
  });

  createHistory(observations: Observations): History {
    return new History(observations, this.getFields);
  }

  /** Returns an id for each script of a phase. Exchanging A and B in a concurrent script's id gives the other's. */
  readonly listScripts = memoize((phase: ScriptPhase): readonly string[] => {
    const counts = new Map<Sender, number>();
    return (this.situation[phase] ?? []).map((script) => {
      const client = script[0];
      const earlier = counts.get(client) ?? 0;
      const id = `${phase}${earlier}-${client}`;
      counts.set(client, earlier + 1);
      this.#scripts.set(id, listRequests(script));
      return id;
    });
  });

  /** Returns a request of a script, or undefined if the script has ended. */
  findRequest({ script, index }: NonNullable<Run['request']>): ScriptedRequest | undefined {
    return getOrThrow(this.#scripts, script)[index];
  }

  /** Returns the rows of the existing data that has all these fields. */
  listExistingRows(names: readonly string[]): readonly Fields[] {
    if (names.length === 0) return [{}];
    const [name] = requireDefined(
      Object.entries(this.specification.data ?? {}).find(([, { fields }]) =>
        names.every((one) => fields.includes(one)),
      ),
      `existing data with ${names}`,
    );
    return this.situation.data?.[name] ?? CLIENTS.map((client) => this.getFields(client));
  }

  /**
   * Makes a call. A repeat that the third party recognizes gets the first answer again and has no effect.
   *
   * @param key The idempotency key, or null.
   */
  call(
    log: CallLog,
    name: string,
    known: Fields,
    key: Value,
  ): { outcome: 'accepted' | 'refused' | 'repeated' | 'ignored'; isAccepted: boolean } {
    const call = requireDefined(this.specification.calls?.[name], `the call ${name}`);
    const [subjectField = ''] = call.fields;
    const subject = known[subjectField] ?? null;
    const isKeyed = call.deduplicates === 'always' || (call.deduplicates === 'by key' && key !== null);
    const at = (this.situation.timedCalls?.includes(name) ?? call.isTimed) ? log.callStartTime : undefined;
    const id = `${name} ${call.deduplicates === 'by key' && isKeyed ? `key ${key}` : Object.values(known)} ${isKeyed ? '' : (at ?? '')}`;
    const earlier = log.findCall(id);
    if (earlier && isKeyed)
      return { outcome: earlier.isAccepted ? 'repeated' : 'refused', isAccepted: earlier.isAccepted };

    const { outageSeconds } = call;
    const isDeclined =
      this.situation.refusedCalls?.[name]?.some(
        (client) => this.getFields(client)[subjectField] === subject,
      ) &&
      (!outageSeconds || log.callStartTime < START_TIME + outageSeconds);
    const outcome = isDeclined ? 'refused' : (call.answer?.(log.history, known) ?? 'accepted');
    const isAccepted = outcome !== 'refused';
    // The third party forgets a refusal that had no key or came in an outage, so it is recorded apart from later attempts.
    const isForgotten = !isAccepted && (!isKeyed || (isDeclined && outageSeconds));
    if (isForgotten && this.situation.observer)
      log.recordCall(`${id} refused`, { name, subject, fields: known, isAccepted, count: 1, at });
    if (outcome === 'ignored' || isForgotten) return { outcome, isAccepted };
    const count = Math.min(this.situation.isLong ? Infinity : MAX_CALL_COUNT, (earlier?.count ?? 0) + 1);
    log.recordCall(id, { name, subject, fields: known, isAccepted, count, at });
    return { outcome, isAccepted };
  }
}
