import { expect, it } from 'vitest';
import { getDatabaseUnwritableReason } from '../../../src/chat/index.ts';
import { SanitizedPostgresError } from '../../../src/infra/db/postgres/errors.ts';

it.each([
  ['could not extend file "base/5/16384": File too large', 'the disk is full or failing'],
  ['cache lookup failed for type 0', undefined],
])('blames the disk for an internal error only if a write failed: %s', (message, reason) => {
  const error = Object.assign(new Error(message), { code: 'XX000', severity: 'ERROR' });
  expect(getDatabaseUnwritableReason(new SanitizedPostgresError(error))).toBe(reason);
});
