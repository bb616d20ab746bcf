/** The workbench, where a cluster is operated: toolbar, task pane, picture, terminal and timeline, or the web interface. */
import { Maximize2, Minimize2, PanelTopOpen } from 'lucide-preact';
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { ContinueHere } from '../ui/frame/ContinueHere.tsx';
import { useLang } from '../ui/frame/lang.ts';
import { useModule } from '../ui/frame/useModule.ts';
import { useScrollStop } from '../ui/frame/useScrollStop.ts';
import { ActionsMenu } from './ActionsMenu.tsx';
import { BrowserTabs } from './BrowserTabs.tsx';
import { showTab } from './browser.ts';
import { ClockControls } from './ClockControls.tsx';
import { ClusterPane } from './ClusterPane.tsx';
import { runClockForCommands } from './command-time.ts';
import { closeDock } from './dock.ts';
import { FOCUS_SHORTCUT, FocusShortcut, waysOutOfTerminal } from './FocusShortcut.tsx';
import { InputModeSwitch } from './InputModeSwitch.tsx';
import { pauseWhenIdle } from './idle-pause.ts';
import { chooseInputMode, type InputMode, useInputMode } from './input-mode.ts';
import { PaneTabs } from './PaneTabs.tsx';
import type { WorkbenchProps } from './props.ts';
import { SizeButton } from './SizeButton.tsx';
import { Splitter } from './Splitter.tsx';
import { ownerships } from './scene/owner.ts';
import { showsFirstPicture } from './scene/prerendered.ts';
import { Remount } from './scene/Remount.tsx';
import { SceneNotice } from './scene/SceneNotice.tsx';
import { Toolbar } from './Toolbar.tsx';
import { useInsertCommand } from './task-pane/useInsertCommand.ts';
import { SessionWindow } from './terminal/SessionWindow.tsx';
import { terminalControllerOf } from './terminal/terminal-controller.ts';
import { useHosts } from './terminal/useHosts.ts';
import { useScreenChoice } from './terminal/useScreenChoice.ts';
import { workbenchTexts } from './texts.ts';
import { TimelinePane } from './timeline/TimelinePane.tsx';
import { useFrontTab } from './useFrontTab.ts';
import { useFullSize } from './useFullSize.ts';
import { usePanes } from './usePanes.ts';
import { useNodes } from './web-interface/useNodes.ts';
import './workbench.css';

/** Matches the storage keys of saved work that the grader replays. */
const GRADED_WORK_KEY = /^(assignment|exercise):/;

export const loadBrowserView = () => import('./browser-view/index.ts');

function TaskPane({ taskPane }: Pick<WorkbenchProps, 'taskPane'>) {
  const text = workbenchTexts(useLang());
  const { ref, tabIndex } = useScrollStop<HTMLElement>();
  return (
    <>
      <section
        data-pane="guide"
        aria-label={text('guide')}
        aria-keyshortcuts={FOCUS_SHORTCUT}
        ref={ref}
        tabIndex={tabIndex}
      >
        {taskPane}
      </section>
      <Splitter label={text('resizeGuide')} orientation="vertical" property="--guide-size" />
    </>
  );
}

function ActiveWorkbench(props: WorkbenchProps) {
  const lang = useLang();
  const { name, scene, layout, taskPane, isGuided, stage, conceal = false, canFault = true } = props;
  const text = workbenchTexts(lang);
  const hosts = useHosts(scene, props.hosts);
  const terminals = useMemo(() => terminalControllerOf(scene, hosts), [scene]);
  const host = hosts.find((one) => one === terminals.active.value) ?? hosts[0] ?? '';
  const screen = useScreenChoice(scene, stage !== undefined);
  const nodes = useNodes(scene, props.hosts);
  const front = useFrontTab(props, nodes);
  const node = front ?? (nodes.includes(host) ? host : nodes[0]);
  const browserView = useModule(loadBrowserView, front !== undefined);
  const [isFullSize = props.isFullSize ?? false, setFullSize] = useFullSize(name);
  const [isTaskPaneLarge, setTaskPaneLarge] = useState(false);
  const mode = useInputMode(scene);
  const chooseMode = (next: InputMode) => {
    chooseInputMode(next);
    showTab(scene, next === 'click' ? node : undefined);
  };
  const panes = usePanes(props, terminals, mode);
  const { view, hasDetails, showsDescription } = panes;
  useInsertCommand(props, panes.revealTerminal);
  const ownsClock = props.ownsClock ?? props.isScripted;
  // A layout effect, so that its cleanup runs before a script that takes over the clock enters its first command.
  useLayoutEffect(() => (ownsClock ? undefined : runClockForCommands(scene)), [scene, ownsClock]);
  const isGraded = GRADED_WORK_KEY.test(ownerships.get(scene)?.work.key ?? '');
  // Slides never pause when idle, because a speaker may talk at length beside a running cluster.
  const isSlide = layout === 'slide';
  useEffect(() => (isSlide ? undefined : pauseWhenIdle(scene, isGraded)), [scene, isSlide, isGraded]);
  const hasTaskPane = layout === 'dock' || (Boolean(taskPane) && !isSlide);
  const firstPicture = showsFirstPicture(scene) ? props.firstPicture : undefined;
  const root = useRef<HTMLElement>(null);
  useEffect(() => {
    const element = root.current;
    if (!element || layout !== 'embedded') return undefined;
    // Clicking in this workbench closes any other one that is docked.
    const closeDockedWorkbench = () => closeDock(element);
    element.addEventListener('click', closeDockedWorkbench);
    return () => element.removeEventListener('click', closeDockedWorkbench);
  }, [layout]);

  const terminal = (tabs: readonly string[], activeHost: string) => (
    <div class="term" data-pane="terminal">
      <SessionWindow
        scene={scene}
        terminals={terminals}
        screen={screen}
        hosts={tabs}
        host={activeHost}
        panelId={`${name}-panel`}
        highlight={props.highlight}
        marksHighlight={props.marksHighlight}
        outputFrom={props.outputFrom}
        hidesBanner={props.hidesBanner}
        hideStates={Boolean(props.picture)}
        isScripted={props.isScripted}
        isStaged={stage !== undefined}
        waysOut={waysOutOfTerminal(lang, { layout, hasTaskPane })}
        onChooseHost={panes.revealTerminal}
      />
    </div>
  );
  const overview = (
    <>
      {stage ? null : (
        <>
          <ClusterPane
            scene={scene}
            host={host}
            view={view}
            conceal={conceal}
            canFault={canFault}
            showsDescription={showsDescription}
            picture={props.picture}
            firstPicture={firstPicture}
            adaptPicture={props.adaptPicture}
          />
          <Splitter label={text('resizeCluster')} orientation="horizontal" property="--cluster-size" />
        </>
      )}
      {terminal(hosts, host)}
      {props.isFinal || stage ? null : (
        <TimelinePane
          scene={scene}
          hasDetails={hasDetails}
          conceal={conceal}
          selectPhases={props.selectPhases}
          onToggle={() => panes.setDetails(!hasDetails)}
        />
      )}
    </>
  );

  return (
    <section
      ref={root}
      class="wb not-content"
      id={name}
      aria-labelledby={`${name}-title`}
      data-workbench
      data-layout={layout}
      data-guided={isGuided ? '' : undefined}
      data-full-size={isFullSize ? '' : undefined}
      data-large-guide={isTaskPaneLarge ? '' : undefined}
      data-player={props.player ? '' : undefined}
      data-stage={stage?.layout}
      data-stacked={stage?.isStacked ? '' : undefined}
      data-pagefind-ignore
    >
      <Toolbar {...props}>
        {props.offersInputMode ? <InputModeSwitch value={mode} onChange={chooseMode} /> : null}
        {props.choices}
        <Remount scene={scene}>
          <ClockControls
            scene={scene}
            isScripted={props.isScripted}
            label={props.clockLabel}
            hasUndo={!props.isFinal && !props.isScripted}
            isFolded={isGuided || Boolean(props.player)}
          />
        </Remount>
        <ActionsMenu {...props} terminals={terminals} host={host} screen={screen} panes={panes} />
      </Toolbar>
      <SceneNotice scene={scene} canCancel={!props.isFinal} />
      <p class="paper-only">{text('onPaper')}</p>
      {props.player}
      <div class="wb-body" data-browser={front === undefined ? undefined : ''}>
        {taskPane ? <TaskPane taskPane={taskPane} /> : null}
        <div
          class="wb-panes"
          aria-keyshortcuts={hasTaskPane ? FOCUS_SHORTCUT : undefined}
          data-front={stage ? 'terminal' : panes.pane}
          data-terminal-size={stage ? undefined : panes.terminalSize}
          data-details={hasDetails && !stage}
          data-result={stage && props.webHighlight ? '' : undefined}
        >
          <BrowserTabs
            scene={scene}
            nodes={nodes}
            front={front}
            hideStates={conceal}
            firstTabs={<PaneTabs panes={panes} picture={props.picture} isActive={front === undefined} />}
          >
            <FocusShortcut
              layout={layout}
              root={root}
              hasTaskPane={hasTaskPane}
              onTerminal={panes.revealTerminal}
            />
            {taskPane ? (
              <SizeButton
                label={text('showGuide')}
                aria-pressed={isTaskPaneLarge}
                onClick={() => setTaskPaneLarge(!isTaskPaneLarge)}
              >
                <PanelTopOpen />
              </SizeButton>
            ) : null}
            {layout !== 'page' && !props.player && (front !== undefined || isFullSize) ? (
              <SizeButton
                label={text(isFullSize ? 'exitFullSize' : 'fullSize')}
                onClick={() => setFullSize(!isFullSize)}
              >
                {isFullSize ? <Minimize2 /> : <Maximize2 />}
              </SizeButton>
            ) : null}
          </BrowserTabs>
          {front === undefined ? (
            overview
          ) : browserView ? (
            <browserView.BrowserPane
              scene={scene}
              front={front}
              terminals={terminals}
              terminal={terminal}
              highlight={props.webHighlight}
              outputFrom={props.requestsFrom ?? props.outputFrom}
            />
          ) : (
            <p class="wb-loading" role="status">
              {text('loadingWeb')}
            </p>
          )}
        </div>
        {stage ? <div class="wb-stage">{stage.picture}</div> : null}
        {browserView && front !== undefined && !props.picture && !stage ? (
          <browserView.SmallPicture
            scene={scene}
            conceal={conceal}
            canFault={canFault}
            initial={firstPicture}
            adapt={props.adaptPicture}
          />
        ) : null}
      </div>
    </section>
  );
}

export function Workbench(props: WorkbenchProps) {
  const { name, scene, title, layout } = props;
  const ownership = scene.isSuspended.value && ownerships.get(scene);
  if (!ownership) return <ActiveWorkbench {...props} />;
  return (
    <section class="wb not-content" id={name} aria-label={title} data-workbench data-layout={layout}>
      <Toolbar {...props} isGuided={false} />
      <ContinueHere ownership={ownership} id={name} />
    </section>
  );
}
