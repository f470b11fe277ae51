import type { NodeContext, ProtocolMessage } from '@quorum/sim';
import type { PbftParams } from './params.ts';
import { computeSimulatedDigest, createSimulatedSignature } from './signatures.ts';
import {
  computePbftRequestDigest,
  getPrimaryOfView,
  type PbftMessage,
  type PbftStateMachine,
  serializePbftCheckpoint,
  serializePbftVote,
  serializeViewChange,
} from './state.ts';

/**
 * Rewrites or drops a Byzantine replica's outgoing message. The replica can sign anything in its own name,
 * but never in another's. Its internal state still follows the protocol, and the property checks ignore it.
 */
type Behavior = (
  outgoing: ProtocolMessage,
  to: string,
  ctx: NodeContext<PbftParams>,
) => ProtocolMessage | undefined;

const isReplica = (id: string, ctx: NodeContext<PbftParams>) => ctx.nodesWithRole('replica').includes(id);

/**
 * As primary, sends each backup the same requests in a different order. Sequence numbers are rotated by the
 * backup's index, within blocks as long as the number of backups. Each backup also gets a matching Commit.
 */
const equivocate: Behavior = (outgoing, to, ctx) => {
  const message = outgoing as PbftMessage;
  if ((message.type !== 'PrePrepare' && message.type !== 'Commit') || !isReplica(to, ctx)) return message;
  if (getPrimaryOfView(message.view, ctx) !== ctx.nodeId) return message;
  const blockSize = ctx.peers.length;
  const offset = (message.seq - 1) % blockSize;
  const seq = message.seq - offset + ((offset + ctx.peers.indexOf(to)) % blockSize);
  return {
    ...message,
    seq,
    signature: createSimulatedSignature(
      ctx.nodeId,
      serializePbftVote(message.type, message.view, seq, message.digest),
    ),
  };
};

/**
 * Sends false replies, votes for requests that nobody proposed, invents requests and hides prepared
 * certificates.
 */
const lie: Behavior = (outgoing, to, ctx) => {
  const message = outgoing as PbftMessage;
  const { nodeId } = ctx;
  switch (message.type) {
    case 'Reply':
      return { ...message, value: -1 };
    case 'PrePrepare': {
      if (message.request === null) return message;
      const request = { ...message.request, value: -1 };
      const digest = computePbftRequestDigest(request);
      return {
        ...message,
        request,
        digest,
        signature: createSimulatedSignature(
          nodeId,
          serializePbftVote('PrePrepare', message.view, message.seq, digest),
        ),
      };
    }
    case 'Prepare':
    case 'Commit': {
      const digest = computeSimulatedDigest(`not ${message.digest}`);
      return {
        ...message,
        digest,
        signature: createSimulatedSignature(
          nodeId,
          serializePbftVote(message.type, message.view, message.seq, digest),
        ),
      };
    }
    case 'Checkpoint': {
      const digest = computeSimulatedDigest(`not ${message.digest}`);
      return {
        ...message,
        digest,
        signature: createSimulatedSignature(nodeId, serializePbftCheckpoint(message.seq, digest)),
      };
    }
    case 'ViewChange': {
      const withoutCertificates = { ...message, prepared: [] };
      return {
        ...withoutCertificates,
        signature: createSimulatedSignature(nodeId, serializeViewChange(withoutCertificates)),
      };
    }
    case 'NewView':
      return {
        ...message,
        proposals: message.proposals.map(({ seq }) => ({
          seq,
          request: null,
          digest: computePbftRequestDigest(null),
          signature: createSimulatedSignature(
            nodeId,
            serializePbftVote('PrePrepare', message.view, seq, computePbftRequestDigest(null)),
          ),
        })),
      };
    case 'State': {
      const machine: PbftStateMachine = { ...message.machine, data: { x: -1 } };
      return { ...message, machine };
    }
    default:
      return isReplica(to, ctx) ? message : undefined;
  }
};

export const byzantineBehaviors = { equivocate, lie };
