/** Groups the steps of a simulation into stories, each with one fault and its consequences. */
import type { World } from '../cluster.ts';
import { withoutSetupNoise } from './setup-noise.ts';
import type { StepDetails, StepKind, StoryStep } from './step.ts';
import { stepsOf, type TypedLine } from './steps.ts';

/** One fault, with the earlier damage that contributed to it and all its consequences. */
export interface Story {
  /** The external causes, all at the same instant. */
  readonly faults: readonly StoryStep[];
  /** Earlier faults that were not repaired by then. */
  readonly before: readonly StoryStep[];
  /** The consequences, and any further actions until the next fault. */
  readonly steps: readonly StoryStep[];
}

/** Harmful steps. An action that leads to one of these counts as a fault. */
const HARM: ReadonlySet<StepKind> = new Set([
  'power-cut',
  'reset',
  'shut-down',
  'cable-out',
  'switch-off',
  'feed-off',
  'path-cut',
  'partition',
  'disk-out',
  'disk-errors',
  'unit-died',
  'unit-stopped',
  'quorum-lost',
  'device-vote-lost',
  'guest-lost',
  'guest-stopped',
  'guest-shut-down',
  'guest-paused',
  'guest-out-of-space',
  'pool-suspended',
  'scrub-repaired',
] satisfies StepKind[]);

/** The keys of the components that a step breaks or repairs. */
function componentChangeOf({ what, about: [name = ''], host = name }: StoryStep): {
  broken?: string;
  repaired?: string[];
} {
  switch (what.kind) {
    case 'power-cut':
    case 'shut-down':
      return { broken: `power ${host}` };
    case 'powered-on':
      return { repaired: [`power ${host}`] };
    case 'booted':
      return { repaired: [`power ${host}`, `unit ${host}`] };
    case 'cable-out':
      return { broken: `cable ${host} ${what.nic}` };
    case 'cable-in':
      return { repaired: [`cable ${host} ${what.nic}`] };
    case 'switch-off':
      return { broken: `switch ${name}` };
    case 'switch-on':
      return { repaired: [`switch ${name}`] };
    case 'feed-off':
      return { broken: `feed ${name}` };
    case 'feed-on':
      return { repaired: [`feed ${name}`] };
    case 'partition':
      return { broken: 'path' };
    case 'path-cut':
      return { broken: `path ${what.from} ${what.to} ${name}` };
    case 'path-back':
      return { repaired: [`path ${what.from} ${what.to} ${name}`] };
    case 'paths-healed':
      return { repaired: ['path'] };
    case 'unit-died':
    case 'unit-stopped':
      return { broken: `unit ${host} ${what.unit}` };
    case 'unit-back':
      return { repaired: [`unit ${host} ${what.unit}`] };
    case 'disk-out':
    case 'disk-errors':
      return { broken: `disk ${host} ${name}` };
    case 'disk-in':
    case 'disk-well':
      return { repaired: [`disk ${host} ${name}`] };
    default:
      return {};
  }
}

const DISK_KINDS: ReadonlySet<StepDetails['kind']> = new Set([
  'disk-out',
  'disk-errors',
] satisfies StepKind[]);

/**
 * Whether an earlier fault can contribute to a later one. Disk faults affect their host's pools, and all others the
 * cluster.
 */
function concerns(earlier: StoryStep, later: StoryStep): boolean {
  const isDisk = DISK_KINDS.has(later.what.kind);
  return DISK_KINDS.has(earlier.what.kind) === isDisk && (!isDisk || earlier.host === later.host);
}

/** Tracks the components that are currently broken. */
class Damage {
  readonly #broken = new Map<string, StoryStep>();

  /** Records a step. Returns false if it repairs something that was not broken. */
  record(step: StoryStep): boolean {
    const { broken, repaired } = componentChangeOf(step);
    if (broken !== undefined) this.#broken.set(broken, step);
    if (repaired === undefined) return true;
    const parts = [...this.#broken.keys()].filter((part) =>
      repaired.some((whole) => part === whole || part.startsWith(`${whole} `)),
    );
    for (const part of parts) this.#broken.delete(part);
    return parts.length > 0;
  }

  concerning(fault: StoryStep): StoryStep[] {
    const { broken } = componentChangeOf(fault);
    return [...this.#broken]
      .filter(([part, step]) => part !== broken && concerns(step, fault))
      .map(([, step]) => step);
  }
}

/** Steps that show that a whole node is gone. */
const GONE: ReadonlySet<StepKind> = new Set(['token-lost', 'left'] satisfies StepKind[]);

/**
 * Whether a step appears in its story. A lost link appears only if no node was lost with it, and only once although
 * every node detects it.
 */
function shouldReport({ what, seq }: StoryStep, siblings: readonly StoryStep[]): boolean {
  if (what.kind !== 'link-down') return true;
  if (siblings.some((other) => GONE.has(other.what.kind))) return false;
  const first = siblings.find(
    (other) => other.what.kind === 'link-down' && other.what.linkNumber === what.linkNumber,
  );
  return first?.seq === seq;
}

/** Steps that mean redundancy has run out, which makes earlier damage relevant. */
const REDUNDANCY_EXHAUSTED: ReadonlySet<StepKind> = new Set([
  'token-lost',
  'quorum-lost',
  'pool-suspended',
] satisfies StepKind[]);

function finish({ faults, before, steps }: Draft): Story {
  const isEarlierDamageRelevant = steps.some(({ what }) => REDUNDANCY_EXHAUSTED.has(what.kind));
  const reported = steps.toSorted((a, b) => a.seq - b.seq).filter((step, _, all) => shouldReport(step, all));
  return { faults, before: isEarlierDamageRelevant ? before : [], steps: reported };
}

interface Draft {
  readonly faults: StoryStep[];
  readonly before: readonly StoryStep[];
  readonly steps: StoryStep[];
}

function isSetup({ atMs, seq }: StoryStep, { firstRunSeq = 0 }: Pick<World, 'firstRunSeq'>): boolean {
  return atMs < 0 || seq < firstRunSeq;
}

/** The stories of all faults since the setup ended, oldest first. */
export function storiesOf(
  world: Pick<World, 'events' | 'firstRunSeq'>,
  typedLine: TypedLine = () => undefined,
): readonly Story[] {
  return splitIntoStories(world, typedLine).stories;
}

/** Like `storiesOf`, but also returns the steps before the first fault. */
export function splitIntoStories(
  world: Pick<World, 'events' | 'firstRunSeq'>,
  typedLine: TypedLine,
): { readonly prelude: readonly StoryStep[]; readonly stories: readonly Story[] } {
  const prelude: StoryStep[] = [];
  const trees = new Map<StoryStep, StoryStep[]>();
  const roots = new Map<StoryStep, StoryStep>();
  const damage = new Damage();
  const drafts: Draft[] = [];
  for (const step of stepsOf(world, typedLine)) {
    const root = step.because ? (roots.get(step.because) ?? step.because) : step;
    if (root !== step) roots.set(step, root);
    const tree = trees.get(root);
    if (tree) tree.push(step);
    else trees.set(root, [step]);
  }
  for (const [root, whole] of trees) {
    const tree = withoutSetupNoise(whole, world.events.at(-1)?.atMs ?? 0);
    if (isSetup(root, world) || (root.what.kind === 'typed' && tree.length === 1)) continue;
    const before = damage.concerning(root);
    const hasChanged = tree.map((step) => damage.record(step)).includes(true);
    if (!hasChanged) continue;
    const last = drafts.at(-1);
    const isFault = tree.some(({ what }) => HARM.has(what.kind));
    const isSameMoment = last?.faults[0]?.atMs === root.atMs;
    if (isFault && !isSameMoment) drafts.push({ faults: [root], before, steps: tree.slice(1) });
    else if (isFault) {
      last?.faults.push(root);
      last?.steps.push(...tree.slice(1));
    } else (last?.steps ?? prelude).push(...tree);
  }
  return { prelude, stories: drafts.map(finish) };
}

/** Reduces a story to the steps about one guest and their causes; undefined if there are none. */
export function storyOfGuest(story: Story, vmid: string): Story | undefined {
  const chain = new Set<StoryStep>();
  const own = [...story.faults, ...story.steps].filter(({ about }) => about.includes(vmid));
  for (const end of own) {
    for (let step: StoryStep | undefined = end; step && !chain.has(step); step = step.because)
      chain.add(step);
  }
  if (own.length === 0) return undefined;
  return { ...story, steps: story.steps.filter((step) => chain.has(step)) };
}
