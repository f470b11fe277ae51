import { InvalidInputError } from '../../lib/errors.ts';
import type { DesignRunConfig } from '../model/run-config.ts';
import { withComponentSettings } from '../text/changes.ts';
import { parseDesignComponent } from '../text/component.ts';
import { formatComponentKind } from '../text/names.ts';
import { parseDesign } from '../text/parse.ts';
import { formatDesign } from '../text/show.ts';
import { parseDesignStatements } from '../text/statements.ts';
import { canApplyDesignFault } from '../verdict/faults.ts';

/** Swaps in another design while keeping the seed and every fault whose target the new design also has. */
export function replaceDesignText(original: DesignRunConfig, text: string): DesignRunConfig {
  const { design } = parseDesign(text);
  return {
    ...original,
    text,
    trouble: original.trouble.filter((one) => design && canApplyDesignFault(design, one)),
  };
}

/**
 * Applies `change` to the design if it only lists settings, such as `seats: 20 connections; shop: 8
 * instances`. Any other text is a complete design and is returned unchanged.
 *
 * @throws InvalidInputError if the change names an unknown component or setting.
 */
export function applyDesignSettingOverrides(text: string, change: string): string {
  const statements = parseDesignStatements(change);
  let { design } = parseDesign(text);
  if (design === undefined || !statements.every((one) => one.is === 'component')) return change;
  for (const { name, phrases, line } of statements) {
    const existing = design.components.find((c) => c.name.toLowerCase() === name.toLowerCase());
    if (existing === undefined)
      throw new InvalidInputError(
        `Unknown component \`${name.slice(0, 60)}\`. The design has these components: ${design.components.map((c) => c.name).join(', ')}.`,
      );
    const { component, remarks } = parseDesignComponent(
      existing.name,
      [formatComponentKind(existing.kind), ...phrases],
      line,
      true,
    );
    const unparsed = remarks.find(({ kind }) => kind === 'unread');
    if (unparsed)
      throw new InvalidInputError(
        `${unparsed.words}${unparsed.instead ? ` Try \`${unparsed.instead}\`.` : ''}`,
      );
    const overrides = Object.entries(component.settings).filter(([key]) => !component.assumed.includes(key));
    design = withComponentSettings(design, existing, Object.fromEntries(overrides));
  }
  return formatDesign(design);
}
