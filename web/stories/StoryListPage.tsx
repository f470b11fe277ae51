import './stories.css';
import { BookmarkPlus, Pencil, Play, Plus } from 'lucide-react';
import { Link, useLocation } from 'wouter';
import type { StoryInventory } from '../../src/features/interview/api.ts';
import { FIRST_STORY_ADVICE } from '../../src/features/interview/browser.ts';
import { FOLLOW_CHANGES, storyApi } from '../api/stories.ts';
import { todayApi } from '../api/today.ts';
import { ListPage, ListRow, ListSection } from '../components/ListPage.tsx';
import { PendingPage } from '../components/Page.tsx';
import { RequestButton } from '../components/RequestButton.tsx';
import { ALWAYS_RELOAD } from '../lib/api.ts';
import { formatAssessment, PrivacyNotice } from './StoryParts.tsx';
import { Uncached } from './Uncached.tsx';

type ListedStory = StoryInventory['saved' | 'unsaved'][number];

/** Lists the user's stories under each principle that they show, and the principles that have none. */
export default function StoryListPage() {
  return (
    <Uncached>
      <StoryList />
    </Uncached>
  );
}

function StoryList() {
  const query = storyApi.useQuery('mock/stories', {}, FOLLOW_CHANGES);
  if (!query.data) return <PendingPage query={query} />;
  const { saved, unsaved, covered, missing } = query.data;
  const actions = (
    <>
      <Link className="button primary" href="/stories/new">
        <Plus /> Write a story
      </Link>
      <Link className="button" href="/interviews?round=behavioral">
        Take a behavioral round
      </Link>
    </>
  );
  return (
    <ListPage className="story-list" title="My stories" description={FIRST_STORY_ADVICE} actions={actions}>
      <PlannedRound />
      <MissingPrinciples names={missing} />
      {covered.map((name) => (
        <ListSection key={name} title={name}>
          {[...saved, ...unsaved]
            .filter(({ principles }) => principles.includes(name))
            .map((story) => (
              <StoryRow
                key={'id' in story ? story.id : `${story.roundId}.${story.page}`}
                story={story}
                onSaved={query.mutate}
              />
            ))}
        </ListSection>
      ))}
      <PrivacyNotice />
    </ListPage>
  );
}

/** The plan sends the user here to prepare for a round, so its instructions come along. */
function PlannedRound() {
  const { data } = todayApi.useQuery('plan/today', {}, ALWAYS_RELOAD);
  const task = data?.plan?.open.find(({ kind }) => kind === 'behavioral');
  if (!task) return null;
  return (
    <section className="card stack" aria-label="Today’s task">
      <h2>{task.title}</h2>
      <p>{task.note}</p>
    </section>
  );
}

function MissingPrinciples({ names }: { readonly names: readonly string[] }) {
  if (names.length === 0) return <p className="callout success">Every Leadership Principle has a story.</p>;
  return (
    <section className="stack">
      <h2>No story yet ({names.length})</h2>
      <ul className="card toolbar missing-principles">
        {names.map((principle) => (
          <li key={principle}>
            <Link className="badge info" href={`/stories/new?${new URLSearchParams({ principle })}`}>
              <Plus /> {principle}
            </Link>
          </li>
        ))}
      </ul>
    </section>
  );
}

function StoryRow({ story, onSaved }: { readonly story: ListedStory; onSaved(): Promise<unknown> }) {
  const [, navigate] = useLocation();
  async function practice(id: number) {
    navigate(`/interviews/${(await storyApi.call('mock/practice-story', { id })).roomId}`);
  }
  async function save(roundId: number, page: number) {
    await storyApi.call('mock/save-told-story', { roundId, page });
    await onSaved();
  }
  const { title, assessment } = story;
  const detail = assessment ? formatAssessment(assessment) : 'Not assessed yet.';
  return 'id' in story ? (
    <ListRow title={title} detail={detail}>
      <Link className="button" href={`/stories/${story.id}`}>
        <Pencil /> Edit
      </Link>
      <RequestButton onPress={() => practice(story.id)}>
        <Play /> Practice this story
      </RequestButton>
    </ListRow>
  ) : (
    <ListRow title={title} detail={detail} badges={<span className="badge">Told in a round</span>}>
      <RequestButton onPress={() => save(story.roundId, story.page)}>
        <BookmarkPlus /> Save to My stories
      </RequestButton>
    </ListRow>
  );
}
