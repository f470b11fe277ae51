/** Keeps results of the Races test, which takes nearly all of a verdict's time, across edits that can't affect them. */

import { getSize } from './catalog/index.ts';
import type { Component, ComponentSize, FlowDesign } from './notation/syntax.ts';

/** Keys and results together. This holds the latest few designs of each member of a large class. */
const MAX_CHARACTERS = 4e6;

/** The parser makes up names such as `result_12` for the values on line 12. */
const NUMBERED_NAME = /\b([a-z]\w*?_)(\d+)\w*/g;

/**
 * For each size, the count from which all are the same to Races: 0 if it ignores that size, and 2 if it knows only none,
 * one and several. If the interpreter ever tells more apart, so must this. A new size doesn't compile until it is listed.
 */
const MAX_DISTINCT_COUNTS: Record<keyof ComponentSize, number> = {
  instances: 2,
  shards: 2,
  replicas: 2,
  partitions: 2,
  standby: 1,
  shield: 1,
  kinesis: 1,
  vcpus: 0,
  gigabytes: 0,
  nodes: 0,
};

/** Returns all that Races may know of a component's size. */
export const getTopology = (component: Component): number[] =>
  (Object.keys(MAX_DISTINCT_COUNTS) as (keyof ComponentSize)[]).map((name) => {
    // The judge gives several instances to a service that states no number.
    const count = name === 'instances' ? (component.size.instances ?? 2) : getSize(component, name);
    return Math.min(count, MAX_DISTINCT_COUNTS[name]);
  });

const isLine = (field: string, value: unknown): value is number =>
  (field === 'line' || field === 'runLine') && typeof value === 'number';

/** Separates what a design does, which is its `shape`, from where its parts are in the text. */
function describeDesign(design: FlowDesign, text: string) {
  const lineSet = new Set<number>();
  JSON.stringify(design, (field, value) => {
    if (isLine(field, value)) lineSet.add(value);
    return value;
  });
  const lines = [...lineSet].sort((a, b) => a - b);
  const components = design.components.map((one) => ({ ...one, size: getTopology(one) }));
  const writtenNames = new Set(text.toLowerCase().match(NUMBERED_NAME));
  const madeUpNames: string[] = [];
  const shape = JSON.stringify({ ...design, components }, (field, value) => {
    if (isLine(field, value)) return lines.indexOf(value);
    if (typeof value !== 'string') return value;
    return value.replace(NUMBERED_NAME, (name, stem: string, line: string) => {
      if (writtenNames.has(name.toLowerCase()) || !lineSet.has(Number(line))) return name;
      madeUpNames.push(name);
      return name.replace(stem + line, `${stem}#${lines.indexOf(Number(line))}`);
    });
  });
  return { shape, lines, madeUpNames };
}

interface Entry {
  readonly json: string;
  /** The lines of the design that was judged, in order. */
  readonly lines: readonly number[];
  readonly madeUpNames: readonly string[];
}

/**
 * Returns a copy of a result for a design that is on these lines. It is undefined if they have moved and a sentence
 * mentions one, because a sentence also quotes the design and the problem, whose numbers must not change.
 */
function restore<Result>(entry: Entry, lines: readonly number[]): Result | undefined {
  if (entry.lines.every((line, index) => line === lines[index])) return JSON.parse(entry.json);
  if (/\blines? \d/i.test(entry.json) || entry.madeUpNames.some((name) => entry.json.includes(name)))
    return undefined;
  const move = (line: number) => lines[entry.lines.indexOf(line)];
  return JSON.parse(entry.json, (field, value) => {
    if (field === 'citedLines') return value.map(move);
    return isLine(field, value) ? move(value) : value;
  });
}

/** The results for one design, by the name of a stage of the test. They must be JSON. */
export interface DesignResults<Result> {
  get(stage: string): Result | undefined;
  set(stage: string, result: Result): void;
}

/**
 * A cache for `JudgeOptions.reuse`, which any number of problems and users can share. It drops the least recently used
 * results beyond about 8 MB.
 */
export class RaceCache {
  readonly #entries = new Map<string, Entry>();
  #freeCharacters: number;

  constructor(maxCharacters = MAX_CHARACTERS) {
    this.#freeCharacters = maxCharacters;
  }

  /** Gives the judge access to the results for a normalized design, which was read from `text`. */
  open<Result>(problemKey: string, design: FlowDesign, text: string): DesignResults<Result> {
    const { shape, lines, madeUpNames } = describeDesign(design, text);
    const getKey = (stage: string) => `${stage}\n${shape}\n${problemKey}`;
    return {
      get: (stage) => {
        const key = getKey(stage);
        const entry = this.#entries.get(key);
        if (entry) this.#add(key, entry);
        return entry && restore<Result>(entry, lines);
      },
      set: (stage, result) => this.#add(getKey(stage), { json: JSON.stringify(result), lines, madeUpNames }),
    };
  }

  #add(key: string, entry: Entry): void {
    this.#delete(key);
    this.#entries.set(key, entry);
    this.#freeCharacters -= key.length + entry.json.length;
    for (const oldest of this.#entries.keys()) {
      if (this.#freeCharacters >= 0) break;
      this.#delete(oldest);
    }
  }

  #delete(key: string): void {
    const entry = this.#entries.get(key);
    if (entry) this.#freeCharacters += key.length + entry.json.length;
    this.#entries.delete(key);
  }
}
