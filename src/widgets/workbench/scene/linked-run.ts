/** Joins a scene to the address: what a link brings is played, and a link can be made of what was done. */
import { useEffect, useRef } from 'preact/hooks';
import { isSameStart, type Start } from '../../../course/start/start.ts';
import { linkWith, onAddressChange, partInAddress } from '../../ui/frame/address.ts';
import type { Fields, PartReading } from '../../ui/frame/fragment.ts';
import { firstPart, keepPart } from '../../ui/frame/kept-part.ts';
import { benchFields, decodeBenchStart, startWithBench } from '../terminal/bench-link.ts';
import type { ClusterScene } from './page-scenes.ts';
import { quickSave } from './quick-save.ts';
import { saveAfterInput } from './save-after-input.ts';

/** The field of a link that holds a run. */
export const RUN_FIELD = 'run';

const noMore = (): Fields => ({});

type PresentPart = Exclude<PartReading, { kind: 'absent' }>;

/** Where a run from a link begins, and on which machine its first lines are typed. */
export interface LinkedPlace {
  readonly scene: ClusterScene;
  /** The scene's name: its part of the address. */
  readonly name: string;
  readonly scenario?: string | Start;
  readonly session: string;
  /** May a saved run begin with any other scenario? */
  readonly isFree?: boolean | undefined;
  /** Does what was done here survive a reload? */
  readonly isKept?: boolean | undefined;
}

/** Does what the address says. What cannot be read becomes a text that is no run, so that the scene says so. */
function follow({ scene, session, isFree }: LinkedPlace, part: PresentPart): Promise<unknown> {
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
  return place.scene.wake(first.kind === 'absent' ? undefined : () => follow(place, first));
}

/** What came with the present run, by a link or from before a reload; undefined when it began here. */
export function linkedFields({ scene, name }: Pick<LinkedPlace, 'scene' | 'name'>): Fields | undefined {
  const part = firstPart(name);
  return part.kind === 'fields' && scene.source !== undefined ? part.fields : undefined;
}

/** Keeps what was done for the next time this tab shows the page. `more`: what a link would say besides. */
export function useKeptRun({ scene, name, isKept }: LinkedPlace, more = noMore): void {
  const latest = useRef(more);
  latest.current = more;
  useEffect(() => {
    if (!isKept) return;
    const initial = JSON.stringify(latest.current());
    const isWhole = () =>
      scene.world !== undefined && scene.status.peek() !== 'loading' && !scene.isIncomplete;
    const isTouched = () =>
      scene.canUndo.peek() ||
      scene.source !== undefined ||
      !isSameStart(scene.start, scene.pageStart) ||
      JSON.stringify(latest.current()) !== initial;
    const keep = () => {
      if (document.visibilityState !== 'visible' && isWhole())
        keepPart(name, isTouched() ? runFields(scene, latest.current()) : undefined);
    };
    const stop = saveAfterInput(scene, () => {
      if (!isWhole()) return;
      const run = isTouched() ? quickSave(scene) : undefined;
      const fields = run === undefined ? undefined : { [RUN_FIELD]: run, ...latest.current() };
      // Work from a link that the tab cannot keep goes into the record, which reports and exports it.
      if (!keepPart(name, fields) && fields) keepPart(name, fields, true);
    });
    // The last that a page is sure to hear, on a phone too.
    document.addEventListener('visibilitychange', keep);
    return () => {
      stop();
      document.removeEventListener('visibilitychange', keep);
    };
  }, [scene, name, isKept]);
}

/** Joins scene and address as long as the widget is there. `more`: what else a link is to say. */
export function useSavedRun(place: LinkedPlace, more = noMore): { link: () => string } {
  const { scene, name } = place;
  useKeptRun(place, more);
  useEffect(() => {
    const first = partInAddress(name);
    void wakeLinked(place);
    const take = newParts(first, (part) => follow(place, part));
    return onAddressChange(() => take(partInAddress(name)));
  }, [scene, name]);
  return { link: () => runLink(scene, name, more()) };
}

/** What brings the present run back; undefined while there is none. */
function runFields(scene: ClusterScene, more: Fields): Fields | undefined {
  const run = scene.save();
  return run === undefined ? undefined : { [RUN_FIELD]: run, ...more };
}

/** The address of this page that brings the present run of the scene back. `more`: what else it is to say. */
function runLink(scene: ClusterScene, name: string, more: Fields = {}): string {
  const fields = runFields(scene, more);
  // Until the cluster has arrived, the address says what it will be.
  return fields === undefined ? location.href : linkWith(name, fields);
}
