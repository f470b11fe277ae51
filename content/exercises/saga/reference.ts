import type { Node, Request } from 'quorum/exercise';

type StepResult = { type: 'Done' | 'Refused' | 'Undone'; saga: string; step: number };
/** `id` is the id of the customer's request. */
type Order = { id: number; step: number; isCompensating: boolean };

const SERVICES = ['stock', 'payment', 'shipping', 'stock'];
const RETRY_INTERVAL_MS = 100;

let orders: Record<string, Order> = {};

export function onRestart(node: Node, saved: typeof orders | null) {
  orders = saved ?? {};
  for (const saga of Object.keys(orders)) sendCurrentStep(node, saga);
}

export function onClient(node: Node, request: Request) {
  orders[request.key] = { id: request.id, step: 0, isCompensating: false };
  node.persist(orders);
  sendCurrentStep(node, request.key);
}

export function onMessage(node: Node, _from: string, { type, saga, step }: StepResult) {
  const order = orders[saga];
  if (!order || step !== order.step || order.isCompensating !== (type === 'Undone')) return;
  order.isCompensating = type !== 'Done';
  order.step += order.isCompensating ? -1 : 1;
  const isFinished = order.step < 0 || order.step === SERVICES.length;
  if (isFinished) delete orders[saga];
  node.persist(orders);
  if (isFinished) node.reply(order, order.isCompensating ? 'undone' : 'done');
  else sendCurrentStep(node, saga);
}

export function onTimer(node: Node, saga: string) {
  if (orders[saga]) sendCurrentStep(node, saga);
}

function sendCurrentStep(node: Node, saga: string) {
  const order = orders[saga];
  const service = order && SERVICES[order.step];
  if (!service) return;
  const { step, isCompensating } = order;
  node.send(service, { type: isCompensating ? 'Undo' : 'Do', saga, step });
  node.setTimer(saga, RETRY_INTERVAL_MS);
}
