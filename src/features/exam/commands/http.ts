import { createDocumentPublisher } from '../flows/certificate.ts';
import type { CertificateRepository } from '../store/certificates.ts';
import type { CertificateKeyStore } from '../store/key-store.ts';
import { createVerificationPageHandler } from '../views/certificate/page.ts';

/**
 * Creates the handler for unauthenticated GET and HEAD requests under `/certificates/`. The handler returns
 * undefined for all other requests.
 */
export function createCertificateHttpHandler(
  issuer: CertificateKeyStore,
  certificates: CertificateRepository,
  now: () => number,
) {
  const publishDocument = createDocumentPublisher(issuer, certificates, now);
  const showPage = createVerificationPageHandler(issuer, certificates);
  return (request: Request): Promise<Response> | undefined => {
    const { pathname } = new URL(request.url);
    const [, rest] = /^\/certificates\/(.*)$/.exec(pathname) ?? [];
    if (!['GET', 'HEAD'].includes(request.method) || rest === undefined) return undefined;
    if (rest !== 'issuer.json' && !rest.startsWith('status/')) return showPage(rest.replace(/\/$/, ''));
    const headers = { 'access-control-allow-origin': '*', 'cache-control': 'no-cache' };
    return publishDocument(pathname).then((document) =>
      Response.json(document ?? { error: 'Status list not found.' }, {
        status: document ? 200 : 404,
        headers,
      }),
    );
  };
}
