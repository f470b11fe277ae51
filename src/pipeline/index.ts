/**
 * The request pipeline, which turns a chat event into exactly one reply. It runs the commands that features define with
 * `src/bot`, and no feature imports it.
 *
 * - `inbox.ts` stores acknowledged events, and `delivery.ts` stores their replies, so both survive a restart.
 * - `admission.ts` sheds load, `claims.ts` tracks this process's events, and `orphan-recovery.ts` adopts
 *   abandoned ones.
 * - `route.ts` finds the handler and authorizes it.
 * - `endpoints.ts` runs the JSON endpoints of the web app's views, under the same policies.
 * - `threads.ts` passes thread messages to the command that opened the thread.
 * - `long-requests.ts` announces and cancels slow requests, and `forms.ts` reopens rejected forms.
 * - `erasure.ts` cancels the requests of a learner whose data is erased.
 * - `visibility.ts` decides who sees a reply, and `saved-replies.ts` handles its Details and Share buttons.
 * - `welcome.ts` greets new users, and `workspaces.ts` handles the bot being added or removed.
 */

import { setTimeout as delay } from 'node:timers/promises';
import { toCommandSpec } from '../bot/argument-parser.ts';
import type {
  ChatEventHandler,
  Command,
  CommandRegistry,
  InterimReplyListener,
  RequestContext,
} from '../bot/command.ts';
import { appendCommandButtons } from '../bot/command-buttons.ts';
import { setLearnerTimezone } from '../bot/timezone-prompt.ts';
import type { AppLogger, AutocompleteRequest, Bot } from '../chat/adapter.ts';
import { createSingleProcessCluster } from '../chat/cluster.ts';
import {
  type AckMode,
  type ChatEvent,
  createOpenFormButtonReply,
  EMPTY_REPLY,
  getChatEventKey,
  type Reply,
  type SelectOption,
} from '../chat/index.ts';
import type { Learner } from '../infra/db/index.ts';
import { resolveTimeZone } from '../lib/time/zones.ts';
import { withExactlyOnceReply } from './delivery.ts';
import { createEndpointCaller } from './endpoints.ts';
import { createErasureTracker } from './erasure.ts';
import { runWithLearnerRemovalRecovery } from './error-replies.ts';
import { assertFieldsAreComplete, fitFormToPlatform } from './form-limits.ts';
import { createRejectedFormRecovery } from './forms.ts';
import { createLongRequestTracker } from './long-requests.ts';
import {
  isBuiltInButtonPress,
  parseCommandLine,
  type RouteMatch,
  routeEvent,
  runWithPermissionLookupRetry,
} from './route.ts';
import type { BotServices } from './services.ts';
import { createThreadRouter } from './threads.ts';
import { assertCanShareHere, createReplyPresenter, isReplyPrivate } from './visibility.ts';
import { createWorkspaceHooks } from './workspaces.ts';

/**
 * Creates the bot that all platform adapters call.
 *
 * @param wait Resolves after the given number of milliseconds on the clock of `services.now`.
 * @example
 * const bot = createBot([helpCommand], services, log);
 * const reply = await bot.handle(event);
 */
export function createBot<Services extends BotServices>(
  definitions: readonly Command<NoInfer<Services>>[],
  services: Services,
  log: AppLogger,
  wait: (ms: number) => Promise<unknown> = delay,
): Bot {
  // The signature guarantees that `services` has what the commands need, and every handler is given all of
  // it.
  const commands = definitions as readonly Command[];
  const commandsByName: CommandRegistry = new Map(commands.map((command) => [command.name, command]));
  const { cluster = createSingleProcessCluster() } = services;
  const longRequests = createLongRequestTracker(services.store.deliveries, services.now, log, cluster);
  const threads = createThreadRouter(commandsByName, services);
  const presentReply = createReplyPresenter(services, log);
  const erasures = createErasureTracker(cluster);
  const forms = createRejectedFormRecovery(cluster);

  const chooseAckMode = (event: ChatEvent): AckMode => {
    if (isBuiltInButtonPress(event, 'cancel')) return { type: 'update', skipsQueue: true };
    // Finding the thread's owner needs a database query, so assume a public reply. A private reply marks
    // itself as such.
    if (event.kind === 'message' && event.channelRef.thread !== undefined)
      return { type: 'reply', private: false };
    try {
      const reopenedForm = isBuiltInButtonPress(event, 'form') && forms.findRejectedForm(event);
      const ackMode: AckMode = reopenedForm
        ? { type: 'form', form: reopenedForm }
        : getAckModeForRoute(routeEvent(event, commandsByName), event, services);
      if (ackMode.type === 'form') forms.recordOpened(event, ackMode.form);
      return ackMode;
    } catch (error) {
      log.error({ err: error }, 'failed to choose an acknowledgment mode');
      return { type: 'reply', private: true };
    }
  };

  const createContext = async (
    event: ChatEvent,
    { name }: Command,
    onProgress: InterimReplyListener,
  ): Promise<RequestContext & BotServices> => {
    const learner = await resolveLearner(event, services);
    const eventKey = getChatEventKey(event);
    erasures.setLearner(eventKey, learner.id);
    await services.reminders?.markAnswered(learner);
    return {
      ...services,
      channelRef: event.channelRef,
      user: event.user,
      learner,
      eventKey,
      files: ('files' in event && event.files) || {},
      chatEvent: event,
      commands,
      async sleep(ms) {
        onProgress(EMPTY_REPLY);
        await wait(ms);
      },
      cancelOtherRequests: (unansweredEventKeys) =>
        erasures.cancelRequests({ learnerId: learner.id, unansweredEventKeys, erasureEventKey: eventKey }),
      clearRejectedForms: forms.clear,
      createThread: (title, firstMessage, subject) =>
        threads.open({ command: name, learner: learner.id }, title, firstMessage, subject),
    };
  };

  const dispatch = async (event: ChatEvent, onProgress: InterimReplyListener): Promise<Reply | undefined> => {
    if (event.kind === 'message') {
      const threadReply = await threads.dispatch(event, (command) =>
        createContext(event, command, onProgress),
      );
      if (threadReply || event.overheard) return threadReply;
    }
    const ackMode = chooseAckMode(event);
    // The form's contents may have been loaded since this event was acknowledged, and then the user awaits a reply.
    if (ackMode.type === 'form') return createOpenFormButtonReply(ackMode.form);
    const { type } = ackMode;
    if (type === 'nothing') return undefined;
    const match = routeEvent(event, commandsByName);
    if ('errorBlocks' in match) return { blocks: match.errorBlocks, private: true, isRejection: true };
    if ('isIgnored' in match) return undefined;
    if (event.kind === 'submit' && 'action' in match)
      assertFieldsAreComplete(event, forms.findOpenedForm(event), match.action.maxFieldLength);
    const [context] = await Promise.all([
      createContext(event, match.command, onProgress),
      'action' in match && match.action.policy.prefetch?.(match.interaction, services),
    ]);
    await assertCanShareHere(match, context);
    const reply = await runWithLearnerRemovalRecovery(context, (current) =>
      'run' in match ? match.run(current) : match.action.run(match.interaction, current),
    );
    const isReplacement = shouldReplaceMessage(match, event);
    const presented = await presentReply(reply, match, type === 'update' && !isReplacement, context);
    if (isReplacement && !presented.isRejection) return { ...presented, replacesMessage: true };
    return services.reminders && type === 'reply' && (presented.private || event.channelRef.isDirect)
      ? services.reminders.takeUndeliveredNotice(presented, context.learner)
      : presented;
  };

  const dispatchUnlessErased: ChatEventHandler = (event, onProgress) =>
    erasures.track(getChatEventKey(event), async (erased) => {
      const showProgress: InterimReplyListener = (notice) =>
        onProgress(erased.aborted ? EMPTY_REPLY : notice);
      try {
        const reply = await longRequests.run(event, showProgress, erased, () =>
          runWithPermissionLookupRetry(
            // Looking up the learner of a canceled request would create them again.
            (current, listener) =>
              erased.aborted ? Promise.resolve(undefined) : dispatch(current, listener),
            event,
            showProgress,
          ),
        );
        return erased.aborted ? EMPTY_REPLY : reply;
      } catch (error) {
        if (erased.aborted) return EMPTY_REPLY;
        throw error;
      }
    });

  const handle = withExactlyOnceReply(
    (event, onProgress) =>
      isBuiltInButtonPress(event, 'cancel')
        ? longRequests.cancel(event)
        : dispatchUnlessErased(event, onProgress),
    commandsByName,
    { ...services, getAckMode: chooseAckMode, buildRecoveryBlocks: forms.buildRecoveryBlocks, log },
  );

  return {
    commands: commands.map(toCommandSpec),
    getAckMode: chooseAckMode,
    parseCommandLine: (line) => parseCommandLine(line, commandsByName),
    recoverFormInput: forms.buildRecoveryBlocks,
    workspaces: createWorkspaceHooks(commands, services, log),
    allowlist: services.allowlist,
    isListening: (thread) =>
      threads.hasListener(thread).catch((error) => {
        log.warn({ err: error }, 'failed to check whether a thread has a listener');
        return false;
      }),
    async handle(event, onProgress = () => {}) {
      const reply = await handle(event, onProgress);
      return reply && appendCommandButtons(reply, commands, event);
    },
    assistantEndpoints: commands
      .flatMap(({ endpoints = {} }) => Object.entries(endpoints))
      .flatMap(([endpoint, { input, assistantTool }]) =>
        assistantTool ? { ...assistantTool, endpoint, input } : [],
      ),
    callEndpoint: createEndpointCaller({
      commands: commandsByName,
      erasures,
      log,
      random: services.random,
      createContext: (event, command) => createContext(event, command, () => {}),
    }),
    complete: (request) =>
      getCompletions(request, commandsByName, services).catch((error) => {
        log.warn({ err: error }, 'autocomplete failed');
        return [];
      }),
  };
}

const shouldReplaceMessage = (match: RouteMatch, event: ChatEvent): boolean =>
  'action' in match && match.action.replacesMessage === true && event.private === true;

function getAckModeForRoute(match: RouteMatch, event: ChatEvent, services: BotServices): AckMode {
  if ('isIgnored' in match) return { type: 'nothing' };
  if ('errorBlocks' in match) return { type: 'reply', private: true };
  if ('action' in match) {
    const { action, interaction, isSubmission } = match;
    if (action.ackMode === 'form' && !isSubmission) {
      const form = action.form?.(interaction, services, event.user, event);
      return form
        ? { type: 'form', form: fitFormToPlatform(form, event.channelRef.platform) }
        : { type: 'reply', private: true, replacesForm: true };
    }
    // Discord gives access to a private message only if its press is acknowledged as an update.
    if (shouldReplaceMessage(match, event)) return { type: 'update' };
    if (action.ackMode === 'update' && !action.keepsMessage?.(interaction.args)) return { type: 'update' };
  } else if (match.form)
    return { type: 'form', form: fitFormToPlatform(match.form, event.channelRef.platform) };
  return { type: 'reply', private: isReplyPrivate(match, event, services) };
}

/** Platforms show at most this many autocomplete suggestions. */
const MAX_SUGGESTIONS = 25;

async function getCompletions(
  request: AutocompleteRequest,
  commands: CommandRegistry,
  services: BotServices,
): Promise<readonly SelectOption[]> {
  const command = commands.get(request.name);
  if (command === undefined || (await services.allowlist?.findRefusal(request))) return [];
  const spec = toCommandSpec(command);
  const subcommand = request.subcommand ?? command.defaultSubcommand;
  const options = spec.subcommands?.find((v) => v.name === subcommand)?.options ?? spec.options;
  const choices = options.find((o) => o.name === request.option)?.choices;
  const suggestions = choices
    ? choices
        .filter((c) => c.startsWith(request.partialValue.toLowerCase()))
        .map((c) => ({ value: c, label: c }))
    : await command.complete?.(
        request.option,
        request.partialValue,
        { ...services, commands: [...commands.values()] },
        request.enteredOptions ?? {},
        subcommand,
      );
  return (suggestions ?? []).slice(0, MAX_SUGGESTIONS);
}

/**
 * Finds or creates the event's learner. A learner without a time zone adopts the one that the platform
 * reports, or else follows their group's. Every request comes through here, so a handler needs only `getLearnerTimezone`.
 */
async function resolveLearner(
  { kind, user, channelRef, timezone }: ChatEvent,
  { store, now, followGroupTimezone }: BotServices,
): Promise<Learner> {
  const getReportedZone = () => (timezone === undefined ? undefined : resolveTimeZone(timezone));
  const learner = await store.learners.getOrCreate(user, now(), getReportedZone);
  const zone = learner.timezone === undefined ? getReportedZone() : undefined;
  // Presses and messages are too frequent to look again for a group's zone, which rarely changes.
  const needsGroup =
    kind === 'command' || kind === 'submit' || !(learner.preferences?.group || channelRef.isDirect);
  if (zone === undefined)
    return (needsGroup ? await followGroupTimezone?.({ learner, user, channelRef }) : undefined) ?? learner;
  await setLearnerTimezone(learner, zone, store);
  return { ...learner, timezone: zone };
}
