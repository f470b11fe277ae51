/** Fits tool schemas to language models: simplifies what they are shown, and reads what they send as it was meant. */
import { mapValues } from 'es-toolkit/object';
import { isPlainObject } from 'es-toolkit/predicate';
import * as z from 'zod';

type JsonSchema = z.core.JSONSchema.JSONSchema;

const toJsonSchema = (schema: z.ZodType): JsonSchema => z.toJSONSchema(schema, { io: 'input' });

/** Null already stands for an absent argument, so a nullable one is treated as its other type. */
function omitNull({ anyOf, ...schema }: JsonSchema): JsonSchema {
  const types = anyOf?.filter(({ type }) => type !== 'null');
  return types?.length === 1 ? { ...types[0], ...schema } : schema;
}

/**
 * Returns a JSON Schema with only the keywords that OpenAI, Anthropic and Google all support. The zod schema still
 * enforces the rest.
 */
export const toPortableSchema = (schema: z.ZodObject): object => simplify(toJsonSchema(schema));

function simplify(schema: JsonSchema): JsonSchema {
  const { type, description, properties, required, items } = schema;
  // Strict tool use can't fill in an object whose keys aren't listed, so it travels as JSON text.
  if (type === 'object' && !properties) return { type: 'string', description };
  return {
    type,
    ...(description && { description }),
    ...(schema.enum && { enum: schema.enum }),
    ...(items && { items: simplify(items as JsonSchema) }),
    ...(properties && {
      properties: mapValues(properties, (property) => simplify(omitNull(property as JsonSchema))),
      required: required ?? [],
      additionalProperties: false,
    }),
  };
}

/**
 * Wraps a schema so that a null or empty optional argument is absent, a quoted value is unquoted, and a single item is a
 * list. A value with no clear meaning is left for the schema to reject.
 */
export const acceptLooseArguments = (schema: z.ZodObject): z.ZodType =>
  z.preprocess((args) => coerce(args, toJsonSchema(schema)), schema);

/** In a person's words and in a history's initial value, quotation marks and the word "null" mean what they say. */
const VERBATIM_ARGUMENTS = new Set(['text', 'quote', 'initial']);

function coerce(value: unknown, schema: JsonSchema): unknown {
  if (schema.type === 'string') return coerceString(value, schema);
  if (schema.type === undefined) return typeof value === 'number' ? String(value) : value;
  if (schema.type === 'boolean') return parseJson(typeof value === 'string' ? value.toLowerCase() : value);
  const parsed = parseJson(value);
  if (schema.type === 'array')
    return (Array.isArray(parsed) ? parsed : [value])
      .filter((item) => !isBlank(item))
      .map((item) => coerce(item, (schema.items ?? {}) as JsonSchema));
  return schema.type === 'object' && isPlainObject(parsed) ? coerceObject(parsed, schema) : parsed;
}

function coerceString(value: unknown, schema: JsonSchema): unknown {
  if (typeof value === 'number' || typeof value === 'boolean') return String(value);
  if (typeof value !== 'string') return value ?? '';
  const parsed = parseJson(value);
  // A name or a whole file in quotation marks was encoded twice, but a sentence may be a real quotation.
  const text = typeof parsed === 'string' && /^\S*$|^\/|\n/.test(parsed) ? parsed : value;
  return schema.enum?.find((choice) => choice === text.trim().toLowerCase()) ?? text;
}

function coerceObject(object: object, { properties, required = [] }: JsonSchema): object {
  return Object.fromEntries(
    Object.entries(object).flatMap(([name, value]) => {
      // In a form, an empty value clears a prefilled field.
      if (!properties) return value === null ? [] : [[name, coerce(value, {})]];
      if (VERBATIM_ARGUMENTS.has(name) && typeof value === 'string' && value !== '') return [[name, value]];
      const schema = omitNull((properties[name] ?? {}) as JsonSchema);
      const coerced = coerce(value, schema);
      return !required.includes(name) && isPlaceholder(coerced, schema) ? [] : [[name, coerced]];
    }),
  );
}

/** A model that must send every argument fills in an unused file as `{"name":"","content":"","encoding":"utf8"}`. */
function isPlaceholder(value: unknown, { required }: JsonSchema): boolean {
  if (Array.isArray(value)) return value.length === 0;
  if (!isPlainObject(value)) return isBlank(value);
  return Object.keys(value).length === 0 || (required?.every((name) => isBlank(value[name])) ?? false);
}

const isBlank = (value: unknown): boolean =>
  value === null || (typeof value === 'string' && ['', 'null'].includes(value.trim()));

/** Returns the value itself unless it is JSON text. */
function parseJson(value: unknown): unknown {
  try {
    return typeof value === 'string' ? JSON.parse(value) : value;
  } catch {
    return value;
  }
}
