import { InvalidInputError } from '@quorum/util';
import type { DesignRunConfig } from '../model/run-config.ts';
import { parseDesignComponent } from '../text/component.ts';
import { formatDesign } from '../text/format.ts';
import { formatComponentKind } from '../text/kind-names.ts';
import { withComponentSettings } from '../text/model-changes.ts';
import { parseDesign } from '../text/parse.ts';
import { parseDesignStatements } from '../text/statements.ts';
import { canApplyDesignFault } from '../verdict/fault-input.ts';

/** Swaps in another design while keeping the seed and every fault whose target the new design also has. */
export function replaceDesignText(original: DesignRunConfig, text: string): DesignRunConfig {
  const { design } = parseDesign(text);
  return {
    ...original,
    text,
    faults: original.faults.filter((one) => design && canApplyDesignFault(design, one)),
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
  if (design === undefined || !statements.every((one) => one.kind === 'component')) return change;
  for (const { name, phrases, line } of statements) {
    const existing = design.components.find((c) => c.name.toLowerCase() === name.toLowerCase());
    if (existing === undefined)
      throw new InvalidInputError(
        `Unknown component \`${name.slice(0, 60)}\`. The design has these components: ${design.components.map((c) => c.name).join(', ')}.`,
      );
    const { component, diagnostics } = parseDesignComponent(
      existing.name,
      [formatComponentKind(existing.kind), ...phrases],
      line,
      true,
    );
    const unparsed = diagnostics.find(({ kind }) => kind === 'unrecognized');
    if (unparsed)
      throw new InvalidInputError(
        `${unparsed.message}${unparsed.suggestion ? ` Try \`${unparsed.suggestion}\`.` : ''}`,
      );
    const overrides = Object.entries(component.settings).filter(
      ([key]) => !component.defaultedSettings.includes(key),
    );
    design = withComponentSettings(design, existing, Object.fromEntries(overrides));
  }
  return formatDesign(design);
}
