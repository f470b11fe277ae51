/** Generates the last section of `docs/contributing/load-simulator.md` from the settings that the parser reads. */
import { requireDefined } from '@quorum/util';
import type { DesignSettingValue } from '../model/design.ts';
import type { ComponentSetting, ComponentSettingDefinitions, PhraseRewrite } from '../model/kind.ts';
import { type ComponentKindId, componentKinds } from '../model/kinds/index.ts';
import { DESIGN_CALL_SETTINGS } from './call.ts';
import { formatComponentKind } from './kind-names.ts';
import { formatSettingPhrase } from './phrases.ts';
import { EXAMPLE_STATED_FAULTS } from './stated-faults.ts';
import { listTargetWordings } from './targets.ts';

const EXAMPLE = `Ticket sale
shoppers: client, 300/s, timeout 2 s
shop: service, 6 instances, concurrency 32, 8 ms
seats: cache, 95% hit rate
orders: database, 40 connections, 5 ms, 1 replica
emails: queue
mailer: service
shoppers -> shop -> seats
shop -> orders: on a miss, timeout 200 ms, 2 retries
shop -> emails -> mailer
p99 < 300 ms
availability 99.9%`;

export const buildTextFormatReference =
  (): string => `Settings that you leave out get default values. A line or setting that is not in the format is reported as an error, with a suggestion.

\`\`\`design
${EXAMPLE}
\`\`\`

### Syntax

- **Components** are written as \`name: type, settings\`. If you omit the type, it is inferred from the name, as with \`redis\` or \`orders-db\`.
- **Placement** is set with \`in zone a\`, \`in group data\` or \`in Region eu-west-1\`, or for several components with \`zone a: shop, orders\`. A component with no zone is spread over three zones in its Region, unless it says \`across 2 zones\`. A call between Regions adds a round trip that is estimated from their distance. A component with no Region runs in its callers' Region, or else in the first one named.
- **Times and rates** are averages. For other distributions of processing time, write \`exactly 8 ms\`, \`5 to 10 ms\` or \`lognormal:2:0.5\`. For arrivals, write \`exactly 300/s\` or \`burst:100:5:20\` (100 per second, with 20-second bursts at five times that rate).
- **Capacity** can be stated as a rate, such as \`2,000/s per instance\` or \`50k rps in total\`, and processing time as a median and a p99, such as \`median 20 ms, p99 300 ms\`.
- **Settings** are separated by commas. Case, hyphens and plural endings don't matter. A setting with a name and a value can also be written as \`key=value\`, such as \`instances=4\`. A remark in parentheses is kept and has no effect.
- **Faults** can be part of the design, as in ${formatPhrases(EXAMPLE_STATED_FAULTS)}. A fault starts at 20 s without \`at\`, and never ends without \`for\`. Faults happen in every run.
- **Gateways and load balancers** make the calls marked \`first\` on every request and then choose one of their other calls. Calls to an auth service, a rate limiter, or a cache or database beside services are assumed to be \`first\`.
- **Pushes** are arrows into a client. They deliver a message and start no new request. The same goes for an arrow from the backend back to the WebSocket gateway that users send through.
- **Comments** start with \`#\` or \`//\`, on a line of their own or after a statement. A \`;\` separates statements on one line.

### SLOs

${listTargetWordings()
  .map((wordings) => `- ${formatPhrases(wordings)}`)
  .join('\n')}

SLOs can share a line, separated by commas, and can follow a label such as \`SLO:\` or \`Availability:\`. \`<\` and \`<=\` mean the same, as do \`>\` and \`>=\`. An SLO is undetermined if it was not understood, or if a line or setting that could affect it was not understood or has no effect.

To apply an SLO to one request class, write \`p99 for reads < 50 ms\`. To apply it to one client or component, write \`p99 for shoppers < 300 ms\` or \`no data loss in emails\`.

### Calls

- **Calls** are written as \`a -> b -> c\`. A component makes its calls one after another, in the order written. \`-->\`, \`=>\`, \`>>\` and \`→\` mean the same as \`->\`, while \`~>\` and \`-.->\` are asynchronous. Settings after a colon apply to the last arrow.
- **On a component's line**, a timeout applies to the calls to it, and retries apply to the calls that it makes. A label such as \`insert\` or \`lookup\` tells a data store whether a request without a class is a write or a read.
- **Retries** on a call to a table, stream or bucket reuse the same key. Retries further upstream pick a new key, which understates the effect of a hot key.

A call accepts these settings:

${formatSettingList(DESIGN_CALL_SETTINGS, CALL_SETTING_EXAMPLES)}

### Components

Each setting is shown with its default value. Where that is 0 for a CPU setting, [the catalog's figure](#defaults) may apply instead.

${(Object.keys(componentKinds) as ComponentKindId[]).map(formatKindSection).join('\n\n')}
`;

/** These values replace defaults that would make poor examples, such as `0 retries`. */
const CALL_SETTING_EXAMPLES: Readonly<Record<string, DesignSettingValue>> = {
  share: 0.2,
  times: 3,
  retries: 2,
  timeout: 200,
};

const formatPhrases = (phrases: readonly string[]): string =>
  phrases.map((phrase) => `\`${phrase}\``).join(', ');

function formatKindSection(id: ComponentKindId): string {
  const { description, settings, aliases, rewrites = [] } = componentKinds[id];
  const items = [formatSettingList(settings, {}), ...rewrites.map(formatRewrite)];
  return `#### ${formatComponentKind(id)}\n\n${description} Aliases: ${aliases.join(', ')}.\n\n${items.join('\n')}`;
}

function formatRewrite({ examples, pattern, toPhrases, assumption }: PhraseRewrite): string {
  const [first, ...others] = examples;
  const phrases = toPhrases(requireDefined(pattern.exec(first) ?? undefined, `a match for ${first}`));
  const meaning = phrases.length > 0 ? `the same as \`${phrases.join(', ')}\`` : `a note that ${assumption}`;
  return `- \`${first}\`: ${meaning}${others.length > 0 ? `. Likewise ${formatPhrases(others)}` : ''}`;
}

function formatSettingList(
  settings: ComponentSettingDefinitions,
  values: Readonly<Record<string, DesignSettingValue>>,
): string {
  return Object.entries(settings)
    .map(([name, setting]: [string, ComponentSetting<unknown>]) => {
      const { param, alternativePhrases = [] } = setting;
      const value = values[name] ?? (param.parse(param.default, name) as DesignSettingValue);
      const choices =
        param.choices && param.type === 'choice'
          ? ` (${param.choices.map((c) => c.replaceAll('-', ' ')).join(', ')})`
          : '';
      const phrases = [setting.phrase, ...alternativePhrases].map((phrase) =>
        formatSettingPhrase({ ...setting, phrase }, value),
      );
      return `- ${formatPhrases(phrases)}: ${param.description}${choices}`;
    })
    .join('\n');
}
