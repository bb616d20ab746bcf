/** The workbench, where a cluster is operated: toolbar, guide, picture, terminal and timeline, or the web interface. */
import { useEffect, useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { ContinueHere } from '../ui/frame/ContinueHere.tsx';
import { useModule } from '../ui/frame/useModule.ts';
import { useScrollStop } from '../ui/frame/useScrollStop.ts';
import { ActionsMenu } from './ActionsMenu.tsx';
import { BrowserTabs } from './BrowserTabs.tsx';
import { showTab } from './browser.ts';
import { ClockControls } from './ClockControls.tsx';
import { ClusterPane } from './ClusterPane.tsx';
import { runClockForCommands } from './command-time.ts';
import { closeDock } from './dock.ts';
import { InputModeChoice } from './InputModeChoice.tsx';
import { pauseWhenIdle } from './idle-pause.ts';
import { PANES, type PictureView, type WorkbenchProps } from './props.ts';
import { Splitter } from './Splitter.tsx';
import { Switcher } from './Switcher.tsx';
import { ownerships } from './scene/owner.ts';
import { Remount } from './scene/Remount.tsx';
import { SceneNotice } from './scene/SceneNotice.tsx';
import { Toolbar } from './Toolbar.tsx';
import { SessionWindow } from './terminal/SessionWindow.tsx';
import { terminalControllerOf } from './terminal/terminal-controller.ts';
import { useHosts } from './terminal/useHosts.ts';
import { useScreenChoice } from './terminal/useScreenChoice.ts';
import { workbenchTexts } from './texts.ts';
import { TimelinePane } from './timeline/TimelinePane.tsx';
import { useChoice } from './useChoice.ts';
import { useFrontTab } from './useFrontTab.ts';
import { useFullSize } from './useFullSize.ts';
import { useNodes } from './web-interface/useNodes.ts';
import './workbench.css';

/** Matches the storage keys of saved work that the grader replays. */
const GRADED_WORK_KEY = /^(assignment|exercise):/;

function GuidePane({ lang, guide }: Pick<WorkbenchProps, 'lang' | 'guide'>) {
  const text = workbenchTexts(lang);
  const { ref, tabIndex } = useScrollStop<HTMLElement>();
  return (
    <>
      <section data-pane="guide" aria-label={text('guide')} ref={ref} tabIndex={tabIndex}>
        {guide}
      </section>
      <Splitter label={text('resizeGuide')} orientation="vertical" property="--guide-size" />
    </>
  );
}

function ActiveWorkbench(props: WorkbenchProps) {
  const { lang, name, scene, layout, guide, isGuided, conceal = false, canFault = true } = props;
  const text = workbenchTexts(lang);
  const hosts = useHosts(scene, props.hosts);
  const terminals = useMemo(() => terminalControllerOf(scene, hosts), [scene]);
  const host = hosts.find((one) => one === terminals.active.value) ?? hosts[0] ?? '';
  const screen = useScreenChoice(scene);
  const nodes = useNodes(scene, props.hosts);
  const front = useFrontTab(props, nodes);
  const node = front ?? (nodes.includes(host) ? host : nodes[0]);
  const browserView = useModule(() => import('./browser-view/index.ts'), front !== undefined);
  const [isFullSize = props.isFullSize ?? false, setFullSize] = useFullSize(name);
  const [view, setView] = useChoice<PictureView>(props.view === 'pool' ? 'pool' : 'cluster');
  const [pane, setPane] = useChoice(props.pane ?? 'terminal', props.paneKey);
  const [isExpanded, setExpanded] = useChoice(false, props.paneKey);
  const hasDetails = (isExpanded || pane === 'timeline') && !conceal;
  const ownsClock = props.ownsClock ?? props.isScripted;
  // A layout effect, so that its cleanup runs before a script that takes over the clock enters its first command.
  useLayoutEffect(() => (ownsClock ? undefined : runClockForCommands(scene)), [scene, ownsClock]);
  const isGraded = GRADED_WORK_KEY.test(ownerships.get(scene)?.work.key ?? '');
  // Slides never pause when idle, because a speaker may talk at length beside a running cluster.
  const isSlide = layout === 'slide';
  useEffect(() => (isSlide ? undefined : pauseWhenIdle(scene, isGraded)), [scene, isSlide, isGraded]);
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
        {...{ lang, scene, terminals, screen }}
        hosts={tabs}
        host={activeHost}
        panelId={`${name}-panel`}
        highlight={props.highlight}
        marksHighlight={props.marksHighlight}
        outputFrom={props.outputFrom}
        hideStates={Boolean(props.picture)}
      />
    </div>
  );
  const panes = (
    <>
      <Switcher
        class="wb-pane-tabs"
        label={text('panes')}
        options={props.isFinal ? PANES.filter((one) => one !== 'timeline') : PANES}
        value={pane}
        labelOf={(one) => text(`pane.${one}`)}
        onChange={setPane}
      >
        <button type="button" onClick={() => showTab(scene, node)}>
          {text('view.web')}
        </button>
      </Switcher>
      <ClusterPane
        {...{ lang, scene, host, view, conceal, canFault }}
        picture={props.picture}
        firstPicture={props.firstPicture}
        adaptPicture={props.adaptPicture}
        onView={setView}
        revealKey={props.pane === 'cluster' ? props.paneKey : undefined}
      />
      <Splitter label={text('resizeCluster')} orientation="horizontal" property="--cluster-size" />
      {terminal(hosts, host)}
      {props.isFinal ? null : (
        <TimelinePane
          {...{ lang, scene, hasDetails }}
          conceal={Boolean(conceal)}
          selectPhases={props.selectPhases}
          onToggle={() => {
            setExpanded(!hasDetails);
            if (pane === 'timeline') setPane('cluster');
          }}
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
      data-player={props.player ? '' : undefined}
      data-opening={props.isOpening ? '' : undefined}
      data-pagefind-ignore
    >
      <Toolbar {...props}>
        {props.offersInputMode ? <InputModeChoice {...{ lang, scene, node }} /> : null}
        {props.choices}
        <Remount scene={scene}>
          <ClockControls
            {...{ lang, scene }}
            isScripted={props.isScripted}
            label={props.clockLabel}
            hasUndo={!props.isFinal && !props.isScripted}
            isFolded={isGuided || Boolean(props.player)}
          />
        </Remount>
        <ActionsMenu {...props} {...{ terminals, host, screen }} />
      </Toolbar>
      <SceneNotice lang={lang} scene={scene} canCancel={!props.isFinal} />
      <p class="paper-only">{text('onPaper')}</p>
      {props.player}
      <div class="wb-body" data-browser={front === undefined ? undefined : ''}>
        {guide ? <GuidePane lang={lang} guide={guide} /> : null}
        <div class="wb-panes" data-front={pane} data-details={hasDetails}>
          <BrowserTabs {...{ lang, scene, nodes, front }} hasTerminal hideStates={Boolean(conceal)}>
            {browserView && !props.player && (front !== undefined || isFullSize) ? (
              <browserView.SizeButtons {...{ lang, layout, root, isFullSize }} onFullSize={setFullSize} />
            ) : null}
          </BrowserTabs>
          {front === undefined ? (
            panes
          ) : browserView ? (
            <browserView.BrowserPane
              {...{ lang, scene, front, terminals, terminal }}
              highlight={props.webHighlight}
              outputFrom={props.outputFrom}
            />
          ) : (
            <p class="wb-loading" role="status">
              {text('loadingWeb')}
            </p>
          )}
        </div>
        {browserView && front !== undefined && !props.picture ? (
          <browserView.SmallPicture {...{ lang, scene, conceal, canFault }} adapt={props.adaptPicture} />
        ) : null}
      </div>
    </section>
  );
}

export function Workbench(props: WorkbenchProps) {
  const { lang, name, scene, title, layout } = props;
  const ownership = scene.isSuspended.value && ownerships.get(scene);
  if (!ownership) return <ActiveWorkbench {...props} />;
  return (
    <section class="wb not-content" id={name} aria-label={title} data-workbench data-layout={layout}>
      <Toolbar {...props} isGuided={false} />
      <ContinueHere {...{ lang, ownership }} id={name} />
    </section>
  );
}
