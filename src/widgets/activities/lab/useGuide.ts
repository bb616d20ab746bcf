/** Loads a lab and connects its guide to the page's cluster. */

import { useSignal } from '@preact/signals';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import type { Exercise } from '../../../course/exercise/exercise.ts';
import type { Lang } from '../../../i18n/texts.ts';
import { download } from '../../ui/frame/download.ts';
import { inputMode } from '../../workbench/input-mode.ts';
import { type LinkedPlace, linkedFields } from '../../workbench/scene/linked-run.ts';
import { asOwner } from '../../workbench/scene/owner.ts';
import { followRelease } from '../../workbench/scene/release.ts';
import { deskOf } from '../../workbench/terminal/desk.ts';
import { type AttemptStore, useExercise } from '../../workbench/useExercise.ts';
import type { Guide } from './guide.ts';
import { moveLessonWork } from './kept-work.ts';

interface LabPlace extends LinkedPlace {
  readonly hosts: readonly string[];
  /** Whether the nodes may run an older Proxmox VE release. */
  readonly canBeOlder: boolean;
  readonly lessonPath: string;
  /** A store for the attempt that replaces the lab page's own. */
  readonly store?: AttemptStore | undefined;
}

/** Loads the guide's code and the exercise. The scene waits for them, so that both are ready for the first input. */
export async function loadLab(id: string, lang: Lang) {
  const [parts] = await Promise.all([
    download(() => import('./guide-parts.ts')),
    inputMode.peek() === 'click' && download(() => import('./click/ClickMode.tsx')),
  ]);
  return { ...parts, lab: await parts.loadExercise(id, lang) };
}

export type LoadedLab = Awaited<ReturnType<typeof loadLab>>;

/** The guide of a lab, undefined until it has loaded, and a link to the learner's attempt. */
export function useGuide(load: () => Promise<LoadedLab>, place: LabPlace) {
  const { scene, name, hosts, canBeOlder, lessonPath, store } = place;
  const guide = useSignal<Guide | undefined>(undefined);
  const pane = useRef<LoadedLab['LabGuide']>();
  useEffect(() => void moveLessonWork(name, lessonPath, location.pathname), [name]);
  // Start loading now; the scene would do so only after the next paint.
  useLayoutEffect(() => void load(), []);
  const session = useExercise({
    ...place,
    store: store ?? 'own',
    fields: () => guide.peek()?.fields,
    onHelp: (kind) => guide.peek()?.countHelp(kind),
  });
  useEffect(() => {
    let stop: (() => void) | undefined;
    let isGone = false;
    const desk = deskOf(scene, hosts);
    const release = desk.hold();
    const all = Promise.all([
      load(),
      session.open().then(() => (canBeOlder ? followRelease(scene) : undefined)),
    ]);
    const linked = () => (store && scene.source ? store.read() : linkedFields(place));
    const lead = (parts: LoadedLab, lab: Exercise): void => {
      if (isGone) return;
      stop?.();
      const record = parts.recordEvents(lab, scene);
      pane.current = parts.LabGuide;
      guide.value = new parts.Guide(lab, scene, desk, (event) => {
        asOwner(scene, () => record(event));
        session.save();
      });
      const handOver = (): boolean => {
        const other = parts.loadOtherRevision(lab, linked());
        void other?.then((exercise) => lead(parts, exercise));
        return other !== undefined;
      };
      // A page with a store of its own has chosen the revision.
      stop = guide.value.begin(linked, store ? undefined : handOver);
    };
    void all.then(([parts]) => {
      lead(parts, parts.lab);
      release();
      void parts.loadWhenIdle(parts.lab.steps, scene);
    });
    return () => {
      isGone = true;
      stop?.();
    };
  }, [scene]);
  return { guide: guide.value, LabGuide: pane.current, link: session.link };
}
