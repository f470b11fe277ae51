/**
 * Loads the reference designs from `content/problems/<id>/designs.md`: a first design that fails under load and a
 * design that meets its targets. Tests verify that both behave as the file says.
 */

import { ContentFileError } from '../../content/body.ts';
import { getProblemCatalog, type Problem, splitSections } from '../../content/problems/index.ts';
import type { Design } from '../model/design.ts';
import { parseDesign } from '../text/parse.ts';

export interface ReferenceDesignCaseStudy extends Pick<Problem, 'id' | 'title' | 'level' | 'peakRate'> {
  readonly problem: Problem;
  /** The permanent name of the questions generated from these designs, as in `gen/design/<generatorId>`. */
  readonly generatorId: string;
  /** `first` fails under its stated load, and `working` meets its targets. */
  readonly first: ReferenceDesignVariant;
  readonly working: ReferenceDesignVariant;
}

interface ReferenceDesignVariant {
  /** The design text as it appears in the file. */
  readonly text: string;
  /**
   * The design is parsed on first access to keep startup fast. Accessing it throws ContentFileError if it is
   * invalid.
   */
  readonly design: Design;
  /** Explains why the design fails or succeeds. */
  readonly explanation: string;
}

export interface DesignLibrary {
  /** The designs, sorted by level and then by title. */
  readonly references: readonly ReferenceDesignCaseStudy[];
  /** One error message, with file and line, for each problem that could not be loaded. */
  readonly errors: readonly string[];
  /** Finds a problem's designs by its id, an alias or its title. */
  get(name: string): ReferenceDesignCaseStudy | undefined;
  /**
   * Returns the text of the design that a user named. `uber` means the problem's first design, and
   * `uber:working` or `uber working` means its working design.
   */
  findDesignText(name: string): string | undefined;
  /** Suggests the problem id that the user may have meant. */
  suggestId(name: string): string | undefined;
}

/**
 * Review cards and stored answers refer to generated questions by these former ids, so their generators keep
 * them. Each must remain an alias of its problem.
 */
const FORMER_DESIGN_IDS = [
  'chat-delivery',
  'documents',
  'file-store',
  'hotel-booking',
  'metrics',
  'ride-matching',
  'search-suggestions',
  'ticket-sale',
  'video-upload',
];

/** `holds` is the former name of the working design. */
const VARIANT_SUFFIX = /[\s/:]+(first|working|holds)$/i;
/** Longer input is a pasted design, on which `VARIANT_SUFFIX` could take quadratic time. */
const MAX_NAME_LENGTH = 200;
/** The catalog ignores punctuation, so it would take the design `web -> crawler` or the path `./chat` for a name. */
const DESIGN_OR_PATH = /[\n:;>→]|^[./~]/;

export function loadDesignLibrary(catalog = getProblemCatalog()): DesignLibrary {
  const references: ReferenceDesignCaseStudy[] = [];
  const errors = [...catalog.errors];
  for (const problem of catalog.problems) {
    try {
      references.push(parseReferenceDesigns(problem));
    } catch (error) {
      if (!(error instanceof ContentFileError)) throw error;
      errors.push(error.message);
    }
  }
  references.sort((a, b) => a.level - b.level);
  const get = (name: string) => {
    const found = catalog.find(name);
    return references.find(({ problem }) => problem === found);
  };
  return {
    references,
    errors,
    get,
    findDesignText(input) {
      if (input.length > MAX_NAME_LENGTH) return undefined;
      const [name = '', variant = 'first'] = input.trim().split(VARIANT_SUFFIX);
      if (DESIGN_OR_PATH.test(name)) return undefined;
      return get(name)?.[variant.toLowerCase() === 'first' ? 'first' : 'working'].text;
    },
    suggestId: (name) => catalog.suggestId(name.slice(0, MAX_NAME_LENGTH).replace(VARIANT_SUFFIX, '')),
  };
}

const HEADINGS = ['First design', 'Working design'] as const;

function parseReferenceDesigns(problem: Problem): ReferenceDesignCaseStudy {
  const { id, aliases, title, level, peakRate, designsMarkdown } = problem;
  const file = `content/problems/${id}/designs.md`;
  const sections = splitSections(designsMarkdown, HEADINGS, file);
  const parseSection = (heading: (typeof HEADINGS)[number]) =>
    parseVariant(sections[heading], file, designsMarkdown.split('\n').indexOf(`## ${heading}`) + 1);
  return {
    id,
    title,
    level,
    peakRate,
    problem,
    generatorId: aliases.find((alias) => FORMER_DESIGN_IDS.includes(alias)) ?? id,
    first: parseSection('First design'),
    working: parseSection('Working design'),
  };
}

function parseVariant(section: string, file: string, line: number): ReferenceDesignVariant {
  const match = /^```design\n([\s\S]*?)\n```\n+([\s\S]+)$/.exec(section);
  if (!match)
    throw new ContentFileError(
      file,
      line,
      'this section must start with a ```design code block, followed by an explanation',
    );
  const [, text = '', explanation = ''] = match;
  let design: Design | undefined;
  return {
    text,
    explanation,
    get design() {
      design ??= parseDesignStrictly(text, file, line);
      return design;
    },
  };
}

function parseDesignStrictly(text: string, file: string, line: number): Design {
  const { design, diagnostics } = parseDesign(text);
  const unparsed = diagnostics.find(({ kind }) => kind === 'unrecognized');
  if (design === undefined || unparsed !== undefined)
    throw new ContentFileError(
      file,
      line + 2 + (unparsed?.line ?? 0),
      unparsed?.message ?? 'no design was found',
    );
  return design;
}
