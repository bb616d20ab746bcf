/** Loads the demo script and connects it to its scene (the page's simulated cluster). */
import { useSignal } from '@preact/signals';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import type { DemoPlan } from '#course/demo/plan.ts';
import { partInAddress } from '../../ui/frame/address.ts';
import type { Fields } from '../../ui/frame/fragment.ts';
import { useModule } from '../../ui/frame/useModule.ts';
import type { InputMode } from '../../workbench/input-mode.ts';
import { linkedFields, type SceneLinkOptions } from '../../workbench/scene/linked-run.ts';
import { runPageClock } from '../../workbench/scene/page-clock.ts';
import { speedOf } from '../../workbench/speed.ts';
import { terminalControllerOf } from '../../workbench/terminal/terminal-controller.ts';
import { initialInputMode, talkInputMode } from './demo-input-mode.ts';
import type { DemoPlayback } from './demo-playback.ts';
import { loadScript, type ScriptSource, stepFilesOf, useDemoStartup } from './loading.ts';
import { isLoading } from './model.ts';
import { pageDemoPlaybacks } from './page-playbacks.ts';

interface Options extends ScriptSource {
  readonly hosts: readonly string[];
  /** The index of the first step. */
  readonly from: number;
  readonly onSlide: boolean;
  readonly pausesBefore: string | undefined;
  /** The link that the page was opened with. */
  readonly linked?: Fields | undefined;
}

/** The link fields of the scene's current run; undefined for a fresh run. */
function fieldsOfRun(linkOptions: SceneLinkOptions, isFirstRun: boolean): Fields | undefined {
  if (!linkOptions.scene.canUndo.peek()) return undefined;
  if (isFirstRun) return linkedFields(linkOptions);
  // Use the URL's fields only if the run came from there. It may instead come from the timeline's what-if comparison.
  const part = partInAddress(linkOptions.name);
  return part.kind === 'fields' && part.fields.run === linkOptions.scene.source ? part.fields : {};
}

/**
 * Returns the input mode for a run. A link with a `run` or `form` field determines it; other links and saved work
 * follow the learner's preference.
 */
function inputModeOfRun(linkOptions: SceneLinkOptions, isFirstRun: boolean): InputMode | undefined {
  const part = partInAddress(linkOptions.name);
  if (part.kind !== 'fields' || !(part.fields.run ?? part.fields.form))
    return isFirstRun ? initialInputMode() : undefined;
  if (isFirstRun) return initialInputMode(linkedFields(linkOptions) ?? part.fields);
  return part.fields.run === linkOptions.scene.source ? initialInputMode(part.fields) : undefined;
}

/**
 * Returns the demo's playback controller, which is undefined until the script, simulator and plan have loaded.
 * `isOpen` becomes true once the cluster has reached the step at which the demo opens.
 */
export function useDemoPlayback(
  linkOptions: SceneLinkOptions,
  options: Options,
  plan: DemoPlan | undefined,
): { readonly playback: DemoPlayback | undefined; readonly isOpen: boolean } {
  const { scene } = linkOptions;
  const playback = useSignal<DemoPlayback | undefined>(undefined);
  const modules = useModule(() => loadScript(options), true);
  const hasRun = scene.runs.value > 0;

  useLayoutEffect(() => {
    if (!modules || !hasRun || !plan) return undefined;
    const [{ DemoPlayback: Player }, steps] = modules;
    const player = new Player(steps, scene, terminalControllerOf(scene, options.hosts), {
      lang: options.lang,
      files: stepFilesOf(options),
      canClick: !options.recorded,
      // A speaker chooses the speed of the cluster's clock. Elsewhere it is fixed, so that the playing time is known.
      timeLapse: options.onSlide ? () => Number(speedOf(scene).peek()) : undefined,
      prefersReducedMotion: matchMedia('(prefers-reduced-motion: reduce)').matches,
      from: options.from,
      chosen: plan.steps,
      wraps: plan.wraps,
      pausesBefore: options.pausesBefore,
    });
    if (options.onSlide && player.canClick) player.screen.choose(talkInputMode());
    playback.value = player;
    pageDemoPlaybacks.add({ name: linkOptions.name, scene, playback: player });
    // In a talk, the window that controls the presentation sets the demo's position.
    if (options.onSlide) return undefined;
    const first = scene.runs.peek();
    return scene.runs.subscribe((run) => {
      const isFirstRun = run === first;
      void player.begin(
        fieldsOfRun(linkOptions, isFirstRun),
        inputModeOfRun(linkOptions, isFirstRun),
        isFirstRun ? options.linked : undefined,
      );
    });
  }, [modules, hasRun, plan === undefined]);

  const current = playback.value;
  const isOpen = useRef(false);
  isOpen.current ||= current !== undefined && !isLoading(current.play.value);
  useDemoStartup(scene, terminalControllerOf(scene, options.hosts), isOpen.current || options.onSlide);
  const isPlaying = current?.play.value.state.kind === 'playing';
  useEffect(
    () => (isPlaying ? runPageClock((realMs, hasTime) => current.tick(realMs, hasTime)) : undefined),
    [current, isPlaying],
  );
  return { playback: current, isOpen: isOpen.current };
}
