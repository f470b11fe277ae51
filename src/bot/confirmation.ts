/**
 * Confirmations for destructive actions. A confirmation button ends with a token, as in
 * `privacy:erased:<token>`, and the bot records to whom it offered that exact id. The router runs an action with
 * `requiresConfirmation` only for that account, only once and only until the token expires.
 *
 * The records are hashes that are stored with the keys of handled events, so every process sees them, they name
 * nobody, and they are deleted with those keys.
 */
import { hash, randomBytes } from 'node:crypto';
import { MINUTE_MS } from '@quorum/util';
import { type Button, getAccountKey } from '../chat/index.ts';
import type { DeliveryRepository } from '../infra/db/index.ts';
import { type RequestContext, UserError } from './command.ts';

const CONFIRMATION_TTL_MINUTES = 10;

export interface ConfirmationServices {
  readonly store: { readonly deliveries: Pick<DeliveryRepository, 'isHandled' | 'markHandled'> };
  now(): number;
}

type ConfirmationContext = Pick<RequestContext, 'user' | 'eventKey'> & ConfirmationServices;

const toRecordKey = ({ user }: ConfirmationContext, ...parts: string[]): string =>
  `confirmation:${hash('sha256', [getAccountKey(user), user.workspaceId, ...parts].join(' '), 'base64url')}`;

/** Returns the token at the end of a confirmation button's id. It starts with its expiration time in base 36. */
export const getConfirmationToken = (actionId: string): string =>
  actionId.slice(actionId.lastIndexOf(':') + 1);

/**
 * Builds the button that confirms an action with `requiresConfirmation`. Show it under a warning that says what
 * will happen. The token adds 18 characters to the id.
 */
export async function offerConfirmation(
  { action, label }: Pick<Button, 'action' | 'label'>,
  context: ConfirmationContext,
): Promise<Button> {
  const expiresAt = Math.floor(context.now()) + CONFIRMATION_TTL_MINUTES * MINUTE_MS;
  const actionId = `${action}:${expiresAt.toString(36)}-${randomBytes(4).toString('hex')}`;
  await context.store.deliveries.markHandled(toRecordKey(context, 'offered', actionId), context.now());
  return { action: actionId, label, style: 'danger' };
}

/** Invalidates a confirmation that was offered to this user, such as when they decline it. */
export const closeConfirmation = (token: string, context: ConfirmationContext): Promise<void> =>
  context.store.deliveries.markHandled(toRecordKey(context, 'closed', token), context.now());

/**
 * Runs `work` if the user was offered this confirmation, and uses it up. If `work` fails or is interrupted by a
 * restart, the confirmation stays open so that it can be retried.
 *
 * @throws UserError if it was never offered to this account, was used or declined, or has expired.
 */
export async function runIfConfirmed<T>(
  actionId: string,
  context: ConfirmationContext,
  work: () => Promise<T> | T,
): Promise<T> {
  const { deliveries } = context.store;
  const token = getConfirmationToken(actionId);
  const usedByThisEventKey = toRecordKey(context, 'used', actionId, context.eventKey);
  const isOpen =
    context.now() < Number.parseInt(token, 36) &&
    (await deliveries.isHandled(toRecordKey(context, 'offered', actionId))) &&
    !(await deliveries.isHandled(toRecordKey(context, 'closed', token)));
  // An event that is recovered after a crash was confirmed in time, however late it runs again.
  if (!isOpen && !(await deliveries.isHandled(usedByThisEventKey)))
    throw new UserError(
      `This confirmation has expired, so nothing was changed. A confirmation works once, for ${CONFIRMATION_TTL_MINUTES} minutes, and only for the person who was asked. Please start again.`,
    );
  await deliveries.markHandled(usedByThisEventKey, context.now());
  const result = await work();
  await closeConfirmation(token, context);
  return result;
}
