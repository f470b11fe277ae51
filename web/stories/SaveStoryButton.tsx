import { BookmarkCheck, BookmarkPlus } from 'lucide-react';
import { Link } from 'wouter';
import type { TellingRef } from '../../src/features/interview/api.ts';
import { storyApi } from '../api/stories.ts';
import { RequestButton } from '../components/RequestButton.tsx';
import { ALWAYS_RELOAD } from '../lib/api.ts';
import { showToast } from '../lib/toasts.ts';

/** Saves a story that the user told in a round, and from then on links to the saved copy. */
export function SaveStoryButton({ roundId, page }: TellingRef) {
  const { data, mutate } = storyApi.useQuery('mock/find-saved-story', { roundId, page }, ALWAYS_RELOAD);
  if (data?.id !== undefined)
    return (
      <Link className="button" href={`/stories/${data.id}`}>
        <BookmarkCheck /> Edit in My stories
      </Link>
    );
  async function save() {
    await mutate(await storyApi.call('mock/save-told-story', { roundId, page }), { revalidate: false });
    showToast('Saved to My stories.');
  }
  return (
    <RequestButton onPress={save}>
      <BookmarkPlus /> Save to My stories
    </RequestButton>
  );
}
