/**
 * The part of cluster coordination that adapters need: membership, leases and messaging. See
 * `src/infra/cluster`.
 */
export interface ClusterCoordination {
  /** True if other processes may exist. It is always false with SQLite. */
  readonly isMultiProcess: boolean;
  /** Returns this process's identity. If the others declare it dead, it continues under a new id. */
  getSelf(): LivenessLease & { readonly id: string };
  /**
   * Lists the ids of all live processes, including this one. A removed id never returns. It rejects if the
   * database is unavailable.
   */
  listLiveProcesses(): Promise<readonly string[]>;
  /**
   * Acquires a named lease, which lasts until it is released or the process ends (immediately on shutdown, or
   * a few seconds after a crash). It resolves to undefined if any process, including this one, holds the
   * lease, or if the database is unavailable. It never rejects.
   */
  tryAcquireLease(name: string): Promise<NamedLease | undefined>;
  /** Maps each lease name with this prefix to its holder. It rejects if the database is unavailable. */
  listLeaseHolders(prefix: string): Promise<ReadonlyMap<string, string>>;
  /**
   * Sends a JSON message to every other process, in order and at most once. Messages are not stored. It never
   * rejects.
   */
  publish(topic: string, message: unknown): Promise<void>;
  /**
   * Subscribes to messages that other processes publish on a topic.
   *
   * @param onReconnect Called after a disconnection, during which messages were lost.
   * @returns A function that unsubscribes.
   */
  subscribe<T>(topic: string, onMessage: (message: T) => void, onReconnect?: () => void): () => void;
  /**
   * Calls back when a process joins or leaves or a lease is released, which is the time to try to acquire
   * one. `mayHaveOrphans` is true if a departed process or a database outage may have left work unfinished.
   *
   * @returns A function that unsubscribes.
   */
  watch(onChange: (mayHaveOrphans: boolean) => void): () => void;
  /** Returns true if this machine's clock differs from the database's by more than a few seconds. */
  hasClockSkew(): boolean;
}

/** The lease that a process holds for as long as the other processes consider it alive. */
export interface LivenessLease {
  /** Aborts when the lease is known to have ended. A paused or disconnected process learns this late. */
  readonly lostSignal: AbortSignal;
  /**
   * Checks that the lease is safe for the next few seconds. Call it before any action that must not happen
   * twice. It is normally free, but a process that was paused or disconnected waits for the database to
   * confirm.
   */
  isHeld(): Promise<boolean>;
}

export interface NamedLease extends LivenessLease {
  /**
   * The last note saved by a previous holder. It is undefined if there is none, and in a single-process
   * deployment.
   */
  readonly note?: unknown;
  /**
   * Saves a JSON note for the next holder. It resolves to false if the lease is lost or the database is
   * unavailable, and never rejects.
   */
  saveNote(note: unknown): Promise<boolean>;
  /** Releases the lease and aborts `lostSignal`. It never rejects. */
  release(): Promise<void>;
}

/** Creates an in-memory cluster that consists of this process only. */
export function createSingleProcessCluster(): ClusterCoordination {
  const self = {
    id: crypto.randomUUID(),
    lostSignal: new AbortController().signal,
    isHeld: async () => true,
  };
  const leasedNames = new Set<string>();
  const noopSubscribe = () => () => {};
  return {
    isMultiProcess: false,
    getSelf: () => self,
    listLiveProcesses: async () => [self.id],
    async tryAcquireLease(name) {
      if (leasedNames.has(name)) return undefined;
      leasedNames.add(name);
      return createNamedLease(self, async () => void leasedNames.delete(name));
    },
    listLeaseHolders: async (prefix) =>
      new Map([...leasedNames].filter((name) => name.startsWith(prefix)).map((name) => [name, self.id])),
    async publish() {},
    subscribe: noopSubscribe,
    watch: noopSubscribe,
    hasClockSkew: () => false,
  };
}

/**
 * Creates a lease that ends no later than its holder's liveness lease. `onRelease` is called once if it is
 * released earlier.
 */
export function createNamedLease(holder: LivenessLease, onRelease: () => Promise<void>): NamedLease {
  const released = new AbortController();
  const lostSignal = AbortSignal.any([holder.lostSignal, released.signal]);
  return {
    lostSignal,
    saveNote: async () => !lostSignal.aborted,
    isHeld: async () => (await holder.isHeld()) && !lostSignal.aborted,
    async release() {
      if (lostSignal.aborted) return;
      released.abort();
      await onRelease();
    },
  };
}
