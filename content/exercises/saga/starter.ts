import type { Node, Request } from 'quorum/exercise';

type StepResult = { type: 'Done' | 'Refused' | 'Undone'; saga: string; step: number };

/** Each step is performed by the service at its index. */
const SERVICES = ['stock', 'payment', 'shipping', 'stock'] as const;

export function onClient(node: Node, request: Request) {
  // Store the request. When the saga ends, call node.reply(request, 'done') or 'undone'.
  node.send(SERVICES[0], { type: 'Do', saga: request.key, step: 0 });
}

export function onMessage(node: Node, from: string, { type, saga, step }: StepResult) {
  node.note(`received ${type} from ${from} for step ${step} of ${saga}`);
  // Continue with the next step, or compensate with { type: 'Undo', saga, step }.
}

export function onTimer(node: Node, timer: string) {
  node.note(`timer ${timer} fired`);
}

/** Runs after a crash. `saved` is the last value passed to `node.persist`, or null if there is none. */
export function onRestart(node: Node, saved: unknown) {
  node.note(`restarted with saved state ${JSON.stringify(saved)}`);
}
