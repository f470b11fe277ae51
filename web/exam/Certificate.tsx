import { Download } from 'lucide-react';
import { type FormEvent, useState } from 'react';
import type { IssuedCertificate } from '../../src/features/exam/api.ts';
import { examApi } from '../api/exam.ts';
import { ConfirmDialog } from '../components/ConfirmDialog.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Markdown } from '../components/Markdown.tsx';
import { LoadingOrError } from '../components/Page.tsx';
import { ALWAYS_RELOAD } from '../lib/api.ts';
import { useDraft } from '../lib/drafts.ts';
import { usePendingAction } from '../lib/pending-action.ts';

/** Shows the learner's certificate, or asks for the name to put on it. */
export function Certificate({ onRevoked }: { onRevoked(): void }) {
  const query = examApi.useQuery('assess/certificate', {}, ALWAYS_RELOAD);
  const [name = '', setName] = useDraft('exam/certificate-name');
  const update = (request: () => Promise<{ certificate?: IssuedCertificate }>) =>
    request().then((result) => query.mutate(result, { revalidate: false }));
  const { run, isBusy = false, error } = usePendingAction(update);
  if (!query.data) return <LoadingOrError error={query.error} onRetry={() => query.mutate()} />;

  function issue(event: FormEvent) {
    event.preventDefault();
    void run(() => examApi.call('assess/issue-certificate', { name }));
  }
  const revoke = (code: string) =>
    run(() => examApi.call('assess/revoke-certificate', { code })).then(onRevoked);

  const { certificate } = query.data;
  return (
    <section className="card stack certificate">
      <h2>Your certificate</h2>
      {certificate ? (
        <CertificateFiles {...certificate} onRevoke={() => revoke(certificate.code)} />
      ) : (
        <form className="stack" onSubmit={issue}>
          <p>
            You’ve earned it. It will show a name that you choose and no other personal information. Anyone
            with the certificate’s code can see that name.
          </p>
          <div className="toolbar">
            <label>
              Name on the certificate{' '}
              <input
                required
                autoComplete="name"
                value={name}
                onChange={(event) => setName(event.target.value)}
              />
            </label>
            <button type="submit" className="primary" aria-disabled={isBusy}>
              Issue certificate
            </button>
          </div>
        </form>
      )}
      {error !== undefined && <ErrorMessage error={error} />}
    </section>
  );
}

function CertificateFiles({
  code,
  image,
  credential,
  verification,
  onRevoke,
}: IssuedCertificate & { onRevoke(): void }) {
  const [isConfirming, setConfirming] = useState(false);
  const imageUrl = `data:image/png;base64,${image.png}`;
  return (
    <>
      <img src={imageUrl} alt={image.alt} />
      <div className="toolbar">
        <a className="button primary" href={imageUrl} download="quorum-certificate.png">
          <Download /> Image
        </a>
        <a
          className="button"
          href={`data:application/json,${encodeURIComponent(credential)}`}
          download="quorum-certificate.json"
        >
          <Download /> Signed file
        </a>
        <a className="button" href={`certificates/${code}`} target="_blank" rel="noreferrer">
          Verification page
        </a>
        <button type="button" className="ghost" onClick={() => setConfirming(true)}>
          Revoke
        </button>
      </div>
      <Markdown source={verification} />
      {isConfirming && (
        <ConfirmDialog
          title="Revoke your certificate?"
          confirmLabel="Revoke it"
          onConfirm={onRevoke}
          onClose={() => setConfirming(false)}
        >
          It will no longer be valid, and this can’t be undone. You can then request one with another name,
          but one exam pass allows only three certificates.
        </ConfirmDialog>
      )}
    </>
  );
}
