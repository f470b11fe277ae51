import { formatCountWithNoun } from '@quorum/util';
import type { RepeatedActivity, SubmissionNodeAction, SubmissionNodeEvent } from './program.ts';

/** The simulator reports a stalled clock after 500 events, so a window of this size holds little else. */
const WINDOW_SIZE = 400;
/** Anything rarer than this fraction of the most frequent activity is ordinary traffic. */
const MIN_RELATIVE_FREQUENCY = 0.1;
const MAX_LISTED = 4;
/** Heartbeats and client retries alone take about two seconds to fill the window. */
const BUSY_WINDOW_US = 1_000_000;

interface HandlerCall {
  readonly node: string;
  readonly event: SubmissionNodeEvent;
  actions: readonly SubmissionNodeAction[];
}

/** Remembers a run's latest handler calls, to explain a run that reaches a limit or stops making progress. */
export class RecentActivity {
  readonly #calls: HandlerCall[] = [];
  #count = 0;
  latest: HandlerCall | undefined;

  recordCall(node: string, event: SubmissionNodeEvent): void {
    this.latest = { node, event, actions: [] };
    this.#calls[this.#count++ % WINDOW_SIZE] = this.latest;
  }

  recordActions(actions: readonly SubmissionNodeAction[]): void {
    if (this.latest) this.latest.actions = actions;
  }

  /** Returns whether the nodes have lately handled events much faster than an idle cluster does. */
  isBusy(): boolean {
    const oldest = this.#calls[this.#count % WINDOW_SIZE];
    return !!oldest && !!this.latest && this.latest.event.now - oldest.event.now < BUSY_WINDOW_US;
  }

  /** Returns the most frequent messages and timers, or nothing if the run was too short to be a livelock. */
  findRepeated(): RepeatedActivity[] {
    if (this.#count < WINDOW_SIZE / 4) return [];
    const occurrences = this.#calls.flatMap(({ node, event, actions }) => [
      ...(event.kind === 'timer' ? [{ kind: 'timer' as const, name: event.timer, where: node }] : []),
      ...actions.flatMap((action) =>
        action.do === 'send'
          ? [{ kind: 'message' as const, name: action.type, where: `${node} → ${action.to}` }]
          : [],
      ),
    ]);
    const groups = groupByFrequency(occurrences, ({ kind, name }) => `${kind} ${name}`);
    return groups
      .filter((group) => group.length >= MIN_RELATIVE_FREQUENCY * (groups[0]?.length ?? 0))
      .slice(0, MAX_LISTED)
      .map((group) => ({
        kind: group[0].kind,
        name: group[0].name,
        count: group.length,
        nodes: groupByFrequency(group, ({ where }) => where).map(([{ where }]) => where),
      }));
  }
}

function groupByFrequency<T>(items: readonly T[], getKey: (item: T) => string): [T, ...T[]][] {
  const groups = new Map<string, [T, ...T[]]>();
  for (const item of items) {
    const group = groups.get(getKey(item));
    if (group) group.push(item);
    else groups.set(getKey(item), [item]);
  }
  return [...groups.values()].sort((a, b) => b.length - a.length);
}

/** Returns a sentence such as `Repeating at the end of the run: Ping 200 times (n1 → n2); …`. */
export function describeRepeatedActivity(repeated: readonly RepeatedActivity[]): string {
  const parts = repeated.map(({ kind, name, count, nodes }) => {
    const shortName = name.replace(/[\p{Cc}\s]+/gu, ' ').slice(0, 40);
    const rest = nodes.length > MAX_LISTED ? ` and ${nodes.length - MAX_LISTED} more` : '';
    return `${kind === 'timer' ? `the timer '${shortName}'` : shortName} ${formatCountWithNoun(count, 'time')} (${nodes.slice(0, MAX_LISTED).join(', ')}${rest})`;
  });
  return `Repeating at the end of the run: ${parts.join('; ')}.`;
}
