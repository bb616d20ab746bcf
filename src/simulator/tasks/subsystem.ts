/**
 * The tasks subsystem: workers die when their host loses power, and pvestatd updates the task lists on its next
 * start.
 */
import type { Subsystem } from '../kernel/types.ts';
import '../hardware/events.ts';
import '../os/events.ts';
import { updateTaskLists } from './task-list.ts';
import type { TasksWorld } from './types.ts';

/** Creates the subsystem. All its state is in the World. */
export function tasksSubsystem<W extends TasksWorld>(): Subsystem<W> {
  return {
    name: 'tasks',
    keepsTopology: ['tasks.started', 'tasks.logged', 'tasks.ended'],
    listeners: {
      'hardware.power-off'(ctx, { host }) {
        if (host !== undefined) delete ctx.world.tasks[host];
      },
      'os.unit-ready'(ctx, { host, data }) {
        if (host !== undefined && data.unit === 'pvestatd') updateTaskLists(ctx, host);
      },
    },
  };
}
