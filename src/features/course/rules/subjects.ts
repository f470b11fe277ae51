/**
 * Finds the topic, lesson or exercise that a learner means. It compares their words with the names that the content
 * already has: IDs, titles, glossary terms and the scenarios' other names. A missed subject usually needs a glossary term.
 * Only a name can make a subject certain. The keyword search adds candidates, and no model is used.
 */
import { getElementOrThrow, splitIntoLowercaseWords } from '@quorum/util';
import {
  difference,
  intersection,
  isSubset,
  maxBy,
  orderBy,
  partition,
  sortBy,
  sumBy,
  uniq,
  uniqBy,
  xor,
} from 'es-toolkit';
import type { Subject, SubjectResolution, SubjectResolver } from '../../../bot/subjects.ts';
import { isExerciseForLesson } from '../../../content/lessons/curriculum.ts';
import { getWordStem, type QuestionTopic } from '../../../content/questions/index.ts';
import { readSynonyms } from '../../../content/scenario-resolver.ts';
import { listExerciseMetadata } from '../../../grader/library.ts';
import {
  type CourseContent,
  getCurriculum,
  getGlossary,
  getLessonSearch,
  type Lesson,
  type LessonPage,
  memoizePerContent,
} from './curriculum.ts';
import { extractSearchStems, tokenizeForSearch } from './search/terms.ts';

/**
 * The kinds of name, strongest first. A `title` is that of a whole lesson or topic, or its ID. A `term` belongs to one
 * lesson, but may come up in others. A `heading` is a page's title, and a `related` phrase only points to a lesson.
 */
const NAME_KINDS = ['title', 'term', 'heading', 'related'] as const;

interface Name {
  readonly kind: (typeof NAME_KINDS)[number];
  readonly words: readonly string[];
  readonly stems: readonly string[];
  /** All of a subject's names share this object. */
  readonly subject: Subject;
  readonly page?: LessonPage;
  readonly exercise?: Subject['exercises'][number];
}

/** These can be part of a name, but say nothing by themselves. */
const VAGUE_STEMS = extractSearchStems(
  `advanced algorithm amazon apache architecture aws based basics concept design distributed fundamentals introduction mechanism
  model overview pattern principle problem protocol service strategy system technique theorem`,
);
/** A heading that more lessons than this have, such as "Trade-offs," names none of them. */
const MAX_LESSONS_PER_HEADING = 3;
/** A heading or a related phrase must account for more than this share of a request, with rare words counting more. */
const MIN_SHARE = 0.5;
/** Any further words are ignored, which bounds the work. */
const MAX_WORDS = 20;

export const createSubjectResolver = (content: CourseContent): SubjectResolver => ({
  resolve: (words) => resolveSubject(words, content),
  complete: (typed) => completeSubject(typed, content),
});

async function resolveSubject(words: string, content: CourseContent): Promise<SubjectResolution> {
  const { certain, matches } = matchNames(words, content);
  const subjects = matches.map(({ subject }) => subject);
  if (certain) return { certain, candidates: uniq([certain, ...subjects]) };
  if (words === '') return { candidates: [] };

  const search = await getLessonSearch(content);
  const { answers, isOnTopic } = await search.ask(dropVagueWords(words));
  const [named, rival] = matches.filter(({ isNamed }) => isNamed);
  if (named && !rival && isOnTopic) {
    const { subject, leftover } = named;
    const findPassage = (query: string) =>
      search.findMostSimilar(query, ({ lesson, page }) => lesson === subject.lesson && page !== undefined);
    // "DynamoDB throttling" is part of its lesson, but "lock-free data structures" is not part of the one on locks.
    if (leftover.every(findPassage)) {
      const found = { ...subject, page: subject.page ?? findPassage(leftover.join(' '))?.page };
      return { certain: found, candidates: [found] };
    }
  }
  // An answer may mention the subject only in passing. So only the best joins a match by name, or leads to exercises.
  const searched = (isOnTopic ? answers : [])
    .slice(0, subjects.length > 0 ? 1 : undefined)
    .flatMap(({ lesson, page }, rank) => {
      const subject = lesson && getIndex(content).lessonSubjects.get(lesson);
      return subject ? { ...subject, page, ...(rank > 0 && { exercises: [] }) } : [];
    });
  const candidates = uniqBy([...subjects, ...searched], ({ name }) => name);
  // Unfamiliar examples can hide a familiar subject, as in "election algorithms (Bully, Ring)."
  const [head = words] = words.split('(');
  if (candidates.length > 0 || head === words) return { candidates };
  return { candidates: (await resolveSubject(head, content)).candidates };
}

/** It never uses the search, whose index can take longer to build than a platform waits for suggestions. */
function completeSubject(typed: string, content: CourseContent): Subject[] {
  const prefixes = splitIntoLowercaseWords(typed).slice(0, MAX_WORDS);
  const begun = getIndex(content).names.filter(
    ({ kind, words }) =>
      (kind === 'title' || kind === 'term') &&
      prefixes.every((prefix) => words.some((word) => word.startsWith(prefix))),
  );
  const { certain, matches } = matchNames(typed, content);
  return uniqBy(
    [
      ...(certain ? [certain] : []),
      ...begun.map(({ subject, exercise }) => (exercise ? { ...subject, exercises: [exercise] } : subject)),
      ...matches.map(({ subject }) => subject),
    ],
    ({ name }) => name,
  );
}

/** How well one subject's names fit a request. */
interface Match {
  readonly subject: Subject;
  /** Whether the request has the subject's title or ID. */
  readonly isNamed: boolean;
  /** Whether it has the title, the ID or one of the subject's terms. */
  readonly hasStrongName: boolean;
  /** The request's words that none of those names accounts for, apart from vague ones. */
  readonly leftover: readonly string[];
}

/** Ranks the subjects by their names alone. */
function matchNames(text: string, content: CourseContent): { certain?: Subject; matches: readonly Match[] } {
  const { names, exactSubjects, weigh } = getIndex(content);
  const words = tokenizeForSearch(text).slice(0, MAX_WORDS);
  const stems = uniq(words.map(getWordStem));
  const essential = dropVagueStems(stems);
  // A topic is meant only if nothing else is said, so that "Raft consensus" is about Raft.
  const [lessonNames, topicNames] = partition(names, ({ subject }) => subject.lesson !== undefined);
  const exact =
    exactSubjects.get(toKey(text)) ??
    topicNames.find((name) => xor(dropVagueStems(name.stems), essential).length === 0)?.subject;
  if (exact || essential.length === 0) return { certain: exact, matches: [] };

  const found = dropNestedNames(
    lessonNames.filter(
      (name) => isSubset(stems, name.stems) && intersection(name.stems, essential).length > 0,
    ),
  );
  // A request may also be part of a name, as "idempotency" is of "Idempotent consumer."
  const wanted = [...essential, ...found.filter(isStrong).flatMap((name) => name.stems)];
  const longer = lessonNames.filter((name) => isSubset(name.stems, wanted));

  const scored = [...Map.groupBy([...found, ...longer], ({ subject }) => subject)].map(([subject, all]) => {
    const own = found.filter((name) => name.subject === subject && name.kind !== 'related');
    const isNamed = own.some(({ kind }) => kind === 'title');
    // A lesson's name may come with its topic's, as in "Paxos consensus."
    const missing = difference(essential, [
      ...listStems(own),
      ...(isNamed ? [getWordStem(subject.topic.id)] : []),
    ]);
    const measureShare = (some: readonly string[]) =>
      sumBy(intersection(some, listStems(all)), weigh) / sumBy(some, weigh);
    return {
      subject: narrowSubject(subject, own, all),
      isNamed,
      hasStrongName: own.some(isStrong),
      leftover: words.filter((word) => missing.includes(getWordStem(word))),
      share: measureShare(essential),
      shareWithVagueWords: measureShare(stems),
      kindRank: Math.min(...all.map(({ kind }) => NAME_KINDS.indexOf(kind))),
    };
  });
  const matches = orderBy(
    scored.filter(({ hasStrongName, share }) => hasStrongName || share > MIN_SHARE),
    ['isNamed', 'share', 'shareWithVagueWords', 'kindRank'],
    ['desc', 'desc', 'desc', 'asc'],
  );
  // Once a lesson is named, as in "leader election in Kafka," another lesson's term can't take the request away.
  const hasNamed = matches.some(({ isNamed }) => isNamed);
  const [complete, rival] = matches.filter(
    ({ isNamed, leftover }) => isNamed === hasNamed && leftover.length === 0,
  );
  if (!complete?.hasStrongName || rival) return { matches };
  return { certain: complete.subject, matches: hasNamed ? [] : matches.filter(({ share }) => share === 1) };
}

/** Drops a name that is part of another lesson's name, as "Lambda" is of "Lambda architecture." */
const dropNestedNames = (names: readonly Name[]): Name[] =>
  names.filter(
    ({ subject, stems }) =>
      !names.some(
        (other) =>
          isStrong(other) &&
          other.subject !== subject &&
          other.stems.length > stems.length &&
          isSubset(other.stems, stems),
      ),
  );

/**
 * Adds the page and the exercise that a request names.
 *
 * @param own The subject's names that the request has.
 * @param all Those, and the names that only suggest the subject.
 */
function narrowSubject(subject: Subject, own: readonly Name[], all: readonly Name[]): Subject {
  // A page that has a term as its title is better than one that only introduces it.
  const findLongest = (names: readonly Name[]) =>
    maxBy(names, ({ stems, kind }) => stems.length + (kind === 'heading' ? 0.5 : 0));
  // A request for the lesson itself names no page, although the lesson's name is in the glossary too.
  const titleStems = listStems(own.filter(({ kind }) => kind === 'title'));
  const pageNames = own.filter(({ page, stems }) => page && !isSubset(titleStems, dropVagueStems(stems)));
  const page = (own.length > 0 ? findLongest(pageNames) : all.find((name) => name.page))?.page;
  const exercise = findLongest(own.filter((name) => name.exercise))?.exercise;
  return { ...subject, page, ...(exercise && { exercises: [exercise] }) };
}

const isStrong = ({ kind }: Name): boolean => kind === 'title' || kind === 'term';
const listStems = (names: readonly Name[]): string[] => names.flatMap(({ stems }) => stems);
const toKey = (text: string): string => splitIntoLowercaseWords(text).join('');

/** Keeps them if there is nothing else, as in "distributed systems." */
function dropVagueStems(stems: readonly string[]): readonly string[] {
  const rest = difference(stems, VAGUE_STEMS);
  return rest.length > 0 ? rest : stems;
}

/** Left in, "architecture" would lead the search to the Kappa architecture, and "Amazon" to Amazon SQS. */
const dropVagueWords = (text: string): string =>
  text.replace(/\p{L}+/gu, (word) => (VAGUE_STEMS.includes(getWordStem(word.toLowerCase())) ? '' : word));

const getIndex = memoizePerContent((content) => {
  const course = getCurriculum(content);
  const exercises = listExerciseMetadata();
  const toTopicSubject = (topic: QuestionTopic): Subject => ({
    name: topic.id,
    title: topic.title,
    topic,
    exercises: exercises.filter((exercise) => exercise.topic === topic.id),
  });
  function toLessonSubject(lesson: Lesson): Subject {
    // A lesson that shares its topic's ID goes by its first page's title.
    const isShadowed = course.topics.some(({ id }) => id === lesson.id);
    const title = isShadowed ? getElementOrThrow(lesson.pages, 0).title : lesson.title;
    return {
      name: isShadowed ? title : lesson.id,
      title,
      topic: lesson.topic,
      lesson,
      exercises: exercises.filter((exercise) => isExerciseForLesson(exercise, lesson)),
    };
  }
  const topicSubjects = course.topics.map(toTopicSubject);
  const lessonSubjects = new Map(course.lessons.map((lesson) => [lesson, toLessonSubject(lesson)]));
  const names = sortBy(
    [
      ...topicSubjects.flatMap((subject) => toNames([subject.name, subject.title], 'title', { subject })),
      ...[...lessonSubjects].flatMap(([lesson, subject]) => listLessonNames(lesson, subject, content)),
    ],
    [({ kind }) => NAME_KINDS.indexOf(kind)],
  );
  // The topics come last, so that they win a shared title.
  const exactSubjects = new Map(
    [...lessonSubjects.values(), ...topicSubjects].flatMap((subject) =>
      [subject.name, subject.title].map((text) => [toKey(text), subject] as const),
    ),
  );
  const subjectsByStem = Map.groupBy(
    names.flatMap(({ stems, subject }) => stems.map((stem) => ({ stem, subject }))),
    ({ stem }) => stem,
  );
  /** A word says more about a subject if few others have it in a name. */
  const weigh = (stem: string) =>
    1 / Math.sqrt(uniqBy(subjectsByStem.get(stem) ?? [], ({ subject }) => subject).length || 1);
  return { names, exactSubjects, lessonSubjects, weigh };
});

function listLessonNames(lesson: Lesson, subject: Subject, content: CourseContent): Name[] {
  const { lessons } = getCurriculum(content);
  const { id, scenario, isFundamental, pages } = lesson;
  const { names = [], related = [], presets = {} } = scenario ? readSynonyms(scenario.id) : {};
  const isDistinct = (page: LessonPage) =>
    lessons.filter((other) => other.pages.some(({ title }) => title === page.title)).length <=
    MAX_LESSONS_PER_HEADING;
  return [
    // An overview's titles are its topic's.
    ...toNames(
      scenario || isFundamental
        ? [id, scenario?.id ?? id, subject.title, getElementOrThrow(pages, 0).title]
        : [],
      'title',
      { subject },
    ),
    // A title such as "Projection (CQRS)" holds two names. An overview's exercises name their own lessons.
    ...(scenario ? subject.exercises : []).flatMap((exercise) =>
      toNames([exercise.id, ...exercise.title.split(/[()]/)], 'term', { subject, exercise }),
    ),
    ...getGlossary(content)
      .entries.filter(({ location }) => location?.lesson === lesson)
      .flatMap(({ term, synonyms, location }) =>
        toNames([term, ...synonyms], 'term', { subject, page: location?.page }),
      ),
    ...toNames(names, 'term', { subject }),
    ...pages
      .slice(1)
      .filter((page) => !page.isAppendix && isDistinct(page))
      .flatMap((page) => toNames([page.title], 'heading', { subject, page })),
    ...toNames([...related, ...Object.values(presets).flat()], 'related', { subject }),
  ];
}

const toNames = (
  texts: readonly string[],
  kind: Name['kind'],
  target: Pick<Name, 'subject' | 'page' | 'exercise'>,
): Name[] =>
  uniq(texts)
    .map((text) => ({
      ...target,
      kind,
      words: splitIntoLowercaseWords(text),
      stems: uniq(extractSearchStems(text)),
    }))
    .filter(({ stems }) => stems.length > 0);
