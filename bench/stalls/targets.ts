/** Finds every place that takes text, from the definitions of the commands and by pressing the buttons they show. */

import { requireDefined } from '@quorum/util';
import * as z from 'zod';
import { decodeSlackText } from '../../adapters/slack/mrkdwn.ts';
import { MAX_FORM_FIELD_LENGTH } from '../../adapters/web/limits.ts';
import type { CommandOptionSpec } from '../../src/chat/adapter.ts';
import type { FileConstraints } from '../../src/chat/attachments.ts';
import type { Form } from '../../src/chat/index.ts';
import { type FuzzedBot, FuzzSession, fillForm, getActionName, type Outcome, type Step } from './session.ts';

export interface FuzzTarget {
  readonly name: string;
  /** The steps that lead to the state in which the text is processed. */
  readonly steps: readonly Step[];
  /** The button that those steps must have shown. Some questions are drawn by chance, so they may need repeating. */
  readonly button?: string;
  /** The most characters that a platform delivers here. The bot may turn out to accept fewer. It is 0 if there is no text. */
  readonly maxLength: number;
  send(session: FuzzSession, text: string): Promise<Outcome>;
}

/** Slack's limit, which is the highest. */
const MAX_MESSAGE_LENGTH = 40_000;
const MAX_COMPLETION_LENGTH = 200;

const startInterviewAtTopic = (index: number): Step[] => [
  '/mock start checkout',
  ...Array.from({ length: index }, (_, topic) => (topic === 0 ? 'mock:done' : 'mock:next')),
];
const START_PANEL = [
  '/mock start',
  'Pat: mock:lobby-join',
  'Sam: mock:lobby-join',
  'mock:lobby-start',
  'mock:more',
];

/**
 * States that pressing each new button once does not reach, or in which the same form is read by different code.
 * The commands and their examples need no entry here.
 */
const DEEP_STATES: Readonly<Record<string, readonly Step[]>> = {
  'clarifying questions': startInterviewAtTopic(0),
  'an estimate': [...startInterviewAtTopic(1), 'mock:more', 'mock:answer'],
  'the design': startInterviewAtTopic(3),
  'a self-assessment': [...startInterviewAtTopic(2), 'mock:answer', 'mock:done', 'mock:done'],
  'a panel': START_PANEL,
  'a finished panel': [...START_PANEL, 'mock:answer', 'mock:end', 'mock:quit'],
  'a behavioral round': ['/mock start behavioral'],
  'feedback on a design': [...START_PANEL, 'mock:end', 'mock:quit', 'Pat: mock:feedback'],
  'feedback on a story': ['/mock start behavioral', 'Pat: mock:star-join', 'mock:star-answer', '/mock end'],
  'a study plan': ['/plan setup', 'plan:setup'],
  'a daily question': ['/daily post at=09:00 topic=networking level=5 runs=0', '/daily now'],
  'a numeric question': ['/quiz networking level=3 from=bank'],
  'a written question': ['/quiz networking level=5 from=bank'],
  'a draft answer': ['/quiz networking level=5 from=bank', 'quiz:write'],
  'a shared answer': ['/quiz networking level=5 from=bank', 'quiz:write', 'quiz:share', 'Pat: quiz:read'],
};

/** Lists the options of every command, their autocompletion, and messages that name no command. */
export function listCommandTargets({ bot, commands }: FuzzedBot): FuzzTarget[] {
  const targets: FuzzTarget[] = [
    {
      name: 'a message',
      steps: [],
      maxLength: MAX_MESSAGE_LENGTH,
      send: (session, text) => session.send({ kind: 'message', text: decodeSlackText(text) }),
    },
    {
      name: 'the reported time zone',
      steps: [],
      maxLength: 60,
      send: (session, timezone) => session.send({ kind: 'message', text: '/settings', timezone }),
    },
  ];
  for (const { name, options: ownOptions, subcommands } of bot.commands)
    for (const { name: subcommand, options } of subcommands ?? [{ name: undefined, options: ownOptions }]) {
      const line = `/${[name, subcommand].join(' ').trim()}`;
      const examples = commands.find((command) => command.name === name)?.examples ?? [];
      const given = chooseRequiredOptions(options, line, examples);
      const event = { kind: 'command', name, subcommand };
      if (options.length > 0)
        targets.push({
          name: `${line} as a line`,
          steps: [],
          maxLength: MAX_MESSAGE_LENGTH,
          send: (session, text) => session.send({ ...event, argumentText: text }),
        });
      for (const { name: option, type, choices, accepts, hasAutocomplete } of options) {
        const target = { name: `${line} ${option}`, steps: [] };
        if (accepts)
          targets.push({
            ...target,
            maxLength: accepts.largest,
            send: (session, text) =>
              session.send({ ...event, options: given, files: attach(option, accepts, text) }),
          });
        else if (type === 'string' && !choices)
          targets.push({
            ...target,
            maxLength: MAX_MESSAGE_LENGTH,
            send: (session, text) => session.send({ ...event, options: { ...given, [option]: text } }),
          });
        if (hasAutocomplete)
          targets.push({
            name: `${target.name}, autocompletion`,
            steps: [],
            maxLength: MAX_COMPLETION_LENGTH,
            async send({ member: user, channelRef }, typed) {
              await bot.complete({
                name,
                subcommand,
                option,
                partialValue: typed,
                enteredOptions: given,
                user,
                channelRef,
              });
              return { buttons: [] };
            },
          });
      }
    }
  return targets;
}

/** Takes the required options from an example, in which they come first. */
function chooseRequiredOptions(
  options: readonly CommandOptionSpec[],
  line: string,
  examples: readonly string[],
): Record<string, string> {
  const example = examples.find((one) => one.startsWith(`${line} `));
  const values = example?.slice(line.length + 1).split(' ') ?? [];
  return Object.fromEntries(
    options
      .filter(({ required }) => required)
      .map(({ name, choices }, i) => [name, values[i] ?? choices?.[0] ?? '1']),
  );
}

function attach(field: string, { endings, largest }: FileConstraints, text: string) {
  const encoded = new Uint8Array(largest);
  const bytes = encoded.subarray(0, new TextEncoder().encodeInto(text, encoded).written);
  return { [field]: [{ name: `input${endings[0]}`, size: bytes.length, read: async () => bytes }] };
}

export type StepRunner = (session: FuzzSession, step: Step) => Promise<Outcome>;

/**
 * Runs every command and example and presses every kind of button that appears, to list the forms, threads and
 * endpoints. It also returns the actions that are declared to open a form but were never reached.
 */
export async function exploreTargets(app: FuzzedBot, take: StepRunner) {
  const targets = new Map<string, FuzzTarget>();
  const pressed = new Set<string>();
  const add = (found: readonly FuzzTarget[]) => {
    for (const target of found) if (!targets.has(target.name)) targets.set(target.name, target);
  };
  const lines = app.bot.commands.flatMap(({ name, subcommands }) => [
    `/${name}`,
    ...(subcommands ?? []).map((subcommand) => `/${name} ${subcommand.name}`),
    ...(app.commands.find((command) => command.name === name)?.examples ?? []),
  ]);
  const queue: { steps: readonly Step[]; state?: string }[] = [
    ...Object.entries(DEEP_STATES).map(([state, steps]) => ({ steps, state })),
    ...[...new Set(lines)].map((line) => ({ steps: [line] })),
  ];
  for (const { steps, state } of queue) {
    const session = new FuzzSession(app);
    let outcome: Outcome = { buttons: [] };
    for (const step of steps) {
      outcome = await take(session, step);
      if (state && outcome.refusal) throw new Error(`${step} does not lead to ${state}: ${outcome.refusal}`);
    }
    const inState = ({ name, ...target }: FuzzTarget) => ({ ...target, name: `${name} in ${state}` });
    for (const action of outcome.buttons) {
      const name = getActionName(action);
      const form = session.openForm(action);
      if (form) add(listFormTargets(name, form, steps).map((target) => (state ? inState(target) : target)));
      if (!pressed.has(name)) queue.push({ steps: [...steps, name] });
      pressed.add(name);
    }
    if (state) add(listEndpointTargets(app, steps, session.args).map(inState));
    if (state && session.thread) add([inState(createThreadTarget(steps))]);
  }
  add(listEndpointTargets(app, []));
  const unreachedForms = app.commands.flatMap(({ name, actions = {} }) =>
    Object.keys(actions)
      .filter((action) => actions[action]?.ackMode === 'form' && !pressed.has(`${name}:${action}`))
      .map((action) => `${name}:${action}`),
  );
  return { targets: [...targets.values()], unreachedForms };
}

const createThreadTarget = (steps: readonly Step[]): FuzzTarget => ({
  name: 'a thread message',
  steps,
  maxLength: MAX_MESSAGE_LENGTH,
  send: (session, text) => session.send({ kind: 'message', text, channelRef: session.thread }),
});

/** A client can put text into any field, even a menu, and can wrap it in a list. */
function listFormTargets(button: string, { fields }: Form, steps: readonly Step[]): FuzzTarget[] {
  return fields.map((field) => ({
    name: `${button} ${field.name}`,
    button,
    steps,
    maxLength: field.kind === 'file' ? field.accepts.largest : MAX_FORM_FIELD_LENGTH,
    async send(session, text) {
      const form = session.openForm(requireDefined(session.findButton(button), `the button ${button}`));
      if (!form) return { refusal: 'The form did not open.', buttons: [] };
      const event = { kind: 'submit', action: form.action, fields: fillForm(form) };
      if (field.kind === 'file')
        return session.send({ ...event, files: attach(field.name, field.accepts, text) });
      const value = field.kind === 'line' || field.kind === 'paragraph' ? text : [text];
      return session.send({ ...event, fields: { ...event.fields, [field.name]: value } });
    },
  }));
}

interface JsonSchema {
  readonly type?: string;
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly minimum?: number;
  readonly maxLength?: number;
  readonly properties?: Readonly<Record<string, JsonSchema>>;
  readonly required?: readonly string[];
  readonly items?: JsonSchema;
  readonly oneOf?: readonly JsonSchema[];
  readonly anyOf?: readonly JsonSchema[];
}

/** One free-text string in an endpoint's input. `build` returns a valid input that has the text in that place. */
interface TextSlot {
  readonly path: string;
  readonly maxLength: number;
  build(text: string, args: Readonly<Record<string, unknown>>): unknown;
}

/** With `knownArgs`, it lists only the endpoints that require one of them, such as the id of an interview. */
function listEndpointTargets(
  { commands }: FuzzedBot,
  steps: readonly Step[],
  knownArgs?: object,
): FuzzTarget[] {
  return commands.flatMap(({ endpoints = {} }) =>
    Object.entries(endpoints).flatMap(([endpoint, { input }]) => {
      const schema = z.toJSONSchema(input, { io: 'input', unrepresentable: 'any' }) as JsonSchema;
      if (knownArgs && !schema.required?.some((name) => name.endsWith('Id') && name in knownArgs)) return [];
      const slots = listTextSlots(schema);
      if (slots.length === 0)
        slots.push({ path: '', maxLength: 0, build: (_, args) => buildSample(schema, args) });
      return slots.map(
        ({ path, maxLength, build }): FuzzTarget => ({
          name: `${endpoint}${path}`,
          steps,
          maxLength,
          send: (session, text) => session.call(endpoint, build(text, { ...SAMPLE_ARGS, ...session.args })),
        }),
      );
    }),
  );
}

/** Valid values for the endpoint inputs that no button carries. */
const SAMPLE_ARGS = {
  exercise: 'leader-election',
  lessonId: 'raft',
  text: 'users: client, 10/s\napi: service\nusers -> api',
  fault: 'kill',
  component: 'api',
};

function listTextSlots(schema: JsonSchema): TextSlot[] {
  const variants = schema.oneOf ?? schema.anyOf;
  if (variants) return variants.flatMap(listTextSlots);
  if (schema.items)
    return listTextSlots(schema.items).map((slot) => ({
      ...slot,
      build: (...input) => [slot.build(...input)],
    }));
  if (schema.type === 'string' && !schema.enum && schema.const === undefined)
    return [{ path: '', maxLength: schema.maxLength ?? MAX_FORM_FIELD_LENGTH, build: (text) => text }];
  return Object.entries(schema.properties ?? {}).flatMap(([name, property]) =>
    listTextSlots(property).map(({ path, maxLength, build }) => ({
      path: ` ${name}${path}`,
      maxLength,
      build: (text, args) => ({ ...(buildSample(schema, args) as object), [name]: build(text, args) }),
    })),
  );
}

function buildSample(schema: JsonSchema, args: Readonly<Record<string, unknown>>): unknown {
  const [variant] = schema.oneOf ?? schema.anyOf ?? [];
  if (variant) return buildSample(variant, args);
  const { properties, required = [] } = schema;
  if (properties)
    return Object.fromEntries(
      required.map((name) => [name, args[name] ?? buildSample(properties[name] ?? {}, args)]),
    );
  const byType: Record<string, unknown> = { string: '1', boolean: false, array: [] };
  return schema.const ?? schema.enum?.[0] ?? byType[schema.type ?? ''] ?? schema.minimum ?? 1;
}
