/**
 * Parses `questions/<topic>/<id>.md`, which has a YAML header, a prompt, lines specific to its kind (see
 * `kinds/`) and a `## Explanation` section. An item may span several lines. Errors give the file, the line
 * and the expected format.
 */

import { requireDefined } from '@quorum/util';
import { pick } from 'es-toolkit';
import * as z from 'zod';
import { ContentFileError, parsePromptAndList } from '../body.ts';
import { parseFrontMatter } from '../front-matter.ts';
import { sectionSchema } from '../section-ref.ts';
import type { QuestionLevel } from './kind.ts';
import { QUESTION_KIND_HANDLERS, type Question } from './question.ts';
import { parseQuestionRunSpec, parseRunExpectation, parseRunOutcome } from './run-expectations.ts';

const KIND_NAMES = Object.keys(QUESTION_KIND_HANDLERS) as Question['kind'][];

const ID_PATTERN = /^[a-z0-9]+(-[a-z0-9]+)*$/;
const MAX_ID_LENGTH = 60;

const otherIdSchema = z.string().regex(ID_PATTERN, 'the id of another question').optional();

const headerSchema = z.strictObject({
  id: z
    .string()
    .max(MAX_ID_LENGTH, `at most ${MAX_ID_LENGTH} characters`)
    .regex(ID_PATTERN, 'lowercase words joined by hyphens, such as raft-split-vote'),
  section: sectionSchema.optional(),
  topic: z.string().regex(ID_PATTERN, 'the name of the folder that contains the file'),
  level: z.number('a whole number from 1 to 5').int().min(1).max(5),
  kind: z.enum(KIND_NAMES, `one of ${KIND_NAMES.join(', ')}`),
  run: z.string('a scenario and a preset, such as raft/figure-8 seed=3').optional(),
  shows: z.array(z.string(), 'a list of quoted strings').default([]),
  outcomes: z.array(z.string(), 'a list with one entry for each option').optional(),
  sources: z.array(z.string(), 'a list of strings').min(1, 'at least one source'),
  replaces: otherIdSchema,
  retired: z.literal(true, '`true`, or no such field').optional(),
  twinOf: otherIdSchema,
  fixFor: otherIdSchema,
  subject: z.string().min(1).max(80, 'at most 80 characters').optional(),
  followUp: z.string().min(1).max(250, 'at most 250 characters').optional(),
  strongAnswer: z.string().min(1).max(520, 'at most 520 characters').optional(),
  problem: z.string().regex(ID_PATTERN, 'the id of a problem').optional(),
  judged: z
    .array(z.string().regex(/^(accepted|rejected|review)\/[\w-]+$/, 'a design such as review/short-ttl'))
    .optional(),
});

/**
 * Parses one question file.
 * @param file The path relative to the project root, for error messages.
 * @throws ContentFileError if the file is invalid.
 */
export function parseQuestion(source: string, file: string): Question {
  const { data, getFieldLine, lines, endLineIndex } = parseFrontMatter(
    source,
    file,
    headerSchema,
    'a question',
  );
  const parseField = <T>(field: string, parse: () => T): T => {
    try {
      return parse();
    } catch (error) {
      throw new ContentFileError(file, getFieldLine(field), (error as Error).message);
    }
  };

  const explanationLine = lines.findIndex(
    (line, i) => i > endLineIndex && /^##\s+explanation\s*$/i.test(line),
  );
  const bodyEnd = explanationLine < 0 ? lines.length : explanationLine;
  const body = { lines, from: endLineIndex + 1, to: bodyEnd };
  const explanation = lines
    .slice(bodyEnd + 1)
    .join('\n')
    .trim();
  const kind = QUESTION_KIND_HANDLERS[data.kind];
  if (explanation === '' && !kind.isSelfExplanatory)
    throw new ContentFileError(
      file,
      lines.length,
      'the question needs an `## Explanation` section with the key takeaway and how it applies to real services',
    );
  const common = {
    id: data.id,
    topic: data.topic,
    level: data.level as QuestionLevel,
    explanation,
    sources: data.sources,
    expectations: data.shows.map((expectation) =>
      parseField('shows', () => parseRunExpectation(expectation)),
    ),
    ...(data.outcomes && {
      outcomes: data.outcomes.map((outcome) => parseField('outcomes', () => parseRunOutcome(outcome))),
    }),
    file,
    ...(data.run !== undefined && {
      run: parseField('run', () => parseQuestionRunSpec(requireDefined(data.run, 'the run field'))),
    }),
    ...pick(data, [
      'section',
      'replaces',
      'retired',
      'subject',
      'followUp',
      'strongAnswer',
      'twinOf',
      'fixFor',
    ]),
    ...(data.problem !== undefined &&
      data.judged && { judged: { problem: data.problem, paths: data.judged } }),
  };
  if ((data.problem === undefined) !== (data.judged === undefined))
    throw new ContentFileError(
      file,
      getFieldLine(data.judged ? 'judged' : 'problem'),
      '`problem:` and `judged:` require each other',
    );
  if (common.expectations.length > 0 && data.run === undefined)
    throw new ContentFileError(file, getFieldLine('shows'), '`shows:` requires a `run:` field');
  if (data.outcomes && (data.run === undefined || data.kind !== 'choice' || data.shows.length > 0))
    throw new ContentFileError(
      file,
      getFieldLine('outcomes'),
      '`outcomes:` requires `run:` and `kind: choice`, and takes the place of `shows:`',
    );

  const { prompt, items } = parsePromptAndList(body, file, kind.linePattern, kind.exampleLine);
  return { ...common, kind: data.kind, prompt, ...kind.parse(items, file) } as Question;
}
