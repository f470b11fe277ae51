/** The lifetimes of sign-in links, sessions and link codes, and what a link code looks like. */

import { formatTruncatedInlineCode, MINUTE_MS } from '@quorum/util';
import { UserError } from '../../../bot/command.ts';

export const LINK_LIFETIME_MINUTES = 5;
export const SESSION_LIFETIME_DAYS = 7;

export const LINK_CODE_TTL_MS = 10 * MINUTE_MS;
/** Crockford's base32, which avoids characters that are easily confused when copied by hand. */
export const LINK_CODE_ALPHABET = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
export const LINK_CODE_LENGTH = 8;

/** An `unknown` code may also be one that has expired. */
export type LinkCodeRejection = 'unknown' | 'own-code' | 'too-many-guesses';

export const REJECTION_MESSAGES: Readonly<Record<LinkCodeRejection, string>> = {
  unknown:
    'That code is invalid or has expired. Codes can be used once and expire after 10 minutes. To get a new one, select *Link account* in the settings of your other account.',
  'own-code': 'That code was created by this account. Enter it from your other account.',
  'too-many-guesses': 'You entered too many incorrect codes. Try again in an hour.',
};

/** @throws UserError if the input is not a link code, even with its look-alike letters corrected. */
export function parseLinkCode(input: string): string {
  const code = input.toUpperCase().replace(/[\s-]/g, '').replace(/O/g, '0').replace(/[IL]/g, '1');
  if (!new RegExp(`^[${LINK_CODE_ALPHABET}]{${LINK_CODE_LENGTH}}$`).test(code))
    throw new UserError(
      `${formatTruncatedInlineCode(input)} is not a valid code. A code has ${LINK_CODE_LENGTH} letters and digits, such as \`7KQ2-M9XA\`. To get one, select *Link account* in the settings of your other account.`,
    );
  return code;
}
