/** Checks of backups and restores. */

import { readBackup } from '#simulator/guests/backup.ts';
import { storagesOf } from '#simulator/storage/config.ts';
import { volumesOf } from '#simulator/storage/volumes.ts';
import { tasksOf } from '#simulator/tasks/tasks.ts';
import { defineCheck } from './define.ts';
import { fileContent } from './hosts.ts';

/** Whether an archive was emptied, cut off or overwritten. The content of one on another server is not known here. */
const isDamaged = (content: string | undefined): boolean => content !== undefined && !readBackup(content);

export const BACKUP_CHECKS = {
  'has-backups': defineCheck({
    parameters: { guest: 'guest', node: 'host', count: 'number' },
    holds: (world, { guest, node, count }) =>
      storagesOf(world, node)
        .flatMap((storage) => volumesOf(world, node, storage))
        .filter(({ id, content }) => content === 'backup' && /vzdump-\w+-(\d+)-/.exec(id)?.[1] === guest)
        .filter(({ path }) => !isDamaged(fileContent(world, node, path))).length >= count,
    evidence: [],
  }),
  'guest-restored': defineCheck({
    parameters: { guest: 'guest', node: 'host' },
    holds: (world, { guest, node }) =>
      tasksOf(world, node).some(
        ({ type, id, status }) => type.endsWith('restore') && id === guest && status === 'OK',
      ),
    evidence: [],
  }),
};
