/** Serves the notation reference one topic at a time, for chat, the command line and assistants. */

import { findClosestMatch, formatTruncatedInlineCode, InvalidInputError } from '@quorum/util';
import { type ComponentKindId, componentKinds } from '../model/kinds/index.ts';
import { COMPONENT_KIND_NAMES, findComponentKindByAlias, formatComponentKind } from './kind-names.ts';
import { buildDesignNotationMarkdown } from './reference.ts';

export interface DesignHelpTopic {
  /** The heading in the reference, which is also the name that users ask for. */
  readonly title: string;
  /** Paragraphs and lists, without headings. */
  readonly markdown: string;
  /** A complete design that runs as it is. */
  readonly example?: string;
  readonly isComponentType?: true;
}

/** The design that a new form starts with. It meets its SLOs and uses each kind of line. */
export const STARTER_DESIGN_TEXT = `My design
users: client, 500/s
api: service, 4 instances, 10 ms
hot items: cache, 80% hit rate
orders: database, 40 connections, 5 ms
users -> api -> hot items
api -> orders: on a miss, timeout 200 ms
p99 < 200 ms
availability 99.9%`;

/** Other words that people use for a section of the reference, by the section's title. */
const TOPIC_ALIASES: Readonly<Record<string, RegExp>> = {
  Syntax: /^(?:notation|format|grammar|basics)$/,
  Diagrams:
    /^(?:mermaid|excalidraw|draw\.?io|drawings?|c4|flowcharts?|markdown|imports?|uploads?|ascii|architecture-beta)$/,
  SLOs: /^(?:slas?|targets?|goals?|requirements?|objectives?)$/,
  Calls: /^(?:arrows?|edges|call settings?)$/,
  Components: /^(?:types?|kinds?|component types?|settings)$/,
};

/** The most lines that a search for a setting returns, so that the answer fits in one chat message. */
const MAX_SEARCH_RESULTS = 10;

/** Lists the sections of the reference, followed by one topic for each component type. */
export function listDesignHelpTopics(): readonly DesignHelpTopic[] {
  const sections = buildDesignNotationMarkdown().matchAll(
    /^(#{2,3}) (.+)\n([\s\S]*?)(?=^#{2,3} |$(?![\s\S]))/gm,
  );
  return [...sections].map(([, level, title = '', body = '']) => ({
    title,
    markdown:
      title === 'Components'
        ? `Write a component as \`name: type, settings\`. Each type has its own help topic: ${formatKindList()}.`
        : // Links between pages of the documentation lead nowhere in chat.
          body.replace(/\[([^\]]+)\]\((?!https:)[^)]+\)/g, '$1').trim(),
    ...(level === '###' && { isComponentType: true }),
  }));
}

const formatKindList = (): string =>
  (Object.keys(componentKinds) as ComponentKindId[]).map((id) => `\`${formatComponentKind(id)}\``).join(', ');

/**
 * Returns help on a section (`calls`), a component type or product (`redis`) or a setting (`timeout`). Without
 * a query, it returns an overview with an example.
 *
 * @throws InvalidInputError if nothing matches. The message lists the topics.
 */
export function getDesignHelp(query = ''): DesignHelpTopic {
  const topics = listDesignHelpTopics();
  const sections = topics.filter((topic) => !topic.isComponentType).map(({ title }) => title.toLowerCase());
  const topicList = `${sections.map(formatTruncatedInlineCode).join(', ')}, a component type such as \`cache\`, or a setting such as \`timeout\``;
  const wanted = query.trim().toLowerCase();
  if (wanted === '') return buildOverview(topicList);
  const kind = findComponentKindByAlias(wanted);
  const topic =
    topics.find(
      ({ title }) =>
        [wanted, `${wanted}s`].includes(title.toLowerCase()) || TOPIC_ALIASES[title]?.test(wanted),
    ) ??
    topics.find(({ title }) => kind !== undefined && title === formatComponentKind(kind)) ??
    searchTopics(topics, wanted);
  if (topic) return topic;
  const suggestion = findClosestMatch(wanted, [...sections, ...COMPONENT_KIND_NAMES]);
  throw new InvalidInputError(
    `Unknown help topic ${formatTruncatedInlineCode(wanted)}.${suggestion ? ` Did you mean \`${suggestion}\`?` : ''} Choose ${topicList}.`,
  );
}

const buildOverview = (topicList: string): DesignHelpTopic => ({
  title: 'Overview',
  example: STARTER_DESIGN_TEXT,
  markdown: `After an optional title, each line is one of these:
- **A component**, written as \`name: type, settings\`. Settings that you leave out get default values.
- **A call**, written as \`a -> b\`, with optional settings after a colon.
- **An SLO** that the design must meet.

You can also import an Excalidraw, draw.io or Mermaid drawing.

**Component types:** ${formatKindList()}

**Help topics:** ${topicList}`,
});

/** Collects the list items that mention the query, each labeled with its topic. */
function searchTopics(topics: readonly DesignHelpTopic[], query: string): DesignHelpTopic | undefined {
  const matches = topics.flatMap(({ title, markdown }) =>
    markdown
      .split('\n')
      .filter((line) => line.startsWith('- ') && line.toLowerCase().includes(query))
      .map((line) => `- *${title}*: ${line.slice(2)}`),
  );
  if (matches.length === 0) return undefined;
  const omitted = matches.length - MAX_SEARCH_RESULTS;
  return {
    title: 'Search results',
    markdown: `${matches.slice(0, MAX_SEARCH_RESULTS).join('\n')}${omitted > 0 ? `\n\nA more specific word will find the other ${omitted}.` : ''}`,
  };
}
