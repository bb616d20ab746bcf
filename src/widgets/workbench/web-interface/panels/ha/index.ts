/** Registers the HA and replication pages. */
import { showJobLog } from '#course/web-interface/actions/replication.ts';
import type { Area } from '../../panel.ts';
import { groupParts, ruleParts } from './placement.ts';
import { datacenterJobs, jobLog, nodeJobs } from './replication.ts';
import { statusParts } from './status.ts';

export const HA_AREA: Area = {
  pages: {
    datacenter: {
      replication: datacenterJobs,
      ha: statusParts,
      'ha-rules': ruleParts,
      'ha-groups': groupParts,
      fencing: ({ text }) => [{ kind: 'message', title: text('watchdogFencing') }],
    },
    node: { replication: nodeJobs },
    qemu: { replication: nodeJobs },
    lxc: { replication: nodeJobs },
  },
  windows: { [showJobLog.id]: jobLog },
};
