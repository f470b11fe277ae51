import { useState } from 'react';
import { listDesignHelpTopics, STARTER_DESIGN_TEXT } from '../../src/design/browser.ts';
import { HelpTopics } from './HelpTopics.tsx';

const OVERVIEW = `Each line is a component (\`name: type, settings\`), a call (\`a -> b: settings\`) or an SLO. Press Ctrl+Space for suggestions. You can also import or paste an Excalidraw, draw.io or Mermaid drawing.

\`\`\`
${STARTER_DESIGN_TEXT}
\`\`\`

In the diagram, drag from the dot below a component to add a call. With the keyboard, Tab moves between components, Enter selects one, the arrow keys move it and Delete removes it.`;

/** The same reference as `/design help`. */
export function SyntaxHelp() {
  const [topics] = useState(() => [{ title: 'Overview', markdown: OVERVIEW }, ...listDesignHelpTopics()]);
  return <HelpTopics topics={topics} />;
}
