/** Finds the run that a button is about, and the faults that can be injected at one of its steps. */

import { formatVirtualTime, type RunConfig, type RunSummary } from '@quorum/sim';
import type { ActionArgs } from '../../../bot/action-id.ts';
import { UserError } from '../../../bot/command.ts';
import { privateReply, type Reply, text } from '../../../chat/index.ts';
import { buildFaultPicker, simulateActions, simulationSummaryJob } from '../../run-view/index.ts';
import type { SimulateViewContext } from '../services.ts';

type StepArgs = ActionArgs<typeof simulateActions.fault>;

/** @throws UserError if no run has this ID. */
export async function loadRunConfig(runId: string, { store }: SimulateViewContext): Promise<RunConfig> {
  const runConfig = await store.runs.get(runId);
  if (runConfig) return runConfig;
  throw new UserError('That run is no longer available. Use `/simulate` to start a new one.');
}

/** @throws UserError if there is no such run or step. */
export async function loadRunStep(
  args: StepArgs,
  context: SimulateViewContext,
): Promise<{ runConfig: RunConfig; step: NonNullable<RunSummary['step']> }> {
  const runConfig = await loadRunConfig(args.runId, context);
  const { step } = await context.workers.run(simulationSummaryJob, { runConfig, step: args.step });
  if (step) return { runConfig, step };
  throw new UserError('Step to the point where you want to inject the fault, then press the button again.');
}

/** @throws UserError if there is no such step, or it has no faults to offer. */
export async function buildFaultQuestion(args: StepArgs, context: SimulateViewContext): Promise<Reply> {
  const { step } = await loadRunStep(args, context);
  const menus = buildFaultPicker(
    (listIndex) => simulateActions.fork.id({ ...args, listIndex }),
    step.faultOptions,
  );
  if (menus.length === 0) throw new UserError('This button has expired. Please run the command again.');
  const question = `**${formatVirtualTime(step.at)}** ${step.text}. Which fault do you want to inject next?`;
  return privateReply(text(question), ...menus);
}
