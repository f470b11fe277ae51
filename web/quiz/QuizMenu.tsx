import { formatPercent } from '@quorum/util';
import { Repeat, Shuffle, Target } from 'lucide-react';
import { useState } from 'react';
import { Link } from 'wouter';
import { Page, PendingPage } from '../components/Page.tsx';
import { quizApi } from './api.ts';

const SETTINGS = [
  {
    name: 'level',
    label: 'Difficulty',
    choices: [
      ['', 'Any level'],
      ['1', '1: Recall'],
      ['2', '2: Understand'],
      ['3', '3: Apply'],
      ['4', '4: Analyze'],
      ['5', '5: Design judgment'],
    ],
  },
  {
    name: 'count',
    label: 'Length',
    choices: [
      ['', '5 questions'],
      ['10', '10 questions'],
      ['20', '20 questions'],
    ],
  },
  {
    name: 'from',
    label: 'Source',
    choices: [
      ['', 'All questions'],
      ['bank', 'Question bank'],
      ['runs', 'Generated questions'],
    ],
  },
];

export function QuizMenu() {
  const query = quizApi.useQuery('progress/overview', {});
  const [settings, setSettings] = useState<Record<string, string>>({});
  if (!query.data) return <PendingPage query={query} />;
  const { topics, due, weakest } = query.data;
  const buildLink = (request: Record<string, string>) =>
    `/quiz?${new URLSearchParams(Object.entries({ ...request, ...settings }).filter(([, value]) => value))}`;
  return (
    <Page
      title="Quiz"
      description="Each question that you answer comes back for review just before you’re likely to forget it."
      className="quiz-menu"
    >
      <div className="card-grid">
        <Link className="card" href={buildLink({ mode: 'quiz' })}>
          <h2>
            <Shuffle /> Quick quiz
          </h2>
          <p className="hint">New questions from all topics, easiest first</p>
        </Link>
        <Link className="card" href="/quiz?mode=review">
          <h2>
            <Repeat /> Review {due > 0 && <span className="badge warning">{due} due</span>}
          </h2>
          <p className="hint">
            {due > 0 ? 'The questions you’re most likely to forget' : 'Nothing is due right now'}
          </p>
        </Link>
        {weakest.length > 0 && (
          <Link className="card" href="/quiz?mode=weak">
            <h2>
              <Target /> Weak spots
            </h2>
            <p className="hint">Another try at questions that you missed</p>
          </Link>
        )}
      </div>
      <div className="page-header">
        <h2>Practice a topic</h2>
        <div className="toolbar">
          {SETTINGS.map(({ name, label, choices }) => (
            <select
              key={name}
              aria-label={label}
              value={settings[name] ?? ''}
              onChange={({ target }) => setSettings({ ...settings, [name]: target.value })}
            >
              {choices.map(([value, text]) => (
                <option key={value} value={value}>
                  {text}
                </option>
              ))}
            </select>
          ))}
        </div>
      </div>
      <div className="card-grid">
        {topics.map(({ id, name, share, seen, total }) => (
          <Link key={id} className="card" href={buildLink({ topic: id })}>
            <h3>{name}</h3>
            <p className="hint">
              {seen === 0
                ? `${total} questions`
                : `${seen} of ${total} seen · ${formatPercent(share ?? 0, 0)} ready`}
            </p>
            {seen > 0 && <progress aria-hidden value={share ?? 0} />}
          </Link>
        ))}
      </div>
    </Page>
  );
}
