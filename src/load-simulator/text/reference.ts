import type { DesignSettingValue } from '../model/design.ts';
import type { ComponentSetting, ComponentSettingDefinitions } from '../model/kind.ts';
import { type ComponentKindId, componentKinds } from '../model/kinds/index.ts';
import { DESIGN_CALL_SETTINGS } from './call.ts';
import { formatComponentKind } from './kind-names.ts';
import { formatSettingPhrase, listExampleSettingPhrases } from './phrases.ts';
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

- **Components** are written as \`name: type, settings\`. Every component needs such a line.
- **Placement** is set with \`in zone a\`, \`in group data\` or \`in Region eu-west-1\`, or for several components with \`zone a: shop, orders\`. A component with no zone is spread over three zones in its Region, unless it says \`across 2 zones\`. A call between Regions adds a round trip that is estimated from their distance. A component with no Region runs in its callers' Region, or else in the first one named.
- **Times and rates** are averages. For other distributions of processing time, write \`exactly 8 ms\`, \`5 to 10 ms\` or \`lognormal:2:0.5\`. For arrivals, write \`exactly 300/s\` or \`burst:100:5:20\` (100 per second, with 20-second bursts at five times that rate).
- **Capacity** can be stated as a rate, such as \`2,000/s per instance\` or \`50k rps in total\`, and processing time as a median and a p99, such as \`median 20 ms, p99 300 ms\`.
- **Settings** are separated by commas. Case, hyphens and plural endings don't matter. A setting with a name and a value can also be written as \`key=value\`, such as \`instances=4\`. \`hot key 20%\` and \`hot row 20%\` mean \`keys hot:0.2\`.
- **Faults** can be part of the design, as in ${formatPhrases(EXAMPLE_STATED_FAULTS)}. A fault starts at 20 s without \`at\`, and never ends without \`for\`. Faults happen in every run.
- **Gateways and load balancers** make the calls marked \`first\` on every request and then choose one of their other calls.
- **Pushes** are arrows into a client. They deliver a message and start no new request. The same goes for an arrow from the backend back to the WebSocket gateway that users send through.
- **Comments** start with \`#\` or \`//\`, on a line of their own or after a statement. A \`;\` separates statements on one line.

### SLOs

${listTargetWordings()
  .map((wordings) => `- ${formatPhrases(wordings)}`)
  .join('\n')}

SLOs can share a line, separated by commas, and can follow a label such as \`SLO:\` or \`Availability:\`. \`<\` and \`<=\` mean the same, as do \`>\` and \`>=\`. An SLO is undetermined if it was not understood, or if a line or setting that could affect it was not understood or has no effect.

To apply an SLO to one request class, write \`p99 for reads < 50 ms\`. To apply it to one client or component, write \`p99 for shoppers < 300 ms\` or \`message age in emails < 1 min\`.

### Calls

- **Calls** are written as \`a -> b -> c\`. A component makes its calls one after another, in the order written. \`-->\`, \`=>\`, \`>>\` and \`→\` mean the same as \`->\`, while \`~>\` and \`-.->\` are asynchronous. Settings after a colon apply to the last arrow.
- **Retries** on a call to a table, stream or bucket reuse the same key. Retries further upstream pick a new key, which understates the effect of a hot key.

A call accepts these settings:

${formatSettingList(DESIGN_CALL_SETTINGS, CALL_SETTING_EXAMPLES)}

### Components

Each type's file in [\`model/kinds\`](../../src/load-simulator/model/kinds) explains its settings, and lists their choices and the type's aliases. The values here are the defaults, except that flags and a client's
mix, priorities and changes in traffic apply only if you write them. A value of 0 usually turns a setting off, but for CPUs [the catalog's figure](#defaults) may apply instead.

| Type | What it does | Settings |
|---|---|---|
${(Object.keys(componentKinds) as ComponentKindId[]).map(formatKindRow).join('\n')}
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

function formatKindRow(id: ComponentKindId): string {
  const { description, settings } = componentKinds[id];
  return `| \`${formatComponentKind(id)}\` | ${description} | ${formatPhrases(listExampleSettingPhrases(settings))} |`;
}

function formatSettingList(
  settings: ComponentSettingDefinitions,
  values: Readonly<Record<string, DesignSettingValue>>,
): string {
  return Object.entries(settings)
    .map(([name, setting]: [string, ComponentSetting<unknown>]) => {
      const { param, alternativePhrases = [] } = setting;
      const value = values[name] ?? (param.parse(param.default, name) as DesignSettingValue);
      const phrases = [setting.phrase, ...alternativePhrases].map((phrase) =>
        formatSettingPhrase({ ...setting, phrase }, value),
      );
      return `- ${formatPhrases(phrases)}: ${param.description}`;
    })
    .join('\n');
}
