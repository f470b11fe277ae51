import './saved-designs.css';
import { Download } from 'lucide-react';
import { Link, useParams, useSearchParams } from 'wouter';
import type { DraftContent } from '../../src/lib/drafts.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Page } from '../components/Page.tsx';
import { LocalTime } from '../components/RichText.tsx';
import { designApi } from '../design/api.ts';
import { downloadFile } from '../lib/download.ts';
import { useSyncedDraft } from '../lib/synced-drafts.ts';
import { useSavedDesigns } from './useSavedDesigns.ts';

/**
 * Answers the addresses of the free-form workspace that earlier versions had, and shows what each of them held.
 * `/designs` had a scratch draft, `/designs/<id>` a saved design and a draft of changes to it, and
 * `/designs?problem=<id>` a problem's draft.
 */
export default function SavedDesignsPage() {
  const { design: id } = useParams<{ design?: string }>();
  const problemId = useSearchParams()[0].get('problem');
  const draftName = id ? `design/saved/${id}` : problemId ? `problem/${problemId}` : 'design/scratch';
  return (
    <Page
      className="saved-designs"
      title="Saved designs"
      description="Designs from earlier versions are read-only. New ones start from a problem."
      actions={
        <Link className="button primary" href="/practice?kind=problem">
          Choose a problem
        </Link>
      }
    >
      {id && <SavedDesign id={id} />}
      <SavedDraft key={draftName} name={draftName} />
      <SavedDesignList />
    </Page>
  );
}

function SavedDesign({ id }: { readonly id: string }) {
  const { data, error, mutate } = designApi.useQuery('design/open', { id });
  if (error) return <ErrorMessage error={error} onRetry={() => mutate()} />;
  if (!data) return null;
  if (!data.design) return <p className="hint">No design is saved under this link.</p>;
  const { text, faults } = data.design;
  const lines = [text, ...faults.map((fault) => `# Fault: ${fault}`)];
  return <ReadOnlyText title={`Design ${id}`} text={lines.join('\n')} />;
}

/** A whiteboard's notes become comments, so that one file holds everything that the user wrote. */
const formatDraft = ({ text, whiteboard }: DraftContent): string =>
  [text ?? '', ...(whiteboard?.notes ?? []).map((note) => `Note: ${note.text}`.replace(/^/gm, '# '))]
    .join('\n')
    .trim();

function SavedDraft({ name }: { readonly name: string }) {
  const { text, whiteboard, otherVersions, error, refresh } = useSyncedDraft(name);
  const texts = [{ text, whiteboard: whiteboard.value }, ...otherVersions].map(formatDraft).filter(Boolean);
  const { title } = describeDraft(name);
  return (
    <>
      {error !== undefined && <ErrorMessage error={error} onRetry={refresh} />}
      {texts.map((one, i) => (
        <ReadOnlyText key={i} title={i === 0 ? title : `${title}, version ${i + 1}`} text={one} />
      ))}
    </>
  );
}

function ReadOnlyText({ title, text }: { readonly title: string; readonly text: string }) {
  const fileName = `${title.toLowerCase().replace(/\W+/g, '-')}.txt`;
  return (
    <section className="card stack" aria-label={title}>
      <header className="toolbar">
        <h2>{title}</h2>
        <button
          type="button"
          onClick={() => downloadFile(fileName, new Blob([`${text}\n`], { type: 'text/plain' }))}
        >
          <Download /> Download
        </button>
      </header>
      <pre>{text}</pre>
    </section>
  );
}

function describeDraft(name: string): { title: string; path: string } {
  const [, kind, id = ''] = /^(problem|design\/saved)\/(.*)/.exec(name) ?? [];
  if (kind === 'problem') return { title: `Draft for ${id}`, path: `/designs?problem=${id}` };
  return kind
    ? { title: `Your changes to ${id}`, path: `/designs/${id}` }
    : { title: 'Scratch draft', path: '/designs' };
}

function SavedDesignList() {
  const { query, saved, draftNames } = useSavedDesigns();
  return (
    <>
      {query.error && <ErrorMessage error={query.error} onRetry={() => query.mutate()} />}
      {saved.length + draftNames.length > 0 && (
        <section className="card stack">
          <h2>Your designs and drafts</h2>
          <ul>
            {draftNames.map(describeDraft).map(({ title, path }) => (
              <li key={path}>
                <Link href={path}>{title}</Link>
              </li>
            ))}
            {saved.map(({ id, title, ranAt }) => (
              <li key={id}>
                <Link href={`/designs/${id}`}>{title}</Link>
                <span className="hint">
                  <LocalTime epochMs={ranAt} />
                </span>
              </li>
            ))}
          </ul>
        </section>
      )}
    </>
  );
}
