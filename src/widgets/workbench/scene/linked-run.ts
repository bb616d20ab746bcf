/** Plays what the address, or the work that was kept for it, brings for a scene. */
import type { Fields, PartReading } from '../../ui/frame/fragment.ts';
import { firstPart } from '../../ui/frame/kept-part.ts';
import { benchFields, decodeBenchStart, startWithBench } from './bench-link.ts';
import type { ClusterScene } from './page-scenes.ts';

/** The field of a link that holds a run. */
export const RUN_FIELD = 'run';

type PresentPart = Exclude<PartReading, { kind: 'absent' }>;

/** Where a run from a link begins, and on which machine its first lines are typed. */
export interface LinkedPlace {
  readonly scene: ClusterScene;
  /** The scene's name: its part of the address. */
  readonly name: string;
  readonly session?: string;
  /** May a saved run begin with any other scenario? */
  readonly isFree?: boolean | undefined;
  /** The widget itself reads a part that has no run. */
  readonly isRunOptional?: boolean;
}

function isForScene({ isRunOptional }: LinkedPlace, part: PartReading): part is PresentPart {
  if (part.kind !== 'fields') return part.kind !== 'absent';
  return !isRunOptional || part.fields[RUN_FIELD] !== undefined;
}

/** Does what the address says. What cannot be read becomes a text that is no run, so that the scene says so. */
export function follow(place: LinkedPlace, part: PresentPart): Promise<unknown> {
  if (!isForScene(place, part)) return Promise.resolve();
  const { scene, session = '', isFree } = place;
  const fields = part.kind === 'fields' ? part.fields : {};
  if (fields[benchFields.bench] === undefined) return scene.open(fields[RUN_FIELD] ?? '', isFree);
  const read = decodeBenchStart(fields);
  return read.ok
    ? scene.begin(startWithBench(scene.pageStart, session, read.start))
    : scene.refuse(`bench-${read.problem}`);
}

/**
 * Acts on a part of the address only when it is another one than before: a click on a heading changes the address, too,
 * and must not take away what was typed since.
 */
export function newParts(first: PartReading, act: (part: PresentPart) => void): (part: PartReading) => void {
  let before = JSON.stringify(first);
  return (part) => {
    const written = JSON.stringify(part);
    if (part.kind !== 'absent' && written !== before) act(part);
    before = written;
  };
}

/** Wakes the scene with what was kept or the address says; whichever widget of the page comes first does so. */
export function wakeLinked(place: LinkedPlace): Promise<void> {
  const first = firstPart(place.name);
  return place.scene.wake(isForScene(place, first) ? () => follow(place, first) : undefined);
}

/** What came with the present run, by a link or from before a reload; undefined when it began here. */
export function linkedFields({ scene, name }: Pick<LinkedPlace, 'scene' | 'name'>): Fields | undefined {
  const part = firstPart(name);
  return part.kind === 'fields' && scene.source !== undefined ? part.fields : undefined;
}
