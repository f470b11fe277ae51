/** The public page at `/certificates/CODE`, where someone without the bot can verify a certificate. */

import { createHash } from 'node:crypto';
import { tryParseJson } from '@quorum/util';
import { html, raw } from 'hono/html';
import { LRUCache } from 'lru-cache';
import {
  credentialSchema,
  getCredentialDetails,
  parseCertificateCode,
  UNPROCTORED_NOTICE,
} from '../../rules/certificate/credential.ts';
import { formatIsoTimestampToSecond, isDocumentSignedBy } from '../../rules/certificate/proof.ts';
import type { CertificateKeyViewStore, ExamViewStore } from '../../services.ts';

const STYLE = `
:root { color-scheme: light dark; font: 1.05rem/1.5 system-ui, sans-serif; }
main { max-width: 36rem; margin: 2rem auto; padding: 0 1rem; overflow-wrap: anywhere; }
h1 { font-size: 1.6rem; padding-left: 0.75rem; border-left: 0.4rem solid #e69f00; }
h1.valid { border-color: #009e73; }
h1.revoked { border-color: #d55e00; }
dt { font-size: 0.9rem; }
dd { margin: 0 0 0.75rem; font-weight: 600; }`;

const HEADERS = {
  'content-type': 'text/html; charset=utf-8',
  'content-security-policy': `default-src 'none'; style-src 'sha256-${createHash('sha256').update(STYLE).digest('base64')}'; base-uri 'none'; frame-ancestors 'none'`,
  // A revocation must show at once, and only people who were given the code should find the holder's name.
  'cache-control': 'no-store',
  'referrer-policy': 'no-referrer',
  'x-robots-tag': 'noindex',
  'x-content-type-options': 'nosniff',
};

const HEADLINES = {
  valid: '✓ Valid certificate',
  revoked: '✗ Revoked certificate',
  unknown: 'Unknown certificate',
  unconfirmed: 'This certificate can’t be confirmed',
} as const;

interface CertificatePageView {
  readonly status: keyof typeof HEADLINES;
  readonly explanation: string;
  readonly details?: Readonly<Record<string, string>>;
  /** What the holder of a valid certificate did. */
  readonly criteria?: readonly string[];
}

const formatDate = (at: number): string => formatIsoTimestampToSecond(at).slice(0, 10);

/** Creates a function that responds with the page for a code as it appears in the address. */
export function createVerificationPageHandler(
  issuer: CertificateKeyViewStore,
  certificates: ExamViewStore['certificates'],
) {
  // Checking a signature takes milliseconds, and anyone can request a page. The keys are hashes, so that the
  // cache retains no name after an erasure.
  const verifiedHashes = new LRUCache<string, true>({ max: 1000 });
  const readVerifiedDetails = async (json: string) => {
    const { data: credential } = credentialSchema.safeParse(tryParseJson(json));
    if (!credential || !(await issuer.listKeys()).some(({ did }) => did === credential.issuer.id))
      return undefined;
    const hash = createHash('sha256').update(json).digest('hex');
    if (!verifiedHashes.get(hash) && !(await isDocumentSignedBy(credential, credential.issuer.id)))
      return undefined;
    verifiedHashes.set(hash, true);
    return getCredentialDetails(credential);
  };

  const buildView = async (input: string): Promise<CertificatePageView> => {
    const code = parseCertificateCode(input);
    const certificate = code && (await certificates.get(code));
    if (!certificate)
      return {
        status: 'unknown',
        explanation:
          'No certificate with this code was issued here. Compare the address with the one on the certificate. A code looks like 3f9a-07c2-b41e-88d0.',
      };
    const details = { Code: certificate.code, Issued: formatDate(certificate.at) };
    if (certificate.revokedAt !== null)
      return {
        status: 'revoked',
        explanation: `This certificate was revoked on ${formatDate(certificate.revokedAt)} and is no longer valid.`,
        details,
      };
    if (certificate.credential === null)
      return {
        status: 'unconfirmed',
        explanation:
          'This code was issued here and hasn’t been revoked, but the holder’s name isn’t stored here. To see who it belongs to, ask for the signed .json file and check it with an Open Badges 3.0 verifier.',
        details,
      };
    const signed = await readVerifiedDetails(certificate.credential);
    if (!signed)
      return {
        status: 'unconfirmed',
        explanation:
          'This code was issued here and hasn’t been revoked, but its signature doesn’t match any key that this issuer still has. Contact the operator of this site.',
        details,
      };
    return {
      status: 'valid',
      explanation:
        'It was issued here and hasn’t been revoked. Check that these details match the copy you were given.',
      details: { 'Awarded to': signed.name, Title: signed.title, ...details },
      criteria: signed.criteria,
    };
  };

  return async (input: string): Promise<Response> => {
    const view = await buildView(input);
    return new Response(String(await renderPage(view)), {
      status: view.status === 'unknown' ? 404 : 200,
      headers: HEADERS,
    });
  };
}

/** The `html` tag escapes every value that is inserted. */
const renderPage = ({
  status,
  explanation,
  details = {},
  criteria,
}: CertificatePageView) => html`<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${HEADLINES[status]} · Quorum</title>
<style>${raw(STYLE)}</style>
<main>
<p>Quorum certificate verification</p>
<h1 class="${status}">${HEADLINES[status]}</h1>
<p>${explanation}</p>
<dl>${Object.entries(details).map(([label, value]) => html`<dt>${label}</dt><dd><bdi>${value}</bdi></dd>`)}</dl>
${criteria ? html`<ul>${criteria.map((one) => html`<li>${one}</li>`)}</ul><p>${UNPROCTORED_NOTICE}</p>` : ''}
</main>
</html>`;
