export { auditProblem } from './audit.ts';
export { deepCheckDesign } from './deep-check.ts';
export { judgeDesign } from './judge.ts';
export { estimateRightSizedCost } from './right-size.ts';
export { stressDesign } from './stress/index.ts';
export { listWhatIfs } from './what-ifs.ts';
