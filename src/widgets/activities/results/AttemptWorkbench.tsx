/**
 * Replays a learner's attempt in the workbench for the trainer, from the task's initial cluster state (`start`) and
 * the recorded inputs (`journal`). Nothing done here is stored.
 */
import { useEffect, useRef } from 'preact/hooks';
import type { AssignedTask } from '#course/assignment/assignment.ts';
import type { Journal } from '#course/assignment/hand-in.ts';
import { runOf } from '#course/assignment/journal.ts';
import type { TaskResult } from '#course/assignment/result.ts';
import { gradedJournal } from '#course/assignment/table.ts';
import { fingerprintOf } from '#course/base/fingerprint.ts';
import { encodeRun } from '#course/run/saved-run.ts';
import type { Start } from '#course/start/start.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { resetTabs } from '../../workbench/browser.ts';
import { openScene } from '../../workbench/scene/page-scenes.ts';
import { terminalControllerOf } from '../../workbench/terminal/terminal-controller.ts';
import { WorkbenchDialog } from '../../workbench/WorkbenchDialog.tsx';
import { Findings } from './Findings.tsx';
import { resultsTexts } from './texts.ts';

interface Props {
  readonly title: string;
  readonly task: AssignedTask;
  readonly result: TaskResult;
  readonly start: Start;
  readonly journal: Journal;
  readonly onClose: () => void;
}

export function AttemptWorkbench({ title, task, result, start, journal, onClose }: Props) {
  const lang = useLang();
  const text = resultsTexts(lang);
  // Scenes live as long as the page, so all attempts at the same task share one scene.
  const name = `attempt-${fingerprintOf(start)}`;
  const scene = openScene(name, { scenario: start, lang, pace: 'paused' });
  const terminal = terminalControllerOf(scene, []);
  const isClosed = useRef(false);
  const play = async () => {
    const graded = gradedJournal(journal, result);
    await scene.open(encodeRun(runOf(start, graded)), true);
    scene.guard.release();
    if (isClosed.current) return;
    const hosts = Object.keys(scene.world?.hardware.hosts ?? {});
    const sessions = graded.entries.flatMap(
      ({ input }) => (input.kind === 'shell.line' && hosts.find((host) => host === input.session)) || [],
    );
    terminal.choose(sessions.at(-1) ?? hosts[0] ?? '');
    scene.setPace('paused');
  };
  useEffect(() => {
    void play();
    return () => {
      isClosed.current = true;
      // Discard the run to free its memory and to keep it from appearing under the next learner's name.
      scene.guard.release();
      if (scene.world) void scene.begin(start);
      else scene.cancel();
      scene.setPace('paused');
      terminal.clear();
      resetTabs(scene);
    };
  }, []);
  return (
    <WorkbenchDialog
      scene={scene}
      name={name}
      title={title}
      onClose={onClose}
      hosts={[]}
      onReset={play}
      taskPane={
        <div class="wb-prose">
          <Findings text={text} task={task} result={result} />
          <p>{text('bench.hint')}</p>
        </div>
      }
    />
  );
}
