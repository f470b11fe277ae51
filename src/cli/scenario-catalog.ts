/** The output of `quorum simulate --list` and `--describe`. */
import type { Scenario, ScenarioRegistry } from '@quorum/sim';

const toNamedList = <T, R>(record: Readonly<Record<string, T>>, project: (value: T) => R) =>
  Object.entries(record).map(([name, value]) => ({ name, ...project(value) }));

/** Lists every scenario with its presets, as JSON if `format` is `json` and otherwise as text. */
export function formatScenarioCatalog(simulations: ScenarioRegistry, format: string): string {
  const scenarios = simulations.ids.map((id) => {
    const { title, summary, presets } = simulations.get(id);
    return {
      id,
      title,
      summary,
      presets: toNamedList(presets, (p) => ({ title: p.title, description: p.description })),
    };
  });
  if (format === 'json') return JSON.stringify(scenarios, null, 1);
  return scenarios
    .flatMap((s) => [`${s.id}: ${s.summary}`, ...s.presets.map((p) => `  ${p.name.padEnd(24)} ${p.title}`)])
    .join('\n');
}

/** Lists a scenario's parameters, properties, metrics and mutants, as JSON if `format` is `json` and otherwise as text. */
export function describeScenario(scenario: Scenario, format: string): string {
  const { id, title, summary, sources } = scenario;
  const params = toNamedList(scenario.params, (p) => ({
    type: p.type,
    unit: p.unit,
    default: p.default,
    ...(p.min !== undefined && { min: p.min }),
    ...(p.max !== undefined && { max: p.max }),
    ...(p.choices && { choices: p.choices }),
    description: p.description,
  }));
  const properties = toNamedList(scenario.properties, ({ kind, description }) => ({
    kind,
    description,
  }));
  const metrics = toNamedList(scenario.metrics, ({ unit, description }) => ({ unit, description }));
  const mutants = toNamedList(scenario.mutants, ({ description, breaks }) => ({ description, breaks }));
  const presets = Object.keys(scenario.presets);
  if (format === 'json')
    return JSON.stringify(
      { id, title, summary, sources, presets, params, properties, metrics, mutants },
      null,
      1,
    );
  return [
    `${id}: ${summary}`,
    ...sources.map((s) => `  ${s}`),
    'Parameters',
    ...params.map(
      (p) =>
        `  ${p.name} = ${p.default}${p.unit ? ` ${p.unit}` : ''}${p.choices ? ` (${p.choices.join(', ')})` : p.min !== undefined ? ` (${p.min} to ${p.max})` : ` (${p.type})`}: ${p.description}`,
    ),
    'Checks',
    ...properties.map((p) => `  ${p.kind} ${p.name}: ${p.description}`),
    'Metrics',
    ...metrics.map((m) => `  ${m.name}${m.unit ? ` (${m.unit})` : ''}: ${m.description}`),
    'Buggy variants',
    ...mutants.map((t) => `  ${t.name}: ${t.description} (fails "${t.breaks}")`),
  ].join('\n');
}
