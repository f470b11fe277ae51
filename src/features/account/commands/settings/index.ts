import * as z from 'zod';
import { bindActionHandlers } from '../../../../bot/action-handlers.ts';
import {
  allowAll,
  type Command,
  defineCommandGroup,
  defineSubcommand,
  getFormFieldValue,
} from '../../../../bot/command.ts';
import { privateReply, type Reply, text } from '../../../../chat/index.ts';
import { listTimeZoneCompletions } from '../../../../lib/time/zone-suggestions.ts';
import { interviewPreferences } from '../../../interview/index.ts';
import { settingsActions } from '../../actions.ts';
import { createAssistantToken } from '../../flows/assistant-tokens.ts';
import { issueSignInLink } from '../../flows/guest-sessions.ts';
import { askToConfirmLink, createLinkCode, mergeAccounts } from '../../flows/link.ts';
import { applySettingsChanges } from '../../flows/settings.ts';
import type { AccountContext, AccountServices } from '../../services.ts';
import { buildNewTokenReply, buildTokenStatusReply, canShowTokenInChat } from '../../views/credentials.ts';
import { ACCOUNT_LINK_CODE_FORM, buildLinkCodeReply, buildLinkedReply } from '../../views/link.ts';
import { buildPartnerRequestsReply, buildSettingsReply } from '../../views/settings.ts';
import {
  buildSettingsForm,
  parseSettingsForm,
  parseStudyRoutineForm,
  ROUTINE_FIELDS,
  STUDY_ROUTINE_FORM,
} from '../../views/settings-forms.ts';
import { accountEndpoints } from './endpoints.ts';
import { homeChannelSubcommand } from './home.ts';

const createRoutineOption = (name: keyof typeof ROUTINE_FIELDS) =>
  z.string().optional().describe(ROUTINE_FIELDS[name].join('. ')).meta({ takesFollowingWords: true });

/** The `/settings` command, which changes personal settings and links accounts across platforms. */
const settingsCommand: Command<AccountServices> = defineCommandGroup({
  name: 'settings',
  summary: 'Manage your time zone, reminders, interview date, days off, visibility and linked accounts.',
  private: true,
  defaultSubcommand: 'set',
  endpoints: accountEndpoints,
  examples: ['/settings', '/settings timezone=Europe/Lisbon remind=08:30', '/settings interview=4weeks'],
  subcommands: {
    set: defineSubcommand({
      summary: 'View or change your settings',
      private: true,
      policy: allowAll,
      input: z.object({
        timezone: z
          .string()
          .optional()
          .describe('Your city, or an IANA time zone such as Europe/Lisbon')
          .meta({ hasAutocomplete: true, takesFollowingWords: true }),
        remind: z
          .string()
          .optional()
          .describe('Time of your daily reminder, such as 08:30, or “off”')
          .meta({ takesFollowingWords: true }),
        public: z
          .boolean()
          .optional()
          .describe('Whether other people can see your progress and leaderboard rank'),
        interview: z
          .string()
          .optional()
          .describe('Your interview date, such as 2027-03-14, or “off” to end your study plan')
          .meta({ takesFollowingWords: true }),
        easy: z
          .string()
          .optional()
          .describe('Days with half as many reviews, such as “sat sun”, or “off”')
          .meta({ takesFollowingWords: true }),
        daily: z
          .string()
          .optional()
          .describe('Time of your personal daily question, such as 09:00 or mon-fri 09:00, or “off”')
          .meta({ takesFollowingWords: true }),
        ends: createRoutineOption('ends'),
        rest: createRoutineOption('rest'),
        holidays: createRoutineOption('holidays'),
        limit: createRoutineOption('limit'),
      }),
      run: (changes, context) => applySettingsChanges(changes, context),
    }),
    link: defineSubcommand({
      summary: 'Link your Discord, Slack and web accounts to share your progress',
      private: true,
      policy: allowAll,
      input: z.object({
        code: z.string().optional().describe('The code from your other account (omit it to get a new code)'),
      }),
      run: ({ code }, context) =>
        code === undefined ? issueAccountLinkCode(context) : askToConfirmLink(code, context),
    }),
    browser: defineSubcommand({
      summary: 'Get a private link that signs you in to the web app, or sign out of your browsers',
      private: true,
      policy: allowAll,
      input: z.object({}),
      run: (_input, context) => issueSignInLink('', context),
    }),
    assistant: defineSubcommand({
      summary: 'Create or revoke the token that connects your AI assistant',
      private: true,
      policy: allowAll,
      input: z.object({}),
      run: (_input, context) => buildTokenStatusReply(context),
    }),
    home: homeChannelSubcommand,
  },
  async onBotRemoved(isRemoved, { store }) {
    await store.guestSessions.deleteByChannel(isRemoved);
    await store.assistantTokens.deleteByChannel(isRemoved);
  },
  complete(option, input) {
    return option === 'timezone' ? listTimeZoneCompletions(input) : [];
  },
  actions: bindActionHandlers(settingsActions, {
    show: {
      policy: allowAll,
      ackMode: 'update',
      run: (_interaction, context) => buildSettingsReply(context),
    },
    edit: {
      policy: allowAll,
      ackMode: 'form',
      form: ({ args }) => buildSettingsForm(args),
      run: (_interaction, context) => buildSettingsReply(context),
    },
    save: {
      policy: allowAll,
      ackMode: 'update',
      run: (interaction, context) => applySettingsChanges(parseSettingsForm(interaction), context),
    },
    pace: {
      policy: allowAll,
      ackMode: 'form',
      form: () => STUDY_ROUTINE_FORM,
      run: (_interaction, context) => buildSettingsReply(context),
    },
    paced: {
      policy: allowAll,
      ackMode: 'update',
      run: (interaction, context) => applySettingsChanges(parseStudyRoutineForm(interaction), context),
    },
    back: {
      policy: allowAll,
      ackMode: 'update',
      async run(_interaction, context) {
        await context.store.questionReports.restore(context.learner.id);
        return buildSettingsReply(context, ['Your hidden questions have been restored.']);
      },
    },
    public: {
      policy: allowAll,
      ackMode: 'update',
      run: ({ args }, context) => applySettingsChanges({ public: args.state === 'on' }, context),
    },
    'partner-requests': {
      policy: allowAll,
      ackMode: 'private',
      async run({ args }, { store, learner }) {
        const isOn = args.state === 'on';
        await store.learners.updatePreferences(
          learner.id,
          interviewPreferences.change({ declinesPartnerRequests: isOn ? null : true }),
        );
        return buildPartnerRequestsReply(isOn);
      },
    },
    /** Handles a select of time zones, labeled by local time or by city. */
    hour: {
      policy: allowAll,
      ackMode: 'private',
      run: ({ selectedValues }, context) => applySettingsChanges({ timezone: selectedValues[0] }, context),
    },
    link: {
      policy: allowAll,
      ackMode: 'private',
      run: (_interaction, context) => issueAccountLinkCode(context),
    },
    browser: {
      policy: allowAll,
      ackMode: 'private',
      run: ({ args }, context) => issueSignInLink(args.path, context),
    },
    signout: {
      policy: allowAll,
      ackMode: 'private',
      async run(_interaction, { store, learner }) {
        await store.guestSessions.deleteByLearner(learner.id);
        return privateReply(
          text(
            'Every browser that you signed in with a link is signed out, and your unused link no longer works.',
          ),
        );
      },
    },
    token: {
      policy: allowAll,
      ackMode: 'private',
      run: async (_interaction, context) =>
        canShowTokenInChat(context)
          ? buildNewTokenReply(await createAssistantToken(context))
          : buildTokenStatusReply(context),
    },
    revoke: {
      policy: allowAll,
      ackMode: 'private',
      async run(_interaction, { store, learner }) {
        await store.assistantTokens.deleteByLearner(learner.id);
        return privateReply(text('Your token no longer works. The progress that you made with it is kept.'));
      },
    },
    code: {
      policy: allowAll,
      ackMode: 'form',
      form: () => ACCOUNT_LINK_CODE_FORM,
      run: (_interaction, context) => issueAccountLinkCode(context),
    },
    linked: {
      policy: allowAll,
      ackMode: 'update',
      run: (interaction, context) => askToConfirmLink(getFormFieldValue(interaction, 'code'), context),
    },
    merge: {
      policy: allowAll,
      ackMode: 'update',
      requiresConfirmation: true,
      run: async ({ args }, context) => buildLinkedReply(await mergeAccounts(args.code, context), context),
    },
  }),
});

export default settingsCommand;

const issueAccountLinkCode = async (context: AccountContext): Promise<Reply> =>
  buildLinkCodeReply(await createLinkCode(context));
