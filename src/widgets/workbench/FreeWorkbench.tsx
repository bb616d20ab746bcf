/** A workbench without an exercise: used in a lesson's text, on the terminal page and in the sandbox. */

import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { isSameStart, type Start } from '#course/start/start.ts';
import { withErrorBoundary } from '../ui/frame/ErrorBoundary.tsx';
import { useLang } from '../ui/frame/lang.ts';
import { initialPart } from '../ui/frame/saved-part.ts';
import { showTab } from './browser.ts';
import { closeDock, docked, focusTerminal, openDock } from './dock.ts';
import { type RunRequest, subscribeToRunRequests } from './inbox.ts';
import type { WorkbenchProps } from './props.ts';
import { ReuseRunButtons } from './ReuseRunButtons.tsx';
import { paceField } from './scene/linked-run.ts';
import { openScene } from './scene/page-scenes.ts';
import { applyChosenRelease } from './scene/release.ts';
import { terminalControllerOf } from './terminal/terminal-controller.ts';
import { useExercise } from './useExercise.ts';
import { Workbench } from './Workbench.tsx';

interface Props extends Pick<WorkbenchProps, 'hosts' | 'title' | 'canBeOlder' | 'view' | 'firstPicture'> {
  /** The name of the scene (the simulated cluster) on this page; also the widget's id. */
  readonly scene: string;
  readonly scenario: string | Start;
  readonly layout: 'page' | 'embedded';
  /** Whether the reader may start from a scenario other than `scenario`. */
  readonly isFree: boolean;
  /** The clock speed of a new run, as a multiple of real time. */
  readonly pace: '1' | '10' | '60';
  /** The content of the task pane. */
  readonly children?: ComponentChildren;
}

function FreeWorkbench({ scene: name, scenario, layout, isFree, pace, children, view, ...shared }: Props) {
  const lang = useLang();
  const { hosts, canBeOlder } = shared;
  const scene = openScene(name, { scenario, lang, pace, programs: 'on-demand' });
  const { link } = useExercise({
    scene,
    name,
    session: hosts[0] ?? '',
    isFree,
    store: 'page',
    fields: () => paceField(scene, pace),
  });
  const [runRequestCount, setRunRequestCount] = useState(0);
  const isDocked = docked.value === name;
  // A run opened from a ZFS widget's link has custom disks and a pool, so it starts in the pool view.
  const hasCustomDisks = scene.runs.value > 0 && scene.start.showSetup;
  const cluster = scene.runs.value > 0 && !isSameStart(scene.start, scene.pageStart) ? 'other' : 'page';

  useEffect(() => {
    const usesChosenRelease = canBeOlder && initialPart(name).kind === 'absent';
    const ready = scene.wake().then(() => (usesChosenRelease ? applyChosenRelease(scene) : undefined));
    return subscribeToRunRequests(name, async ({ host, line, source, takesFocus }: RunRequest) => {
      if (layout === 'embedded') openDock(name, source);
      showTab(scene, undefined);
      setRunRequestCount((count) => count + 1);
      await ready;
      // A cluster that the reader configured or opened from a link may lack the host that the lesson names.
      const existingHosts = Object.keys(scene.world?.hardware.hosts ?? {});
      terminalControllerOf(scene, hosts).run(
        existingHosts.includes(host) ? host : (existingHosts[0] ?? host),
        line,
      );
      if (takesFocus) focusTerminal(name);
    });
  }, [scene]);

  return (
    <div data-terminal={name}>
      <Workbench
        {...shared}
        name={name}
        scene={scene}
        link={link}
        layout={isDocked ? 'dock' : layout}
        taskPane={
          <div class="wb-prose" data-cluster={cluster}>
            {children}
          </div>
        }
        view={hasCustomDisks ? 'pool' : view}
        pane={isFree && runRequestCount === 0 ? 'cluster' : 'terminal'}
        paneKey={runRequestCount}
        offersInputMode={isFree}
        menu={isFree ? <ReuseRunButtons scene={scene} /> : undefined}
        onClose={isDocked ? () => closeDock() : undefined}
      />
    </div>
  );
}

export default withErrorBoundary(FreeWorkbench);
