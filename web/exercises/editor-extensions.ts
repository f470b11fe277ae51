import { type CompletionContext, snippetCompletion } from '@codemirror/autocomplete';
import { indentUnit } from '@codemirror/language';
import { type Diagnostic, linter, lintGutter } from '@codemirror/lint';
import type { Extension } from '@codemirror/state';
import type {
  ApiReferenceEntry,
  EditorLanguage,
  ExerciseSolution,
} from '../../src/features/exercises/api.ts';
import type { GradingProblem } from '../../src/grader/report-types.ts';

/** Downloads a language's highlighting, indentation and completion. */
export async function loadLanguageSupport(
  language: EditorLanguage,
  nodeMembers: readonly ApiReferenceEntry[],
): Promise<Extension> {
  if (language === 'java') return [(await import('@codemirror/lang-java')).java(), indentUnit.of('    ')];
  const support = (await import('@codemirror/lang-javascript')).javascript({ typescript: true });
  const options = nodeMembers.map(({ signature, description }) => {
    const [, label = '', parameters = ''] = /^node\.(\w+)(.*)$/.exec(signature) ?? [];
    return snippetCompletion(label + parameters.replace(/\w+/g, '#{$&}'), {
      label,
      detail: parameters,
      info: description,
      type: parameters ? 'method' : 'property',
    });
  });
  const completeNodeMember = (context: CompletionContext) => {
    const match = context.matchBefore(/\bnode\.\w*/);
    return match && { from: match.from + 'node.'.length, options, validFor: /^\w*$/ };
  };
  return [support, support.language.data.of({ autocomplete: completeNodeMember })];
}

/** Marks the line of a compile or runtime error for as long as the editor holds the code that was submitted. */
export function markErrorLine(
  problem: GradingProblem | undefined,
  solution: ExerciseSolution | undefined,
): Extension {
  const { line, detail = '' } = problem ?? {};
  return [
    lintGutter(),
    linter(
      ({ state: { doc } }): Diagnostic[] => {
        if (!line || line > doc.lines || doc.toString() !== solution?.source) return [];
        const { from, to, text } = doc.line(line);
        return [
          { from: from + text.length - text.trimStart().length, to, severity: 'error', message: detail },
        ];
      },
      { delay: 0 },
    ),
  ];
}
