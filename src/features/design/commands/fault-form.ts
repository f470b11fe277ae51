import { InvalidInputError } from '@quorum/util';
import { type ActionInteraction, getFormFieldValue } from '../../../bot/command.ts';
import { buttons, type Form, privateReply, type Reply, text } from '../../../chat/index.ts';
import type { DesignFault } from '../../../design/model/design.ts';
import { DESIGN_FAULT_OPTIONS } from '../../../design/model/fault-description.ts';
import { designActions } from '../actions.ts';
import type { DesignOutline } from '../design-cache.ts';
import { parseFaultJob } from '../jobs.ts';
import type { DesignContext } from '../services.ts';

/** Discord allows at most this many options in a select menu. */
const MAX_SELECT_OPTIONS = 25;

const secondsField = {
  kind: 'line',
  hint: 'Default: one third of the run',
  required: false,
  maxLength: 12,
} as const;

export function buildDesignFaultForm(id: string, { faultTargets }: DesignOutline): Form {
  const componentField = { name: 'component', label: 'Component', required: false };
  return {
    action: designActions.break.id({ designId: id }),
    title: 'Inject a fault',
    submit: 'Run',
    fields: [
      { kind: 'one', name: 'sort', label: 'Fault', options: DESIGN_FAULT_OPTIONS, required: true },
      faultTargets.length > 0 && faultTargets.length <= MAX_SELECT_OPTIONS
        ? {
            ...componentField,
            kind: 'one',
            options: faultTargets.map((name) => ({ value: name, label: name })),
          }
        : { ...componentField, kind: 'line', hint: 'The name used in the design' },
      { ...secondsField, name: 'at', label: 'Start time (seconds)' },
      { ...secondsField, name: 'for', label: 'Duration (seconds)' },
    ],
  };
}

/**
 * Returns the chosen fault. If the fault does not apply to the design, it returns a reply that explains why
 * and offers the form again.
 */
export async function readDesignFaultForm(
  interaction: ActionInteraction<{ readonly designId: string }>,
  designText: string,
  { workers }: DesignContext,
): Promise<DesignFault | { readonly errorReply: Reply }> {
  try {
    return await workers.run(parseFaultJob, {
      text: designText,
      fault: getFormFieldValue(interaction, 'sort'),
      component: getFormFieldValue(interaction, 'component').trim(),
      duration: getFormFieldValue(interaction, 'for').trim(),
      at: getFormFieldValue(interaction, 'at').trim(),
    });
  } catch (error) {
    if (!(error instanceof InvalidInputError)) throw error;
    const form = designActions.break.id(interaction.args);
    return {
      errorReply: privateReply(text(error.message), buttons({ action: form, label: 'Inject a fault' })),
    };
  }
}
