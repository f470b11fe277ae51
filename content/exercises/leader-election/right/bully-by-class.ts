import type { Node } from 'quorum/exercise';

/**
 * This solution is a class with its own message format. It staggers election timeouts by node number and
 * acknowledges heartbeats.
 */
interface Message {
  kind: 'RequestVote' | 'VoteGranted' | 'Rejected' | 'Heartbeat' | 'HeartbeatAck';
  epoch: number;
}

export default class Elector {
  epoch = 0;
  /** This maps an epoch to the candidate that this node voted for in it. */
  votedFor: Record<number, string> = {};
  votesReceived: string[] = [];
  isLeader = false;

  onStart(node: Node) {
    this.resetElectionTimer(node);
  }

  onRestart(node: Node, saved: unknown) {
    if (saved) Object.assign(this, saved);
    this.resetElectionTimer(node);
  }

  resetElectionTimer(node: Node) {
    const nodeNumber = Number(node.id.slice(1));
    node.setTimer('election', 400 + nodeNumber * 60 + node.random() * 400);
  }

  onTimer(node: Node, timer: string) {
    if (timer === 'heartbeat') {
      for (const peer of node.peers) node.send(peer, { kind: 'Heartbeat', epoch: this.epoch });
      node.setTimer('heartbeat', 80);
      return;
    }
    this.epoch += 1;
    this.votedFor = { [this.epoch]: node.id };
    this.votesReceived = [node.id];
    node.persist({ epoch: this.epoch, votedFor: this.votedFor });
    for (const peer of node.peers) node.send(peer, { kind: 'RequestVote', epoch: this.epoch });
    this.resetElectionTimer(node);
  }

  advanceEpoch(node: Node, epoch: number) {
    if (epoch <= this.epoch) return;
    this.epoch = epoch;
    this.votedFor = {};
    if (!this.isLeader) return;
    this.isLeader = false;
    node.cancelTimer('heartbeat');
    node.become('follower');
    this.resetElectionTimer(node);
  }

  onMessage(node: Node, from: string, { kind, epoch }: Message) {
    this.advanceEpoch(node, epoch);
    if (epoch < this.epoch) {
      if (kind === 'RequestVote' || kind === 'Heartbeat')
        node.send(from, { kind: 'Rejected', epoch: this.epoch });
      return;
    }
    if (kind === 'Heartbeat') {
      this.resetElectionTimer(node);
      node.send(from, { kind: 'HeartbeatAck', epoch });
    }
    if (kind === 'RequestVote') {
      this.votedFor[epoch] ??= from;
      node.persist({ epoch, votedFor: { ...this.votedFor } });
      const isGranted = this.votedFor[epoch] === from;
      if (isGranted) this.resetElectionTimer(node);
      if (isGranted) node.report('vote', { term: epoch, candidate: from });
      node.send(from, { kind: isGranted ? 'VoteGranted' : 'Rejected', epoch });
    }
    if (kind === 'VoteGranted' && !this.isLeader && !this.votesReceived.includes(from)) {
      this.votesReceived.push(from);
      if (this.votesReceived.length * 2 <= node.peers.length + 1) return;
      this.isLeader = true;
      node.cancelTimer('election');
      node.become('leader', `epoch ${epoch}`);
      this.onTimer(node, 'heartbeat');
    }
  }
}
