import './stories.css';
import { union, xor } from 'es-toolkit/array';
import { useEffect, useEffectEvent, useState } from 'react';
import { Link, useLocation, useParams, useSearchParams } from 'wouter';
import type { SavedStory, StoryInventory } from '../../src/features/interview/api.ts';
import { DELETION_WARNING, STAR_PROMPT } from '../../src/features/interview/browser.ts';
import { FOLLOW_CHANGES, storyApi } from '../api/stories.ts';
import { ConfirmDialog } from '../components/ConfirmDialog.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Page, PendingPage } from '../components/Page.tsx';
import { isRefusal } from '../lib/api.ts';
import { useJsonDraft } from '../lib/drafts.ts';
import { usePendingAction } from '../lib/pending-action.ts';
import { useSession } from '../lib/session.ts';
import { showToast } from '../lib/toasts.ts';
import { deleteOrphanedDrafts, useDeletedStoryCheck } from './deleted-stories.ts';
import { formatAssessment, PrivacyNotice } from './StoryParts.tsx';
import { Uncached } from './Uncached.tsx';

type Draft = Omit<SavedStory, 'id'>;

const isDraft = ({ title, text, revision, principles }: Draft): boolean =>
  [title, text, revision, ...principles].every((value) => typeof value === 'string');

/** Edits a saved story, or at `/stories/new` writes one. */
export default function StoryPage() {
  const { story: id } = useParams();
  return (
    <Uncached key={id}>
      <Story id={id} />
    </Uncached>
  );
}

function Story({ id }: { readonly id: string | undefined }) {
  const isNew = id === 'new';
  const inventory = storyApi.useQuery('mock/stories', {});
  const saved = storyApi.useQuery('mock/story', isNew ? null : { id: Number(id) || 0 }, FOLLOW_CHANGES);
  const isGone = isRefusal(saved.error);
  useDeletedStoryCheck(isGone);
  if (!inventory.data) return <PendingPage query={inventory} />;
  if (!isNew && (!saved.data || isGone)) return <PendingPage query={saved} />;
  return (
    <Page
      title={isNew ? 'Write a story' : 'Edit your story'}
      actions={<Link href="/stories">All stories</Link>}
    >
      <StoryEditor saved={saved.data} inventory={inventory.data} reload={() => saved.mutate()} />
    </Page>
  );
}

interface StoryEditorProps {
  readonly saved: SavedStory | undefined;
  readonly inventory: StoryInventory;
  reload(): Promise<unknown>;
}

/** Unsaved changes stay in this browser, so neither a reload nor a failed request loses them. */
function useStoryEditor({ saved, reload }: StoryEditorProps) {
  const [, navigate] = useLocation();
  const [params] = useSearchParams();
  const { me } = useSession();
  const [draft, setDraft] = useJsonDraft(`story/${saved?.id ?? 'new'}`, isDraft);
  const story = draft ??
    saved ?? { title: '', text: '', revision: '', principles: params.getAll('principle') };
  // A draft that was left behind must not override the principle that has just been chosen.
  const adoptPrinciple = useEffectEvent((principle: string) => {
    if (!draft) return;
    setDraft({ ...draft, principles: union(draft.title || draft.text ? draft.principles : [], [principle]) });
  });
  const chosenPrinciple = params.get('principle');
  useEffect(() => {
    if (chosenPrinciple) adoptPrinciple(chosenPrinciple);
  }, [chosenPrinciple]);
  const isOutdated = saved !== undefined && saved.revision !== story.revision;
  const request = usePendingAction(async (action: 'save' | 'delete') => {
    if (saved && action === 'delete') await storyApi.call('mock/delete-story', { id: saved.id });
    else if (!saved || isOutdated) await storyApi.call('mock/write-story', story);
    else await storyApi.call('mock/edit-story', { ...story, id: saved.id }).finally(reload);
    setDraft(undefined);
    if (action === 'delete') void deleteOrphanedDrafts(me.id);
    showToast(action === 'save' ? 'Saved to My stories.' : 'The story is deleted.');
    navigate('/stories');
  });
  function discard() {
    setDraft(undefined);
    showToast('Your changes are discarded.', () => setDraft(draft));
  }
  return {
    ...request,
    story,
    isOutdated: isOutdated && !request.isBusy,
    change: (changes: Partial<Draft>) => setDraft({ ...story, ...changes }),
    discard: draft && discard,
  };
}

function StoryEditor(props: StoryEditorProps) {
  const { saved, inventory } = props;
  const { story, change, discard, isOutdated, run, isBusy = false, error } = useStoryEditor(props);
  const assessment = inventory.saved.find(({ id }) => id === saved?.id)?.assessment;
  return (
    <form
      className="story-editor"
      onSubmit={(event) => {
        event.preventDefault();
        void run('save');
      }}
    >
      <div className="stack">
        {assessment && (
          <div className="callout">
            <p>{formatAssessment(assessment)}</p>
          </div>
        )}
        <TextFields isSaving={isBusy} story={story} onChange={change} />
      </div>
      <PrincipleFields isSaving={isBusy} names={inventory.principles} story={story} onChange={change} />
      <div className="stack">
        {error !== undefined && <ErrorMessage error={error} />}
        {isOutdated && (
          <p className="callout warning" role="status">
            This story has a newer version. Save yours as a new story, or discard your changes to see it.
          </p>
        )}
        <div className="toolbar">
          <button type="submit" className="primary" aria-busy={isBusy}>
            {isOutdated ? 'Save as a new story' : 'Save'}
          </button>
          {discard && (
            <button type="button" onClick={discard}>
              Discard changes
            </button>
          )}
          {saved && <DeleteButton onDelete={() => run('delete')} />}
        </div>
        <PrivacyNotice />
      </div>
    </form>
  );
}

interface FieldProps {
  readonly story: Draft;
  /** The page closes once the story is saved, so an edit made meanwhile would be lost. */
  readonly isSaving: boolean;
  onChange(changes: Partial<Draft>): void;
}

/** The fields have no `maxLength`, because a browser would silently cut off pasted text. */
function TextFields({ story, isSaving, onChange }: FieldProps) {
  return (
    <>
      <label htmlFor="story-title">Title</label>
      <input
        id="story-title"
        required
        readOnly={isSaving}
        value={story.title}
        onChange={({ target }) => onChange({ title: target.value })}
      />
      <label htmlFor="story-text">Your story</label>
      <p className="hint" id="story-prompt">
        {STAR_PROMPT}
      </p>
      <textarea
        id="story-text"
        aria-describedby="story-prompt"
        required
        rows={12}
        readOnly={isSaving}
        value={story.text}
        onChange={({ target }) => onChange({ text: target.value })}
      />
    </>
  );
}

function PrincipleFields({
  names,
  story,
  isSaving,
  onChange,
}: FieldProps & { readonly names: readonly string[] }) {
  return (
    <fieldset disabled={isSaving}>
      <legend>Leadership Principles that it shows</legend>
      {names.map((name) => (
        <label key={name}>
          <input
            type="checkbox"
            checked={story.principles.includes(name)}
            onChange={() => onChange({ principles: xor(story.principles, [name]) })}
          />
          {name}
        </label>
      ))}
    </fieldset>
  );
}

function DeleteButton({ onDelete }: { onDelete(): void }) {
  const [isAsking, setIsAsking] = useState(false);
  return (
    <>
      <button type="button" className="danger" onClick={() => setIsAsking(true)}>
        Delete
      </button>
      {isAsking && (
        <ConfirmDialog
          title="Delete this story?"
          confirmLabel="Delete story"
          onConfirm={onDelete}
          onClose={() => setIsAsking(false)}
        >
          {DELETION_WARNING}
        </ConfirmDialog>
      )}
    </>
  );
}
