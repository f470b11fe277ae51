import type { Bot } from '../../../src/chat/adapter.ts';
import type { ChatEvent, Form, MessageBlock, Reply } from '../../../src/chat/index.ts';
import { PIXEL_PNG } from '../platforms/echo.ts';

/** Creates an image block. Pass a `salt` to make its bytes differ from those of other images. */
export const createImageBlock = (alt: string, salt = ''): MessageBlock => ({
  kind: 'image',
  name: 'run.png',
  bytes: Buffer.concat([PIXEL_PNG, Buffer.from(salt)]),
  mime: 'image/png',
  alt,
});

type ScriptedReply = Reply | ((event: ChatEvent) => Reply | Promise<Reply>);

/**
 * Creates a bot that looks up its reply by command name, first word or action id. Actions that start with
 * `update:` edit their message, and those with `form:` open a form.
 */
export function createScriptedSlackBot(
  table: Readonly<Record<string, ScriptedReply>>,
): Bot & { readonly received: ChatEvent[] } {
  const received: ChatEvent[] = [];
  const handledIds = new Set<string>();
  const getScriptKey = (event: ChatEvent) =>
    event.kind === 'command'
      ? event.name
      : event.kind === 'message'
        ? (event.text.split(' ')[0] ?? '')
        : event.kind === 'home'
          ? 'home'
          : event.action;
  return {
    received,
    commands: ['simulate', 'quiz', 'help'].map((name) => ({ name, summary: name, options: [] })),
    getAckMode(event) {
      if (event.kind === 'press' && event.action.startsWith('form:')) return { type: 'form', form: FORM };
      if (event.kind === 'press' && event.action.startsWith('update:')) return { type: 'update' };
      return event.kind === 'home' ? { type: 'nothing' } : { type: 'reply', private: false };
    },
    callEndpoint: async () => ({ failure: 'unknown', message: 'This bot has no endpoints.' }),
    isListening: async () => false,
    complete: async () => [],
    async handle(event) {
      if (handledIds.has(event.id)) return undefined;
      handledIds.add(event.id);
      received.push(event);
      const answer = table[getScriptKey(event)];
      return typeof answer === 'function' ? answer(event) : answer;
    },
  };
}
const FORM: Form = {
  action: 'form:sent',
  title: 'A title longer than the twenty-four characters of a modal',
  fields: [
    { kind: 'line', name: 'short', label: 'Short' },
    { kind: 'one', name: 'one', label: 'One', options: [{ value: 'a', label: 'A' }], value: ['a'] },
    { kind: 'several', name: 'many', label: 'Many', options: createSelectOptions(120) },
  ],
};
export function createSelectOptions(count: number) {
  return Array.from({ length: count }, (_, i) => ({ value: `v${i}`, label: `Option ${i}` }));
}
