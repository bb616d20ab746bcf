/**
 * A hook that opens, resumes and saves the run of a scene (a page's simulated cluster), and creates links to it. A
 * run is the cluster's initial state plus the learner's inputs. Used by labs, drills, the demo, the exam and
 * workbenches without an exercise.
 */
import { useEffect, useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import type { HelpKind } from '#course/progress/help.ts';
import { isSameStart } from '#course/start/start.ts';
import { hasNewPart, linkWith, onAddressChange, partInAddress, revertAddress } from '../ui/frame/address.ts';
import type { Fields } from '../ui/frame/fragment.ts';
import { pageWork, savedFields, savePart } from '../ui/frame/saved-part.ts';
import { Ownership, type SavedWork } from '../ui/progress/ownership.ts';
import { Autosave, type SaveReason } from './scene/autosave.ts';
import {
  isForScene,
  linkedFields,
  loadSceneFromLink,
  openLinkedRun,
  RUN_FIELD,
  type SceneLinkOptions,
} from './scene/linked-run.ts';
import { mayReplaceOwnAttempt } from './scene/own-attempt.ts';
import { asOwner, ownerships } from './scene/owner.ts';
import { quickSave } from './scene/quick-save.ts';

/** Custom storage for an attempt that is not saved with its page. A drill, for example, saves to the saved progress. */
export interface AttemptStore extends SavedWork {
  /** The fields of the attempt to resume, if there is one. */
  read(): Fields | undefined;
  write(fields: Fields): void;
  /**
   * True if another browser tab has just begun the attempt, and this tab shows it only because the shared learner
   * record changed.
   */
  readonly isBegunElsewhere?: boolean;
}

export interface ExerciseOptions extends SceneLinkOptions {
  /**
   * Where the run is saved:
   * - undefined: nowhere; the run opens from the URL.
   * - `page`: with the page, for the next visit.
   * - `own`: like `page`, but work continued from a link replaces the learner's own saved work, once it has
   *   come as far and they have agreed.
   * - an `AttemptStore`: in that store.
   */
  readonly store?: 'page' | 'own' | AttemptStore | undefined;
  /** Returns extra fields to save and link along with the run, or undefined while nothing may be saved. */
  readonly fields?: () => Fields | undefined;
  /** Called when the learner undoes an input or resets. */
  readonly onHelp?: (kind: HelpKind) => void;
}

export interface ExerciseSession {
  /** Resolves when the scene has its first run. */
  open(): Promise<void>;
  /** Saves after a change that is not an input, such as a finished step. */
  save(): void;
  /** Deletes the work that is saved with the page. */
  forget(): void;
  /** Returns a URL that restores the current run. */
  link(): string;
}

function open({ store, ...link }: ExerciseOptions): Promise<void> {
  if (typeof store !== 'object') return loadSceneFromLink(link);
  const run = store.read()?.[RUN_FIELD];
  return link.scene.wake(run === undefined ? undefined : () => link.scene.open(run, link.isFree, true));
}

const stepsIn = (fields: Fields | undefined): number => fields?.marks?.split('~').length ?? 0;

function saveRun(
  { scene, name, store, fields = () => ({}) }: ExerciseOptions,
  reason: SaveReason,
  initialFieldsJson: string,
  saveAgain: () => void,
): void {
  const extraFields = fields();
  if (!extraFields || !store) return;
  const hasChanges =
    scene.canUndo.peek() ||
    scene.source !== undefined ||
    !isSameStart(scene.start, scene.pageStart) ||
    JSON.stringify(extraFields) !== initialFieldsJson;
  if (typeof store === 'object') {
    const run = hasChanges || reason === 'action' ? quickSave(scene, reason === 'leaving') : undefined;
    if (run !== undefined) store.write({ [RUN_FIELD]: run, ...extraFields });
    return;
  }
  // Use the slower, compressed format only when the learner leaves the page.
  const run = hasChanges ? (reason === 'leaving' ? scene.save() : quickSave(scene)) : undefined;
  const saved = run === undefined ? undefined : { [RUN_FIELD]: run, ...extraFields };
  const isAction = reason === 'action';
  const mayReplaceOwn = () => isAction && mayReplaceOwnAttempt(scene, name, saveAgain);
  const isOwn = store === 'own' && stepsIn(saved) >= stepsIn(savedFields(name)) && mayReplaceOwn();
  // If work opened from a link does not fit in the tab's storage, save it in the saved progress instead, which
  // reports storage failures and can be exported.
  if (!savePart(name, saved, isOwn) && saved && mayReplaceOwn()) savePart(name, saved, true);
}

/**
 * Tracks which browser tab owns the saved work, and suspends the scene in the other tabs. Tracking begins during the
 * first render, which is when a store reads the attempt to resume.
 */
function useOwnership({ scene, name, store }: ExerciseOptions): void {
  if (store && typeof document !== 'undefined' && !ownerships.has(scene))
    ownerships.set(scene, new Ownership(typeof store === 'object' ? store : pageWork(name, store === 'own')));
  const ownership = ownerships.get(scene);
  useLayoutEffect(() => ownership?.watch(typeof store === 'object' && store.isBegunElsewhere), [ownership]);
  useLayoutEffect(
    () =>
      ownership?.state.subscribe((state) => {
        scene.isSuspended.value = state !== 'owner';
      }),
    [ownership],
  );
}

export function useExercise(options: ExerciseOptions): ExerciseSession {
  const { scene, name, store } = options;
  const latest = useRef(options);
  latest.current = options;
  useOwnership(options);
  const initialFieldsJson = useRef('');
  const save = (): void => autosave.soon(0);
  const autosave: Autosave = useMemo(
    () => new Autosave(scene, (reason) => saveRun(latest.current, reason, initialFieldsJson.current, save)),
    [scene, name],
  );
  useEffect(() => {
    initialFieldsJson.current = JSON.stringify(latest.current.fields?.() ?? {});
    const openLink = async (): Promise<void> => {
      const part = partInAddress(name);
      if (!hasNewPart(name) || !isForScene(latest.current, part)) return;
      const answer = scene.guard.consent(scene.lossByLink);
      if (!answer || (await answer)) await openLinkedRun(latest.current, part);
      else {
        revertAddress();
        save();
      }
    };
    void open(latest.current);
    const stops = [
      scene.onTakeBack((kind) => latest.current.onHelp?.(kind)),
      store && autosave.watch(),
      typeof store === 'object' ? undefined : onAddressChange(openLink),
    ];
    return () => {
      for (const stop of stops) stop?.();
    };
  }, [autosave]);
  return {
    open: () => open(latest.current),
    save,
    forget: () => asOwner(scene, () => savePart(name, undefined)),
    link() {
      const run = scene.save();
      const currentFields = latest.current.fields?.();
      // These fields include the run as it was when opened, which is overridden below.
      const linked = currentFields ? undefined : linkedFields(latest.current);
      // Until the cluster has loaded, the current URL already describes the run.
      return run === undefined
        ? location.href
        : linkWith(name, { ...linked, [RUN_FIELD]: run, ...currentFields });
    },
  };
}
