import { type Design, isBlankDesign, parseDesign, runStaticDesignChecks } from '../../src/design/browser.ts';
import type { DesignIssue } from './issues.ts';

export interface DesignAnalysis {
  /** It is absent if the text is blank or has an error that keeps it from being drawn. */
  readonly design?: Design;
  readonly isBlank: boolean;
  /** Errors come first. */
  readonly issues: readonly DesignIssue[];
  /** How the parser interpreted whatever was ambiguous. */
  readonly assumptions: readonly string[];
}

/** Parses and checks a design. It never throws because of the text. */
export function analyzeDesign(text: string): DesignAnalysis {
  const { design, diagnostics } = parseDesign(text);
  if (!design && isBlankDesign(text)) return { isBlank: true, issues: [], assumptions: [] };
  const issues = [
    ...diagnostics
      .filter(({ kind }) => kind !== 'assumed')
      .map((diagnostic) => ({ ...diagnostic, isBlocking: diagnostic.kind === 'unrecognized' })),
    ...(design ? runStaticDesignChecks(design) : []),
  ]
    .sort((a, b) => Number(b.isBlocking) - Number(a.isBlocking))
    .map(
      ({ line, message, suggestion, isBlocking }): DesignIssue => ({
        line,
        severity: isBlocking ? 'error' : 'warning',
        message,
        correction: suggestion,
      }),
    );
  const assumptions = diagnostics.filter(({ kind }) => kind === 'assumed').map(({ message }) => message);
  return { design, isBlank: false, issues, assumptions };
}
