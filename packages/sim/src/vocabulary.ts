/** Puts a run into its subject's words. The trace, the event log and JSON keep their IDs, because patterns match them. */

import { upperFirst } from 'es-toolkit';
import type { NodeVocabulary, SimulationRun } from './scenario.ts';

/** What is known of a run's nodes before it starts. */
export type Cast = Pick<SimulationRun, 'scenario' | 'runConfig' | 'actors' | 'params'>;

/** Returns the entry for a node's ID, or else for its role. */
export function findNodeVocabulary({ scenario, actors }: Cast, node: string): NodeVocabulary | undefined {
  const { nodes = {} } = scenario.vocabulary ?? {};
  const actor = actors.find(({ id }) => id === node);
  return actor && (nodes[actor.id] ?? nodes[actor.role]);
}

/** Returns the name of every node, by ID. */
export function getNodeNames(run: Cast): Map<string, string> {
  const presetNames = run.scenario.vocabulary?.namesByPreset?.[run.runConfig.preset];
  return new Map(
    run.actors.map(({ id }) => {
      const number = /\d+/.exec(id)?.[0] ?? '';
      const letter = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ'[Number(number) - 1] ?? number;
      const { name = number ? id : upperFirst(id) } = findNodeVocabulary(run, id) ?? {};
      const template = presetNames?.[id] ?? (typeof name === 'string' ? name : name(run.params));
      return [id, template.replace('{number}', number).replace('{letter}', letter).trim()];
    }),
  );
}

const normalizeName = (name: string) => name.toLowerCase().replace(/[\s_'’-]/g, '');

/** Returns the ID that a typed ID, name or lane stands for, ignoring case and spaces. Other text is returned as it is. */
export function resolveNodeName(run: Cast, text: string): string {
  const names = getNodeNames(run);
  if (names.has(text)) return text;
  // Another preset's story may give the same name to a different node.
  const story = run.scenario.stories?.[run.runConfig.preset];
  const pictures = story ? [story, story.contrast, ...(story.otherContrasts ?? [])] : [];
  const match = [
    ...[...names].map(([node, name]) => ({ node, name })),
    ...run.actors.map(({ id }) => ({ node: id, name: findNodeVocabulary(run, id)?.lane })),
    ...pictures.flatMap(({ picture }) => picture?.lanes ?? []),
  ].find(({ node = '', name }) => name && names.has(node) && normalizeName(name) === normalizeName(text));
  return match?.node ?? text;
}

/** An ID that is also a word, such as `stock`, means its node only after one of these. */
const BEFORE_NODE =
  /(?:^|\{|[,;] |ways: |\b(?:from|to|and|because|after|separates|Crash|Restart|Reboot|Pause|Resume|Isolate) )$/;

/** The event log writes the sides of a partition as sets. */
const PARTITION_TERMS = [
  [
    /the network partitions into (?:\{([\w-]+)\} and \{[^}]+,[^}]+\}|\{[^}]+,[^}]+\} and \{([\w-]+)\})/gi,
    '$1$2 is cut off from the others',
  ],
  [/(the network) partitions into \{([^}]+)\} and \{([^}]+)\}/gi, '$1 separates $2 from $3'],
] as const;

/** Rewords a partition with three or more sides, which a fixed replacement can't count. */
const rewordMultiwayPartition = (text: string): string =>
  text.replace(/partitions into \{((?:[^}]+\}, \{)+[^}]+\}, and \{[^}]+)\}/g, (_, list: string) => {
    const sides = list.split(/\}, (?:and )?\{/);
    return `splits ${sides.length} ways: ${sides.join('; ')}`;
  });

/** Rewording needs only a run's vocabulary, so a page can do it without the scenario's code. */
type Subject = { readonly scenario: Pick<SimulationRun['scenario'], 'vocabulary'> };

/** Replaces a scenario's shorthand, and the IDs in `names`, in computed text. */
export function rewordText({ scenario }: Subject, names: ReadonlyMap<string, string>, text: string): string {
  const { terms = [] } = scenario.vocabulary ?? {};
  return [...PARTITION_TERMS, ...terms]
    .reduce(
      (result, [pattern, replacement]) => result.replace(pattern, replacement),
      rewordMultiwayPartition(text),
    )
    .replace(/\w+(?:-\w+)*/g, (word, offset: number, whole: string) => {
      const name = names.get(word);
      if (name === undefined || name === upperFirst(word)) return word;
      return /\d/.test(word) || BEFORE_NODE.test(whole.slice(0, offset)) ? name : word;
    });
}

/** A sentence that still starts with an ID, such as `n1`, keeps its lowercase letter. */
export const rewordSentence = (run: Subject, names: ReadonlyMap<string, string>, text: string): string =>
  rewordText(run, names, text).replace(/^[a-z](?=[a-z]* )/, (letter) => letter.toUpperCase());

export function rewordHeadline(
  run: SimulationRun,
  names: ReadonlyMap<string, string>,
  headline: string,
): string {
  const qualifier = run.scenario.vocabulary?.qualifyHeadline?.(run);
  return rewordSentence(run, names, qualifier ? `${headline} (${qualifier})` : headline);
}
