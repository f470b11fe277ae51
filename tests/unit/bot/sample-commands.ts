/** Two small commands for tests of the router. */

import { InvalidInputError } from '@quorum/util';
import * as z from 'zod';
import { bindActionHandlers } from '../../../src/bot/action-handlers.ts';
import { defineActions, integerArg, noArgs } from '../../../src/bot/action-id.ts';
import {
  allowAll,
  defineCommand,
  defineCommandGroup,
  defineSubcommand,
  UserError,
} from '../../../src/bot/command.ts';
import { privateReply, reply, text } from '../../../src/chat/index.ts';
import { getCurrentRequester } from '../../../src/chat/request-context.ts';

const modeArgs = z.object({ mode: z.string().optional() });
const sayActions = defineActions('say', {
  more: noArgs,
  again: z.object({ count: integerArg }),
  mine: modeArgs,
  ask: modeArgs,
});

export const recordedSayInputs: string[] = [];
export const sayCommand = defineCommand({
  name: 'say',
  summary: 'Says it.',
  policy: allowAll,
  input: z.object({
    what: z.string().describe('What to say'),
    times: z.coerce.number().int().min(1).max(9).default(1).describe('How often'),
    mood: z.enum(['plain', 'cheerful']).optional().describe('How'),
    loud: z.boolean().optional().describe('In capitals'),
    set: z.string().optional().describe('More').meta({ takesRemainingTokens: true }),
  }),
  examples: ['/say hello times=2'],
  async run(input) {
    if (input.what === 'slow') await new Promise((r) => setTimeout(r, 60));
    if (input.what === 'long') {
      // Report a long-running job, as the worker pool does.
      const { onLongWait, signal } = getCurrentRequester();
      for (const ahead of [2, 0]) onLongWait?.({ budgetMs: 10_000, jobsAhead: ahead });
      await new Promise((_, reject) => signal?.addEventListener('abort', () => reject(signal.reason)));
    }
    if (input.what === 'queued')
      for (const place of [1, 40, 39, 2, 1, 0]) getCurrentRequester().onQueued?.(place);
    if (input.what === 'bug') throw new Error('secret details');
    if (input.what === 'bad') throw new InvalidInputError('loss must be a number from 0 to 1.');
    recordedSayInputs.push(input.what);
    return reply(text(JSON.stringify(input)));
  },
  actions: bindActionHandlers(sayActions, {
    more: { policy: allowAll, ackMode: 'reply', run: () => reply(text('more')) },
    again: {
      policy: allowAll,
      ackMode: 'update',
      run: (interaction) => reply(text(`again ${interaction.args.count}`)),
    },
    mine: {
      policy: allowAll,
      ackMode: 'update',
      run({ args }) {
        if (args.mode === 'bad') throw new UserError('not that');
        return privateReply(text('for you'));
      },
    },
    ask: {
      policy: allowAll,
      ackMode: 'form',
      form: (interaction) =>
        interaction.args.mode === 'none' ? undefined : { action: 'say:ask', title: 'Ask', fields: [] },
      run: (interaction) => privateReply(text(`asked ${JSON.stringify(interaction.fields)}`)),
    },
  }),
});
export const sampleDailyCommand = defineCommandGroup({
  name: 'daily',
  summary: 'A question a day.',
  subcommands: {
    post: defineSubcommand({
      summary: 'Set it up',
      policy: allowAll,
      input: z.object({ at: z.string().describe('Time of day') }),
      run: ({ at }) => reply(text(`posts at ${at}`)),
    }),
    list: defineSubcommand({
      summary: 'What is set up',
      private: true,
      policy: allowAll,
      input: z.object({}),
      run: () => reply(text('nothing yet')),
    }),
  },
});
