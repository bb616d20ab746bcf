/**
 * Converts the trainer's run into scripts and candidate goals, and does so again whenever the marks (step boundaries)
 * change.
 */
import { useEffect, useMemo, useState } from 'preact/hooks';
import type { Mark } from '#course/make-exercise/marks.ts';
import { useLang } from '../../ui/frame/lang.ts';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';
import { TaskRunner } from '../../workbench/scene/task-runner.ts';
import type { Recording } from './recorder.ts';

export type Recorder = typeof import('./recorder.ts');

/**
 * Returns the recorded exercise or the reason why recording failed; undefined while it is being computed, or without
 * `marks`.
 */
export function useRecording(
  scene: ClusterScene,
  recorder: Recorder | undefined,
  marks: readonly Mark[] | undefined,
): Recording | undefined {
  const lang = useLang();
  const runner = useMemo(() => new TaskRunner(), []);
  const [result, setResult] = useState<{ readonly marks: readonly Mark[]; readonly recording: Recording }>();
  const isReady = scene.status.value === 'ready';
  useEffect(() => {
    const { run } = scene;
    if (!recorder || !marks || !run || !isReady) return undefined;
    const task = recorder.record(scene.start, { ...run, startMs: scene.startMs.peek() }, marks, lang);
    // Defer the work, so that the page can first respond to the click.
    const timer = setTimeout(() => runner.run(task, (recording) => setResult({ marks, recording })));
    return () => {
      clearTimeout(timer);
      runner.abort();
    };
  }, [recorder, marks, isReady]);
  return marks && result?.marks === marks ? result.recording : undefined;
}
