import { expect, it } from 'vitest';
import { assertWithinOperationLimit } from '../../../src/history-files/formats/operation-limit.ts';
import { parseHistoryFile } from '../../../src/history-files/index.ts';

it.each([
  '',
  '\ufeff \r\n\t\n',
  '[]',
  '[\n]\n',
  '()',
  '; no run\n[]',
  ';; no run\n',
  '# no run\n',
  '// no run\n',
  '{"metadata":{"product":"etcd"}}\n{"fault":"crash","from":1}',
  '[{"metadata":{"product":"etcd"}}]',
  '{:process :nemesis, :type :info, :f :start}',
  '[{"process":"nemesis","type":"info","f":"start"}]',
  'INFO app.main - Started',
])('refuses %j, which has no operations', (text) => {
  expect(() => parseHistoryFile(text)).toThrow(/^This file has no operations\. /);
});

const RECORD = '{"process":1,"f":"write","value":{"invoke":1},"outcome":"ok","invoke":0,"return":0}';
const repeat = (text: string) => (count: number) => `${text}\n`.repeat(count);

it.each([
  ['JSON Lines', repeat(`${RECORD}\n{"fault":"crash","from":1}`)],
  ['a JSON array', (count: number) => `[${Array(count).fill(RECORD)}]`],
  [
    'EDN',
    repeat(
      '{:process 0 :type :invoke :f :read} {:process :nemesis :type :info} {:process 0 :type :ok :f :read :value 1}',
    ),
  ],
  ['EDN without invocations', repeat('{:process 0, :type :ok, :value [[:append 1 2]]}')],
  ['Jepsen’s JSON', repeat('{"process":0,"type":"invoke","f":"read"}\n{"process":0,"type":"fail"}')],
  ['a log', repeat('0\t:invoke\t:read\tnil\n:nemesis\t:info\t:start\tnil\n0\t:ok\t:read\t1')],
])('counts the operations of %s as the parser does', (_name, write) => {
  const { format, recording } = parseHistoryFile(write(3));
  expect(recording.operations).toHaveLength(3);
  expect(() => assertWithinOperationLimit(write(3), format, 3)).not.toThrow();
  expect(() => assertWithinOperationLimit(write(4), format, 3)).toThrow(/more than 3 operations/);
});

it('refuses a history that is too long before it parses any record', () => {
  expect(() => parseHistoryFile('{"invoke":0}\n'.repeat(2_000_001))).toThrow(
    /more than 2,000,000 operations.*Record a shorter run/,
  );
});
