import type { IsolationLevel } from '@quorum/sim/checkers';

export const MAELSTROM_FAULT_KINDS = ['partition', 'loss', 'duplicate', 'reorder', 'pause'] as const;
export const BROADCAST_TOPOLOGIES = ['grid', 'line', 'total', 'tree', 'tree2', 'tree3', 'tree4'] as const;

export interface MaelstromSettings {
  /**
   * Determines the fault schedule and the random choices of clients, links and services, but not the
   * program's timing.
   */
  readonly seed: number;
  readonly nodeIds: readonly string[];
  readonly clients: number;
  /** Requests per second across all clients, assuming instant responses. At 0, there is no load. */
  readonly rate: number;
  readonly loadMs: number;
  /** The time without faults or requests before the final reads. */
  readonly recoveryMs: number;
  /** How long a client waits for a response. */
  readonly timeoutMs: number;
  /** The distribution of one-way latency between nodes and to services, in milliseconds. */
  readonly latency: string;
  readonly nemesis: readonly (typeof MAELSTROM_FAULT_KINDS)[number][];
  /** The approximate time from the start of a fault to its end, and from there to the next fault. */
  readonly nemesisIntervalMs: number;
  /** The fraction of requests that must be served, from 0 to 1. */
  readonly availability: number;
  readonly topology: (typeof BROADCAST_TOPOLOGIES)[number];
  /** The levels that transactions are checked against. */
  readonly isolationLevels: readonly IsolationLevel[];
  /** How many keys the transaction and Kafka workloads use at a time. */
  readonly keyCount: number;
  /** After this many writes, a key is replaced with a new one. */
  readonly maxWritesPerKey: number;
  /** The maximum number of reads and writes in a transaction. */
  readonly maxTransactionLength: number;
  /** The run ends once the nodes have printed this many lines in total. */
  readonly maxMessages: number;
  /** The Gossip Glomers challenge whose efficiency targets the run must meet in order to pass. */
  readonly challenge?: '3d' | '3e';
}

/**
 * These are Maelstrom's defaults, apart from `seed` and `maxMessages`, which it doesn't have. It inherits the
 * nodes and the time limit from Jepsen, and the key count from Elle.
 */
export const DEFAULT_MAELSTROM_SETTINGS: Omit<MaelstromSettings, 'clients'> = {
  seed: 1,
  nodeIds: ['n1', 'n2', 'n3', 'n4', 'n5'],
  rate: 5,
  loadMs: 60_000,
  recoveryMs: 10_000,
  timeoutMs: 5_000,
  latency: 'fixed:0',
  nemesis: [],
  nemesisIntervalMs: 10_000,
  availability: 0,
  topology: 'grid',
  isolationLevels: ['strict-serializable'],
  keyCount: 10,
  maxWritesPerKey: 16,
  maxTransactionLength: 4,
  maxMessages: 1_000_000,
};

/** Names the nodes as Maelstrom's `--node-count` does, starting from `n0`. */
export const createMaelstromNodeIds = (count: number): string[] =>
  Array.from({ length: count }, (_, i) => `n${i}`);
