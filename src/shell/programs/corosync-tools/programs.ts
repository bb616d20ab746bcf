import { syncProgram } from '../../sync-program.ts';
import type { Program } from '../../types.ts';
import { runCfgtool } from './cfgtool.ts';
import { corosyncCmapctl } from './cmapctl.ts';
import { corosync } from './corosync.ts';
import { corosyncQdeviceTool } from './qdevice-tool.ts';
import { corosyncQnetdTool } from './qnetd-tool.ts';
import { runQuorumtool } from './quorumtool.ts';

// `pvecm` also runs `corosync-cfgtool` and `corosync-quorumtool`. Their manuals are declared here, apart from their
// code, so that the manuals load on demand.
const corosyncCfgtool: Program = {
  name: 'corosync-cfgtool',
  directory: '/usr/sbin',
  availability: { packageName: 'corosync' },
  summary: {
    de: 'Links von corosync zeigen, Konfiguration neu laden',
    en: 'Show corosync links, reload its configuration',
  },
  run: (process) => syncProgram(() => runCfgtool(process, process.args)),
  manual: `NAME
       corosync-cfgtool - links and configuration of the running corosync

SYNOPSIS
       corosync-cfgtool -s | -n | -R | -k NODEID

DESCRIPTION
       Every network that corosync uses is a link. A link can be down while the cluster is fine, as long as
       another one connects the nodes.

OPTIONS
       -s     state of every link of this node
       -n     nodes that can be reached, with their links
       -R     have all nodes read corosync.conf again
       -k ID  make the corosync of a member end`,
};

const corosyncQuorumtool: Program = {
  name: 'corosync-quorumtool',
  directory: '/usr/sbin',
  availability: { packageName: 'corosync' },
  summary: { de: 'Stimmen, Quorum und Mitglieder zeigen', en: 'Show votes, quorum and members' },
  run: (process) => syncProgram(() => runQuorumtool(process, process.args)),
  manual: `NAME
       corosync-quorumtool - ask corosync about votes and members

SYNOPSIS
       corosync-quorumtool [-s] [-l] [-i] [-H] [-e VOTES]

DESCRIPTION
       Shows how the local corosync counts votes at this moment. Another node may see something else.

OPTIONS
       -s     status: ring, votes, quorum, members. Exit status 2 when not quorate
       -l     members only
       -i     addresses instead of names
       -H     node ids in hexadecimal
       -e N   expect N votes in the running cluster; refused when that would take quorum away`,
};

/** The tools that come with corosync and with the QDevice. */
export const corosyncTools: readonly Program[] = [
  corosync,
  corosyncCfgtool,
  corosyncCmapctl,
  corosyncQdeviceTool,
  corosyncQnetdTool,
  corosyncQuorumtool,
];
