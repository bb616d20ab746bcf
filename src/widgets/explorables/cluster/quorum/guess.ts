/** The options and answers of the quorum explorer's prediction questions, one per topic (variant of the widget). */
import { outcomeOf, withFileWritten } from './model.ts';
import { type Settings, TOPICS, type Topic } from './settings.ts';

export const ANSWERS = {
  majority: ['both', 'left', 'neither'],
  qdevice: ['first', 'second', 'both'],
  override: ['neither', 'one', 'both'],
  files: ['saved', 'rejected'],
} as const;

type Answer = (typeof ANSWERS)[Topic][number];

/** Whether this is the initial cluster, split into two equal partitions and otherwise intact. */
function isHalved(topic: Topic, { votes, device, cuts, off, unlinked }: Settings): boolean {
  const { opening } = TOPICS[topic];
  const isSameCluster = votes.join() === opening.votes.join() && device === opening.device;
  return isSameCluster && cuts.join() === String(votes.length / 2) && off.length + unlinked.length === 0;
}

/** Whether the reader has changed anything besides splitting the cluster in half, as the question asks. */
export function isOffTrack(topic: Topic, settings: Settings): boolean {
  const cuts = settings.cuts.length > 0 ? settings.cuts : [settings.votes.length / 2];
  return topic !== 'files' && !isHalved(topic, { ...settings, cuts });
}

/**
 * Returns the correct answer; undefined until the reader has done what the question asks. For the topic `files`,
 * `writer` is the node that last tried to write the shared file.
 */
export function answerOf(topic: Topic, settings: Settings, writer?: number): Answer | undefined {
  const { segments, tallies } = outcomeOf(settings);
  if (topic === 'files') {
    if (writer === undefined || tallies.get(writer)?.members.length !== 1) return undefined;
    return withFileWritten(settings, writer) ? 'saved' : 'rejected';
  }
  if (!isHalved(topic, settings) || (topic === 'override' && settings.forced.length < 2)) return undefined;
  const [left, right] = segments.map(({ tally }) => tally?.isQuorate);
  if (left === right) return left ? 'both' : 'neither';
  if (topic === 'qdevice') return left ? 'first' : 'second';
  return topic === 'majority' ? 'left' : 'one';
}
