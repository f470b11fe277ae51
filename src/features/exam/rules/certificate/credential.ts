/**
 * Builds an OpenBadgeCredential (1EdTech, Open Badges 3.0, §B.1). It contains only the name that the holder
 * chose, and no account or score.
 */

import { randomBytes } from 'node:crypto';
import * as z from 'zod';
import { UserError } from '../../../../chat/user-error.ts';
import type { CertificateRecord } from '../records.ts';
import type { SigningKey } from './keys.ts';
import {
  CREDENTIALS_CONTEXT_URL,
  formatIsoTimestampToSecond,
  OPEN_BADGES_CONTEXT_URL,
  signJsonLdDocument,
} from './proof.ts';
import { createCredentialStatusEntry } from './publication.ts';

const CERTIFICATE_TITLE = 'Distributed Systems, Theory and Practice';
const CERTIFICATE_CRITERIA = [
  'Passed an adaptive knowledge exam',
  'Passed three coding exercises under faults',
  'Found hidden bugs in two systems',
  'Built a design that met its SLOs under faults',
];
export const UNPROCTORED_NOTICE = 'Unproctored: the exam was unsupervised, and the name was not verified.';
export const MAX_HOLDER_NAME_LENGTH = 60;
const URN_PREFIX = 'urn:quorum:certificate:';

const textSchema = z.string().max(1000);
const typesSchema = z.array(textSchema).max(2);

/**
 * Accepts only the exact shape that we issue, so that untrusted fields neither reach the JSON-LD processor
 * nor appear unsigned next to signed ones.
 */
export const credentialSchema = z.strictObject({
  '@context': z.tuple([z.literal(CREDENTIALS_CONTEXT_URL), z.literal(OPEN_BADGES_CONTEXT_URL)]),
  id: textSchema.startsWith(URN_PREFIX),
  type: typesSchema,
  name: textSchema,
  /** Absent in certificates from before there was a verification page. */
  description: textSchema.optional(),
  issuer: z.strictObject({ id: textSchema, type: typesSchema, name: textSchema, url: textSchema.optional() }),
  validFrom: textSchema,
  credentialSubject: z.strictObject({
    type: typesSchema,
    identifier: z.tuple([
      z.strictObject({
        type: textSchema,
        identityType: textSchema,
        hashed: z.literal(false),
        identityHash: textSchema,
      }),
    ]),
    achievement: z.strictObject({
      id: textSchema,
      type: typesSchema,
      achievementType: textSchema,
      name: textSchema,
      description: textSchema,
      criteria: z.strictObject({ narrative: textSchema }),
    }),
  }),
  credentialStatus: z
    .strictObject({
      id: textSchema,
      type: textSchema,
      statusPurpose: textSchema,
      statusListIndex: textSchema,
      statusListCredential: textSchema,
    })
    .optional(),
  proof: z.tuple([
    z.strictObject({
      type: textSchema,
      cryptosuite: textSchema,
      created: textSchema,
      verificationMethod: textSchema,
      proofPurpose: textSchema,
      proofValue: textSchema,
    }),
  ]),
});
export type BadgeCredential = z.infer<typeof credentialSchema>;

export const getCredentialDetails = ({ id, name: title, validFrom, credentialSubject }: BadgeCredential) => ({
  code: id.slice(URN_PREFIX.length),
  name: credentialSubject.identifier[0].identityHash,
  title,
  date: validFrom.slice(0, 10),
  // The criteria have changed over time, and a certificate shows the ones that were signed.
  criteria: credentialSubject.achievement.criteria.narrative.replace(/\.$/, '').split('. '),
});

/**
 * Normalizes a typed code to the form `3f9a-07c2-b41e-88d0`. Returns undefined if the input is not a code.
 */
export function parseCertificateCode(input: string): string | undefined {
  const digits = input.toLowerCase().replace(/[\s`-]/g, '');
  return /^[0-9a-f]{16}$/.test(digits) ? formatCertificateCode(digits) : undefined;
}

const formatCertificateCode = (digits: string): string => digits.replace(/.{4}(?!$)/g, '$&-');

/** Returns the address of the certificate's public page, or undefined if `PUBLIC_URL` is not set. */
export const getVerificationPageUrl = (url: string | undefined, code: string): string | undefined =>
  url && `${url}/certificates/${code}`;

export const generateCertificateCode = (): string => formatCertificateCode(randomBytes(8).toString('hex'));

/**
 * Normalizes and validates the name to print on a certificate.
 * @throws UserError that explains which names are allowed.
 */
export function parseHolderName(input: string): string {
  const name = input.normalize('NFC').replace(/\s+/g, ' ').trim();
  if (name.length > MAX_HOLDER_NAME_LENGTH)
    throw new UserError(
      `The name on a certificate can have up to ${MAX_HOLDER_NAME_LENGTH} characters, but you entered ${name.length}.`,
    );
  // Persian and Indic names are spelled with joiner characters.
  if (!/\p{L}/u.test(name) || !/^[\p{L}\p{M}\p{N}\p{Join_Control} .,'’·・-]+$/u.test(name))
    throw new UserError(
      'The name must contain letters (in any script) and can include digits, spaces, periods, commas, hyphens and apostrophes. Markup, links and emoji aren’t allowed.',
    );
  return name;
}

/**
 * Returns the signed credential as JSON. Without a public URL it has no status list, because other verifiers
 * reject a list that they cannot fetch.
 */
export async function buildSignedCredentialJson(
  name: string,
  { code, serial, at }: Pick<CertificateRecord, 'code' | 'serial' | 'at'>,
  key: SigningKey,
  url: string | undefined,
): Promise<string> {
  const pageUrl = getVerificationPageUrl(url, code);
  const credential: Omit<BadgeCredential, 'proof'> = {
    '@context': [CREDENTIALS_CONTEXT_URL, OPEN_BADGES_CONTEXT_URL],
    id: URN_PREFIX + code,
    type: ['VerifiableCredential', 'OpenBadgeCredential'],
    name: CERTIFICATE_TITLE,
    description: `${UNPROCTORED_NOTICE}${pageUrl ? ` Verify this certificate at ${pageUrl}` : ''}`,
    issuer: { id: key.did, type: ['Profile'], name: 'Quorum', ...(url && { url }) },
    validFrom: formatIsoTimestampToSecond(at),
    credentialSubject: {
      type: ['AchievementSubject'],
      identifier: [{ type: 'IdentityObject', identityType: 'name', hashed: false, identityHash: name }],
      achievement: {
        id: 'urn:quorum:achievement:distributed-systems:1',
        type: ['Achievement'],
        achievementType: 'Certificate',
        name: CERTIFICATE_TITLE,
        description:
          'Covers consistency, consensus, resilience patterns and AWS services, graded by a simulator. The exam was not proctored, and the holder’s name was not verified.',
        criteria: { narrative: `${CERTIFICATE_CRITERIA.join('. ')}.` },
      },
    },
    ...(url && { credentialStatus: createCredentialStatusEntry(url, key.did, serial) }),
  };
  return JSON.stringify(await signJsonLdDocument(credential, key, at), null, 2);
}
