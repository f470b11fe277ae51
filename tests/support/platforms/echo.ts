import type { Bot } from '../../../src/chat/adapter.ts';
import { type FileConstraints, readTextAttachment } from '../../../src/chat/attachments.ts';
import type { AckMode, ChatEvent, Reply } from '../../../src/chat/index.ts';
import { buttons, code, footnote, heading, privateReply, reply, text } from '../../../src/chat/index.ts';

export const NOTES_FILE_RULES: FileConstraints = { endings: ['.txt', '.md'], largest: 1000 };

/** A PNG image of one pixel. */
export const PIXEL_PNG = Buffer.from(
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==',
  'base64',
);

/** A reply with one block of every kind and a thread. */
const ALL_BLOCKS_REPLY: Reply = {
  blocks: [
    heading('A heading'),
    text(
      'Some **bold**, `mono` and a [link](https://example.org/a). Not a mention: @everyone <!channel> & <b>',
    ),
    code('let x = 1;', 'ts'),
    {
      kind: 'image',
      name: 'dot.png',
      bytes: PIXEL_PNG,
      mime: 'image/png',
      alt: 'one dot, and its story',
      title: 'Dot',
    },
    footnote('small print'),
    buttons(
      { action: 'echo:press:1', label: 'Press me', style: 'primary' },
      { action: 'echo:edit', label: 'Change' },
      { action: 'echo:form', label: 'Write' },
    ),
    {
      kind: 'select',
      action: 'echo:select',
      placeholder: 'Pick',
      options: [
        { value: 'a', label: 'First' },
        { value: 'b', label: 'Second' },
      ],
    },
  ],
  thread: { title: 'The thread', firstMessage: [text('in the thread')] },
};

/** Creates a bot that echoes its input and exercises every kind of block, acknowledgment and event. */
export function createEchoBot(): Bot & { readonly received: ChatEvent[] } {
  const received: ChatEvent[] = [];
  const handledIds = new Set<string>();
  let stop = () => {};
  const getAckMode = (event: ChatEvent): AckMode => {
    if (event.kind === 'press' && event.action === 'echo:form')
      return {
        type: 'form',
        form: {
          action: 'echo:form',
          title: 'Say it',
          about: 'Everybody waits for **your** words.',
          fields: [
            { kind: 'paragraph', name: 'words', label: 'Your words', required: true },
            { kind: 'file', name: 'notes', label: 'Your notes', accepts: NOTES_FILE_RULES },
          ],
        },
      };
    if (event.kind === 'press' && /^echo:(edit|turn|refuse)$/.test(event.action)) return { type: 'update' };
    if (event.kind === 'press' && event.action === 'echo:stop') return { type: 'update', skipsQueue: true };
    if (event.kind === 'home') return { type: 'nothing' };
    if (event.kind === 'command') return { type: 'reply', private: event.name === 'whisper' };
    return { type: 'reply', private: event.private === true };
  };
  return {
    received,
    commands: [
      {
        name: 'echo',
        summary: 'Says it back.',
        assistantTool: { listOrder: 1, usageGuide: 'Pass the words.' },
        options: [
          { name: 'words', summary: 'What to say', type: 'string', required: true, hasAutocomplete: true },
          { name: 'loud', summary: 'In capitals', type: 'boolean', required: false, hasAutocomplete: false },
        ],
      },
      {
        name: 'whisper',
        summary: 'Says it back to you alone.',
        options: [
          { name: 'words', summary: 'What to say', type: 'string', required: true, hasAutocomplete: false },
        ],
      },
      { name: 'show', summary: 'Everything a reply can hold.', options: [] },
    ],
    getAckMode,
    callEndpoint: async () => ({ failure: 'unknown', message: 'This bot has no endpoints.' }),
    isListening: async () => false,
    async complete({ partialValue }) {
      return [{ value: `${partialValue}-completed`, label: `${partialValue} completed` }];
    },
    async handle(event, onProgress): Promise<Reply | undefined> {
      if (handledIds.has(event.id)) return undefined;
      handledIds.add(event.id);
      received.push(event);
      if (getAckMode(event).type === 'form') return undefined;
      switch (event.kind) {
        case 'command': {
          if (event.name === 'show') return ALL_BLOCKS_REPLY;
          const content = event.options?.words ?? event.argumentText ?? '';
          if (content === 'for-long') {
            onProgress?.(reply(text('this takes long'), buttons({ action: 'echo:stop', label: 'Stop' })));
            await new Promise<void>((resolve) => {
              stop = resolve;
            });
            return reply(text('stopped'));
          }
          const blocks = [text(`you said ${content}`)];
          return event.name === 'whisper'
            ? privateReply(
                ...blocks,
                buttons(
                  { action: 'echo:open', label: 'Tell more' },
                  { action: 'echo:turn', label: 'Turn over' },
                  { action: 'echo:refuse', label: 'Forget it' },
                ),
              )
            : reply(...blocks);
        }
        case 'press':
          if (event.action === 'echo:edit')
            return reply(text('changed in place'), buttons({ action: 'echo:press:2', label: 'Press again' }));
          if (event.action === 'echo:stop') {
            stop();
            return undefined;
          }
          if (event.action === 'echo:turn') return reply(text('the other side'));
          if (event.action === 'echo:refuse') return privateReply(text('that cannot be forgotten'));
          if (event.action === 'echo:open') return reply(text('more of the secret'));
          return privateReply(text(`pressed ${event.action}`));
        case 'choose':
          return privateReply(text(`chose ${event.values.join(',')}`));
        case 'submit': {
          const notes = await readTextAttachment(event.files?.notes, NOTES_FILE_RULES).catch(
            (error: Error) => ({
              text: error.message,
            }),
          );
          return privateReply(text(`wrote ${event.fields.words}${notes ? `, noted ${notes.text}` : ''}`));
        }
        case 'message':
          return reply(text(`heard ${event.text}`));
        case 'home':
          return undefined;
      }
    },
  };
}
