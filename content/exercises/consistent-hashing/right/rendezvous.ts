import type { Node, Request } from 'quorum/exercise';

type Server = { name: string; weight: number };

/** Returns an unsigned 32-bit hash: FNV-1a, with MurmurHash3's finalizer to spread similar strings. */
function hash(text: string): number {
  let h = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) h = Math.imul(h ^ text.charCodeAt(i), 0x01000193);
  h = Math.imul(h ^ (h >>> 16), 0x85ebca6b);
  h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35);
  return (h ^ (h >>> 16)) >>> 0;
}

/** This solution has no ring. It uses weighted rendezvous hashing, in which each key ranks all the servers. */
export default class Router {
  members: Server[] = [];

  rankServers(key: string): string[] {
    return this.members
      .map(({ name, weight }) => ({
        name,
        score: -weight / Math.log((hash(`${name}/${key}`) + 0.5) / 2 ** 32),
      }))
      .sort((a, b) => b.score - a.score)
      .map(({ name }) => name);
  }

  onClient(node: Node, { id, op, value }: Request) {
    if (op === 'configure') {
      this.members = value as Server[];
      node.become('routing', `${this.members.length} servers`);
      node.reply({ id }, true);
      return;
    }
    const rankings = (value as string[]).map((key) => this.rankServers(key));
    node.reply(
      { id },
      rankings.map((names) => (op === 'replicas' ? names.slice(0, 3) : names[0])),
    );
  }
}
