/** What can be observed of a design from outside, which is all that a rule may use. */

/** A stored or transmitted value. A `select` that matches several rows yields a list. Times are in seconds. */
export type Value = string | number | null | readonly Value[];
export type Fields = Readonly<Record<string, Value>>;

/** `A` and `B` run at once. `C` makes the requests that come before or after. */
export type Client = 'A' | 'B' | 'C';

/** The client that the judge adds to race with cached reads. No rule sees it, and no value belongs to it. */
export const READER = 'R';

/** The clients of a simulated run. */
export const SIMULATED_CLIENTS = ['A', 'B', 'C', 'D', 'E', 'F'] as const;

/** Whoever can send a request. */
export type Sender = (typeof SIMULATED_CLIENTS)[number] | typeof READER;

/** The status of a request whose server crashed. It may or may not have taken effect. */
export const NO_REPLY = 'no reply';

export interface Reply {
  /** `ok`, one of the operation's refusals, or `NO_REPLY`. */
  readonly status: string;
  readonly values: readonly Value[];
  /** It is a refusal from the request's only attempt, although there has been a fault. */
  readonly isFinal?: true;
}

export interface ThirdPartyCall {
  readonly name: string;
  /** The value of the call's first field. */
  readonly subject: Value;
  readonly fields: Fields;
  readonly isAccepted: boolean;
  /** How many times it took effect. Counting stops at 3. */
  readonly count: number;
  /** The time in seconds, if the call `isTimed`. */
  readonly at?: number;
}

/** Returns the value that a call gives for its subject, such as `page of url-A`. */
export const nameOutput = (field: string, subject: Value | undefined): string => `${field} of ${subject}`;

/** Replies are keyed by the client and the request's name. The order of events is not recorded. */
export interface Observations {
  readonly replies: Readonly<Record<string, Reply>>;
  readonly calls: Readonly<Record<string, ThirdPartyCall>>;
  /** What the scenario's observer has noted, if it has one. */
  readonly notes?: Readonly<Record<string, Fields>>;
}

export const CLIENTS: readonly Client[] = ['A', 'B', 'C'];

export const getReplyKey = (client: Sender, request: string): string => `${request}-${client}`;

export class History {
  readonly observations: Observations;
  /** Returns the values that a client's requests carry. */
  readonly getFields: (client: Client) => Fields;

  constructor(observations: Observations, getFields: (client: Client) => Fields) {
    this.observations = observations;
    this.getFields = getFields;
  }

  /** Returns the status of a client's request, or undefined if it was never sent or is still in progress. */
  getStatus(client: Client, request: string): string | undefined {
    return this.observations.replies[getReplyKey(client, request)]?.status;
  }

  isOk(client: Client, request: string): boolean {
    return this.getStatus(client, request) === 'ok';
  }

  /** Counts the clients whose request has this status. */
  countReplies(request: string, status = 'ok'): number {
    return CLIENTS.filter((client) => this.getStatus(client, request) === status).length;
  }

  /** Returns every value in a reply, with lists flattened and nulls left out. */
  listValues(client: Client, request: string): (string | number)[] {
    const flatten = (value: Value): (string | number)[] =>
      value === null ? [] : typeof value === 'object' ? value.flatMap(flatten) : [value];
    return flatten(this.observations.replies[getReplyKey(client, request)]?.values ?? []);
  }

  /**
   * Says how a request ended, as a clause such as "B's `play` returned nothing". A rule's message that uses this is true
   * of every reply, including those that its author didn't think of.
   */
  describeReply(client: Client, request: string): string {
    const status = this.getStatus(client, request) ?? NO_REPLY;
    const subject = `${client}'s \`${request}\``;
    if (status === NO_REPLY) return `${subject} got no reply`;
    if (status !== 'ok') return `${subject} was refused with \`${status}\``;
    return `${subject} returned ${this.listValues(client, request).join(', ') || 'nothing'}`;
  }

  /** Returns the sum of the numbers in a reply, which is 0 if it has none. */
  getTotal(client: Client, request: string): number {
    return this.listValues(client, request).reduce<number>(
      (total, value) => total + (typeof value === 'number' ? value : 0),
      0,
    );
  }

  /** Lists the calls that took effect, for one subject or for all. */
  listCalls(name: string, subject?: Value): ThirdPartyCall[] {
    return Object.values(this.observations.calls).filter(
      (call) => call.name === name && call.isAccepted && (subject === undefined || call.subject === subject),
    );
  }

  /** Whether a call with these values has taken effect. */
  hasCall(name: string, values: Fields = {}): boolean {
    return this.listCalls(name).some(({ fields }) =>
      Object.entries(values).every(([field, value]) => fields[field] === value),
    );
  }

  /** Counts how many times a call took effect, for one subject or for all. */
  countCalls(name: string, subject?: Value): number {
    return this.listCalls(name, subject).reduce((total, { count }) => total + count, 0);
  }
}

/** Every value that belongs to a client ends in its letter, as `seat-A` does, and nothing else can. */
export const CLIENT_SUFFIX = /-([A-FR])\b/g;
