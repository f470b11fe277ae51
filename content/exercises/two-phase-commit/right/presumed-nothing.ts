import type { Node, Request } from 'quorum/exercise';

type Phase = 'Prepare' | 'Commit' | 'Abort';
type Row = { tx: string; requestId: number; startedAt: number; phase: Phase; heardFrom: string[] };

const DATABASES = ['p1', 'p2', 'p3'];

/**
 * This solution presumes nothing. It logs a transaction before the first message and pushes either decision
 * until everyone has acknowledged it, so it can ignore inquiries. One timer drives every retry, as rarely as
 * the rules allow, and it gives up on a vote as early as they allow.
 */
export default class {
  table: Row[] = [];

  onStart(node: Node) {
    node.setTimer('sweep', 300);
  }

  onRestart(node: Node, saved: Row[] | null) {
    this.table = saved ?? [];
    this.onTimer(node);
  }

  onTimer(node: Node) {
    for (const row of this.table)
      if (row.phase === 'Prepare' && node.now() - row.startedAt >= 200) this.enterPhase(node, row, 'Abort');
      else this.push(node, row);
    this.onStart(node);
  }

  onClient(node: Node, { id, key }: Request) {
    const row: Row = { tx: key, requestId: id, startedAt: node.now(), phase: 'Prepare', heardFrom: [] };
    this.table.push(row);
    this.enterPhase(node, row, 'Prepare');
  }

  onMessage(node: Node, from: string, { type, tx }: { type: string; tx: string }) {
    const row = this.table.find((candidate) => candidate.tx === tx);
    if (!row || row.heardFrom.includes(from)) return;
    const isVoting = row.phase === 'Prepare';
    if (isVoting && type === 'No') return this.enterPhase(node, row, 'Abort');
    if (type !== (isVoting ? 'Yes' : 'Ack')) return;
    if (row.heardFrom.push(from) < DATABASES.length) return;
    if (isVoting) return this.enterPhase(node, row, 'Commit');
    this.table = this.table.filter((other) => other !== row);
    node.persist(this.table);
  }

  enterPhase(node: Node, row: Row, phase: Phase) {
    Object.assign(row, { phase, heardFrom: [] });
    node.persist(this.table);
    if (phase !== 'Prepare') node.reply({ id: row.requestId }, phase === 'Commit' ? 'committed' : 'aborted');
    this.push(node, row);
  }

  push(node: Node, { tx, phase, heardFrom }: Row) {
    for (const database of DATABASES)
      if (!heardFrom.includes(database)) node.send(database, { type: phase, tx });
  }
}
