/** The `change` parameter: servers that join and leave, such as `add,remove:s2`. A run shows the last step. */

import type { ParamDefinition } from '@quorum/sim';
import { getElementOrThrow, InvalidInputError, truncate } from '@quorum/util';

const MAX_STEPS = 30;
/** More servers than this cannot be told apart on a ring. */
const MAX_SERVERS = 13;

export const changeParam: ParamDefinition<string> = {
  type: 'choice',
  description:
    'whether a server is added or the first one is removed. With several steps, such as add,remove:s2, the run shows the last one',
  unit: '',
  default: 'add',
  choices: ['add', 'remove'],
  parse(text, name) {
    const steps = text.split(',').map((step) => step.trim());
    if (steps.length <= MAX_STEPS && steps.every((step) => /^(add|remove(:s\d{1,2})?)$/.test(step)))
      return steps.join(',');
    throw new InvalidInputError(
      `\`${truncate(text, 40)}\` isn’t a valid value for \`${name}\`. Use add, remove or up to ${MAX_STEPS} steps, such as add,remove:s2.`,
    );
  },
};

interface MembershipParams {
  readonly servers: number;
  readonly change: string;
}

/** Returns the servers at the start and after each step. A server that joins gets a name that was never used. */
export function listMemberships({ servers, change }: MembershipParams): string[][] {
  let current = Array.from({ length: servers }, (_, i) => `s${i + 1}`);
  let lastNumber = servers;
  const memberships = [current];
  for (const step of change.split(',')) {
    const leaving = step.split(':')[1] ?? current[0];
    current = step === 'add' ? [...current, `s${++lastNumber}`] : current.filter((id) => id !== leaving);
    memberships.push(current);
  }
  return memberships;
}

/** Describes the last step, which is the one that the run shows. */
export function getLastChange(params: MembershipParams) {
  const memberships = listMemberships(params);
  const [before, after] = [getElementOrThrow(memberships, -2), getElementOrThrow(memberships, -1)];
  const server = [...before, ...after].find((id) => before.includes(id) !== after.includes(id));
  return { before, after, server, isAdding: after.length > before.length };
}

/** Returns an error message if a step is impossible. */
export function validateChanges(params: MembershipParams): string | undefined {
  const memberships = listMemberships(params);
  if (memberships.some(({ length }) => length < 1 || length > MAX_SERVERS))
    return `The cluster must have from 1 to ${MAX_SERVERS} servers after every step of change.`;
  const unchanged = memberships.find(({ length }, i) => length === memberships[i + 1]?.length);
  return (
    unchanged && `change removes a server that is not in the cluster. Use one of ${unchanged.join(', ')}.`
  );
}

/** Lists the steps that can follow, each with the value of `change` that takes it. */
export function listNextChanges(params: MembershipParams) {
  if (params.change.split(',').length >= MAX_STEPS) return [];
  return [
    { label: 'Add a server', step: 'add' },
    ...getLastChange(params).after.map((id) => ({ label: `Remove ${id}`, step: `remove:${id}` })),
  ]
    .map(({ label, step }) => ({ label, settings: { change: `${params.change},${step}` } }))
    .filter(({ settings }) => validateChanges({ ...params, ...settings }) === undefined);
}
