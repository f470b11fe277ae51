import type { Curriculum } from '../../src/content/lessons/curriculum.ts';
import type { Glossary, GlossaryEntry } from '../../src/content/lessons/glossary.ts';

const sentenceSegmenter = new Intl.Segmenter('en-US', { granularity: 'sentence' });

/** Checks that a term can be looked up by all of its names, has a two-sentence definition and is taught. */
export function findGlossaryProblems(
  entry: GlossaryEntry,
  glossary: Glossary,
  curriculum: Curriculum,
): string[] {
  const { term, synonyms, definition, lessonId, location } = entry;
  const problems = [term, ...synonyms].flatMap((name) => {
    const found = glossary.findEntry(`what is ${name}?`);
    if (found === entry) return [];
    return found ? `"${name}" also names a term in ${found.lessonId}.yaml` : `"${name}" cannot be looked up`;
  });
  const sentenceCount = [...sentenceSegmenter.segment(definition)].length;
  if (sentenceCount !== 2)
    problems.push(`the definition must have two sentences, but it has ${sentenceCount}`);
  if (!curriculum.get(lessonId)) problems.push(`there is no lesson with the id ${lessonId}`);
  else if (!location) problems.push('the lesson never uses this term');
  return problems.map((problem) => `content/glossary/${lessonId}.yaml, "${term}": ${problem}`);
}
