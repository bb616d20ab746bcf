import { type ToolProgram, toolProgram } from '../../pve-cli/tool.ts';
import { changeCommands } from './change.ts';
import { queryCommands } from './queries.ts';
import { runCommands } from './run.ts';

export const pvesr: ToolProgram = toolProgram(
  { name: 'pvesr', commands: [...runCommands, ...queryCommands, ...changeCommands] },
  {
    availability: { role: 'pve' },
    summary: {
      de: 'Disks von Gästen auf andere Nodes replizieren',
      en: 'Replicate guest disks to other nodes',
    },
    manual: `NAME
       pvesr - storage replication

SYNOPSIS
       pvesr create-local-job JOB NODE [--schedule EVENT] [--rate MEGABYTES]
       pvesr list
       pvesr status [--guest VMID]
       pvesr run [--id JOB] [--verbose]
       pvesr schedule-now JOB
       pvesr enable | disable JOB
       pvesr update JOB …
       pvesr delete JOB [--keep] [--force]

DESCRIPTION
       A job copies the ZFS volumes of one guest to one other node: everything at first, then what changed since. Its
       name is the number of the guest, a hyphen and a number of your choice, as in 100-0. The storage has to have the
       same name on both nodes.

       The scheduler looks at the start of each minute. status shows the jobs whose guests are on this node; list shows
       all of the cluster.

       EVENT is a calendar event: */5 every five minutes, 22:30 once a day, mon..fri 8..17:0/30 half-hourly at work.
       A number without a colon is a minute.

       When a run fails the next one comes 5, 10, 15 and then 30 minutes after the last try. What a guest writes after
       its last copy exists on its own node alone.`,
  },
);
