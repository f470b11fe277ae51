import './help-topics.css';
import { useState } from 'react';
import { Markdown } from '../components/Markdown.tsx';

interface HelpTopicsProps {
  readonly topics: readonly { readonly title: string; readonly markdown: string }[];
}

/** The reference for the notation, one topic at a time. */
export function HelpTopics({ topics }: HelpTopicsProps) {
  const [index, setIndex] = useState(0);
  return (
    <div className="help-topics stack">
      <select
        aria-label="Help topic"
        value={index}
        onChange={(event) => setIndex(Number(event.target.value))}
      >
        {topics.map(({ title }, i) => (
          <option key={title} value={i}>
            {title}
          </option>
        ))}
      </select>
      <Markdown source={topics[index]?.markdown ?? ''} />
    </div>
  );
}
