export { judgeDesign } from './judge.ts';
export { stressDesign } from './stress/index.ts';
export { listWhatIfs } from './what-ifs.ts';
