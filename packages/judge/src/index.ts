export { judgeDesign } from './judge.ts';
export { listWhatIfs } from './what-ifs.ts';
