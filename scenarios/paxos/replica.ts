import type { PaxosRules } from './rules.ts';
import type { PaxosDecision, PaxosLogAndStateMachine } from './state.ts';

export const EMPTY_PAXOS_REPLICA: PaxosLogAndStateMachine = {
  log: {},
  appliedDecisions: [],
  data: {},
  sessions: {},
};

export const getNextSlotToApply = (replica: PaxosLogAndStateMachine): number =>
  replica.appliedDecisions.length + 1;

/**
 * Records a chosen value and applies every slot that is now ready. Returns the same object if nothing is new.
 */
export function recordAndApplyPaxosDecision(
  replica: PaxosLogAndStateMachine,
  { slot, command }: PaxosDecision,
  rules: PaxosRules,
): PaxosLogAndStateMachine {
  if (replica.log[slot]) return replica;
  const log = { ...replica.log, [slot]: command };
  let next: PaxosLogAndStateMachine = { ...replica, log };
  if (!rules.appliesInOrder) return applyDecision(next, { slot, command });
  for (let command = log[getNextSlotToApply(next)]; command; command = log[getNextSlotToApply(next)])
    next = applyDecision(next, { slot: getNextSlotToApply(next), command });
  return next;
}

function applyDecision(replica: PaxosLogAndStateMachine, decision: PaxosDecision): PaxosLogAndStateMachine {
  const appliedDecisions = [...replica.appliedDecisions, decision];
  const op = decision.command.op;
  if (!op || (replica.sessions[op.client]?.serial ?? 0) >= op.serial) return { ...replica, appliedDecisions };
  const reply = op.f === 'get' ? (replica.data[op.key] ?? null) : null;
  const data = op.f === 'put' ? { ...replica.data, [op.key]: op.value } : replica.data;
  return {
    ...replica,
    appliedDecisions,
    data,
    sessions: { ...replica.sessions, [op.client]: { serial: op.serial, reply } },
  };
}

export const listPaxosDecisionsFromSlot = (
  replica: PaxosLogAndStateMachine,
  from: number,
  limit = 50,
): PaxosDecision[] =>
  Object.entries(replica.log)
    .map(([slot, command]) => ({ slot: Number(slot), command }))
    .filter(({ slot }) => slot >= from)
    .slice(0, limit);

/** Returns 0 if no slot is known to be chosen. */
export const getHighestChosenSlot = (replica: PaxosLogAndStateMachine): number =>
  Object.keys(replica.log).reduce((max, slot) => Math.max(max, Number(slot)), 0);
