import {
  createQuestionGeneratorRegistry,
  type GenerateQuestionFunction,
} from '../../../src/content/questions/generated.ts';
import { getOptionKeys } from '../../../src/content/questions/option-keys.ts';
import { allScenarios, type GroupOptions, type Member, TestGroup } from '../group/index.ts';
import { play } from '../group/steps.ts';

/** Generates a question without running a simulation. The exam's platform tests use real simulations. */
export const generateStubQuestion: GenerateQuestionFunction = async (_scenario, id, seed) => ({
  topic: 'aws',
  level: 3,
  prompt: `What happens next in ${id}?`,
  explanation: '',
  sources: [],
  choices: [0, 1, 2, 3].map((i) => ({ text: `Outcome ${i}`, isCorrect: i === seed % 4, explanation: '' })),
});

/** Opens a group in the web app, at noon UTC on March 2, 2026. */
export const openExamGroup = (options: GroupOptions = {}): Promise<TestGroup> =>
  TestGroup.open({
    platform: 'page',
    startsAt: '2026-03-02T12:00Z',
    generators: createQuestionGeneratorRegistry(allScenarios, generateStubQuestion),
    ...options,
  });

export const beginExam = (member: Member): Promise<string> => play(member, '/assess start', 'Start exam');

export const loadAttempt = async (member: Member) =>
  (await member.group.store.exams.listByLearner(await member.getLearnerId()))[0]!;

/** Loads the member's current exam question, with the keys of its right options. */
export async function loadOpenQuestion(member: Member) {
  const { bank, generators } = member.group.services.learning;
  const item = (await loadAttempt(member)).items.at(-1)!;
  const question = bank.get(item.instanceId) ?? (await generators.getQuestion(item.instanceId))!;
  const keys = getOptionKeys(question).filter(
    (_, i) => 'options' in question && question.options[i]!.isCorrect,
  );
  return { item, question, keys };
}

/** Answers the current question after `durationMs`, correctly if it is at or below `level`. */
export async function answerExamQuestion(
  member: Member,
  level: number,
  durationMs = 40_000,
): Promise<string> {
  member.group.now += durationMs;
  if ((await loadAttempt(member)).items.at(-1)!.level > level) return member.press('I don’t know');
  const { question, keys } = await loadOpenQuestion(member);
  if (question.kind === 'number') return member.fill('Answer', { number: String(question.answer.value) });
  if (question.kind === 'multi') return member.fill('Answer', { options: keys });
  return member.press(member.controls.find(({ action }) => action.endsWith(keys[0]!))!);
}

export async function takeExam(member: Member, level: number, durationMs?: number) {
  await beginExam(member);
  while (member.replyText.startsWith('Question')) await answerExamQuestion(member, level, durationMs);
  return loadAttempt(member);
}
