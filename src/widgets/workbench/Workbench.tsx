/** The one place where a cluster is operated: toolbar, guide, cluster picture, terminal and timeline. */
import { ArrowLeft, X } from 'lucide-preact';
import { useEffect, useMemo, useRef } from 'preact/hooks';
import { useScrollStop } from '../ui/frame/useScrollStop.ts';
import { ClockControls } from './ClockControls.tsx';
import { ClusterPane } from './ClusterPane.tsx';
import { runClockForCommands } from './command-time.ts';
import { closeDock } from './dock.ts';
import { Menu } from './Menu.tsx';
import { PANES, type WorkbenchProps } from './props.ts';
import { Splitter } from './Splitter.tsx';
import { Switcher } from './Switcher.tsx';
import { Anew } from './scene/Anew.tsx';
import { SceneNotice } from './scene/SceneNotice.tsx';
import { deskOf } from './terminal/desk.ts';
import { SessionWindow } from './terminal/SessionWindow.tsx';
import { useHosts } from './terminal/useHosts.ts';
import { useScreenChoice } from './terminal/useScreenChoice.ts';
import { workbenchTexts } from './texts.ts';
import { TimelinePane } from './timeline/TimelinePane.tsx';
import { useChoice } from './useChoice.ts';
import './workbench.css';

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

export function Workbench(props: WorkbenchProps) {
  const { lang, name, scene, title, layout, back, guide, onClose, conceal = false, canFault = true } = props;
  const text = workbenchTexts(lang);
  const hosts = useHosts(scene, props.hosts);
  const desk = useMemo(() => deskOf(scene, hosts), [scene]);
  const host = hosts.find((one) => one === desk.active.value) ?? hosts[0] ?? '';
  const screen = useScreenChoice(scene);
  const [view, setView] = useChoice(props.view ?? 'cluster');
  const [pane, setPane] = useChoice(props.pane ?? 'terminal', props.paneKey);
  const [isExpanded, setExpanded] = useChoice(false, props.paneKey);
  const hasDetails = (isExpanded || pane === 'timeline') && !conceal;
  const ownsClock = props.ownsClock ?? props.transport !== undefined;
  useEffect(() => (ownsClock ? undefined : runClockForCommands(scene)), [scene, ownsClock]);
  const root = useRef<HTMLElement>(null);
  useEffect(() => {
    const element = root.current;
    if (!element || layout !== 'embedded') return undefined;
    // Working in this cluster closes the docked one, which is another.
    const takeOver = () => closeDock(element);
    element.addEventListener('click', takeOver);
    return () => element.removeEventListener('click', takeOver);
  }, [layout]);

  return (
    <section
      ref={root}
      class="wb not-content"
      id={name}
      aria-labelledby={`${name}-title`}
      data-workbench
      data-layout={layout}
      data-pagefind-ignore
    >
      <div class="wb-toolbar">
        <div class="wb-heading">
          {back ? (
            <a class="wb-back" href={back.href}>
              <ArrowLeft />
              {back.label}
            </a>
          ) : null}
          <p class="wb-title" id={`${name}-title`}>
            {title}
          </p>
        </div>
        <Anew scene={scene}>
          <ClockControls lang={lang} scene={scene} transport={props.transport} />
        </Anew>
        <Menu {...props} desk={desk} host={host} screen={screen} />
        {onClose ? (
          <button
            type="button"
            class="wb-button wb-close"
            aria-label={text('close')}
            title={text('close')}
            onClick={onClose}
          >
            <X />
          </button>
        ) : null}
      </div>
      <SceneNotice lang={lang} scene={scene} />
      <p class="paper-only">{text('onPaper')}</p>
      <div class="wb-body">
        {guide ? <GuidePane lang={lang} guide={guide} /> : null}
        <div class="wb-panes" data-front={pane} data-view={view} data-details={hasDetails}>
          <Switcher
            class="wb-pane-tabs"
            label={text('panes')}
            options={PANES}
            value={pane}
            labelOf={(one) => text(`pane.${one}`)}
            onChange={setPane}
          />
          <ClusterPane
            {...{ lang, name, scene, hosts, host, view, conceal, canFault }}
            picture={props.picture}
            firstPicture={props.firstPicture}
            adaptPicture={props.adaptPicture}
            onView={setView}
          />
          <Splitter label={text('resizeCluster')} orientation="horizontal" property="--cluster-size" />
          <div class="term" data-pane="terminal">
            <SessionWindow
              {...{ lang, scene, desk, hosts, host, screen }}
              panelId={`${name}-panel`}
              highlight={props.highlight}
              marksHighlight={props.marksHighlight}
              outputFrom={props.outputFrom}
              hideStates={Boolean(props.picture)}
            />
          </div>
          <TimelinePane
            {...{ lang, scene, hasDetails }}
            conceal={Boolean(conceal)}
            onToggle={() => {
              setExpanded(!hasDetails);
              if (pane === 'timeline') setPane('cluster');
            }}
          />
        </div>
      </div>
    </section>
  );
}
