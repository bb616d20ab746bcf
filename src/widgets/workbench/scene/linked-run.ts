/** Opens a scene's run from the URL fragment or from the work saved for it. */
import type { Fields, PartReading } from '../../ui/frame/fragment.ts';
import { firstPart } from '../../ui/frame/kept-part.ts';
import { benchFields, decodeBenchStart, startWithBench } from './bench-link.ts';
import type { ClusterScene } from './page-scenes.ts';

/** The field of a link that holds a run. */
export const RUN_FIELD = 'run';

type PresentPart = Exclude<PartReading, { kind: 'absent' }>;

/** The scene that a link opens in, and the `session` in which its setup commands are typed. */
export interface LinkedPlace {
  readonly scene: ClusterScene;
  /** The scene's name, which is its key in the URL fragment. */
  readonly name: string;
  readonly session?: string;
  /** May a saved run begin with any other scenario? */
  readonly isFree?: boolean | undefined;
  /** If set, a fragment part without a run is left to the widget. */
  readonly isRunOptional?: boolean;
}

function isForScene({ isRunOptional }: LinkedPlace, part: PartReading): part is PresentPart {
  if (part.kind !== 'fields') return part.kind !== 'absent';
  return !isRunOptional || part.fields[RUN_FIELD] !== undefined;
}

/**
 * Opens the run or ZFS sandbox in a fragment part. An unreadable part is passed on as an empty run, so that the scene
 * reports it.
 */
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
 * Returns a handler that calls `act` only when the part has changed. Clicking a heading also changes the URL, and
 * must not discard the work done since.
 */
export function newParts(first: PartReading, act: (part: PresentPart) => void): (part: PartReading) => void {
  let before = JSON.stringify(first);
  return (part) => {
    const written = JSON.stringify(part);
    if (part.kind !== 'absent' && written !== before) act(part);
    before = written;
  };
}

/** Loads the scene from its saved work or the URL. Only the first widget to call this has an effect. */
export function wakeLinked(place: LinkedPlace): Promise<void> {
  const first = firstPart(place.name);
  return place.scene.wake(isForScene(place, first) ? () => follow(place, first) : undefined);
}

/** The fields that came with the current run, from a link or from before a reload; undefined for a fresh run. */
export function linkedFields({ scene, name }: Pick<LinkedPlace, 'scene' | 'name'>): Fields | undefined {
  const part = firstPart(name);
  return part.kind === 'fields' && scene.source !== undefined ? part.fields : undefined;
}
