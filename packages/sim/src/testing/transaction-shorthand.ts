import type { MicroOperation, Transaction, TransactionModel } from '../checkers.ts';

/**
 * Builds transactions T1, T2, … from a shorthand: `x=1` writes, `x+1` appends, `x?1` and `x?[1,2]` read, and
 * `x?` reads nothing. `fail` and `unknown` set the outcome, and `@2-3` sets the times, which otherwise overlap.
 */
export const parseTransactions = (...lines: string[]): Transaction[] =>
  lines.map((line, i) => {
    const [, invoke = 0, end = 100] = /@(\d+)-(\d+)/.exec(line) ?? [];
    const ops = [...line.matchAll(/(\w+)([=+?])(\S*)/g)].map(
      ([, key = '', symbol, value]): MicroOperation => ({
        f: symbol === '?' ? 'read' : symbol === '=' ? 'write' : 'append',
        key,
        value: JSON.parse(value || 'null'),
      }),
    );
    const outcome = line.includes('fail') ? 'fail' : line.includes('unknown') ? 'unknown' : 'ok';
    return { id: i + 1, process: String(i), outcome, invoke: Number(invoke), return: Number(end), ops };
  });

export const inferTransactionModel = (history: readonly Transaction[]): TransactionModel =>
  history.some(({ ops }) => ops.some(({ f }) => f === 'append')) ? 'list-append' : 'rw-register';
