import { useMemo } from 'react';
import {
  applySuggestedCorrections,
  formatInterpretedDesign,
  isImportedDiagram,
} from '../../src/design/browser.ts';
import type { DesignAnalysis } from './analysis.ts';
import { DesignTextEditor, type DesignTextEditorProps } from './DesignTextEditor.tsx';

interface TextPaneProps extends Omit<DesignTextEditorProps, 'issues' | 'children'> {
  readonly analysis: DesignAnalysis;
  onChange(text: string): void;
}

/** The sandbox's text, with offers to correct it or to convert a pasted diagram. */
export function TextPane({ analysis: { design, issues }, ...props }: TextPaneProps) {
  const { text, onChange } = props;
  const hasCorrections = issues.some(({ correction }) => correction);
  const corrected = useMemo(
    () => (hasCorrections ? applySuggestedCorrections(text) : undefined),
    [hasCorrections, text],
  );
  return (
    <DesignTextEditor {...props} issues={issues}>
      {corrected && (
        <footer>
          <button type="button" onClick={() => onChange(corrected.text)}>
            {corrected.count === 1 ? 'Apply correction' : `Apply ${corrected.count} corrections`}
          </button>
        </footer>
      )}
      {design && isImportedDiagram(design) && (
        <footer>
          <span className="hint">This is a diagram, so its types are assumed.</span>
          <button type="button" onClick={() => onChange(formatInterpretedDesign(design))}>
            Convert to notation
          </button>
        </footer>
      )}
    </DesignTextEditor>
  );
}
