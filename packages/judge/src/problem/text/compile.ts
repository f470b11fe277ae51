/** Turns a valid problem into the specification that the five tests read. */
import { formatRoundedCount, getOrThrow, joinWithAnd } from '@quorum/util';
import { mapValues, omit, once, pick } from 'es-toolkit';
import { formatSpokenDuration } from '../../units/spoken-duration.ts';
import {
  type CallSpecification,
  type Fields,
  getGrowthDays,
  getPromiseDays,
  type OperationSpecification,
  type Script,
  type Specification,
  type Traffic,
} from '../specification.ts';
import { Cast } from './cast.ts';
import { isTrueOfCall } from './conditions.ts';
import type { Operation, ProblemModel } from './model.ts';
import { DEFAULT_DISTINCT_VALUES } from './parse.ts';
import { listGivers, sendBack } from './replies.ts';
import { listRequirements, listScenarios } from './scenarios.ts';
import {
  type Declaration,
  type Expression,
  isComparison,
  isCount,
  listOperands,
  type RequestText,
} from './syntax.ts';

const SOURCE_KEYS = ['kind', 'at', 'references'] as const;

const joinSentences = (sentences: readonly (string | false | 0 | undefined)[]) =>
  sentences.filter(Boolean).join(' ');
const quoteFields = (fields: readonly string[]) => joinWithAnd(fields.map((field) => `\`:${field}\``));

/** @param keptDays For how long the problem keeps its records. */
function compileField(model: ProblemModel, name: string, keptDays: number): Specification['fields'][string] {
  const field = model.fields.get(name);
  // A value that identifies a request is never used again, so new ones keep coming.
  const period = model.isIdentifying([name]) && { days: keptDays };
  if (!field) return { ...period, distinct: DEFAULT_DISTINCT_VALUES, value: model.getUsualValue(name) };
  const { description, owners, sameValuesAs, list, periodSeconds } = field;
  const generated = joinSentences([
    owners.length > 0 && `Each belongs to one ${quoteFields(owners)}.`,
    sameValuesAs && `It has the same values as \`:${sameValuesAs}\`.`,
    periodSeconds && `It goes up by 1 after ${formatSpokenDuration(periodSeconds)} on the clock.`,
    list && `A list of ${list.length} values of \`:${list.of}\`.`,
  ]);
  return {
    ...period,
    ...pick(field, ['distinct', 'days', 'periodSeconds', 'bytes', 'has', 'shares', 'list']),
    description: description ?? (generated || undefined),
    value: model.getUsualValue(name),
  };
}

function compileOperation(operation: Operation): OperationSpecification {
  const { description, result, returns = [], pageSize, identifier, predecessor, retrySeconds } = operation;
  const { hasNumber, gives, awaitedCall } = operation;
  const page = pageSize ? `up to ${pageSize} values of ` : '';
  const retryWindow = retrySeconds ? `, and can come up to ${formatSpokenDuration(retrySeconds)} later` : '';
  const sentences = joinSentences([
    description,
    result &&
      !/\breturns\b/i.test(description) &&
      `Returns ${result === 'field' ? page + quoteFields(returns) + (hasNumber ? ', each with a number' : '') : `a ${result}`}.`,
    gives &&
      !description &&
      `Later requests send ${result === 'field' ? 'the highest number' : 'it'} back as \`:${gives.field}\`.`,
    predecessor &&
      !description.includes(`normally after \`${predecessor}\``) &&
      `It comes after a successful \`${predecessor}\`.`,
    awaitedCall && `It answers a call of \`${awaitedCall}\`.`,
    identifier && `A retry has the same ${quoteFields(identifier)}${retryWindow}.`,
  ]);
  return {
    ...pick(operation, ['fields', 'refusals', 'returns', 'pageSize', 'p99Ms']),
    ...(gives && result === 'value' && { generates: gives }),
    description: sentences || 'A client sends it.',
  };
}

function compileCall(model: ProblemModel, call: Declaration<'call'>): CallSpecification {
  const { name, description, canBeRefused, refusedIf, ignoredIf, ...rest } = omit(call, SOURCE_KEYS);
  const answer: CallSpecification['answer'] = (history, values) => {
    const isTrue = (condition?: Expression) =>
      condition && isTrueOfCall(model, condition, { table: name, values }, history);
    return isTrue(refusedIf) ? 'refused' : isTrue(ignoredIf) ? 'ignored' : 'accepted';
  };
  return {
    ...rest,
    description:
      description ||
      joinSentences([
        (canBeRefused ?? refusedIf) ? 'It can be refused.' : 'It is never refused.',
        ignoredIf && 'Depending on the earlier calls, it may do nothing.',
      ]),
    ...((refusedIf ?? ignoredIf) && { answer }),
    ...(model.isTimed(name) && { isTimed: true }),
  };
}

function compileLoad(model: ProblemModel, load: Declaration<'load'>): Traffic {
  const { requests, given, ...figures } = omit(load, SOURCE_KEYS);
  const first = model.operations.get((given[0] ?? requests[0])?.operation ?? '');
  const prerequisites = (first ? model.listJourney(first) : []).slice(0, -1);
  const earlier = [...prerequisites.map(({ name }) => ({ operation: name, fields: {} })), ...given];
  const sent: { operation: Operation; client: 'A'; values: Fields; as: string }[] = [];
  const createScript = (list: readonly RequestText[], prefix: string): Script => [
    'A',
    ...list.map(({ operation: name, fields }, index) => {
      const operation = getOrThrow(model.operations, name);
      const send = { operation, client: 'A', values: {}, stated: fields, as: `${prefix} ${index}` } as const;
      const givers = listGivers(model, send, sent);
      sent.push(send);
      return {
        operation: name,
        as: send.as,
        fields: sendBack(fields, givers),
        ...model.getAwaitedCall(operation, {}),
      };
    }),
  ];
  const usual = model
    .list('field')
    .flatMap(({ name, value }) => (value === undefined ? [] : [[name, value]]));
  const cast = new Cast(model);
  for (const client of ['A', 'B', 'C'] as const)
    cast.add(client, [], { fields: { ...Object.fromEntries(usual), ...load.fields } });
  return {
    ...figures,
    data: cast.createData(),
    before: earlier.map((request, index) => createScript([request], `earlier ${index}`)),
    clients: [createScript(requests, 'request')],
  };
}

/** Lists a value and the parts that it is computed from, but not the conditions that select its rows. */
const listParts = (value: Expression): Expression[] => [
  value,
  ...(value.kind === 'select' ? [value.output] : listOperands(value)).flatMap(listParts),
];

function listLimits({ nodes, fieldNames }: ProblemModel): Specification['limits'] {
  return nodes.flatMap((node) => {
    if (!('kind' in node)) return node.limit ? { value: node.limit } : [];
    const parts = isComparison(node) ? listParts(node) : [];
    const fields = parts.flatMap((part) =>
      part.kind === 'column' && fieldNames.includes(part.name) ? { field: part.name } : [],
    );
    const quantities = fields.length === 0 || parts.some(isCount) ? [...fields, {}] : fields;
    return parts
      .flatMap((part) => (part.kind === 'literal' && typeof part.value === 'number' ? part.value : []))
      .flatMap((value) => quantities.map((quantity) => ({ ...quantity, value })));
  });
}

/** Without notes, nothing else would tell a designer how much data there is. */
function describeSizes(fields: Specification['fields']): string {
  const sizes = Object.entries(fields).map(
    ([name, { distinct, bytes }]) =>
      `${formatRoundedCount(distinct)} of \`:${name}\`${bytes ? ` (${formatRoundedCount(bytes)} bytes each)` : ''}`,
  );
  return `The data has this many values: ${joinWithAnd(sizes) || 'none'}.`;
}

export function compileProblem(model: ProblemModel): Specification {
  const settings = model.list('setting').map(({ values }) => values);
  const retentionDays = Object.assign({}, ...settings.map((one) => one.retentionDays));
  const keptDays = getGrowthDays({ retentionDays }, false);
  const fields = Object.fromEntries(
    model.fieldNames.map((name) => [name, compileField(model, name, keptDays)]),
  );
  const notes = settings.flatMap(({ simplifications = [] }) => simplifications);
  const deepDives = settings.flatMap(({ deepDives = [] }) => deepDives);
  const traffic = model.list('load').map((load) => compileLoad(model, load));
  const hasRules = model.rules.length > 0;
  const stated: Partial<Specification> = Object.assign({}, ...settings);
  const getScenarios = once(() => listScenarios(model, getPromiseDays(specification)));
  const specification: Specification = {
    peakToAverage: 1,
    monthlyBudget: Infinity,
    notJudged: [...(hasRules ? [] : ['correctness']), ...(traffic.length > 0 ? [] : ['capacity', 'cost'])],
    ...stated,
    simplifications: notes.length > 0 || traffic.length === 0 ? notes : [describeSizes(fields)],
    hints: settings.flatMap(({ hints = [] }) => hints),
    faults: settings.flatMap(({ faults = [] }) => faults),
    retentionDays,
    deepDives: deepDives.length > 0 ? deepDives : undefined,
    model,
    fields,
    operations: mapValues(Object.fromEntries(model.operations), compileOperation),
    senders: Object.fromEntries(
      model.list('describe').flatMap(({ name, sender }) => (sender ? [[name, sender]] : [])),
    ),
    calls: mapValues(Object.fromEntries(model.calls), (call) => compileCall(model, call)),
    data: mapValues(Object.fromEntries(model.data), ({ fields, identifier, description }) => ({
      fields,
      description: description ?? `One row for each ${quoteFields(identifier)}.`,
    })),
    traffic,
    limits: listLimits(model),
    steadyReads: model.reads.map(({ name }) => name),
    requirements: listRequirements(model).map((one) => omit(one, ['obligations'])),
    // A server loads every problem to show its brief, and only a worker needs the scenarios.
    get scenarios() {
      return getScenarios();
    },
  };
  return specification;
}
