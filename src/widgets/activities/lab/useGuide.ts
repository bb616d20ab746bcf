/** Loads a lab and connects its guide to the page's cluster. */

import { useSignal } from '@preact/signals';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import type { Exercise } from '../../../course/exercise/exercise.ts';
import type { Lang } from '../../../i18n/language.ts';
import { importWithRetry } from '../../ui/frame/import-with-retry.ts';
import { inputMode } from '../../workbench/input-mode.ts';
import { linkedFields, type SceneLinkOptions } from '../../workbench/scene/linked-run.ts';
import { asOwner } from '../../workbench/scene/owner.ts';
import { applyChosenRelease } from '../../workbench/scene/release.ts';
import { terminalControllerOf } from '../../workbench/terminal/terminal-controller.ts';
import { type AttemptStore, useExercise } from '../../workbench/useExercise.ts';
import type { Guide } from './guide.ts';
import { moveLessonWork } from './saved-work.ts';

interface GuideOptions extends SceneLinkOptions {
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
    importWithRetry(() => import('./guide-parts.ts')),
    inputMode.peek() === 'click' && importWithRetry(() => import('./click/ClickMode.tsx')),
  ]);
  return { ...parts, lab: await parts.loadExercise(id, lang) };
}

export type LoadedLab = Awaited<ReturnType<typeof loadLab>>;

/**
 * Returns a lab's guide controller and component (both undefined until loaded), and a link to the learner's attempt.
 */
export function useGuide(load: () => Promise<LoadedLab>, guideOptions: GuideOptions) {
  const { scene, name, hosts, canBeOlder, lessonPath, store } = guideOptions;
  const guide = useSignal<Guide | undefined>(undefined);
  const guideComponent = useRef<LoadedLab['LabGuide']>();
  useEffect(() => void moveLessonWork(name, lessonPath, location.pathname), [name]);
  // Start loading now; the scene would do so only after the next paint.
  useLayoutEffect(() => void load(), []);
  const session = useExercise({
    ...guideOptions,
    store: store ?? 'own',
    fields: () => guide.peek()?.fields,
    onHelp: (kind) => guide.peek()?.countHelp(kind),
  });
  useEffect(() => {
    let stop: (() => void) | undefined;
    let isUnmounted = false;
    const terminal = terminalControllerOf(scene, hosts);
    const release = terminal.hold();
    const all = Promise.all([
      load(),
      session.open().then(() => (canBeOlder ? applyChosenRelease(scene) : undefined)),
    ]);
    const linked = () => (store && scene.source ? store.read() : linkedFields(guideOptions));
    const startGuide = (parts: LoadedLab, lab: Exercise): void => {
      if (isUnmounted) return;
      stop?.();
      const record = parts.recordEvents(lab, scene);
      guideComponent.current = parts.LabGuide;
      guide.value = new parts.Guide(lab, scene, terminal, (event) => {
        asOwner(scene, () => record(event));
        session.save();
      });
      const handOver = (): boolean => {
        const other = parts.loadOtherRevision(lab, linked());
        void other?.then((exercise) => startGuide(parts, exercise));
        return other !== undefined;
      };
      // A page that supplies its own store has already chosen the revision, so the guide never switches to another.
      stop = guide.value.begin(linked, store ? undefined : handOver);
    };
    void all.then(([parts]) => {
      startGuide(parts, parts.lab);
      release();
      void parts.loadWhenIdle(parts.lab.steps, scene);
    });
    return () => {
      isUnmounted = true;
      stop?.();
    };
  }, [scene]);
  return { guide: guide.value, LabGuide: guideComponent.current, link: session.link };
}
