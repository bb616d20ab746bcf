/**
 * Computes the answers to the single-point-of-failure widget's prediction questions. There is one per topic: `stages`
 * compares the architectures, and `dual-node` examines the two-node cluster.
 */
import { outcomeOf } from '#course/models/architecture/failure-points.ts';
import type { Settings, Topic } from './settings.ts';

export const ANSWERS = {
  stages: ['takesOver', 'staysDown'],
  'dual-node': ['node1', 'qdevice', 'switch1', 'ups1'],
} as const;

/**
 * Returns the correct answer to the topic's question. Undefined until PMX1 has failed (topic `stages`), or a single
 * failure has stopped the service (topic `dual-node`).
 */
export function answerOf(topic: Topic, settings: Settings) {
  const [part, second] = settings.failed;
  if (second !== undefined || settings.architecture !== 'dual-node') return undefined;
  const isDown = outcomeOf(settings, settings.failed).service === 'down';
  if (topic === 'dual-node') return isDown ? ANSWERS[topic].find((answer) => answer === part) : undefined;
  if (part !== 'node1') return undefined;
  return isDown ? 'staysDown' : 'takesOver';
}
