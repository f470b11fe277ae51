import type { StatesByRole } from '@quorum/sim';
import {
  addTraceNote,
  type NodeContext,
  type Protocol,
  pickRandomElement,
  saveToDisk,
  setTimer,
} from '@quorum/sim';
import { getElementOrThrow, requireDefined } from '@quorum/util';
import {
  adjustLocalHealthMultiplier,
  applyAndQueueMembershipUpdate,
  DEFAULT_SWIM_RULES,
  queueMembershipUpdate,
  receiveMembershipUpdates,
  type SwimEffect,
  type SwimMemberState,
  type SwimPeerStatus,
  type SwimRules,
  type SwimTimer,
  type SwimTransition,
  sendWithPiggybackedUpdates,
  showWorstPeerStatus,
  toHealthScaledTimeoutUs,
} from './membership.ts';
import type { SwimMessage } from './messages.ts';
import type { SwimParams } from './params.ts';

/**
 * Once in this many periods, a member also pings a node it considers dead. Otherwise the two sides of a
 * healed partition would never find each other.
 */
const RECONNECT_INTERVAL_PERIODS = 5;

/** Creates SWIM's failure detector, in which each member probes one other member per protocol period. */
export function createSwimProtocol(
  rules: SwimRules = DEFAULT_SWIM_RULES,
): Protocol<SwimMemberState, SwimMessage, SwimTimer, SwimParams> {
  const shuffle = (ids: readonly string[], ctx: NodeContext<SwimParams>): string[] => {
    const list = [...ids];
    for (let i = list.length - 1; i > 0; i--) {
      const j = ctx.randomInt(0, i);
      [list[i], list[j]] = [getElementOrThrow(list, j), getElementOrThrow(list, i)];
    }
    return list;
  };
  const listMembers = (state: SwimMemberState, isDead: boolean) =>
    Object.keys(state.membershipView).filter(
      (id) => (state.membershipView[id]?.status === 'dead') === isDead,
    );

  /** Handles a probe that got no direct or indirect ack within a whole protocol period. */
  const onProbeFailed = (
    state: SwimMemberState,
    target: string,
    ctx: NodeContext<SwimParams>,
  ): SwimTransition => {
    const known = requireDefined(state.membershipView[target], `the status of ${target}`);
    if (known.status !== 'alive') return [adjustLocalHealthMultiplier(state, 1)];
    const status = ctx.params.suspicion && rules.shouldSuspectFirst ? 'suspect' : 'dead';
    return applyAndQueueMembershipUpdate(
      adjustLocalHealthMultiplier(state, 1),
      { member: target, status, incarnation: known.incarnation },
      null,
      rules,
      ctx,
    );
  };

  const startProbe = (state: SwimMemberState, target: string): SwimTransition => {
    const seq = state.seq + 1;
    return sendWithPiggybackedUpdates(
      { ...state, seq, probe: { target, seq, isAcked: false } },
      target,
      (updates) => ({
        type: 'Ping',
        seq,
        updates,
      }),
    );
  };

  return {
    start(ctx, disk) {
      const isRestart = disk !== undefined;
      const incarnation = isRestart ? (disk as number) + 1 : 0;
      const membershipView = Object.fromEntries(
        ctx.peers.map((id): [string, SwimPeerStatus] => [id, { status: 'alive', incarnation: 0 }]),
      );
      const state: SwimMemberState = {
        incarnation,
        membershipView,
        probeOrder: [],
        probe: null,
        seq: 0,
        protocolPeriodCount: 0,
        pendingUpdates: [],
        indirectProbes: {},
        localHealthMultiplier: 0,
        stateLabel: '',
      };
      const announcedState = isRestart
        ? queueMembershipUpdate(state, { member: ctx.nodeId, status: 'alive', incarnation }, ctx)
        : state;
      const [next, ...effects] = showWorstPeerStatus(announcedState);
      return [
        next,
        saveToDisk(incarnation, 0),
        ...effects,
        ...(isRestart ? [addTraceNote(`rejoins with incarnation ${incarnation}`)] : []),
        setTimer('period', ctx.randomInt(1, ctx.params.period * 1000)),
      ];
    },
    onMessage: {
      Ping(state, { seq, updates }, from, ctx) {
        const [updated, ...effects] = receiveMembershipUpdates(state, updates, from, rules, ctx);
        const [next, ...moreEffects] = sendWithPiggybackedUpdates(updated, from, (updates) => ({
          type: 'Ack',
          seq,
          updates,
        }));
        return showWorstPeerStatus(next, [...effects, ...moreEffects]);
      },
      Ack(state, { seq, updates }, from, ctx) {
        const [updated, ...effects] = receiveMembershipUpdates(state, updates, from, rules, ctx);
        const indirectProbe = updated.indirectProbes[seq];
        if (indirectProbe) {
          const { [seq]: _done, ...indirectProbes } = updated.indirectProbes;
          const [next, ...moreEffects] = sendWithPiggybackedUpdates(
            { ...updated, indirectProbes },
            indirectProbe.requesterId,
            (updates) => ({
              type: 'Ack',
              seq: indirectProbe.seq,
              updates,
            }),
          );
          return showWorstPeerStatus(next, [...effects, ...moreEffects]);
        }
        if (updated.probe?.seq !== seq || updated.probe.isAcked) return showWorstPeerStatus(updated, effects);
        return showWorstPeerStatus(
          adjustLocalHealthMultiplier({ ...updated, probe: { ...updated.probe, isAcked: true } }, -1),
          effects,
        );
      },
      Ask(state, { seq, target, updates }, from, ctx) {
        const [updated, ...effects] = receiveMembershipUpdates(state, updates, from, rules, ctx);
        const localSeq = updated.seq + 1;
        const indirectProbes = { ...updated.indirectProbes, [localSeq]: { requesterId: from, seq } };
        const [next, ...moreEffects] = sendWithPiggybackedUpdates(
          { ...updated, seq: localSeq, indirectProbes },
          target,
          (updates) => ({
            type: 'Ping',
            seq: localSeq,
            updates,
          }),
        );
        return showWorstPeerStatus(next, [...effects, ...moreEffects]);
      },
    },
    onTimer: {
      period(state, ctx) {
        const effects: SwimEffect[] = [];
        let current: SwimMemberState = { ...state, protocolPeriodCount: state.protocolPeriodCount + 1 };
        if (current.probe && !current.probe.isAcked) {
          const [next, ...moreEffects] = onProbeFailed(current, current.probe.target, ctx);
          current = next;
          effects.push(...moreEffects);
        }
        const living = listMembers(current, false);
        const unprobed = current.probeOrder.filter((id) => living.includes(id));
        const order = unprobed.length > 0 ? unprobed : shuffle(living, ctx);
        const [target, ...rest] = order;
        if (target === undefined) current = { ...current, probeOrder: rest, probe: null };
        else {
          const [next, ...moreEffects] = startProbe({ ...current, probeOrder: rest }, target);
          current = next;
          effects.push(
            ...moreEffects,
            setTimer<SwimTimer>(
              'probeTimeout',
              toHealthScaledTimeoutUs(ctx.params.ackTimeout, current, ctx),
              current.seq,
            ),
          );
        }
        const deadMembers = listMembers(current, true);
        if (deadMembers.length > 0 && current.protocolPeriodCount % RECONNECT_INTERVAL_PERIODS === 0) {
          const to = pickRandomElement(ctx, deadMembers);
          const seq = current.seq + 1;
          const [next, ...moreEffects] = sendWithPiggybackedUpdates({ ...current, seq }, to, (updates) => ({
            type: 'Ping',
            seq,
            updates,
          }));
          current = next;
          effects.push(...moreEffects);
        }
        effects.push(setTimer<SwimTimer>('period', toHealthScaledTimeoutUs(ctx.params.period, current, ctx)));
        return showWorstPeerStatus(current, effects);
      },
      probeTimeout(state, ctx, data) {
        if (!state.probe || state.probe.seq !== data || state.probe.isAcked) return [state];
        const { target, seq } = state.probe;
        const helpers = shuffle(
          listMembers(state, false).filter((id) => id !== target),
          ctx,
        ).slice(0, ctx.params.helpers);
        let current = state;
        const effects: SwimEffect[] = [];
        for (const helper of helpers) {
          const [next, ...moreEffects] = sendWithPiggybackedUpdates(current, helper, (updates) => ({
            type: 'Ask',
            seq,
            target,
            updates,
          }));
          current = next;
          effects.push(...moreEffects);
        }
        return [current, ...effects];
      },
      suspicion(state, ctx, data) {
        const { member, incarnation } = data as { member: string; incarnation: number };
        const known = state.membershipView[member];
        if (known?.status !== 'suspect' || known.incarnation !== incarnation) return [state];
        const [next, ...effects] = applyAndQueueMembershipUpdate(
          state,
          { member, status: 'dead', incarnation },
          null,
          rules,
          ctx,
        );
        return showWorstPeerStatus(next, effects);
      },
    },
  };
}

export const swimRoles = { member: createSwimProtocol() };

export type SwimStates = StatesByRole<typeof swimRoles>;
