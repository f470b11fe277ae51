import type {
  MessageDropReason,
  OperationOutcome,
  OperationValue,
  PropertyResult,
  ResolvedFault,
  Scenario,
  ScenarioDisplayConfig,
  SimulationRun,
  TraceEvent,
} from '@quorum/sim';

/**
 * Builds a run by hand, for tests that need an exact trace rather than a protocol's real behavior. Times are
 * in milliseconds.
 */
export class TraceBuilder {
  readonly #events: (TraceEvent & { readonly order: number })[] = [];
  #ids = 0;
  #ops = 0;

  #add(at: number, event: Record<string, unknown>): void {
    const order = this.#events.length;
    this.#events.push({ ...event, at: Math.round(at * 1000), order } as TraceEvent & { order: number });
  }

  /**
   * Adds a message that arrives after `durationMs`, or is dropped at that time if `why` is set. With `null`,
   * it is still in flight at the end.
   */
  message(
    at: number,
    from: string,
    to: string,
    type: string,
    durationMs: number | null = 10,
    { label = '', why }: { label?: string; why?: MessageDropReason } = {},
  ): this {
    const id = ++this.#ids;
    this.#add(at, { kind: 'send', id, from, to, type, label });
    if (durationMs !== null)
      this.#add(at + durationMs, why ? { kind: 'drop', id, why } : { kind: 'deliver', id });
    return this;
  }

  state(at: number, node: string, state: string, detail = ''): this {
    this.#add(at, { kind: 'state', node, state, detail });
    return this;
  }

  fault(at: number, fault: ResolvedFault): this {
    this.#add(at, { kind: 'fault', ...fault });
    return this;
  }

  /** Adds a client operation. If `durationMs` is null, it never returns. */
  operation(
    at: number,
    process: string,
    f: string,
    durationMs: number | null,
    {
      key = 'x',
      value = null,
      outcome = 'ok',
      answer = null,
    }: {
      key?: string;
      value?: OperationValue;
      outcome?: OperationOutcome;
      answer?: OperationValue;
    } = {},
  ): this {
    const op = ++this.#ops;
    this.#add(at, { kind: 'invoke', op, process, f, key, value });
    if (durationMs !== null) this.#add(at + durationMs, { kind: 'return', op, outcome, value: answer });
    return this;
  }

  note(at: number, node: string, text: string): this {
    this.#add(at, { kind: 'note', node, text });
    return this;
  }

  sample(at: number, series: string, value: number): this {
    this.#add(at, { kind: 'sample', series, value });
    return this;
  }

  run(options: {
    readonly nodes: readonly string[];
    readonly clients?: readonly string[];
    readonly lengthMs: number;
    readonly look?: Partial<ScenarioDisplayConfig<unknown>>;
    readonly verdicts?: readonly PropertyResult[];
    readonly params?: Readonly<Record<string, unknown>>;
    readonly title?: string;
    readonly truncationReason?: string;
  }): SimulationRun {
    const events = [...this.#events]
      .sort((a, b) => a.at - b.at || a.order - b.order)
      .map(({ order: _, ...event }) => event as TraceEvent);
    const scenario = {
      id: 'made-up',
      title: options.title ?? 'A made-up protocol',
      params: {},
      presets: { usual: { title: 'The usual', description: '' } },
      mutants: {},
      metrics: {},
      presentation: {
        lanes: ['server'],
        states: {},
        messages: {},
        headline: () => 'Something happened',
        ...options.look,
      },
    } as unknown as Scenario;
    return {
      runConfig: { scenario: 'made-up', preset: 'usual', seed: 7, settings: {}, interventions: [] },
      scenario,
      params: options.params ?? {},
      durationUs: options.lengthMs * 1000,
      events,
      verdicts: options.verdicts ?? [],
      observedProperties: {},
      metrics: {},
      actors: [
        ...options.nodes.map((id) => ({ id, role: 'server' })),
        ...(options.clients ?? []).map((id) => ({ id, role: 'client' })),
      ],
      steps: events.length,
      ...(options.truncationReason !== undefined && { truncationReason: options.truncationReason }),
    };
  }
}

export const createPropertyResult = (
  property: string,
  holds = true,
  overrides: Partial<PropertyResult> = {},
): PropertyResult => ({
  property,
  holds,
  detail: holds ? 'checked' : 'found',
  kind: 'always',
  isGuaranteed: true,
  ...overrides,
});
