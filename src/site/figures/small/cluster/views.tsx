/** The figures that introduce a cluster. */
import { Monitor, Server } from 'lucide-preact';
import {
  nodeName,
  withChanges,
  withFileWritten,
} from '../../../../widgets/explorables/cluster/quorum/model.ts';
import { clusterSettings, type Settings } from '../../../../widgets/explorables/cluster/quorum/settings.ts';
import { SmallFigure } from '../SmallFigure.tsx';
import type { ViewProps, Views } from '../view.ts';
import { Caption } from './Caption.tsx';
import { ClusterSketch, SketchDisk, type SketchNode, shopGuest } from './ClusterSketch.tsx';
import './cluster-figure.css';
import { clusterTexts } from './texts.ts';

const NODE_IDS = [1, 2] as const;
/** The ID of the node that has the shop and its disk. */
const HOME = 1;
const SHOP_CORES = 2;
const NEW_USER = 'anna';

function OneServer({ lang }: ViewProps) {
  const text = clusterTexts(lang);
  const states = (['running', 'maintenance'] as const).map((state) => {
    const isOn = state === 'running';
    const node: SketchNode = {
      name: nodeName(HOME),
      power: isOn ? 'on' : 'off',
      guests: [shopGuest(lang, isOn)],
    };
    return {
      label: text(`oneServer.${state}.label`),
      picture: <ClusterSketch lang={lang} nodes={[node]} />,
      caption: (
        <Caption result={text(`oneServer.${state}.result`)} detail={text(`oneServer.${state}.detail`)} />
      ),
    };
  });
  return <SmallFigure id="cluster-one-server" title={text('oneServer.title')} states={states} />;
}

/** The resource tree in the web interface of the node `own`. Nodes other than itself are highlighted. */
function Tree({
  lang,
  own,
  members,
}: ViewProps & { readonly own: number; readonly members: readonly number[] }) {
  return (
    <div class="cluster-panel">
      <p>{clusterTexts(lang)('join.interface')}</p>
      <ul class="cluster-tree">
        {members.map((id) => (
          <li key={id} data-new={id !== own}>
            <span>
              <Server aria-hidden="true" /> {nodeName(id)}
            </span>
            {id === HOME && (
              <span>
                <Monitor aria-hidden="true" /> VM&nbsp;{shopGuest(lang).vmid}
              </span>
            )}
          </li>
        ))}
      </ul>
    </div>
  );
}

function Join({ lang }: ViewProps) {
  const text = clusterTexts(lang);
  const states = (['apart', 'joined'] as const).map((state) => {
    const isJoined = state === 'joined';
    const nodes = NODE_IDS.map((id) => ({
      name: nodeName(id),
      guests: id === HOME ? [shopGuest(lang)] : [],
      content: <Tree lang={lang} own={id} members={isJoined ? NODE_IDS : [id]} />,
    }));
    return {
      label: text(`join.${state}.label`),
      picture: (
        <ClusterSketch lang={lang} nodes={nodes} links={[{ label: 'Corosync', isHidden: !isJoined }]} />
      ),
      caption: <Caption result={text(`join.${state}.result`)} detail={text(`join.${state}.detail`)} />,
    };
  });
  return <SmallFigure id="cluster-join" title={text('join.title')} states={states} />;
}

function ConfigurationCopy({
  lang,
  hasUser,
  isNew,
}: ViewProps & { readonly hasUser: boolean; readonly isNew: boolean }) {
  const text = clusterTexts(lang);
  return (
    <div class="cluster-panel">
      <p>/etc/pve</p>
      <dl class="cluster-files">
        <dt>{text('configuration.users')}</dt>
        <dd>
          root
          {hasUser && (
            <>
              , <span data-new={isNew}>{NEW_USER}</span>
            </>
          )}
        </dd>
        <dt>VM&nbsp;{shopGuest(lang).vmid}</dt>
        <dd>{text('configuration.settings', { cores: SHOP_CORES })}</dd>
      </dl>
    </div>
  );
}

/** The quorum explorer's model decides which copies of /etc/pve receive the user who is added on PMX2. */
function configurationSteps(): Readonly<Record<'before' | 'added' | 'failed', Settings>> {
  const before = clusterSettings(NODE_IDS.length);
  const added = withFileWritten(before, 2) ?? before;
  return { before, added, failed: withChanges(added, { off: [HOME] }) };
}

function Configuration({ lang }: ViewProps) {
  const text = clusterTexts(lang);
  const steps = configurationSteps();
  const states = (['before', 'added', 'failed'] as const).map((state) => {
    const { versions, off } = steps[state];
    const isShopUp = !off.includes(HOME);
    const nodes = NODE_IDS.map(
      (id, at): SketchNode => ({
        name: nodeName(id),
        power: off.includes(id) ? 'failed' : 'on',
        guests: id === HOME ? [shopGuest(lang, isShopUp)] : [],
        content: (
          <>
            <ConfigurationCopy
              lang={lang}
              hasUser={versions[at] !== steps.before.versions[at]}
              isNew={state === 'added'}
            />
            {id === HOME ? (
              <SketchDisk>{text('sketch.disk')}</SketchDisk>
            ) : (
              <SketchDisk kind="none" tone={isShopUp ? undefined : 'failed'}>
                {text('sketch.noDisk')}
              </SketchDisk>
            )}
          </>
        ),
      }),
    );
    return {
      label: text(`configuration.${state}.label`),
      picture: <ClusterSketch lang={lang} nodes={nodes} links={[{ label: 'Corosync' }]} />,
      caption: (
        <Caption
          result={text(`configuration.${state}.result`, { user: NEW_USER })}
          detail={text(`configuration.${state}.detail`)}
        />
      ),
    };
  });
  return <SmallFigure id="cluster-configuration" title={text('configuration.title')} states={states} />;
}

export const VIEWS: Views = { 'one-server': OneServer, join: Join, configuration: Configuration };
