/** What a mutant is, and the change to a syntax tree from which it is written. */

export interface Mutant {
  readonly kind:
    | 'statement'
    | 'condition'
    | 'key'
    | 'sort order'
    | 'clause'
    | 'reply'
    | 'constant reply'
    | 'rewrite';
  /** The line of the original that is changed, starting at 1. */
  readonly line: number;
  /** What is done to that line, as an imperative in lowercase, such as "drop `for update`". */
  readonly change: string;
  /** The whole changed design. It has no mistakes, comments or original layout. */
  readonly text: string;
  /** Returns the line of the original for each line of `text` that has a declaration or a statement. */
  readonly mapLines: () => ReadonlyMap<number, number>;
}

/** A changed copy of one node of the syntax tree. A condition has no line, so it gets that of the node that has it. */
export interface Mutation<Node> extends Pick<Mutant, 'kind' | 'change'> {
  readonly line?: number;
  readonly node: Node;
}
