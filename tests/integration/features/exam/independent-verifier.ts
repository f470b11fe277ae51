import { loadJsonLdContext as loadBundledContext } from '../../../../src/features/exam/rules/certificate/proof.ts';

/**
 * Verifies a credential with Digital Bazaar's verifier, whose packages ship no types. `get` replaces network
 * access.
 */
export async function verifyCredentialIndependently(
  credential: object,
  get: (url: string) => Promise<Response>,
) {
  const [vc, { DataIntegrityProof }, { cryptosuite }, { checkStatus }] = await Promise.all(
    ['vc', 'data-integrity', 'eddsa-rdfc-2022-cryptosuite', 'vc-bitstring-status-list'].map(
      (name) => import(`@digitalbazaar/${name}`),
    ),
  );
  const documentLoader = async (url: string) => {
    if (url.startsWith('did:key:')) return { document: resolveDidKey(url) };
    return url.includes('/certificates/')
      ? { document: await (await get(url)).json() }
      : loadBundledContext(url);
  };
  const result = await vc.verifyCredential({
    credential,
    suite: new DataIntegrityProof({ cryptosuite }),
    documentLoader,
    checkStatus,
  });
  // The library also reports a revoked credential as verified, so the status is checked separately.
  return !result.verified ? 'refused' : result.statusResult.results[0].status ? 'revoked' : 'valid';
}

/** Derives the document from the identifier, as the did:key method specifies. */
function resolveDidKey(url: string): object {
  const [controller = '', fragment] = url.split('#');
  const publicKeyMultibase = controller.slice('did:key:'.length);
  const id = `${controller}#${publicKeyMultibase}`;
  return fragment
    ? {
        '@context': 'https://w3id.org/security/multikey/v1',
        id,
        type: 'Multikey',
        controller,
        publicKeyMultibase,
      }
    : { '@context': ['https://www.w3.org/ns/did/v1'], id: controller, assertionMethod: [id] };
}
