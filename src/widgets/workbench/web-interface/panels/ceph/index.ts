/** Registers the Ceph pages of the datacenter and the nodes. */
import type { Context } from '#course/web-interface/action.ts';
import { configureCeph } from '#course/web-interface/actions/ceph/setup.ts';
import {
  configuredCluster,
  isCephInstalled,
  reachableCluster,
} from '#course/web-interface/actions/ceph/state.ts';
import { cephConfigText } from '#simulator/ceph/config.ts';
import type { CephCluster } from '#simulator/ceph/types.ts';
import type { Area, Message, Part } from '../../panel.ts';
import { pageOnDemand } from '../on-demand.ts';
import { monitorPage, osdPage, poolsPage } from './lists.ts';

const statusPage = pageOnDemand(async () => (await import('./status.ts')).statusPage);

function setupMessage(context: Context): Message {
  const { text } = context;
  return isCephInstalled(context)
    ? { kind: 'message', title: text('ceph.notInitialized'), tools: [configureCeph] }
    : { kind: 'message', title: text('ceph.notInstalled'), tools: [{ label: text('ceph.install') }] };
}

/**
 * Wraps a page so that it shows a setup prompt or an error while Ceph is unconfigured or unreachable. While no
 * monitor exists, the Monitor page stays usable to create one.
 */
function cephPage(page: (context: Context, cluster: CephCluster) => readonly Part[]) {
  return (context: Context): readonly Part[] => {
    const cluster = configuredCluster(context);
    if (!cluster) return [setupMessage(context)];
    const hasMonitors = cluster.monitors.length > 0;
    if (reachableCluster(context) || (!hasMonitors && page === monitorPage)) return page(context, cluster);
    const error = hasMonitors ? 'got timeout' : 'rados_connect failed - No such file or directory';
    return [{ kind: 'message', title: `${error} (500)`, mark: 'error' }];
  };
}

function configurationPage(context: Context): Part[] {
  const { world, node, text } = context;
  if (!configuredCluster(context)) return [setupMessage(context)];
  const lines = (cephConfigText(world, node) ?? '').trimEnd().split('\n');
  return [{ kind: 'log', title: text('page.configuration'), lines }];
}

export const CEPH_AREA: Area = {
  pages: {
    datacenter: { ceph: cephPage(statusPage) },
    node: {
      ceph: cephPage(statusPage),
      configuration: configurationPage,
      monitor: cephPage(monitorPage),
      osd: cephPage(osdPage),
      pools: cephPage(poolsPage),
    },
  },
};
