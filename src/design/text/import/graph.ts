/** The working copy of a sketch, which the steps of the interpretation change until it is a design. */
import { type ComponentKindId, componentKinds } from '../../model/kinds/index.ts';
import type { DesignDiagnostic } from '../diagnostic.ts';
import { checkDiagramSize, type Sketch } from './sketch.ts';
import type { BoxRole } from './vocabulary.ts';

export interface GraphNode {
  name: string;
  kind: ComponentKindId;
  /** A `step` is a decision, an action or an outcome, an `ellipsis` stands for more boxes, and a `note` comments on them. */
  role?: BoxRole | 'step' | 'ellipsis' | 'note';
  /** What decided the kind. */
  basis: 'declaration' | 'name' | 'caption' | 'shape' | 'group' | 'arrows' | 'default';
  isApproximate?: boolean;
  /** The kind rests on one ambiguous word, such as `Edge` or `Metadata`, so the arrows may overrule it. */
  isTentative?: boolean;
  /** The box is a diamond or a question, so a request takes only one of its arrows. */
  readonly isDecision?: boolean;
  /** The titles of the groups around the box, starting with the innermost. */
  readonly groupTitles: readonly string[];
  /** The text in the box besides its name. */
  readonly captions: readonly string[];
  /** Phrases of the notation, such as `3 instances`. */
  readonly settings: string[];
  /** Phrases such as `in zone a` and `in group Data`. */
  placement: readonly string[];
  readonly line: number;
}

export interface GraphEdge {
  from: GraphNode;
  to: GraphNode;
  label: string;
  heads: 0 | 1 | 2;
  isAsync: boolean;
  /** Phrases of the notation, such as `on a miss`. */
  readonly settings: string[];
  readonly line: number;
}

export const isClient = ({ kind }: GraphNode): boolean => kind === 'client';
export const isBroker = ({ kind }: GraphNode): boolean => componentKinds[kind].stores === 'messages';
export const isDataStore = ({ kind }: GraphNode): boolean => componentKinds[kind].stores === 'data';
export const isStoreOrCache = (node: GraphNode): boolean => isDataStore(node) || node.kind === 'cache';
/** Checks whether a node runs application code. */
export const isCompute = ({ kind }: GraphNode): boolean =>
  ['service', 'lambda', 'processor', 'workflow', 'websocket'].includes(kind);
/** Checks whether a node passes requests on toward the services. */
export const isFrontDoor = ({ kind }: GraphNode): boolean =>
  ['dns', 'cdn', 'balancer', 'gateway', 'limiter'].includes(kind);

const QUERY_SERVICE =
  /\b(?:quer(?:y|ies)|api|graphql|search|serving|read|report\w*|analytics (?:service|engine)|suggest\w*|recommend\w*|lookup|redirect\w*|bi)\b/i;

/** Checks whether a node is named like a service that answers questions about stored data. */
export const isQueryService = (node: GraphNode): boolean =>
  node.kind === 'service' && node.role !== 'worker' && QUERY_SERVICE.test(node.name);

/** Returns all of the text in a node's box. */
export const getFullText = ({ name, captions }: GraphNode): string => [name, ...captions].join(' ');

/** Checks whether an arrow already says how many requests take it. */
export const hasCondition = ({ settings, label }: GraphEdge): boolean =>
  settings.some((phrase) => /%|miss/.test(phrase)) || /\d ?%/.test(label);

/** Makes a fraction (0 to 1) of the caller's requests take an arrow. */
export function setShare(edge: GraphEdge, share: number): void {
  const index = edge.settings.findIndex(isPercentage);
  if (index >= 0) edge.settings.splice(index, 1);
  // Rounded shares, such as three times 33%, can add up to a little less than everything.
  if (share < 0.95) edge.settings.push(`${Math.max(1, Math.round(share * 100))}%`);
}

/** Returns the fraction (0 to 1) that `setShare` gave an arrow, or 1. */
export const getShare = ({ settings }: GraphEdge): number =>
  Number.parseFloat(settings.find(isPercentage) ?? '100') / 100;

const isPercentage = (phrase: string): boolean => phrase.endsWith('%');

const MAX_LISTED_NAMES = 8;

/** Formats names as a list, such as "`a`, `b`, and `c`". */
export function formatNames(nodes: readonly Pick<GraphNode, 'name'>[]): string {
  const names = nodes.slice(0, MAX_LISTED_NAMES).map(({ name }) => `\`${name}\``);
  if (nodes.length > MAX_LISTED_NAMES) names.push(`${nodes.length - MAX_LISTED_NAMES} more`);
  return new Intl.ListFormat('en-US').format(names);
}

export const describeArrow = ({ from, to }: GraphEdge): string =>
  `The arrow from \`${from.name}\` to \`${to.name}\``;

export class ArchitectureGraph {
  readonly format: Sketch['format'];
  nodes: GraphNode[] = [];
  /** The edges in the order in which they were drawn, which is the order in which a node makes its calls. */
  edges: GraphEdge[] = [];
  readonly assumptions: DesignDiagnostic[] = [];
  /** The line of each arrow that was drawn to or from a group and stands for several arrows. */
  readonly groupArrowLines: number[] = [];

  constructor(format: Sketch['format']) {
    this.format = format;
  }

  /** Records a decision for the author of the diagram to check. */
  assume({ line }: { readonly line: number }, sentence: string): void {
    this.assumptions.push({ line, kind: 'assumed', message: sentence });
  }

  listIncoming(node: GraphNode): GraphEdge[] {
    return this.edges.filter(({ to }) => to === node);
  }

  listOutgoing(node: GraphNode): GraphEdge[] {
    return this.edges.filter(({ from }) => from === node);
  }

  listCallers(node: GraphNode): GraphNode[] {
    return [...new Set(this.listIncoming(node).map(({ from }) => from))];
  }

  listCallees(node: GraphNode): GraphNode[] {
    return [...new Set(this.listOutgoing(node).map(({ to }) => to))];
  }

  findEdge(from: GraphNode, to: GraphNode): GraphEdge | undefined {
    return this.edges.find((edge) => edge.from === from && edge.to === to);
  }

  /** Returns the starting nodes and every node that they reach over the edges that pass `canFollow`. */
  findReachable(
    starts: readonly GraphNode[],
    canFollow: (edge: GraphEdge) => boolean = () => true,
  ): Set<GraphNode> {
    const reached = new Set(starts);
    const outgoing = Map.groupBy(this.edges, ({ from }) => from);
    for (const node of reached)
      for (const edge of outgoing.get(node) ?? []) if (canFollow(edge)) reached.add(edge.to);
    return reached;
  }

  /** Adds a component that the diagram implies but does not show. */
  addNode(name: string, kind: ComponentKindId, line: number): GraphNode {
    const node: GraphNode = {
      name: this.makeNameUnique(name),
      kind,
      basis: 'declaration',
      captions: [],
      groupTitles: [],
      settings: [],
      placement: [],
      line,
    };
    this.nodes.push(node);
    return node;
  }

  addEdge(from: GraphNode, to: GraphNode): void {
    if (!this.findEdge(from, to))
      this.edges.push({ from, to, label: '', heads: 1, isAsync: false, settings: [], line: to.line });
  }

  makeNameUnique(name: string, owner?: GraphNode): string {
    const isTaken = (candidate: string) =>
      this.nodes.some((node) => node !== owner && node.name.toLowerCase() === candidate.toLowerCase());
    let unique = name;
    for (let number = 2; isTaken(unique); number++) unique = `${name} ${number}`;
    return unique;
  }

  removeEdge(edge: GraphEdge): void {
    this.edges = this.edges.filter((other) => other !== edge);
  }

  removeNode(node: GraphNode): void {
    this.nodes = this.nodes.filter((other) => other !== node);
    this.edges = this.edges.filter(({ from, to }) => from !== node && to !== node);
  }

  /** Makes sure that a call is made before another one. */
  moveEdgeBefore(edge: GraphEdge, other: GraphEdge): void {
    if (this.edges.indexOf(edge) < this.edges.indexOf(other)) return;
    this.removeEdge(edge);
    this.edges.splice(this.edges.indexOf(other), 0, edge);
  }

  reverseEdge(edge: GraphEdge): void {
    [edge.from, edge.to] = [edge.to, edge.from];
  }

  /** Removes a node and connects each of its callers to each of its callees. */
  bypassNode(node: GraphNode): void {
    const outgoing = this.listOutgoing(node);
    checkDiagramSize(
      'arrows',
      this.edges.length + this.listIncoming(node).length * (outgoing.length - 1),
      node.line,
    );
    this.edges = this.edges.flatMap((edge) =>
      edge.to === node
        ? outgoing
            .filter(({ to }) => to !== edge.from && !this.findEdge(edge.from, to))
            .map((next) => ({
              ...next,
              from: edge.from,
              label: next.label || edge.label,
              isAsync: edge.isAsync || next.isAsync,
              settings: [...(next.settings.length > 0 ? next : edge).settings],
            }))
        : [edge],
    );
    this.removeNode(node);
  }

  /** Moves the edges of `others` to `survivor` and removes them, along with the edges among all of them. */
  mergeNodes(survivor: GraphNode, others: readonly GraphNode[]): void {
    for (const edge of this.edges) {
      if (others.includes(edge.from)) edge.from = survivor;
      if (others.includes(edge.to)) edge.to = survivor;
    }
    // The shares of alternatives add up when their targets become one component.
    for (const edges of Map.groupBy(this.listIncoming(survivor), ({ from }) => from).values()) {
      const total = edges.reduce((sum, edge) => sum + getShare(edge), 0);
      if (edges.length > 1) for (const edge of edges) setShare(edge, total);
    }
    this.edges = this.edges.filter(
      ({ from, to, label }, index, all) =>
        (from !== survivor || to !== survivor) &&
        all.findIndex((other) => other.from === from && other.to === to && other.label === label) === index,
    );
    this.nodes = this.nodes.filter((node) => !others.includes(node));
  }
}
