import { chooseRunsToCompare, createRunConfig, simulate } from '@quorum/sim';
import { describe, expect, it } from 'vitest';
import { loadScenarios } from '../../../src/infra/content-loader.ts';

const scenarios = await loadScenarios();

describe('former names', () => {
  const raft = {
    ...scenarios.get('raft'),
    aliases: {
      presets: { vote: 'election' },
      mutants: { amnesia: 'forgets-vote' },
      params: { size: 'nodes' },
    },
  };
  const current = createRunConfig(raft, 'election', { settings: { nodes: '3', variant: 'forgets-vote' } });

  it('are accepted in a command', () => {
    expect(createRunConfig(raft, 'vote', { settings: { size: '3', twin: 'amnesia' } })).toEqual(current);
    const base = createRunConfig(raft, 'leader-crash');
    expect(chooseRunsToCompare(raft, base, 'vote').against.preset).toBe('election');
    expect(chooseRunsToCompare(raft, base, 'amnesia').against.mutant).toBe('forgets-vote');
  });

  it('are accepted in a run that was saved before the rename', () => {
    const run = simulate(raft, { ...current, preset: 'vote', settings: { size: '3' }, mutant: 'amnesia' });
    expect(run.runConfig).toEqual(current);
    expect(run.events).toEqual(simulate(raft, current).events);
  });

  it('include the values of a parameter', () => {
    const gossip = scenarios.get('gossip');
    const renamed = createRunConfig(gossip, 'spread', { settings: { mode: 'rumor' } });
    expect(createRunConfig(gossip, 'spread', { settings: { mode: 'rumour' } })).toEqual(renamed);
    const saved = simulate(gossip, { ...renamed, settings: { mode: 'rumour' } });
    expect(saved.runConfig).toEqual(renamed);
    expect(saved.events).toEqual(simulate(gossip, renamed).events);
  });

  it.each(scenarios.ids)('of %s lead to a current name and hide none', (id) => {
    const scenario = scenarios.get(id);
    for (const kind of ['presets', 'mutants', 'params'] as const)
      for (const [former, name] of Object.entries(scenario.aliases?.[kind] ?? {})) {
        expect(Object.keys(scenario[kind])).toContain(name);
        expect(Object.keys(scenario[kind])).not.toContain(former);
      }
    for (const [param, values] of Object.entries(scenario.aliases?.values ?? {}))
      for (const [former, value] of Object.entries(values)) {
        expect(scenario.params[param]?.choices).toContain(value);
        expect(scenario.params[param]?.choices).not.toContain(former);
      }
  });
});
