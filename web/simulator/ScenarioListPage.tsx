import './simulator.css';
import courseStories from 'virtual:course-stories';
import type { ScenarioCatalogEntry } from '@quorum/sim';
import { capitalize } from '@quorum/util';
import { Play, Server } from 'lucide-react';
import { useState } from 'react';
import { Link } from 'wouter';
import { formatRecordingButtonLabel } from '../../src/content/recordings/browser.ts';
import { LearnTabs } from '../components/LearnTabs.tsx';
import { ListPage, ListRow, ListSection } from '../components/ListPage.tsx';
import { useTheme } from '../lib/theme.ts';
import { findCatalogEntry, SCENARIO_CATALOG } from './catalog.ts';
import { useRecordings } from './recordings.ts';

/** The topics in the order of the page. Any other topic follows them, under its id. */
const TOPIC_TITLES: Readonly<Record<string, string>> = {
  consensus: 'Consensus',
  consistency: 'Replication and consistency',
  clocks: 'Clocks and ordering',
  state: 'Sharding and distributed state',
  storage: 'Storage and data',
  patterns: 'Resilience patterns',
  networking: 'Networking and APIs',
  aws: 'AWS services',
};
const PRESETS_PER_ROW = 3;

export default function ScenarioListPage() {
  const [query, setQuery] = useState('');
  const matches = (text: string) => text.toLowerCase().includes(query.trim().toLowerCase());
  const found = SCENARIO_CATALOG.filter(({ id, title, summary, presets }) =>
    [id, title, summary, ...Object.values(presets).map((preset) => preset.title)].some(matches),
  );
  const stories = courseStories
    .map((story) => ({ ...story, title: findCatalogEntry(story.scenarioId)?.title ?? '' }))
    .filter(({ scenarioId, title, headline }) => [scenarioId, title, headline].some(matches));
  const theme = useTheme();
  const topics = new Set([...Object.keys(TOPIC_TITLES), ...found.map(({ topic }) => topic)]);
  return (
    <ListPage
      title="Learn"
      className="scenario-list"
      description="Watch a system fail, predict what a change will do, and then break it yourself."
    >
      <LearnTabs />
      <search className="toolbar">
        <input
          type="search"
          aria-label="Search the simulations"
          placeholder="Search"
          value={query}
          onChange={({ target }) => setQuery(target.value)}
        />
      </search>
      {stories.length > 0 && (
        <section className="stack">
          <h2>From the course</h2>
          <ul className="course-stories" aria-label="From the course">
            {stories.map(({ unitNumber, scenarioId, preset, title, headline, pictures }) => (
              <li key={`${scenarioId}/${preset}`}>
                <Link className="card" href={`/simulate/${scenarioId}?preset=${preset}`}>
                  <img src={new URL(pictures[theme], import.meta.url).href} alt="" loading="lazy" />
                  <span className="hint">
                    Unit {unitNumber} · {title}
                  </span>{' '}
                  <strong>{headline}</strong>
                </Link>
              </li>
            ))}
          </ul>
        </section>
      )}
      {[...topics].map((topic) => {
        const scenarios = found.filter((scenario) => scenario.topic === topic);
        return (
          scenarios.length > 0 && (
            <ListSection key={topic} title={TOPIC_TITLES[topic] ?? capitalize(topic)}>
              {scenarios.map((scenario) => (
                <ScenarioRow key={scenario.id} scenario={scenario} matches={matches} />
              ))}
            </ListSection>
          )
        );
      })}
      {found.length + stories.length === 0 && <p role="status">No simulation matches “{query}”.</p>}
    </ListPage>
  );
}

function ScenarioRow({
  scenario,
  matches,
}: {
  readonly scenario: ScenarioCatalogEntry;
  matches(text: string): boolean;
}) {
  const { id, title, summary } = scenario;
  const recordings = useRecordings()
    .filter((recording) => recording.scenario === id)
    .filter(({ product }, i, all) => all.findIndex((other) => other.product === product) === i);
  const presets = Object.entries(scenario.presets).sort(
    ([, a], [, b]) => Number(matches(b.title)) - Number(matches(a.title)),
  );
  return (
    <ListRow title={title} path={`/simulate/${id}`} detail={summary}>
      {presets.slice(0, PRESETS_PER_ROW).map(([name, preset]) => (
        <Link
          key={name}
          className="badge info"
          href={`/simulate/${id}?preset=${name}`}
          title={preset.description}
        >
          <Play /> {preset.title}
        </Link>
      ))}
      {presets.length > PRESETS_PER_ROW && (
        <span className="hint">and {presets.length - PRESETS_PER_ROW} more</span>
      )}
      {recordings.map((recording) => (
        <Link
          key={recording.id}
          className="badge"
          href={`/simulate/${id}?preset=${recording.preset}&show=controls`}
          title={`This preset has a recording: ${recording.title}`}
        >
          <Server /> {formatRecordingButtonLabel(recording)}
        </Link>
      ))}
    </ListRow>
  );
}
