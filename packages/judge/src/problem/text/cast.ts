/** Gives the clients of a scenario values that fit together. */
import { intersection, isEqual, pick, range, uniqBy } from 'es-toolkit';
import { copyFields } from '../fields.ts';
import type { Client, Fields } from '../specification.ts';
import { type ExampleSet, nameValue, type Operation, type ProblemModel } from './model.ts';
import type { ExtraRows } from './syntax.ts';

/** Someone who sends requests, with a value for every field. */
export interface Actor {
  readonly client: Client;
  readonly values: Fields;
}

export interface Send {
  readonly operation: Operation;
  readonly values: Fields;
  /** The values that the text states for this very request, which no reply replaces. */
  readonly stated?: Fields;
}

/** Requests that one client sends in turn, each once the one before has succeeded. */
export interface Visit {
  readonly client: Client;
  readonly sends: readonly Send[];
  readonly atSeconds?: number;
  /** It is one of many that are alike, so a counterexample leaves it out. */
  readonly isOmitted?: boolean;
}

/** A retry has the same result as its first attempt. */
export const identifySend = ({ operation: { name, fields, identifier = fields }, values }: Send): string =>
  JSON.stringify([name, identifier.map((field) => values[field])]);

export const agreeOn = (fields: readonly string[], a: Fields, b: Fields): boolean =>
  fields.every((field) =>
    typeof a[field] === 'object' ? isEqual(a[field], b[field]) : a[field] === b[field],
  );

export class Cast {
  readonly model: ProblemModel;
  readonly actors: Actor[];

  constructor(model: ProblemModel, actors: readonly Actor[] = []) {
    this.model = model;
    this.actors = [...actors];
  }

  /** A value that is part of an identifier must be new. Any other stays as it is, so that the clients conflict. */
  #chooseExample({ fields, rows }: ExampleSet, shared: readonly string[], like: Fields): Fields {
    const identifiers = this.model.list('operation').flatMap(({ identifier = [] }) => identifier);
    const fixed = intersection(fields, shared);
    if (intersection(fields, identifiers).every((field) => fixed.includes(field))) return pick(like, fields);
    const unused = rows.find(
      (row) => agreeOn(fixed, row, like) && !this.actors.some(({ values }) => agreeOn(fields, row, values)),
    );
    const [field = ''] = fields;
    if (unused || fields.length > 1 || !this.model.isNumeric(field)) return unused ?? pick(like, fields);
    return { [field]: Math.max(...this.actors.map(({ values }) => Number(values[field]))) + 1 };
  }

  /**
   * Adds an actor that has the `shared` values of another, and otherwise its own.
   *
   * @param options.like The other actor, which is the first by default. The first gets neutral values, such as `seat-1`.
   * @param options.tag The ending of its own values. Earlier actors have digits, which sort before letters.
   */
  add(
    client: Client,
    shared: readonly string[],
    options: { like?: Actor; tag?: string; fields?: Fields } = {},
  ): Actor {
    const { model } = this;
    const { like = this.actors[0], tag = client, fields } = options;
    const getValue = (field: string) =>
      shared.includes(field) ? (like?.values[field] ?? nameValue(field, 1)) : nameValue(field, tag);
    let values: Fields = Object.assign(
      Object.fromEntries(model.fieldNames.map((field) => [field, getValue(field)])),
      ...model.exampleSets.map((set) => (like ? this.#chooseExample(set, shared, like.values) : set.rows[0])),
      fields,
    );
    values = model.addKnownValues(values, this.actors);
    for (const { name, list } of model.fields.values())
      if (list && !Array.isArray(values[name])) values = { ...values, [name]: [values[list.of] ?? null] };
    const actor = { client, values };
    this.actors.push(actor);
    return actor;
  }

  /** A field that a later operation changes has the actor's value from then on, and an old one before. */
  createVisit({ client, values }: Actor, operations: readonly Operation[]): Visit {
    const { model } = this;
    const sends = operations.map((operation, index) => {
      const changed = operations.slice(index + 1).flatMap((one) => model.listChangedFields(one));
      const [subject = ''] = operation.identifier ?? operation.fields;
      const tag = String(values[subject]).replace(/.*-/, '');
      const old = changed.map((field) => [field, model.getOldValue(field, tag)]);
      return { operation, values: old.length > 0 ? { ...values, ...Object.fromEntries(old) } : values };
    });
    return { client, sends };
  }

  /** Lists the actors' values with every example of these fields, once for each combination of the fields. */
  listKeys(fields: readonly string[], actors: readonly Actor[] = this.actors): Fields[] {
    const examples = this.model.exampleSets.flatMap((set) =>
      intersection(set.fields, fields).length > 0 ? set.rows : [],
    );
    const all = [{}, ...examples].flatMap((example) =>
      actors.map(({ values }) => copyFields(values, example)),
    );
    return uniqBy(all, (values) => JSON.stringify(pick(values, fields))).map((values) =>
      copyFields(values, this.model.addKnownValues(pick(values, fields), this.actors)),
    );
  }

  /** The values sort between A's and B's, so that a list that is cut short at either end loses one of the two. */
  #createRows(fields: readonly string[], { count, fields: stated }: ExtraRows, group: number): Fields[] {
    return range(count).map((number) => ({
      ...Object.fromEntries(fields.map((field) => [field, nameValue(field, `A${group}${number}`)])),
      ...pick(stated, fields),
    }));
  }

  /** Returns the rows that exist from the start. A value that requests overwrite starts as one that they don't write. */
  createData(extraRows: readonly ExtraRows[] = []): Record<string, readonly Fields[]> {
    const { model } = this;
    return Object.fromEntries(
      model.list('data').map(({ name, fields, identifier, rows }) => {
        const written = fields.filter((field) => !identifier.includes(field) && model.isWritten(field));
        const createRow = (values: Fields, index: number) => ({
          ...pick(values, fields),
          ...Object.fromEntries(written.map((field) => [field, model.getOldValue(field, index + 1)])),
        });
        const extra = extraRows.flatMap((one, index) =>
          one.table === name ? this.#createRows(fields, one, index) : [],
        );
        const usual = (rows ?? this.listKeys(identifier).map(createRow)).filter(
          (row) => !extra.some((one) => agreeOn(identifier, row, one)),
        );
        return [name, [...usual, ...extra]];
      }),
    );
  }
}
