/** Proxmox VE's web interface in small, on the cluster of a scene: what is clicked is typed in its terminal. */
import type { ComponentChildren } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { guarded } from '../../ui/frame/ErrorBoundary.tsx';
import { firstPart } from '../../ui/frame/kept-part.ts';
import type { Lang } from '../../ui/frame/texts.ts';
import { openScene } from '../scene/page-scenes.ts';
import { useTelling } from '../scene/useTelling.ts';
import { deskOf } from '../terminal/desk.ts';
import type { Typed } from './answer.ts';
import './cluster-view.css';
import { DataTable } from './DataTable.tsx';
import { FormDialog } from './FormDialog.tsx';
import { PanelView } from './PanelView.tsx';
import type { Order } from './panel.ts';
import type { Place } from './picture.ts';
import { TaskDialog } from './TaskDialog.tsx';
import { TopBar } from './TopBar.tsx';
import { TypedNote } from './TypedNote.tsx';
import { type ClusterViewTexts, clusterViewTexts } from './texts.ts';
import { DATACENTER, selectedIn } from './tree/item.ts';
import { Tree } from './tree/Tree.tsx';
import type { TreeView } from './tree/views.ts';
import { useNodes } from './useNodes.ts';
import { ViewChoice } from './ViewChoice.tsx';

interface ClusterViewProps {
  readonly lang: Lang;
  /** The scene of the terminal it belongs to. */
  readonly scene: string;
  readonly scenario: string;
  /** Machines of the scenario, as the terminal has them. */
  readonly hosts: readonly string[];
  /** The view of the tree that it opens with. */
  readonly view?: TreeView;
  /** What stands there until the cluster runs. */
  readonly children?: ComponentChildren;
}

/** What is open in the browser, and what was typed for it. */
function usePlace(nodes: readonly string[], view: TreeView) {
  const [chosen, setPlace] = useState<Omit<Place, 'host'> & { readonly host?: string }>({
    view,
    selected: DATACENTER,
    page: 'summary',
  });
  const go = (change: Partial<Place>) => setPlace((before) => ({ ...before, ...change }));
  const host = nodes.find((node) => node === chosen.host) ?? nodes[0] ?? '';
  const place = useMemo<Place>(() => ({ ...chosen, host }), [chosen, host]);
  return { place, go };
}

interface AbsentProps {
  readonly text: ClusterViewTexts;
  /** Who does not answer; undefined as long as nobody has been asked. */
  readonly host: string | undefined;
  readonly children: ComponentChildren;
}

function Absent({ text, host, children }: AbsentProps) {
  if (host !== undefined) return <p>{text('silent', { address: `https://${host.toLowerCase()}:8006` })}</p>;
  return children ? <div>{children}</div> : <p>{text('asleep')}</p>;
}

function ClusterView(props: ClusterViewProps) {
  const { lang, scene: name, scenario, hosts, view = 'server', children } = props;
  const text = clusterViewTexts(lang);
  const scene = openScene(name, { scenario, lang, pace: '10', programs: 'on-demand' });
  const nodes = useNodes(scene, hosts);
  const desk = useMemo(() => deskOf(scene, hosts), [scene]);
  const { place, go } = usePlace(nodes, view);
  const [asking, setAsking] = useState<Extract<Order, { kind: 'ask' }>>();
  const told = useTelling(
    scene,
    () => import('./picture.ts'),
    ({ clusterPicture }, world) => ({ picture: clusterPicture(world, place, lang) }),
    { about: [lang, place], followsTime: true },
  );
  useEffect(() => {
    // A run that the address brings is the terminal's to begin.
    if (firstPart(name).kind === 'absent') void scene.wake();
  }, [scene, name]);
  const run = (host: string, lines: readonly [string, ...string[]]) => {
    const { events = [], output = [] } = scene.world ?? {};
    const typed: Typed = { host, line: lines[0], eventsBefore: events.length, outputBefore: output.length };
    for (const line of lines) desk.run(host, line);
    go({ typed });
  };
  const onOrder = (order: Order) => {
    if (order.kind === 'line') run(order.host, [order.line]);
    else if (order.kind === 'task') go({ task: order.upid });
    else setAsking(order);
  };
  const picture = told?.picture;
  const heading = `${name}-cluster-view-title`;
  const typedNote = <TypedNote text={text} typed={place.typed} answer={picture?.answer} />;
  // Whoever walks through the tree waits for the tree alone: the rest is drawn when there is something new in it.
  const panel = useMemo(
    () =>
      picture && (
        <PanelView
          text={text}
          busy={picture.busy}
          onOrder={onOrder}
          id={name}
          panel={picture.panel}
          page={place.page}
          onPage={(page) => go({ page })}
          note={typedNote}
        />
      ),
    [picture, place.page, place.typed],
  );
  const tasks = useMemo(
    () => picture && <DataTable text={text} busy={picture.busy} onOrder={onOrder} table={picture.tasks} />,
    [picture],
  );
  return (
    <section class="widget cluster-view not-content" aria-labelledby={heading} data-pagefind-ignore>
      <p class="widget-title" id={heading}>
        {text('title')}
      </p>
      <TopBar text={text} nodes={nodes} host={place.host} picture={picture} go={go} onOrder={onOrder} />
      {picture ? (
        <>
          <div class="cv-body">
            <div class="cv-side">
              <ViewChoice text={text} picture={picture} go={go} />
              <Tree
                text={text}
                label={text(`view.${picture.view}`)}
                items={picture.items}
                selected={selectedIn(picture.items, place.selected)}
                onSelect={(selected) => go({ selected })}
              />
            </div>
            {panel}
          </div>
          {tasks}
        </>
      ) : (
        <Absent text={text} host={told && place.host}>
          {children}
        </Absent>
      )}
      {picture ? null : typedNote}
      {asking ? (
        <FormDialog
          text={text}
          form={asking.form}
          host={asking.host}
          busy={picture?.busy ?? []}
          onClose={() => setAsking(undefined)}
          onRun={run}
        />
      ) : null}
      {picture?.task ? (
        <TaskDialog text={text} task={picture.task} onClose={() => go({ task: undefined })} />
      ) : null}
    </section>
  );
}

export default guarded(ClusterView);
