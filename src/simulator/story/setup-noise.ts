/**
 * Hides the expected side effects of cluster setup from fault stories. Creating a cluster, joining it or adding a
 * QDevice restarts services and can briefly cost quorum.
 */
import type { StepKind, StoryStep } from './step.ts';

const SETS_UP = /\b(?:pvecm (?:create|add|qdevice (?:setup|remove))|pvesh create \/cluster\/config)\b/;
/** An interruption that lasts longer than this is a fault after all. */
const GRACE_MS = 30_000;

/** Interruptions, and the step that ends each. */
const ENDED_BY: Partial<Record<StepKind, StepKind>> = {
  'unit-stopped': 'unit-back',
  'quorum-lost': 'quorum-gained',
};
const ROUTINE: ReadonlySet<StepKind> = new Set([
  'unit-back',
  'corosync-missed',
  'joined',
  'left',
  'quorum-kept',
  'quorum-gained',
  'votes-expected',
  'device-vote-back',
] satisfies StepKind[]);

const unitOf = ({ what }: StoryStep) => ('unit' in what ? what.unit : undefined);

/**
 * Drops the routine steps of a setup command. `tree` is an externally triggered step, followed by all its
 * consequences.
 */
export function withoutSetupNoise(tree: readonly StoryStep[], nowMs: number): readonly StoryStep[] {
  const [root] = tree;
  if (root?.what.kind !== 'typed' || !SETS_UP.test(root.what.line)) return tree;
  const isBrief = (step: StoryStep) => {
    const kind = ENDED_BY[step.what.kind];
    const ends = (other: StoryStep) =>
      other.what.kind === kind &&
      other.seq > step.seq &&
      unitOf(other) === unitOf(step) &&
      other.about.some((name) => step.about.includes(name));
    return kind !== undefined && (tree.find(ends)?.atMs ?? nowMs) - step.atMs < GRACE_MS;
  };
  const lasting = tree.filter((step) => !isBrief(step));
  const hasFault = lasting.some(({ what }) => what.kind in ENDED_BY);
  return hasFault ? tree : lasting.filter(({ what }) => !ROUTINE.has(what.kind));
}
