import type { ProtocolEffect } from '@quorum/sim';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { EMPTY_RAFT_STATE_MACHINE, RaftLog, type RaftLogEntry } from '../../../scenarios/raft/log.ts';
import { params, type RaftParams } from '../../../scenarios/raft/params.ts';
import { createRaftProtocol } from '../../../scenarios/raft/protocol.ts';
import type {
  AppendEntriesResponse,
  MessageToRaftServer,
  RaftContext,
  RaftMessage,
  RaftServerState,
} from '../../../scenarios/raft/server.ts';

/** Calls the handlers directly to check the rules in figure 3.1 of Ongaro's dissertation. */
describe('Raft handlers', () => {
  const values = Object.fromEntries(
    Object.entries(params).map(([name, p]) => [name, p.parse(p.default as never, name)]),
  ) as unknown as RaftParams;
  const ctx: RaftContext = {
    nodeId: 'n1',
    peers: ['n2', 'n3'],
    nodesWithRole: () => ['n1', 'n2', 'n3'],
    params: values,
    clockUs: 1e6,
    uptimeUs: 1e6,
    random: () => 0.5,
    randomInt: (low, high) => Math.floor((low + high) / 2),
    sampleUs: (d) => d.mean * 1000,
    nextId: () => 1,
  };
  const protocol = createRaftProtocol();
  const createEntry = (term: number, serial: number): RaftLogEntry => ({
    term,
    command: { kind: 'put', key: 'x', value: serial, client: 'c1', serial },
  });
  const base = { index: 0, term: 0, members: ['n1', 'n2', 'n3'], machine: EMPTY_RAFT_STATE_MACHINE };
  const createFollower = (
    term: number,
    terms: readonly number[],
    overrides: Partial<RaftServerState> = {},
  ): RaftServerState => ({
    disk: {
      currentTerm: term,
      votedFor: null,
      log: new RaftLog(base).append(terms.map((t, i) => createEntry(t, i + 1))),
    },
    role: { kind: 'follower', leader: null },
    commitIndex: 0,
    machine: EMPTY_RAFT_STATE_MACHINE,
    leaderContactUs: null,
    latestAttempts: {},
    ...overrides,
  });
  /**
   * Delivers a message as the simulator does: runs `first`, then the handler, and concatenates their effects.
   */
  const deliver = (state: RaftServerState, message: MessageToRaftServer, from = 'n2') => {
    const [adopted, ...before] = protocol.beforeMessage!(state, message, from, ctx);
    const handler = protocol.onMessage[message.type] as (
      state: RaftServerState,
      m: MessageToRaftServer,
      from: string,
      ctx: RaftContext,
    ) => unknown;
    const [next, ...after] = handler(adopted, message, from, ctx) as [
      RaftServerState,
      ...ProtocolEffect<RaftMessage, string>[],
    ];
    const effects = [...before, ...after] as ProtocolEffect<RaftMessage, string>[];
    return { next, effects, sent: effects.flatMap((e) => (e.do === 'send' ? [e.message] : [])) };
  };
  const listTerms = (state: RaftServerState) =>
    Array.from({ length: state.disk.log.lastIndex }, (_, i) => state.disk.log.termAt(i + 1));
  const createAppendEntries = (
    term: number,
    prev: [number, number],
    entries: readonly RaftLogEntry[],
    commit = 0,
  ): MessageToRaftServer => ({
    type: entries.length > 0 ? 'AppendEntries' : 'Heartbeat',
    term,
    prevLogIndex: prev[0],
    prevLogTerm: prev[1],
    entries,
    leaderCommit: commit,
    sentAtUs: 1,
  });
  const findResponse = (sent: readonly RaftMessage[]) =>
    sent.find((m) => m.type === 'AppendEntriesResponse') as AppendEntriesResponse;

  it('does not let a delayed, shorter message undo a longer one', () => {
    const { next, sent } = deliver(
      createFollower(1, [1, 1, 1]),
      createAppendEntries(1, [0, 0], [createEntry(1, 1)]),
    );
    expect(listTerms(next)).toEqual([1, 1, 1]);
    expect(findResponse(sent)).toMatchObject({ success: true, index: 1 });
  });

  it('deletes a conflicting entry and all entries after it', () => {
    const { next } = deliver(
      createFollower(1, [1, 1, 1]),
      createAppendEntries(2, [1, 1], [createEntry(2, 9)]),
    );
    expect(listTerms(next)).toEqual([1, 2]);
  });

  it('rejects a gap or a mismatched previous term and says where to retry', () => {
    expect(
      findResponse(deliver(createFollower(1, [1]), createAppendEntries(1, [3, 1], [createEntry(1, 4)])).sent),
    ).toMatchObject({
      success: false,
      backtrackIndex: 1,
    });
    expect(
      findResponse(
        deliver(createFollower(2, [1, 1]), createAppendEntries(2, [2, 2], [createEntry(2, 3)])).sent,
      ),
    ).toMatchObject({
      success: false,
      backtrackIndex: 1,
    });
  });

  it('commits no further than the entries the message has verified', () => {
    expect(
      deliver(createFollower(1, [1, 1, 1]), createAppendEntries(1, [1, 1], [], 3)).next.commitIndex,
    ).toBe(1);
    expect(
      deliver(createFollower(1, [1, 1, 1]), createAppendEntries(1, [3, 1], [], 2)).next.commitIndex,
    ).toBe(2);
  });

  it.each([
    { who: 'the same log', own: [1, 2], last: [2, 2], granted: true },
    { who: 'a shorter log of a later term', own: [1, 1, 1], last: [2, 2], granted: true },
    { who: 'a longer log of an older term', own: [1, 2], last: [5, 1], granted: false },
    { who: 'a shorter log of the same term', own: [1, 2, 2], last: [2, 2], granted: false },
  ])('grants a vote to a candidate with $who: $granted', ({ own, last, granted }) => {
    const request: MessageToRaftServer = {
      type: 'RequestVote',
      term: 9,
      lastLogIndex: last[0]!,
      lastLogTerm: last[1]!,
    };
    const { sent, next } = deliver(createFollower(8, own), request);
    expect(sent).toEqual([{ type: 'RequestVoteResponse', term: 9, voteGranted: granted }]);
    expect(next.disk).toMatchObject({ currentTerm: 9, votedFor: granted ? 'n2' : null });
  });

  it('votes for one candidate per term and persists the vote before responding', () => {
    const request: MessageToRaftServer = { type: 'RequestVote', term: 2, lastLogIndex: 0, lastLogTerm: 0 };
    const { next, effects } = deliver(createFollower(1, []), request, 'n2');
    const order = effects.map((e) => e.do);
    expect(order.indexOf('save-to-disk')).toBeLessThan(order.indexOf('send'));
    expect(deliver(next, request, 'n3').sent).toEqual([
      { type: 'RequestVoteResponse', term: 2, voteGranted: false },
    ]);
    expect(deliver(next, request, 'n2').sent).toEqual([
      { type: 'RequestVoteResponse', term: 2, voteGranted: true },
    ]);
  });

  it('resets the election timer only on granting a vote or hearing from the current leader', () => {
    const resetsTimer = (state: RaftServerState, m: MessageToRaftServer) =>
      deliver(state, m).effects.some((e) => e.do === 'set-timer' && e.timer === 'election');
    expect(
      resetsTimer(createFollower(1, [1]), { type: 'RequestVote', term: 2, lastLogIndex: 0, lastLogTerm: 0 }),
    ).toBe(false);
    expect(
      resetsTimer(createFollower(1, []), { type: 'RequestVote', term: 2, lastLogIndex: 0, lastLogTerm: 0 }),
    ).toBe(true);
    expect(resetsTimer(createFollower(5, []), createAppendEntries(4, [0, 0], []))).toBe(false);
    expect(resetsTimer(createFollower(5, []), createAppendEntries(5, [0, 0], []))).toBe(true);
  });

  it('ignores RequestVote shortly after hearing from a leader', () => {
    const inContact = createFollower(3, [], { leaderContactUs: ctx.uptimeUs - 100_000 });
    const { next, sent } = deliver(inContact, {
      type: 'RequestVote',
      term: 9,
      lastLogIndex: 9,
      lastLogTerm: 9,
    });
    expect([next.disk.currentTerm, sent]).toEqual([3, []]);
    const outOfContact = createFollower(3, [], { leaderContactUs: ctx.uptimeUs - 200_000 });
    expect(
      deliver(outOfContact, { type: 'RequestVote', term: 9, lastLogIndex: 9, lastLogTerm: 9 }).next.disk
        .votedFor,
    ).toBe('n2');
  });

  it('still denies the vote after another message raises the term, or after a restart', () => {
    const request: MessageToRaftServer = { type: 'RequestVote', term: 9, lastLogIndex: 9, lastLogTerm: 9 };
    const inContact = createFollower(3, [], { leaderContactUs: ctx.uptimeUs - 100_000 });
    const raised = deliver(inContact, { type: 'RequestVoteResponse', term: 9, voteGranted: false }).next;
    expect(raised.disk.currentTerm).toBe(9);
    expect(deliver(raised, request).sent).toEqual([
      { type: 'RequestVoteResponse', term: 9, voteGranted: false },
    ]);
    const reads = params.reads.parse('lease', 'reads');
    const [restarted] = protocol.start({ ...ctx, params: { ...values, reads } }, inContact.disk);
    expect(deliver(restarted, request).sent).toEqual([]);
  });

  it('does not extend the lease of a leader from an older term', () => {
    expect(
      findResponse(deliver(createFollower(5, []), createAppendEntries(4, [0, 0], [])).sent),
    ).toMatchObject({ success: false, sentAtUs: -1 });
  });

  it('answers a pre-vote without changing term, and denies it while a leader is active', () => {
    const request: MessageToRaftServer = { type: 'PreVote', term: 4, lastLogIndex: 0, lastLogTerm: 0 };
    const { next, sent } = deliver(createFollower(3, []), request);
    expect(next.disk).toMatchObject({ currentTerm: 3, votedFor: null });
    expect(sent).toEqual([{ type: 'PreVoteResponse', term: 3, proposedTerm: 4, voteGranted: true }]);
    expect(deliver(createFollower(3, [], { leaderContactUs: ctx.uptimeUs }), request).sent).toMatchObject([
      { voteGranted: false },
    ]);
  });
});

/** Logs share their arrays, so an operation on one must never be visible in another. */
it('RaftLog behaves like an immutable list under any sequence of operations', () => {
  const plain = { base: 0, entries: [] as number[] };
  const step = fc.oneof(
    fc.record({ do: fc.constant('append' as const), n: fc.integer({ min: 0, max: 3 }), on: fc.nat(20) }),
    fc.record({ do: fc.constant('cut' as const), n: fc.nat(8), on: fc.nat(20) }),
    fc.record({ do: fc.constant('compact' as const), n: fc.nat(8), on: fc.nat(20) }),
  );
  fc.assert(
    fc.property(fc.array(step, { maxLength: 30 }), (steps) => {
      const versions = [
        {
          log: new RaftLog({ index: 0, term: 0, members: ['n1'], machine: EMPTY_RAFT_STATE_MACHINE }),
          plain,
        },
      ];
      let term = 0;
      for (const { do: operation, n, on } of steps) {
        const from = versions[on % versions.length]!;
        const end = from.plain.base + from.plain.entries.length;
        if (operation === 'append') {
          const newTerms = Array.from({ length: n }, () => ++term);
          versions.push({
            log: from.log.append(newTerms.map((t) => ({ term: t, command: { kind: 'noop' } }))),
            plain: { base: from.plain.base, entries: [...from.plain.entries, ...newTerms] },
          });
        } else {
          const index = Math.min(end, from.plain.base + n);
          const retainedCount = index - from.plain.base;
          versions.push(
            operation === 'cut'
              ? {
                  log: from.log.truncateAfter(index),
                  plain: { base: from.plain.base, entries: from.plain.entries.slice(0, retainedCount) },
                }
              : {
                  log: from.log.compact(index, EMPTY_RAFT_STATE_MACHINE),
                  plain: { base: index, entries: from.plain.entries.slice(retainedCount) },
                },
          );
        }
      }
      for (const { log, plain: list } of versions) {
        const { base, entries } = JSON.parse(JSON.stringify(log));
        expect(base.index).toBe(list.base);
        expect(entries.map((e: RaftLogEntry) => e.term)).toEqual(list.entries);
        expect(log.lastIndex).toBe(list.base + list.entries.length);
        expect(log.entriesFrom(list.base + 1, 100).map((e) => e.term)).toEqual(list.entries);
      }
    }),
    { numRuns: 200 },
  );
});
