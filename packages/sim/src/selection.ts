/** The ways in which protocols choose a peer, a key, or another element of a list that is never empty. */

import { getElementOrThrow } from '@quorum/util';
import type { NodeContext } from './protocol.ts';

/**
 * Returns the ID of the first node with a role. Many roles, such as a queue or a table, have only one node.
 *
 * @throws Error if the scenario has no node with that role.
 */
export function getFirstNodeIdWithRole(ctx: Pick<NodeContext, 'nodesWithRole'>, role: string): string {
  const id = ctx.nodesWithRole(role)[0];
  if (id === undefined) throw new Error(`Expected a node with the role "${role}".`);
  return id;
}

/**
 * Picks an element uniformly at random, using one number from the node's seeded stream.
 *
 * @throws RangeError if the list is empty.
 */
export function pickRandomElement<T>(ctx: Pick<NodeContext, 'randomInt'>, items: readonly T[]): T {
  return getElementOrThrow(items, ctx.randomInt(0, items.length - 1));
}

/**
 * Returns the element for a turn, counting from 0 and starting over after the last element.
 *
 * @throws RangeError if the list is empty.
 */
export function pickRoundRobin<T>(items: readonly T[], turn: number): T {
  return getElementOrThrow(items, turn % items.length);
}
