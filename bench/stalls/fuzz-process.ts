/** Runs the fuzzer in a child process of `index.ts`, and sends it each measurement and then the report. */
import { type Block, fuzzBot } from './fuzzer.ts';

export type FuzzReport = Awaited<ReturnType<typeof fuzzBot>>;
export type FuzzMessage = Block | FuzzReport;

const report = await fuzzBot(new RegExp(process.env.FUZZ_TARGETS ?? '.'), (block) => process.send?.(block));
process.send?.(report, () => process.exit());
