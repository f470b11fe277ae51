import { z } from 'zod';
import { bindActionHandlers } from '../../../bot/action-handlers.ts';
import type { Command } from '../../../bot/command.ts';
import { allowAll, defineCommandGroup, defineSubcommand, UserError } from '../../../bot/command.ts';
import {
  buttons,
  type Form,
  privateReply,
  type Reply,
  type SelectOption,
  text,
} from '../../../chat/index.ts';
import { getProblemCatalog } from '../../../content/problems/index.ts';
import { replaceDesignText } from '../../../design/edit/amend.ts';
import { DESIGN_FAULT_OPTIONS } from '../../../design/model/fault-description.ts';
import type { DesignRunConfig } from '../../../design/model/run-config.ts';
import { applySuggestedCorrections } from '../../../design/text/corrections.ts';
import { STARTER_DESIGN_TEXT } from '../../../design/text/help-topics.ts';
import { parseDesignFault } from '../../../design/verdict/faults.ts';
import { parseAndCheckDesign } from '../../../design/verdict/lab.ts';
import { designActions } from '../actions.ts';
import { createDesignRunConfig, getCachedDesign } from '../design-cache.ts';
import type { DesignContext, DesignServices } from '../services.ts';
import { designEndpoints } from './endpoints.ts';
import { buildDesignFaultForm, readDesignFaultForm } from './fault-form.ts';
import {
  buildDesignCompareForm,
  buildDesignEditForm,
  buildNoDesignReply,
  readDesignCompareForm,
  readDesignEditForm,
} from './forms.ts';
import { buildDesignHelpReply, completeDesignHelpTopic } from './help.ts';
import { buildDesignLibraryReply, buildReferenceDesignReply } from './library.ts';
import { attributeErrorsToDesign, offerEditOnDesignError } from './recovery.ts';
import {
  type DesignReplyHandler,
  designReplyHandlers,
  replyWithCostEstimate,
  replyWithDesignComparison,
  replyWithDesignRun,
  replyWithDesignText,
  replyWithDiagnosticsAndDefaults,
  replyWithLoadTest,
  replyWithStaticChecks,
} from './replies.ts';
import {
  ACCEPTED_DESIGN_FILES,
  type DesignCommandInput,
  findDesignById,
  getQuestionProofRunConfig,
  inheritFaultsForComparison,
  requireSavedDesign,
  resolveDesignPair,
  resolveRequestedDesign,
} from './resolve-design.ts';

const fileOption = z
  .string()
  .optional()
  .describe('The design as a text file')
  .meta({ chat: 'file', accepts: ACCEPTED_DESIGN_FILES });
const designOptions = {
  design: z
    .string()
    .max(20_000)
    .optional()
    .describe('A problem from the library, a design ID or a pasted design (default: your last design)')
    .meta({ completes: true, whole: true }),
  file: fileOption,
};

const secondsOption = z.coerce.number().int().min(1).max(600).optional();

/** Resolves the design that the user means and passes it to `handler`. */
function withRequestedDesign(
  input: DesignCommandInput,
  context: DesignContext,
  handler: DesignReplyHandler,
): Promise<Reply> {
  return offerEditOnDesignError(context, async () => {
    const runConfig = await resolveRequestedDesign(input, context);
    return runConfig ? handler(runConfig, context) : buildNoDesignReply();
  });
}

/** The `/design` command runs a design under load, injects faults, suggests fixes and compares designs. */
const designCommand: Command<DesignServices> = defineCommandGroup({
  name: 'design',
  readOnly: true,
  summary: 'Simulate a system design under load, find its bottleneck and test fixes.',
  defaultSubcommand: 'run',
  examples: [
    '/design run ticket-sales',
    '/design limit url-shortener',
    '/design break kill seats ticket-sales',
    '/design compare ticket-sales hotel-booking',
    '/design compare ticket-sales seats: 300 connections',
    '/design library',
    '/design help cache',
  ],
  subcommands: {
    run: defineSubcommand({
      summary: 'Run a design under load and check its SLOs',
      assistantTool: {
        rank: 2,
        guide: `Pass a library ID such as ticket-sales, a Mermaid flowchart, or this notation, with one component, call or SLO per line. Prose is not accepted.\n${STARTER_DESIGN_TEXT}\nFor every component type and setting, pass /design help to the command tool.`,
      },
      policy: allowAll,
      input: z.object(designOptions),
      run: (input, context) => withRequestedDesign(input, context, replyWithDesignRun),
    }),
    check: defineSubcommand({
      summary: 'Review a design for common mistakes without running it',
      private: true,
      policy: allowAll,
      input: z.object(designOptions),
      run: (input, context) => withRequestedDesign(input, context, replyWithStaticChecks),
    }),
    break: defineSubcommand({
      summary: 'Run a design and inject a fault partway through',
      assistantTool: {
        rank: 10,
        guide:
          'It takes the same designs as design_run. Example: {"what":"kill","part":"seats","design":"ticket-sales"}.',
      },
      policy: allowAll,
      input: z.object({
        what: z.enum(DESIGN_FAULT_OPTIONS.map((one) => one.value)).describe('The fault to inject'),
        part: z.string().optional().describe('The component that the fault affects').meta({ phrase: true }),
        design: z
          .string()
          .optional()
          .describe('The design to run (default: your last design)')
          .meta({ completes: true, rest: true }),
        at: secondsOption.describe('Start time in seconds (default: one third of the way through the run)'),
        for: secondsOption.describe('Duration in seconds (default: one third of the run)'),
      }),
      async run({ what, part = '', design, at = '', for: duration = '' }, context) {
        // A fault that targets no component is followed directly by the design, as in `/design break traffic
        // ticket-sales`.
        const rest = `${part} ${design ?? ''}`.trim();
        const isPartOmitted =
          (what === 'traffic' || what === 'lose-zone') && (await findDesignById(rest, context));
        return withRequestedDesign({ design: isPartOmitted ? rest : design }, context, async (runConfig) => {
          const { text: designText, seed } = runConfig;
          const parsed = await attributeErrorsToDesign(runConfig, () => parseAndCheckDesign(designText));
          const fault = parseDesignFault(
            parsed.design,
            what,
            isPartOmitted ? '' : part,
            `${duration}`,
            `${at}`,
          );
          return replyWithDesignRun({ text: designText, seed, trouble: [fault] }, context);
        });
      },
    }),
    compare: defineSubcommand({
      summary: 'Compare two designs or two configurations under the same traffic',
      policy: allowAll,
      input: z.object({
        first: z
          .string()
          .optional()
          .describe('A library problem or design ID (default: your last design)')
          .meta({ completes: true }),
        second: z
          .string()
          .optional()
          .describe('Another design, or changed settings such as seats: 20 connections')
          .meta({ completes: true, rest: true }),
        file: fileOption,
      }),
      run: ({ first, second }, context) =>
        offerEditOnDesignError(context, async () => {
          const [upper, lower] = await resolveDesignPair([first, second], context);
          return replyWithDesignComparison(upper, inheritFaultsForComparison(upper, lower), context);
        }),
    }),
    limit: defineSubcommand({
      summary: 'Load test a design to find its maximum throughput and its bottleneck',
      policy: allowAll,
      input: z.object(designOptions),
      run: (input, context) => withRequestedDesign(input, context, replyWithLoadTest),
    }),
    library: defineSubcommand({
      summary: 'Browse common interview problems, each with a first design and a working design',
      assistantTool: {
        rank: 11,
        guide:
          'Pass nothing to list the problems, or an ID such as url-shortener to see complete examples of the design notation.',
      },
      private: true,
      policy: allowAll,
      input: z.object({
        problem: z
          .string()
          .optional()
          .describe('The problem to open (default: list all problems)')
          .meta({ completes: true, rest: true }),
      }),
      run: ({ problem }, { designs }) =>
        problem === undefined
          ? buildDesignLibraryReply(designs)
          : buildReferenceDesignReply(designs, problem),
    }),
    help: defineSubcommand({
      summary: 'Learn the design notation: component types, calls, SLOs and diagrams',
      private: true,
      policy: allowAll,
      input: z.object({
        topic: z
          .string()
          .optional()
          .describe('A component type, a setting, calls, SLOs or diagrams (default: an overview)')
          .meta({ completes: true, rest: true }),
      }),
      run: ({ topic }) => buildDesignHelpReply(topic),
    }),
  },
  endpoints: designEndpoints,
  complete: (option, query): SelectOption[] =>
    option === 'topic'
      ? completeDesignHelpTopic(query)
      : getProblemCatalog()
          .search(query)
          .map(({ id, title, prompt }) => ({ value: id, label: title, description: prompt })),
  actions: bindActionHandlers(designActions, {
    /** Runs a design again, as a new message. */
    open: {
      policy: allowAll,
      ackMode: 'reply',
      run: async (interaction, context) =>
        replyWithDesignRun(await requireSavedDesign(interaction.args.designId, context), context),
    },
    /** Runs the design that proves the answer to a question. */
    proof: {
      policy: allowAll,
      ackMode: 'reply',
      run: (interaction, context) =>
        replyWithDesignRun(getQuestionProofRunConfig(interaction.args.questionId, context), context),
    },
    beside: {
      policy: allowAll,
      ackMode: 'reply',
      run: async (interaction, context) =>
        replyWithDesignComparison(
          await requireSavedDesign(interaction.args.designId, context),
          await requireSavedDesign(interaction.args.otherDesignId, context),
          context,
        ),
    },
    limit: {
      policy: allowAll,
      ackMode: 'reply',
      run: async (interaction, context) =>
        replyWithLoadTest(await requireSavedDesign(interaction.args.designId, context), context),
    },
    text: {
      policy: allowAll,
      ackMode: 'private',
      run: async (interaction, context) =>
        replyWithDesignText(await requireSavedDesign(interaction.args.designId, context)),
    },
    cost: {
      policy: allowAll,
      ackMode: 'private',
      run: async (interaction, context) =>
        replyWithCostEstimate(await requireSavedDesign(interaction.args.designId, context), context),
    },
    assumed: {
      policy: allowAll,
      ackMode: 'private',
      run: async (interaction, context) =>
        replyWithDiagnosticsAndDefaults(
          interaction.args.designId,
          await requireSavedDesign(interaction.args.designId, context),
        ),
    },
    /** The result is as visible as the original run, so that a group can discuss the fault together. */
    break: {
      policy: allowAll,
      ackMode: 'form',
      isResultPublic: true,
      form: (interaction) =>
        buildFormFromCache(interaction.args.designId, (id, runConfig) =>
          buildDesignFaultForm(id, parseAndCheckDesign(runConfig.text).design),
        ),
      async run(interaction, context) {
        const runConfig = await requireSavedDesign(interaction.args.designId, context);
        if (Object.keys(interaction.fields).length === 0)
          return buildReopenFormReply(designActions.break.id(interaction.args), 'Inject a fault');
        const fault = readDesignFaultForm(interaction, parseAndCheckDesign(runConfig.text).design);
        return 'errorReply' in fault
          ? fault.errorReply
          : replyWithDesignRun({ text: runConfig.text, seed: runConfig.seed, trouble: [fault] }, context);
      },
    },
    check: {
      policy: allowAll,
      ackMode: 'private',
      run: async (interaction, context) =>
        replyWithStaticChecks(await requireSavedDesign(interaction.args.designId, context), context),
    },
    correct: {
      policy: allowAll,
      ackMode: 'reply',
      async run({ args }, context) {
        const runConfig = await requireSavedDesign(args.designId, context);
        const corrected = applySuggestedCorrections(runConfig.text)?.text ?? runConfig.text;
        return designReplyHandlers[args.next](replaceDesignText(runConfig, corrected), context);
      },
    },
    /** Opens a design's text for editing, or starts a new design. */
    change: {
      policy: allowAll,
      ackMode: 'form',
      isResultPublic: true,
      form: ({ args }, _services, { platform }) =>
        args.designId === undefined
          ? buildDesignEditForm(platform, args)
          : buildFormFromCache(args.designId, (_id, { text }) => buildDesignEditForm(platform, args, text)),
      async run(interaction, context) {
        if (Object.keys(interaction.fields).length === 0) {
          await requireSavedDesign(interaction.args.designId ?? '', context);
          return buildReopenFormReply(designActions.change.id(interaction.args), 'Edit design');
        }
        const submission = await readDesignEditForm(interaction, context);
        return 'disambiguationReply' in submission
          ? submission.disambiguationReply
          : designReplyHandlers[submission.next](submission.runConfig, context);
      },
    },
    against: {
      policy: allowAll,
      ackMode: 'form',
      isResultPublic: true,
      form: (interaction) => buildFormFromCache(interaction.args.designId, buildDesignCompareForm),
      async run(interaction, context) {
        const runConfig = await requireSavedDesign(interaction.args.designId, context);
        if (Object.keys(interaction.fields).length === 0)
          return buildReopenFormReply(designActions.against.id(interaction.args), 'Compare designs');
        return replyWithDesignComparison(
          runConfig,
          inheritFaultsForComparison(runConfig, await readDesignCompareForm(interaction, context)),
          context,
        );
      },
    },
    help: {
      policy: allowAll,
      ackMode: 'private',
      run: ({ values, args }) => buildDesignHelpReply(values[0] ?? args.topic),
    },
    /** Opens a problem from the library. `try` runs one of its designs. */
    problem: {
      policy: allowAll,
      ackMode: 'private',
      run: (interaction, { designs }) =>
        buildReferenceDesignReply(designs, interaction.values[0] ?? interaction.args.problemId ?? ''),
    },
    try: {
      policy: allowAll,
      ackMode: 'reply',
      run({ args: { problemId, variant } }, context) {
        const designText = context.designs.findDesignText(`${problemId}:${variant}`);
        if (designText === undefined)
          throw new UserError(
            'That problem is no longer available. See `/design library` for the current list.',
          );
        return replyWithDesignRun(createDesignRunConfig(designText), context);
      },
    },
  }),
});

export default designCommand;

/**
 * Builds a form from the in-memory cache. On a cache miss, the handler loads the design and offers the button
 * again.
 */
const buildFormFromCache = (
  id: string,
  buildForm: (id: string, runConfig: DesignRunConfig) => Form,
): Form | undefined => {
  const runConfig = getCachedDesign(id);
  return runConfig && buildForm(id, runConfig);
};

const buildReopenFormReply = (action: string, label: string): Reply =>
  privateReply(
    text('The design has been reloaded. Press the button to continue.'),
    buttons({ action, label, style: 'primary' }),
  );
